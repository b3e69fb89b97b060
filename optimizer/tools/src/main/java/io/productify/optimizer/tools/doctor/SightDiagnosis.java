package io.productify.optimizer.tools.doctor;

import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.fleet.LoadChoice;
import io.productify.optimizer.load.fleet.ServiceLoads;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSources;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Sight;
import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.view.advice.Platform;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks whether a load of requests shows an overload, and whether its service has a better one.
 */
record SightDiagnosis(Identity identity, LoadSources sources, Platform platform) {

  private static final String SUBJECT = "overload";

  List<Finding> findings(List<FoundLoad> loads) {
    List<FoundLoad> own = loads.stream().filter(this::isNamed).toList();
    Optional<Finding> other =
        own.size() == 1
            ? otherLoad(own.get(0), new ServiceLoads(loads).around(own.get(0)))
            : Optional.empty();
    return Stream.concat(Stream.of(sight()), other.stream()).toList();
  }

  private boolean isNamed(FoundLoad found) {
    return found.load().equals(identity.loadOrDefault())
        && (identity.matchers().containsAll(found.matchers())
            || (!found.namespace().isEmpty() && found.namespace().equals(identity.namespace())));
  }

  private Finding sight() {
    NamedLoad load = identity.loadOrDefault();
    if (sources.seesOverload(load)) {
      return Finding.ok(SUBJECT, "its source would see one");
    }
    String unseen =
        "cannot see waiting, refusals or clients that leave, and plans keep more replicas: name the load of a proxy";
    return Finding.note(
        SUBJECT,
        NamedLoad.BUILT_IN.contains(load.source())
            ? "this load " + unseen
            : "%s, so it %s, or set %s to true, but only if the server takes every request at once"
                .formatted(Sight.INSIDE, unseen, platform.key("sees_overload")));
  }

  private Optional<Finding> otherLoad(FoundLoad named, LoadChoice choice) {
    Optional<FoundLoad> partial = choice.proxy().filter(choice::missesTraffic);
    if (named.isCountedByProxy()) {
      return partial
          .flatMap(any -> choice.best())
          .map(inside ->
              better(
                  inside,
                  "the replicas count %s, so some do not pass this proxy".formatted(rate(inside))));
    }
    Optional<FoundLoad> best = choice.best().filter(FoundLoad::isCountedByProxy);
    if (best.isPresent()) {
      return Optional.of(
          better(best.get(), "a proxy counts all of its requests, and sees an overload"));
    }
    return partial.map(proxy ->
        Finding.ok(
            "proxy",
            "%s counts only %s, so keep this load".formatted(proxy.load().text(), rate(proxy))));
  }

  private Finding better(FoundLoad load, String why) {
    String matchers =
        load.matchers().isEmpty()
            ? ""
            : " and " + platform.setting("load_matchers", LabelMatcher.text(load.matchers()));
    return Finding.note(
        "better load", why + ": set " + platform.setting("load", load.load().text()) + matchers);
  }

  private static String rate(FoundLoad load) {
    return TextTable.decimal(load.requestsPerSecond(), 1) + " requests/s";
  }
}
