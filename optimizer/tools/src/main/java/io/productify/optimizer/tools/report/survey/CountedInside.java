package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.load.fleet.LoadChoice;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.view.advice.Platform;
import java.util.Optional;

/**
 * The way to probes for a service whose load sees no overload.
 *
 * @param proxy the load of a proxy before the same replicas; empty if none was found
 * @param advice the sentences that name the proxy or the setting
 */
public record CountedInside(String proxy, String advice) {

  static CountedInside of(NamedLoad load, LoadChoice choice, Platform platform) {
    Optional<FoundLoad> found = choice.proxy();
    String proxy = found.map(each -> each.load().text()).orElse("");
    if (found.filter(choice::hasAllTraffic).isPresent()) {
      return new CountedInside(
          proxy, "The load %s would allow scale-down tests, which may save more.".formatted(proxy));
    }
    String byProxy =
        found.isEmpty()
            ? "The load of a proxy would allow scale-down tests, which may save more."
            : "If all requests passed %s, that load would allow scale-down tests, which may save more."
                .formatted(proxy);
    // Without a counter of errors the setting allows no probes either.
    String bySetting =
        NamedLoad.BUILT_IN.contains(load.source())
            ? ""
            : " So would %s, which is only for a server that takes every request at once."
                .formatted(platform.setting("sees_overload", "true"));
    return new CountedInside(proxy, byProxy + bySetting);
  }
}
