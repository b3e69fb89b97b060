package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.outcomes.WindowMeans;
import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.safety.Cause;
import io.productify.optimizer.plan.safety.Deaths;
import io.productify.optimizer.plan.safety.Floor;
import io.productify.optimizer.plan.safety.MemoryByRate;
import io.productify.optimizer.plan.safety.SafetyState;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Applies the rules that keep replicas alive to one plan: {@link Deaths} and {@link MemoryByRate}.
 */
record Survival(Deaths deaths, MemoryByRate memory, List<Floor> floors) {

  static final Survival NONE = new Survival(Deaths.NONE, MemoryByRate.NONE, List.of());

  /**
   * The input of these rules.
   *
   * @param load the window of the load
   * @param replicas the window of the CPU, which has memory and restarts too; empty if it is not
   *     read
   */
  record Read(MetricsWindow load, Optional<MetricsWindow> replicas) {}

  boolean hasADeathSince(SafetyState earlier) {
    return deaths.diedEpochSecond() != earlier.deaths().diedEpochSecond();
  }

  /** A pod that crashes stays, and turns unready. One that is evicted or loses its node is gone. */
  private static boolean mayShowACrash(MetricsWindow replicas) {
    return !hasRecently(replicas, Series.READY_REPLICAS)
        || hasRecently(replicas, Series.UNREADY_REPLICAS);
  }

  private static boolean hasRecently(MetricsWindow window, Series series) {
    double[] values = window.column(series).orElse(new double[0]);
    int points = Math.max(1, Trial.SETTLING_SECONDS / window.grid().stepSeconds());
    return Arrays.stream(values).skip(Math.max(0, values.length - points)).anyMatch(one -> one > 0);
  }

  static Survival of(PlanningContext context, Fleet fleet, SafetyState known, Read read) {
    long now = context.now().getEpochSecond();
    PlanRequest.Reported reported = context.request().reported();
    WindowMeans means = new WindowMeans(read.load);
    double load = means.of(Series.REQUEST_RATE, Trial.SETTLING_SECONDS);
    boolean restarted =
        read.replicas.flatMap(window -> window.median(Series.RESTARTS, 1)).orElse(0.0) > 0;
    Deaths deaths =
        known
            .deaths()
            .after(
                new Deaths.Snapshot(
                    now,
                    fleet.running(),
                    fleet.withPending(),
                    fleet.limits().min(),
                    load,
                    restarted,
                    restarted || read.replicas.map(Survival::mayShowACrash).orElse(true),
                    reported.rollingOut() || reported.observed()));
    MemoryByRate memory =
        known
            .memory()
            .after(
                fleet.running(),
                means.of(Series.REQUEST_RATE, MemoryByRate.SETTLING_SECONDS),
                read.replicas
                    .flatMap(window -> window.level(Series.MEMORY_SHARE))
                    .filter(share -> share > 0 && !reported.rollingOut()),
                now);
    return new Survival(
        deaths,
        memory,
        List.of(
            new Floor(context.inOneOrder(deaths.floor(load, now), fleet), Cause.DEATH),
            new Floor(Math.min(context.standing(fleet), memory.floor(load, now)), Cause.MEMORY)));
  }
}
