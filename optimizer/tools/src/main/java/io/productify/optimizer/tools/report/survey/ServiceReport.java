package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.tools.report.size.SizeAdvice;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;
import org.jspecify.annotations.Nullable;

/**
 * The result for one service. An unknown figure is {@code NaN}.
 *
 * @param otherLoads further loads of the same replicas, which are not counted again
 * @param workload empty if the replicas were not counted by an orchestrator's series
 * @param matched how its replicas were found
 * @param cause why it is left out of the sums, and what mends that; else empty
 * @param unit that of its load, and of its capacity
 * @param countedInside null unless its load is one of requests whose source sees no overload
 * @param size null unless its workload is known
 */
public record ServiceReport(
    String name,
    String load,
    List<String> otherLoads,
    String workload,
    String matched,
    Verdict verdict,
    String cause,
    LoadUnit unit,
    @Nullable CountedInside countedInside,
    Use use,
    @Nullable Past past,
    @Nullable Planned planned,
    Notes notes,
    @Nullable SizeAdvice size) {

  /** Replica-hours that differ by less than this share count as equal. */
  public static final double SAME = 0.02;

  /** The finding in a few words. */
  public enum Verdict {
    SAVES("too many replicas"),
    TOO_FEW("too few replicas"),
    SERVES_LESS("would serve less"),
    COSTS_MORE("would cost more"),
    MAY_COST_MORE("may cost more"),
    NO_SAVING("no saving proven"),
    UNCONFIRMED("match unconfirmed"),
    NOT_TO_SCALE("do not scale"),
    NOT_REPLAYED("not replayed"),
    NOT_MATCHED("not matched"),
    FAILED("failed"),
    NOT_BOUND_BY_CPU("other bottleneck");

    private final String label;

    Verdict(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }

    /** Tells whether the service has lacked capacity at its peaks. */
    public boolean isShortage() {
      return this == TOO_FEW || this == NOT_BOUND_BY_CPU;
    }
  }

  /** The lowest and the highest count, without those of rare minutes. */
  public record Replicas(double fewest, double most) {

    private static final double RARE_PERCENT = 1;

    static final Replicas UNKNOWN = new Replicas(Double.NaN, Double.NaN);

    static Replicas of(DoubleStream counts) {
      double[] known = counts.filter(Double::isFinite).toArray();
      return new Replicas(
          Math.rint(new Percentile(RARE_PERCENT).evaluate(known)),
          Math.rint(new Percentile(100 - RARE_PERCENT).evaluate(known)));
    }
  }

  /**
   * The replicas that ran.
   *
   * @param cpuPercent their mean use, in percent of their request
   * @param memoryPercent their use at the peaks, in percent of their limit, or else of their
   *     request
   * @param openRequests those of one replica at the peaks
   * @param gpus those that one replica requests
   */
  public record Use(
      Replicas replicas,
      double cpuPercent,
      double memoryPercent,
      double openRequests,
      double gpus) {

    static final Use UNKNOWN =
        new Use(Replicas.UNKNOWN, Double.NaN, Double.NaN, Double.NaN, Double.NaN);

    static Use of(UsageHistory usage, Workload.Spec spec) {
      ServiceHistory history = new ServiceHistory(usage);
      int[] steps =
          IntStream.range(0, history.length())
              .filter(step -> history.cores(step) >= 0 && history.ready(step) > 0)
              .toArray();
      return new Use(
          Replicas.of(IntStream.range(0, history.length()).mapToDouble(history::ran)),
          100
              * Arrays.stream(steps).mapToDouble(history::cores).sum()
              / Arrays.stream(steps).mapToDouble(history::ready).sum()
              / spec.cores(),
          100 * history.percentile(99, history::memoryBytes) / spec.memoryBytes(),
          history.percentile(99, history::openRequests),
          spec.gpus());
    }
  }

  /**
   * The sentences of a row.
   *
   * @param why the cause of its shortage or its surplus; empty if none is known
   * @param doubts the reasons not to trust its figures
   * @param changedLimits the limits that its policy changes
   * @param advice what a stated limit would save, and what must be true for it; empty if nothing
   */
  public record Notes(String why, List<String> doubts, List<String> changedLimits, String advice) {
    static final Notes NONE = new Notes("", List.of(), List.of(), "");

    Notes doubting(List<String> more) {
      return new Notes(
          why, Stream.concat(more.stream(), doubts.stream()).toList(), changedLimits, advice);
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
   * @param replicaHoursPerWeek those that ran, less the saving
   * @param savedHoursPerWeek replica-hours; below 0 if it would have run more
   * @param goodPercent at most the service level, less the errors that no count prevents
   * @param likelySavedHoursPerWeek an estimate from CPU and workers, which no history proves
   * @param likelyWithheld why there is no such estimate; else empty
   * @param estimate null unless the likely saving exceeds the proven one
   * @param configuration the policy, labels or resource to paste
   */
  public record Planned(
      double serviceLevel,
      double replicaHoursPerWeek,
      double savedHoursPerWeek,
      double savedMoneyPerMonth,
      Replicas replicas,
      double likelySavedHoursPerWeek,
      double likelySavedMoneyPerMonth,
      Replicas likelyReplicas,
      String likelyWithheld,
      @Nullable Estimate estimate,
      double goodPercent,
      String instruction,
      String configuration,
      Chart chart) {}

  /**
   * The assumptions behind a likely saving.
   *
   * @param rate the load of one replica
   * @param limit the resource that allows no more, and its target
   * @param concurrency the requests that a replica must be able to work on at once; 0 if unknown
   * @param setting the line of a policy that states that limit; empty for a queue, which needs none
   */
  public record Estimate(double rate, String limit, int concurrency, String setting) {}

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
      List<Double> lostPercent) {

    /** Returns the replica-hours under the planned line, which has no starts and no reserve. */
    public double plannedHoursPerWeek() {
      return 7
          * 24
          * planned.stream()
              .filter(Double::isFinite)
              .mapToDouble(count -> count)
              .average()
              .orElse(Double.NaN);
    }
  }

  static ServiceReport of(Match match, Verdict verdict, String cause) {
    return new ServiceReport(
        match.name(),
        match.load().load().isCpu() ? NamedLoad.CPU : match.load().id(),
        List.of(),
        match.workloadId(),
        verdict == Verdict.NOT_MATCHED ? "" : match.how(),
        verdict,
        cause,
        LoadUnit.of(match.load()),
        null,
        Use.UNKNOWN,
        null,
        null,
        Notes.NONE,
        null);
  }

  ServiceReport with(Use ran, @Nullable Past measured, @Nullable Planned replayed, Notes said) {
    return new ServiceReport(
        name,
        load,
        otherLoads,
        workload,
        matched,
        verdict,
        cause,
        unit,
        countedInside,
        ran,
        measured,
        replayed,
        said,
        size);
  }

  ServiceReport sized(@Nullable SizeAdvice advice) {
    return new ServiceReport(
        name,
        load,
        otherLoads,
        workload,
        matched,
        verdict,
        cause,
        unit,
        countedInside,
        use,
        past,
        planned,
        notes,
        advice);
  }

  /** Adds what the other loads of the same replicas tell. */
  ServiceReport among(List<String> others, @Nullable CountedInside inside, List<String> doubts) {

    Notes said = notes.doubting(doubts);
    return new ServiceReport(
        name, load, others, workload, matched, verdict, cause, unit, inside, use, past, planned,
        said, size);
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
