package io.productify.optimizer.pipeline;

import io.productify.optimizer.forecast.CalendarCursor;
import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.plan.demand.DemandModel.Demand.DeferrableStream;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.request.SpareReplicas;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.plan.safety.SafePlan;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The sentence that explains a decision to an operator: {@code 42.0 requests/s now, daily rise to
 * 57.0 by 14:05 (upper 66.0): 6 replicas, 10.0 requests/s each}.
 */
final class Reason {

  /** Changes up to this share of the load are called steady. */
  private static final double STEADY = 0.1;

  /** Other work below this share of the demand is not mentioned. */
  private static final double NOTABLE_WORK = 0.01;

  private static final int SERVED_DECIMALS = 3;
  private static final double LONGEST_PLAIN = 1e9;
  private static final double SMALLEST_PLAIN = 0.001;
  private static final String SEPARATOR = "; ";
  private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);

  private static final DateTimeFormatter DAY_AND_CLOCK =
      DateTimeFormatter.ofPattern("d MMM HH:mm", Locale.ENGLISH);

  private Reason() {}

  /** Explains a plan that was made from the load. */
  static String forPlan(ExpectedLoad expected, PlanProblem problem, int firstStep, SafePlan safe) {
    MeasuredLoad load = expected.collected().load();
    String now =
        expected.surging()
            ? plain(load.latest()) + " requests/s now, more than forecast"
            : outlook(load, expected.forecast());
    return now
        + otherWork(expected.forecast(), problem, firstStep)
        + problem
            .workload()
            .deferrable()
            .map(queue -> queueWork(queue, firstStep, problem.replica().capacity()))
            .orElse("")
        + replicas(safe.raw()[0], capacity(problem))
        + expected.overload().capacity().map(learned -> learned(learned, load)).orElse("")
        + expected
            .collected()
            .objectives()
            .capacity()
            .filter(LatencyCapacity::isLimit)
            .map(limit -> " within latency_ms")
            .orElse("")
        + problem
            .terms()
            .headroom()
            .map(
                headroom ->
                    needed(headroom, problem, safe.raw()[0])
                        + kept(headroom, "good", "lost for lack of replicas"))
            .orElse("")
        + bounds(expected, problem, firstStep, safe);
  }

  /** Names all that bounds or changes the count, or is in doubt. */
  static String bounds(ExpectedLoad expected, PlanProblem problem, int firstStep, SafePlan safe) {
    return BoundCount.remarks(problem, firstStep, safe)
        + expected.overload().measured().stream()
            .flatMap(measured -> measured.remarks().stream())
            .map(remark -> SEPARATOR + remark)
            .collect(Collectors.joining())
        + expected.collected().objectives().missingBound().map(SEPARATOR::concat).orElse("")
        + starting(problem.fleet().pending())
        + doubt(expected.collected().load(), safe)
        + remarks(safe);
  }

  /** Describes the current load and its forecast. */
  static String outlook(MeasuredLoad load, Forecast forecast) {
    double[] mean = forecast.mean();
    if (forecast.model().name().equals("persistence")) {
      String why = forecast.model().reason();
      return "no forecast%s, planned for %s requests/s (upper %s)"
          .formatted(
              why.isEmpty() ? "" : " (" + why + ")", plain(mean[0]), plain(forecast.upper()[0]));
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
      return "%s requests/s now, steady (upper %s)".formatted(plain(now), plain(upper));
    }
    int step = rise >= fall ? highest : lowest;
    return "%s requests/s now, %s%s to %s by %s (upper %s)"
        .formatted(
            plain(now),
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

  /** Says what a learned capacity rests on. A release is named only if replicas were replaced. */
  private static String learned(Capacity capacity, MeasuredLoad load) {
    String drop =
        capacity
            .drop()
            .map(
                last ->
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
        "%s in progress at %s ms unloaded, since %s%s)"
            .formatted(
                plain(evidence.concurrencyLimit()),
                plain(1000 * evidence.unloadedSeconds()),
                DAY_AND_CLOCK.format(
                    Instant.ofEpochSecond(evidence.sinceEpochSecond())
                        .atZone(load.past().calendar().zone())),
                drop);
    return switch (capacity.basis()) {
      case TYPED -> "";
      case LOWER_BOUND -> " (learned, and may be more: " + figures;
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

  /**
   * Names the promise, and the load of the first step that needs the count: a later one if the ramp
   * must begin now.
   */
  private static String needed(Headroom headroom, PlanProblem problem, int count) {
    double[] needed = headroom.requestsPerSecond();
    int first = problem.forecastStep(problem.firstStep());
    double each = problem.replica().requestsPerSecond();
    double ramp = problem.fleet().ramp().maxUp();
    int step =
        IntStream.range(first, needed.length)
            .filter(i -> needed[i] > (count - 1 + (i - first) * ramp) * each)
            .findFirst()
            .orElse(first);
    return "; serving %s %% needs room for %s requests/s (%s)"
        .formatted(
            BigDecimal.valueOf(headroom.slo().serviceLevel()).stripTrailingZeros().toPlainString(),
            plain(needed[step]),
            headroom.grounds().get(step));
  }

  /** Says how much of the promise was kept so far, with the words for its two shares. */
  static String kept(Headroom headroom, String good, String lost) {
    SloStatus slo = headroom.slo();
    String learning =
        slo.learning() ? "; still learning: less than two days of load are known" : "";
    if (slo.loadRequests() == 0) {
      return learning;
    }

    String left =
        slo.budgetLeft() > 0
            ? Math.round(100 * slo.budgetLeft()) + " % of the error budget left"
            : "the error budget is spent";
    String remark = headroom.budgetRemark().isEmpty() ? "" : " (" + headroom.budgetRemark() + ")";
    String figures =
        slo.measured()
            .map(
                measured ->
                    "%s in %d days, %s %% %s%s"
                        .formatted(
                            good,
                            slo.windowDays(),
                            percent(measured.lost(), RoundingMode.HALF_UP),
                            lost,
                            measured.latency().isEmpty()
                                ? ""
                                : ", %s %% within latency_ms"
                                    .formatted(
                                        percent(measured.withinLatency(), RoundingMode.FLOOR))))
            .orElse("served in %d days (estimated)".formatted(slo.windowDays()));
    // Rounded down, so that a missed promise never looks kept.
    return "; %s %% %s, %s".formatted(percent(slo.served(), RoundingMode.FLOOR), figures, left)
        + remark
        + learning;
  }

  private static String percent(double value, RoundingMode rounding) {
    return BigDecimal.valueOf(value)
        .setScale(SERVED_DECIMALS, rounding)
        .stripTrailingZeros()
        .toPlainString();
  }

  /** Names what is missing, unless a correction does. */
  private static String doubt(MeasuredLoad load, SafePlan safe) {
    boolean named =
        safe.corrections().stream().anyMatch(each -> each.kind() == Correction.Kind.DOUBT);
    return load.quality().doubt().filter(why -> !named).map(why -> SEPARATOR + why).orElse("");
  }

  /** Names the spare replicas of a plan, or says that a limit leaves no room for all of them. */
  static String spare(SpareReplicas spare, PlanProblem problem, SafePlan safe) {
    int count = safe.raw()[0];
    if (spare.amount() == 0 || count == 0) {
      return "";
    }
    return problem.countFor(
                Proportional.coveredInMostCases(problem.workload().coverage()[problem.firstStep()]))
            > count
        ? "; too few for all spare_replicas"
        : "; %d are spare_replicas".formatted(spare.within(count));
  }

  private static String starting(int pending) {
    return pending == 0 ? "" : "; %d are starting".formatted(pending);
  }

  /** Explains a plan that was made without the load: by the engine's notes, or as a held count. */
  static String withoutLoad(int current, SafePlan safe) {
    boolean grounded =
        safe.notes().stream()
            .map(Plan.Note::kind)
            .anyMatch(kind -> kind == Plan.Note.Kind.GROUNDS || kind == Plan.Note.Kind.NO_CHANGE);
    String remarks = remarks(safe);
    return grounded
        ? remarks.substring(SEPARATOR.length())
        : "scaling is on hold at %d%s".formatted(current, remarks);
  }

  /** Explains the answer to a request that exceeded its time limit. */
  static String forLateStage(Stage stage, long limitMillis, int held) {
    return "the %s stage was late (limit %d ms), holding %d"
        .formatted(stage.label(), limitMillis, held);
  }

  /** Explains an answer in observe mode. */
  static String forObserving(int planned, String reason) {
    return "observe mode: would have answered %d; %s".formatted(planned, reason);
  }

  private static String remarks(SafePlan safe) {
    String notes =
        safe.notes().stream().map(note -> SEPARATOR + note.text()).collect(Collectors.joining());
    String corrections =
        safe.corrections().stream()
            .map(Correction::reason)
            .map(reason -> SEPARATOR + reason)
            .collect(Collectors.joining());
    String held = safe.plan().isEmpty() ? "; holding %d".formatted(safe.desired()[0]) : "";
    return notes + corrections + held;
  }

  /** Formats a capacity, which is never 0 and must not look like it. */
  private static String significant(double value) {
    return value < SMALLEST_PLAIN ? byPowerOfTen(value) : plain(value);
  }

  /** Formats a number with about three significant digits. */
  static String plain(double value) {
    double magnitude = Math.abs(value);
    if (magnitude >= LONGEST_PLAIN) {
      return byPowerOfTen(value);
    }
    int decimals = magnitude >= 99.95 ? 0 : magnitude >= 9.995 ? 1 : magnitude >= 0.9995 ? 2 : 3;
    return String.format(Locale.ROOT, "%." + decimals + "f", value);
  }

  private static String byPowerOfTen(double value) {
    return String.format(Locale.ROOT, "%.2e", value);
  }
}
