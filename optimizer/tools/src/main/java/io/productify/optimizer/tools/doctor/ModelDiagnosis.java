package io.productify.optimizer.tools.doctor;

import io.productify.optimizer.learn.resource.ModelWindow;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.view.advice.Platform;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the series of model servers, and warns that a stop may cut their responses. */
record ModelDiagnosis(MetricsWindow window, Platform platform) {

  /** Of exponentially distributed lengths, 99 % are below this multiple of the mean. */
  private static final int LONG_RESPONSE = 5;

  List<Finding> findings() {
    Optional<String> fault = ModelWindow.fault(window);
    if (fault.isPresent()) {
      return List.of(Finding.fault("tokens", fault.get()));
    }
    String tokens = TextTable.decimal(level(Series.COMPUTED_TOKENS), 0);
    long engines = Math.round(level(Series.ENGINES) / Math.max(1, level(Series.READY_REPLICAS)));
    String slots =
        "; a server has %1$d engines, so its concurrency_per_replica is %1$d times that of one engine"
            .formatted(engines);
    String computed = tokens + " are computed in a second" + (engines > 1 ? slots : "");
    return Stream.concat(Stream.of(Finding.ok("tokens", computed)), stops().stream()).toList();
  }

  /** No series shows how a server stops, so this names the time that a stop needs. */
  private Optional<Finding> stops() {
    double seconds =
        level(Series.GENERATED_TOKENS) / level(Series.FIRST_TOKENS) * level(Series.TOKEN_TIME);
    String grace =
        switch (platform) {
          case NOMAD -> "the task's kill_timeout";
          case SWARM -> "the service's stop_grace_period";
          case KUBERNETES -> "the pod's terminationGracePeriodSeconds";
        };
    return Optional.of(
            Finding.note(
                "stops",
                "a response streams for %d s in the mean, and a scale-down cuts it unless the server waits: check that its shutdown timeout and %s are at least %d s"
                    .formatted(Math.round(seconds), grace, LONG_RESPONSE * Math.round(seconds))))
        .filter(any -> seconds >= 1 && Double.isFinite(seconds));
  }

  private double level(Series series) {
    return window.level(series).orElse(0.0);
  }
}
