package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.load.fleet.LoadChoice;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.view.advice.Platform;
import java.util.Optional;

/**
 * The way to see an overload, for a service whose load sees none.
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
          proxy,
          "The load %s would show an overload, so that plans need less room.".formatted(proxy));
    }
    String byProxy =
        found.isEmpty()
            ? "The load of a proxy would show an overload, so that plans need less room."
            : "If all requests passed %s, that load would show an overload, so that plans need less room."
                .formatted(proxy);
    // Without a counter of errors the setting shows none either.
    String bySetting =
        NamedLoad.BUILT_IN.contains(load.source())
            ? ""
            : " So would %s, which is only for a server that takes every request at once."
                .formatted(platform.setting("sees_overload", "true"));
    return new CountedInside(proxy, byProxy + bySetting);
  }
}
