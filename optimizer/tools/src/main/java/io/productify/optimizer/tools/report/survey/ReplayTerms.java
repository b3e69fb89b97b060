package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.tools.report.survey.ServiceReport.Setting;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;

/**
 * The settings with which one service is replayed, and which its suggested policy has.
 *
 * @param whole all of its history
 * @param judged the part that the figures are about
 */
record ReplayTerms(
    ServiceHistory whole, ServiceHistory judged, Workload.Spec spec, ReportOptions options) {

  private static final double USUAL_SERVICE_LEVEL = 99.9;
  private static final List<Double> SERVICE_LEVELS = List.of(99.0, 99.5, 99.9, 99.95, 99.99);

  /** A service has kept a level with room to spare if it has used at most half of its budget. */
  private static final double SPARE = 2;

  private static final int ASSUMED_STARTUP_SECONDS = 60;

  /** The longest that a policy may have. */
  private static final int MAX_STARTUP_SECONDS = 1800;

  /** One replica must be able to fail. */
  private static final int ASSUMED_MIN = 2;

  /** The waiting times that are suggested, up to the longest that a policy may have. */
  private static final List<Integer> WAIT_MINUTES = List.of(1, 2, 5, 10, 30, 60, 120);

  /** The share of items or first tokens that are promised on time. */
  private static final double QUEUE_SERVICE_LEVEL = 99;

  /** A lack of replicas is mended by the plan, so it lowers no level below the usual one. */
  double serviceLevel(LoadUnit unit) {
    if (options.serviceLevel().isPresent()) {
      return options.serviceLevel().getAsDouble();
    }
    if (unit != LoadUnit.REQUESTS) {
      return unit == LoadUnit.CORES ? USUAL_SERVICE_LEVEL : QUEUE_SERVICE_LEVEL;
    }
    PastOutcomes outcomes = new PastOutcomes(judged, unit.proven(judged, USUAL_SERVICE_LEVEL));
    double bad = 100 - outcomes.goodPercent();
    double others = bad - (outcomes.lostPercent() > 0 ? outcomes.lostPercent() : 0);
    return Double.isNaN(bad)
        ? USUAL_SERVICE_LEVEL
        : Math.max(keptWith(bad), Math.min(USUAL_SERVICE_LEVEL, keptWith(others)));
  }

  /**
   * Returns the share of the load that a replay must serve. It counts only the load beyond the
   * capacity as lost, but the queue of a model server makes every first token late.
   */
  double levelOfTheReplay(LoadUnit unit) {
    return Math.max(serviceLevel(unit), unit == LoadUnit.TOKENS ? USUAL_SERVICE_LEVEL : 0);
  }

  /** Returns the level that a lack of replicas is judged by. Other errors do not lower it. */
  double levelForLosses(LoadUnit unit) {
    return options.serviceLevel().isEmpty() && unit == LoadUnit.REQUESTS
        ? Math.max(USUAL_SERVICE_LEVEL, serviceLevel(unit))
        : serviceLevel(unit);
  }

  /** Says that the service level is a suggestion; empty if it is the user's own. */
  Optional<String> originOfTheLevel(LoadUnit unit) {
    double level = serviceLevel(unit);
    String origin =
        unit != LoadUnit.REQUESTS || level == USUAL_SERVICE_LEVEL
            ? "is a default"
            : level < USUAL_SERVICE_LEVEL
                ? "allows for the errors that it has had"
                : "is what it has kept with room to spare";
    return Optional.of(
            "The service level of %s %% %s. Replace it with your SLO.".formatted(level, origin))
        .filter(_ -> options.serviceLevel().isEmpty());
  }

  private static double keptWith(double badPercent) {
    return SERVICE_LEVELS.stream()
        .filter(level -> SPARE * badPercent <= 100 - level)
        .reduce(SERVICE_LEVELS.get(0), Math::max);
  }

  /** Returns the time for which the items of a queue have waited at most, in most steps. */
  double keptWaitSeconds() {
    return judged.percentile(QUEUE_SERVICE_LEVEL, judged::responseSeconds);
  }

  /** Returns a waiting time that the queue has kept with room to spare, as a policy has it. */
  String maxWait() {
    return WAIT_MINUTES.stream()
            .filter(minutes -> 60 * minutes >= SPARE * keptWaitSeconds())
            .findFirst()
            .orElse(Collections.max(WAIT_MINUTES))
        + "m";
  }

  Setting startup() {
    return options.startupSeconds().stream()
        .mapToObj(seconds -> new Setting(seconds, "by --startup-delay"))
        .findAny()
        .or(this::measuredStartup)
        .orElse(new Setting(ASSUMED_STARTUP_SECONDS, "assumed; --startup-delay sets it"));
  }

  Optional<Setting> measuredStartup() {
    return measured(spec.startupSeconds(), "the median of today's pods")
        .or(() -> measured(whole.startupSeconds(), "the median of its scale-ups"));
  }

  /** A longer time is that of a pod which became ready again, or of a full cluster. */
  private static Optional<Setting> measured(double seconds, String origin) {
    return Optional.of(new Setting((int) Math.round(seconds), origin))
        .filter(any -> seconds <= MAX_STARTUP_SECONDS);
  }

  Setting minimum(LowerBounds bounds) {
    Setting usual = minimum();
    return bounds.minimum() > usual.value()
        ? new Setting(
            bounds.minimum(), "for its memory or its open requests, instead of " + usual.value())
        : usual;
  }

  Setting minimum() {
    if (options.min().isPresent()) {
      return new Setting(options.min().getAsInt(), "by --min");
    }
    if (spec.minReplicas() <= ServiceHistory.MAX_REPLICAS) {
      return new Setting(Math.max(1, (int) spec.minReplicas()), "that of its HPA");
    }
    int lowest = (int) Math.max(1, Math.round(judged.percentile(1, judged::ran)));
    return judged.isAutoscaled() || lowest <= ASSUMED_MIN
        ? new Setting(lowest, "the lowest count that ran")
        : new Setting(ASSUMED_MIN, "assumed, as its count is set by hand; --min sets it");
  }

  /**
   * The maximum of an HPA stays if it is enough at a rate of one replica. Otherwise there is room
   * for twice the highest count.
   */
  Limits limits(int min, double rate) {
    double max =
        Math.max(min, judged.percentile(99, judged::load) / rate) <= spec.maxReplicas()
            ? spec.maxReplicas()
            : DoubleStream.of(min, spec.maxReplicas(), 2 * judged.percentile(100, judged::ran))
                .filter(Double::isFinite)
                .max()
                .orElseThrow();
    return new Limits(min, (int) Math.min(ServiceHistory.MAX_REPLICAS, Math.ceil(max)));
  }
}
