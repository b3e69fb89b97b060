package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.simulation.service.Trace;
import io.productify.optimizer.tools.report.survey.ServiceReport.Chart;
import io.productify.optimizer.tools.report.survey.ServiceReport.Past;
import io.productify.optimizer.tools.report.survey.ServiceReport.Planned;
import io.productify.optimizer.tools.report.survey.ServiceReport.Setting;
import io.productify.optimizer.tools.report.survey.ServiceReport.Verdict;
import io.productify.optimizer.view.advice.Platform;
import io.productify.optimizer.view.advice.PolicyTerms;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.math3.util.Precision;

/**
 * Compares the replicas that one service ran with those of a replay. The optimizer gets the first
 * quarter of the history to learn from. All figures are about the last whole weeks after that, or
 * else the last whole days.
 */
final class Assessment {

  /** With less history the optimizer's headroom is a guess. */
  private static final int LEARNING_STEPS = 2 * ServiceHistory.DAY;

  /** A service is promised the highest of these that it has reached, and at least the first. */
  private static final List<Double> SERVICE_LEVELS = List.of(99.9, 99.95, 99.99);

  private static final int ASSUMED_STARTUP_SECONDS = 60;

  /** The longest that a policy may have. */
  private static final int MAX_STARTUP_SECONDS = 1800;

  /** One replica must be able to fail. */
  private static final int ASSUMED_MIN = 2;

  /** Replica-hours that differ by less than this share count as equal. */
  private static final double SAME = 0.02;

  /**
   * A replay spends its error budget, and ends a little above or below it. This multiple is no
   * chance.
   */
  private static final double CLEAR_MISS = 2;

  /**
   * The running optimizer keeps a distance to a rate that did harm, for the noise within a step.
   */
  private static final double BELOW_LIMIT = 0.9;

  /**
   * A replay shows neither the probes of a first week nor the losses within a step, and these can
   * exceed a smaller error budget.
   */
  private static final double MAX_STATED_PERCENT = 99.95;

  private static final double WEEKS_PER_MONTH = 730.0 / (7 * 24);
  private static final int CHART_POINTS = 336;

  private final Match match;
  private final Workload.Spec spec;
  private final ReportOptions options;
  private final ServiceHistory whole;
  private final int firstPlayed;
  private final ServiceHistory judged;
  private final double serviceLevel;
  private final Optional<LatencyCapacity> capacity;
  private final PastOutcomes outcomes;

  Assessment(Match match, ServiceHistory whole, Workload.Spec spec, ReportOptions options) {
    this.match = match;
    this.spec = spec;
    this.options = options;
    this.whole = whole;
    this.firstPlayed = Math.max(LEARNING_STEPS, whole.length() / 4);
    int played = whole.length() - firstPlayed;
    this.judged =
        played < ServiceHistory.DAY
            ? whole
            : whole.last(
                played
                    - played
                        % (played < ServiceHistory.WEEK
                            ? ServiceHistory.DAY
                            : ServiceHistory.WEEK));
    double good = new PastOutcomes(judged, proven(judged, SERVICE_LEVELS.get(0))).goodPercent();
    this.serviceLevel =
        options
            .serviceLevel()
            .orElse(
                SERVICE_LEVELS.stream()
                    .filter(level -> level <= good)
                    .reduce(SERVICE_LEVELS.get(0), Math::max));
    this.capacity = proven(judged, serviceLevel);
    this.outcomes = new PastOutcomes(judged, capacity);
  }

  private static Optional<LatencyCapacity> proven(ServiceHistory history, double serviceLevel) {
    UsageHistory usage = history.usage();
    return LatencyCapacity.belowKnee(usage, serviceLevel)
        .filter(any -> usage.has(Usage.FAILED_SHARE) || usage.has(Usage.RESPONSE_SECONDS));
  }

  ServiceReport report() {
    Past past =
        new Past(
            judged.days(),
            judged.hoursPerWeek(judged::ran),
            outcomes.goodPercent(),
            outcomes.lostPercent(),
            outcomes.unansweredPercent(),
            capacity.map(LatencyCapacity::requestsPerSecond).orElse(Double.NaN),
            capacity.filter(LatencyCapacity::isLimit).isPresent(),
            judged.slowdown(),
            startup(),
            minimum(),
            spec.cores(),
            spec.gibibytes());
    return obstacle()
        .map(cause -> ServiceReport.of(match, Verdict.NOT_REPLAYED, cause).with(past, null))
        .orElseGet(() -> replayed(past));
  }

  private Optional<String> obstacle() {
    if (whole.length() - firstPlayed < ServiceHistory.DAY) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "it has %.1f days of history, and a replay needs 3: try again later, or with an earlier --from",
              whole.days()));
    }
    if (2 * judged.steps().count() < judged.length()) {
      return Optional.of(
          "its load or its replicas are missing for most of the time: check its scrapes, or choose another period with --from and --to");
    }
    if (judged.sum(judged::load) == 0) {
      return Optional.of("it had no request: check whether it is still needed");
    }
    return Optional.of(
            "no hour of good responses proves a capacity: it needs requests, and a source with errors or response times")
        .filter(any -> capacity.isEmpty());
  }

  private Setting startup() {
    return options.startupSeconds().stream()
        .mapToObj(seconds -> new Setting(seconds, "by --startup-delay"))
        .findAny()
        .or(() -> measured(spec.startupSeconds(), "the median of today's pods"))
        .or(() -> measured(whole.startupSeconds(), "the median of its scale-ups"))
        .orElse(new Setting(ASSUMED_STARTUP_SECONDS, "assumed; --startup-delay sets it"));
  }

  /** A longer time is that of a pod which became ready again, or of a full cluster. */
  private static Optional<Setting> measured(double seconds, String origin) {
    return Optional.of(new Setting((int) Math.round(seconds), origin))
        .filter(any -> seconds <= MAX_STARTUP_SECONDS);
  }

  private Setting minimum() {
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
   * Today's maximum may be the cause of a shortage, so there is room for twice the highest count.
   */
  private Limits limits(int min) {
    double max =
        DoubleStream.of(min, spec.maxReplicas(), 2 * judged.percentile(100, judged::ran))
            .filter(Double::isFinite)
            .max()
            .orElseThrow();
    return new Limits(min, (int) Math.min(ServiceHistory.MAX_REPLICAS, Math.ceil(max)));
  }

  private ServiceReport replayed(Past past) {
    // By Little's law, a release whose responses take longer serves as much less.
    double rate = past.provenRate() / past.slowdown();
    ServiceReplay replay =
        new ServiceReplay(
            past.capacityReached() ? BELOW_LIMIT * rate : rate,
            serviceLevel,
            limits(past.minReplicas().value()),
            past.startupSeconds().value(),
            options.zone());
    int[] played = replay.play(offeredLoad(), firstPlayed);
    int[] counts = Arrays.copyOfRange(played, played.length - judged.length(), played.length);
    double hours = judged.hoursPerWeek(step -> replay.paid(counts, step));
    double saved = past.replicaHoursPerWeek() - hours;
    double lostPercent =
        100
            * judged.sum(
                step -> Math.max(0, outcomes.offered(step) - counts[step] * replay.provenRate()))
            / judged.sum(outcomes::offered);
    Platform platform = options.on(match.workloads()).platform();
    Planned planned =
        new Planned(
            serviceLevel,
            hours,
            saved,
            options
                .price()
                .map(price -> price.of(spec) * saved * WEEKS_PER_MONTH)
                .orElse(Double.NaN),
            Math.max(
                0,
                past.goodPercent()
                    + past.lostPercent()
                    - Math.max(100 - Math.min(MAX_STATED_PERCENT, serviceLevel), lostPercent)),
            platform.instruction() + " " + match.load().load().text(),
            configuration(platform, replay),
            chart(counts, rate));
    return ServiceReport.of(match, verdict(past, saved, lostPercent), "").with(past, planned);
  }

  /** A trace dates a step at its beginning. */
  private Trace offeredLoad() {
    TimeGrid ends = whole.usage().grid();
    return new Trace(
        ends.part(-1, ends.length() - 1),
        IntStream.range(0, ends.length())
            .mapToDouble(new PastOutcomes(whole, capacity)::offered)
            .toArray());
  }

  private Verdict verdict(Past past, double savedHours, double lostPercent) {
    double budget = 100 - serviceLevel;
    if (lostPercent > CLEAR_MISS * budget && !(lostPercent <= past.lostPercent())) {
      return Verdict.SERVES_LESS;
    }
    if (past.lostPercent() > budget) {
      return Verdict.TOO_FEW;
    }
    if (Math.abs(savedHours) <= SAME * past.replicaHoursPerWeek()) {
      return Verdict.NO_SAVING;
    }
    return savedHours > 0
        ? Verdict.SAVES
        : past.capacityReached() ? Verdict.COSTS_MORE : Verdict.MAY_COST_MORE;
  }

  private String configuration(Platform platform, ServiceReplay replay) {
    FoundLoad found = match.load();
    Optional<Workload> job =
        match.workload().filter(workload -> workload.kind() == Workload.Kind.NOMAD);
    Identity identity =
        new Identity(
            Identity.nameFor(found.load(), ""),
            match.namespace(),
            job.map(Workload::name).orElse(""),
            Optional.of(found.load()),
            found.matchers());
    return platform.configuration(
        ScalingTarget.of(job.map(Workload::group).orElse(""), identity, ""),
        new PolicyTerms(
            replay.limits().min(),
            replay.limits().max(),
            serviceLevel,
            Math.max(1, (long) replay.provenRate()),
            match.workload(),
            ""));
  }

  private Chart chart(int[] counts, double provenRate) {
    int width = (judged.length() + CHART_POINTS - 1) / CHART_POINTS;
    Function<IntToDoubleFunction, List<Double>> means =
        value ->
            IntStream.range(0, judged.length() / width)
                .mapToObj(
                    point ->
                        Precision.round(
                            IntStream.range(point * width, (point + 1) * width)
                                .filter(judged::isKnown)
                                .mapToDouble(value)
                                .average()
                                .orElse(Double.NaN),
                            2))
                .toList();
    return new Chart(
        judged.usage().grid().epochSecondAt(-1),
        width * ServiceHistory.STEP_SECONDS,
        means.apply(judged::ran),
        means.apply(step -> counts[step]),
        means.apply(step -> outcomes.offered(step) / provenRate),
        means.apply(
            step ->
                outcomes.lost(step) > 0 ? 100 * outcomes.lost(step) / outcomes.offered(step) : 0));
  }
}
