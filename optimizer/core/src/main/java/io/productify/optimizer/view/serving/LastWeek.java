package io.productify.optimizer.view.serving;

import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.Orchestrator;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * The last week of an application as the store of metrics has it, also from before its first plan.
 *
 * @param hours the means of each hour
 */
public record LastWeek(UsageHistory hours) {

  private static final int HOUR_SECONDS = 3600;
  private static final int HOURS = 7 * 24;

  /** Reads it, and blocks meanwhile. */
  public static LastWeek read(
      FleetSource source, ScalingTarget target, Orchestrator orchestrator, Instant now) {
    return new LastWeek(history(source, target, orchestrator, hoursUntil(now)));
  }

  /** Reads the means of other steps. */
  public static UsageHistory history(
      FleetSource source, ScalingTarget target, Orchestrator orchestrator, TimeGrid steps) {
    Identity identity = target.identity();
    Optional<Workload> workload =
        workload(source, target, orchestrator, Instant.ofEpochSecond(steps.endEpochSecond()));
    FoundLoad load =
        new FoundLoad(
            identity.loadOrDefault(),
            identity.namespace(),
            identity.matchers(),
            Double.NaN,
            OptionalInt.empty(),
            false);
    return source.history(load, workload, steps);
  }

  /** Returns the workload that runs the replicas of a target. */
  public static Optional<Workload> workload(
      FleetSource source, ScalingTarget target, Orchestrator orchestrator, Instant at) {
    Workload named = named(target, orchestrator);
    List<Workload> listed =
        source.workloads(at).stream().filter(each -> isNamed(each, named)).toList();
    return listed.size() == 1
        ? Optional.of(listed.get(0))
        : Optional.of(named).filter(any -> target.isCpu());
  }

  /** Returns a week of which nothing is known. */
  public static LastWeek unknown(Instant now) {
    return new LastWeek(new UsageHistory(hoursUntil(now), Map.of()));
  }

  /** The hours end now, so that the newest one is among them. */
  private static TimeGrid hoursUntil(Instant now) {
    long end = now.truncatedTo(ChronoUnit.MINUTES).getEpochSecond();
    return new TimeGrid(end - (HOURS - 1L) * HOUR_SECONDS, HOUR_SECONDS, HOURS);
  }

  private static Workload named(ScalingTarget asked, Orchestrator orchestrator) {
    ScalingTarget target = asked.replicas();
    Identity identity = target.identity();
    return switch (orchestrator) {
      case KUBERNETES ->
          new Workload(
              identity.job().equals("statefulset")
                  ? Workload.Kind.STATEFULSET
                  : Workload.Kind.DEPLOYMENT,
              "",
              identity.namespace(),
              target.name(),
              "");
      case SWARM -> new Workload(Workload.Kind.SWARM, "", "", target.group(), "");
      case NOMAD ->
          new Workload(
              Workload.Kind.NOMAD, "", identity.namespace(), identity.job(), target.group());
    };
  }

  private static boolean isNamed(Workload listed, Workload named) {
    return listed.kind() == named.kind()
        && listed.name().equals(named.name())
        && listed.group().equals(named.group())
        && (named.namespace().isEmpty() || listed.namespace().equals(named.namespace()));
  }

  /** Returns the number of hours whose load is known. */
  public int knownHours() {
    return (int) Arrays.stream(hours.points(Usage.REQUEST_RATE)).filter(Double::isFinite).count();
  }

  /** Returns the share of the requests that did not fail, percent; empty if none are counted. */
  public OptionalDouble goodPercent() {
    double all = 0;
    double failed = 0;
    for (int hour = 0; hour < hours.grid().length(); hour++) {
      double rate = hours.at(Usage.REQUEST_RATE, hour);
      double share = hours.at(Usage.FAILED_SHARE, hour);
      all += rate > 0 ? rate : 0;
      failed += rate > 0 && share > 0 ? rate * Math.min(1, share) : 0;
    }
    return all > 0 && hours.has(Usage.FAILED_SHARE)
        ? OptionalDouble.of(100 * (1 - failed / all))
        : OptionalDouble.empty();
  }
}
