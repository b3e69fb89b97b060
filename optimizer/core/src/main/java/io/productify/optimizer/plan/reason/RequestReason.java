package io.productify.optimizer.plan.reason;

import static io.productify.optimizer.plan.reason.Figures.plain;
import static io.productify.optimizer.plan.reason.Figures.significant;

import io.productify.optimizer.forecast.CalendarCursor;
import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.plan.demand.DemandModel.Demand.DeferrableStream;
import io.productify.optimizer.plan.engine.PlanProblem;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The sentence that explains the replicas for requests: {@code 42.0 requests/s now, daily rise to
 * 57.0 by 14:05 (upper 66.0): 6 replicas, 10.0 requests/s each}.
 */
public final class RequestReason {

  /** Changes up to this share of the load are called steady. */
  private static final double STEADY = 0.1;

  /** Other work below this share of the demand is not mentioned. */
  private static final double NOTABLE_WORK = 0.01;

  private static final String UNIT = "requests/s";

  private static final String GUESS =
      " (a guess from the replica's size: set requests_per_second_per_replica)";

  private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);
  private static final DateTimeFormatter DAY_AND_CLOCK =
      DateTimeFormatter.ofPattern("d MMM HH:mm", Locale.ENGLISH);

  private RequestReason() {}

  public static String of(Sized plan, Optional<Capacity> capacity) {
    MeasuredLoad load = plan.load();
    PlanProblem problem = plan.problem();
    return outlook(plan, UNIT)
        + otherWork(plan.forecast(), problem, plan.firstStep())
        + problem
            .workload()
            .deferrable()
            .map(queue -> queueWork(queue, plan.firstStep(), problem.replica().capacity()))
            .orElse("")
        + replicas(plan.count(), capacity(problem))
        + capacity.map(learned -> learned(learned, load, plan.timed())).orElse("")
        + (problem.replica().guessed() ? GUESS : "")
        + (plan.withinLatency() ? " within latency_ms" : "")
        + problem
            .terms()
            .headroom()
            .map(headroom ->
                needed(headroom, problem, plan.count(), UNIT)
                    + Figures.kept(headroom, "good", "lost for lack of replicas", "served"))
            .orElse("");
  }

  /** Describes the current load and its forecast. */
  public static String outlook(MeasuredLoad load, Forecast forecast) {
    return outlook(load, forecast, UNIT);
  }

  static String outlook(Sized plan, String unit) {
    return plan.surging()
        ? "%s %s now, more than forecast".formatted(plain(plan.load().latest()), unit)
        : outlook(plan.load(), plan.forecast(), unit);
  }

  private static String outlook(MeasuredLoad load, Forecast forecast, String unit) {
    double[] mean = forecast.mean();
    if (forecast.model().name().equals("persistence")) {
      String why = forecast.model().reason();
      return "no forecast%s, planned for %s %s (upper %s)"
          .formatted(
              why.isEmpty() ? "" : " (" + why + ")",
              plain(mean[0]),
              unit,
              plain(forecast.upper()[0]));
    }
    int highest = 0;
    int lowest = 0;
    for (int step = 1; step < mean.length; step++) {
      highest = mean[step] > mean[highest] ? step : highest;
      lowest = mean[step] < mean[lowest] ? step : lowest;
    }
    double now = load.latest();
    double rise = mean[highest] - now;
    double fall = now - mean[lowest];
    if (Math.max(rise, fall) <= STEADY * now) {
      double upper = forecast.upper()[mean.length - 1];
      return "%s %s now, steady (upper %s)".formatted(plain(now), unit, plain(upper));
    }
    int step = rise >= fall ? highest : lowest;
    return "%s %s now, %s%s to %s by %s (upper %s)"
        .formatted(
            plain(now),
            unit,
            cause(load, forecast, step),
            rise >= fall ? "rise" : "fall",
            plain(mean[step]),
            CLOCK.format(
                Instant.ofEpochSecond(epochSecond(load, step))
                    .atZone(load.past().calendar().zone())),
            plain(forecast.upper()[step]));
  }

  /** Names an event that begins or ends before the step, else the cycle of the forecast. */
  private static String cause(MeasuredLoad load, Forecast forecast, int step) {
    CalendarCursor calendar = load.past().calendar().cursor();
    double now = calendar.multiplier(load.grid().endEpochSecond());
    if (calendar.multiplier(epochSecond(load, step)) != now) {
      return "event ";
    }
    return switch (forecast.model().cycle()) {
      case NONE -> "";
      case DAY -> "daily ";
      case WEEK -> "weekly ";
    };
  }

  private static long epochSecond(MeasuredLoad load, int step) {
    return load.grid().epochSecondAt(load.grid().length() + step);
  }

  /** Expresses the demand of queue, logins and cold starts in requests per second. */
  private static String otherWork(Forecast forecast, PlanProblem problem, int firstStep) {
    double demand = problem.workload().demand()[firstStep];
    double all = demand / problem.replica().capacity() * problem.replica().requestsPerSecond();
    double other = all - forecast.mean()[problem.forecastStep(firstStep)];
    return Double.isFinite(all) && other > NOTABLE_WORK * all
        ? ", other work like %s requests/s".formatted(plain(other))
        : "";
  }

  /** Expresses a separate queue in the replicas that would work it off in one step. */
  private static String queueWork(DeferrableStream queue, int step, double capacity) {
    return ", with queued work for %s replicas and %s more each step"
        .formatted(
            plain(queue.initialBacklog() / capacity), plain(queue.arrivals()[step] / capacity));
  }

  private static String replicas(int count, String capacity) {
    return count == 1
        ? ": 1 replica, " + capacity
        : ": %d replicas, %s each".formatted(count, capacity);
  }

  /**
   * Says how full the resource is that limits a replica: {@code threads 74 % busy, target 85 %}.
   */
  private static Optional<String> utilization(Capacity capacity) {
    return capacity
        .resource()
        .map(resource ->
            "%s %d %% busy, target %d %%"
                .formatted(
                    resource.name(),
                    Math.round(100 * resource.utilization()),
                    Math.round(100 * capacity.target(resource))));
  }

  private static String measured(Capacity capacity) {
    return " (measured: %s)".formatted(utilization(capacity).orElseThrow());
  }

  /** Says what a learned capacity rests on. A release is named only if replicas were replaced. */
  private static String learned(Capacity capacity, MeasuredLoad load, boolean timed) {
    String drop =
        capacity
            .drop()
            .map(last ->
                "; %s until %s%s"
                    .formatted(
                        significant(last.before()),
                        last.release() ? "the release at " : "",
                        CLOCK.format(
                            Instant.ofEpochSecond(last.epochSecond())
                                .atZone(load.past().calendar().zone()))))
            .orElse("");
    Capacity.Evidence evidence = capacity.evidence();
    String figures =
        "%s, since %s%s)"
            .formatted(
                timed
                    ? "%s in progress at %s ms unloaded"
                        .formatted(
                            plain(evidence.concurrencyLimit()),
                            plain(1000 * evidence.unloadedSeconds()))
                    : plain(evidence.provenRate()) + (capacity.wasSeen() ? " served" : " assumed"),
                DAY_AND_CLOCK.format(
                    Instant.ofEpochSecond(evidence.sinceEpochSecond())
                        .atZone(load.past().calendar().zone())),
                drop + utilization(capacity).map(use -> "; " + use).orElse(""));
    return switch (capacity.basis()) {
      case TYPED -> "";
      case MEASURED -> measured(capacity);
      case GUESS -> " (a guess, until replicas have served well for two minutes)";
      case LOWER_BOUND ->
          (capacity.isEstimate() ? " (estimated" : " (learned") + ", and may be more: " + figures;
      case LIMIT -> " (learned at the knee: " + figures;
    };
  }

  private static String capacity(PlanProblem problem) {
    double rate = problem.replica().requestsPerSecond();
    double capacity = problem.replica().capacity();
    return Double.isFinite(rate)
        ? significant(rate) + " requests/s"
        : significant(capacity) + " demand units";
  }

  /** Names the promise, and the load that needs the count. */
  static String needed(Headroom headroom, PlanProblem problem, int count, String unit) {
    return "; serving %s %% needs room for %s %s (%s)"
        .formatted(
            BigDecimal.valueOf(headroom.slo().serviceLevel()).stripTrailingZeros().toPlainString(),
            plain(room(headroom, problem, count)),
            unit,
            headroom.grounds().get(neededAt(headroom, problem, count)));
  }

  /** Returns the load, with its headroom, that a count is planned for. */
  public static double room(Headroom headroom, PlanProblem problem, int count) {
    return headroom.requestsPerSecond()[neededAt(headroom, problem, count)];
  }

  /** Returns the first step that needs the count: a later one if the ramp must begin now. */
  private static int neededAt(Headroom headroom, PlanProblem problem, int count) {
    double[] needed = headroom.requestsPerSecond();
    int first = problem.forecastStep(problem.firstStep());
    double each = problem.replica().requestsPerSecond();
    double ramp = problem.fleet().ramp().maxUp();
    return IntStream.range(first, needed.length)
        .filter(i -> needed[i] > (count - 1 + (i - first) * ramp) * each)
        .findFirst()
        .orElse(first);
  }
}
