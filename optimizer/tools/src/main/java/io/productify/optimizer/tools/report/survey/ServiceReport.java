package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.load.fleet.Workload;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The result for one service. An unknown figure is {@code NaN}.
 *
 * @param otherLoads further loads of the same replicas, which are not counted again
 * @param workload empty if the replicas were not counted by an orchestrator's series
 * @param matched how its replicas were found
 * @param cause why it is left out of the sums, and what mends that; else empty
 */
public record ServiceReport(
    String name,
    String load,
    List<String> otherLoads,
    String workload,
    String matched,
    Verdict verdict,
    String cause,
    @Nullable Past past,
    @Nullable Planned planned) {

  /** The finding in a few words. */
  public enum Verdict {
    SAVES("too many replicas"),
    TOO_FEW("too few replicas"),
    SERVES_LESS("would serve less"),
    COSTS_MORE("would cost more"),
    MAY_COST_MORE("may cost more"),
    NO_SAVING("no saving proven"),
    UNCONFIRMED("match unconfirmed"),
    NOT_REPLAYED("not replayed"),
    NOT_MATCHED("not matched"),
    FAILED("failed");

    private final String label;

    Verdict(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }

  /** A setting of the replay, and where it comes from. */
  public record Setting(int value, String origin) {}

  /**
   * The measured figures.
   *
   * @param days the time that all figures are about, without gaps
   * @param lostPercent the requests that were bad for lack of replicas
   * @param unansweredPercent other refused and abandoned requests, which count neither as good nor
   *     as bad
   * @param provenRate requests per second that one replica has served well
   * @param capacityReached whether higher rates did harm; if not, a replica may serve far more
   * @param slowdown the factor by which responses have lately taken longer; the replay's replicas
   *     serve as much less
   */
  public record Past(
      double days,
      double replicaHoursPerWeek,
      double goodPercent,
      double lostPercent,
      double unansweredPercent,
      double provenRate,
      boolean capacityReached,
      double slowdown,
      Setting startupSeconds,
      Setting minReplicas,
      double cores,
      double gibibytes) {}

  /**
   * The figures of the replay.
   *
   * @param savedHoursPerWeek replica-hours; below 0 if it would have run more
   * @param goodPercent at most the service level, less the errors that no count prevents
   * @param configuration the policy, labels or resource to paste
   */
  public record Planned(
      double serviceLevel,
      double replicaHoursPerWeek,
      double savedHoursPerWeek,
      double savedMoneyPerMonth,
      double goodPercent,
      String instruction,
      String configuration,
      Chart chart) {}

  /**
   * The means of some steps at each point.
   *
   * @param needed the load divided by the proven rate
   * @param lostPercent the requests that really were bad for lack of replicas
   */
  public record Chart(
      long startEpochSecond,
      int stepSeconds,
      List<Double> ran,
      List<Double> planned,
      List<Double> needed,
      List<Double> lostPercent) {}

  static ServiceReport of(Match match, Verdict verdict, String cause) {
    return new ServiceReport(
        match.name(),
        match.load().id(),
        List.of(),
        match.workload().map(Workload::id).orElse(""),
        verdict == Verdict.NOT_MATCHED ? "" : match.how(),
        verdict,
        cause,
        null,
        null);
  }

  ServiceReport with(Past measured, @Nullable Planned replayed) {
    return new ServiceReport(
        name, load, otherLoads, workload, matched, verdict, cause, measured, replayed);
  }

  ServiceReport unconfirmed(String why) {
    return new ServiceReport(
        name, load, otherLoads, workload, matched, Verdict.UNCONFIRMED, why, past, planned);
  }

  ServiceReport among(List<Match> all) {
    List<String> others =
        all.stream().map(match -> match.load().id()).filter(id -> !id.equals(load)).toList();
    return new ServiceReport(name, load, others, workload, matched, verdict, cause, past, planned);
  }

  /** Returns a figure of the past. */
  public double ran(ToDoubleFunction<Past> figure) {
    return past == null ? Double.NaN : figure.applyAsDouble(past);
  }

  /** Returns a figure of the replay. */
  public double replayed(ToDoubleFunction<Planned> figure) {
    return planned == null ? Double.NaN : figure.applyAsDouble(planned);
  }
}
