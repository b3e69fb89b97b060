package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.learn.resource.HiddenPool;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.fleet.Containers;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.reason.LimitAdvice;
import io.productify.optimizer.simulation.service.Trace;
import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.tools.report.size.SizeAdvice;
import io.productify.optimizer.tools.report.survey.ServiceReport.Chart;
import io.productify.optimizer.tools.report.survey.ServiceReport.Notes;
import io.productify.optimizer.tools.report.survey.ServiceReport.Past;
import io.productify.optimizer.tools.report.survey.ServiceReport.Planned;
import io.productify.optimizer.tools.report.survey.ServiceReport.Replicas;
import io.productify.optimizer.tools.report.survey.ServiceReport.Use;
import io.productify.optimizer.tools.report.survey.ServiceReport.Verdict;
import io.productify.optimizer.view.advice.Platform;
import io.productify.optimizer.view.advice.PolicyTerms;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.descriptive.rank.Median;
import org.apache.commons.math3.util.Precision;
import org.jspecify.annotations.Nullable;

/**
 * Compares the replicas that one service ran with those of a replay. The optimizer gets the first
 * quarter of the history to learn from. All figures are about the last whole weeks after that, or
 * else the last whole days.
 */
final class Assessment {

  /** With less history the optimizer's headroom is a guess. */
  private static final int LEARNING_STEPS = 2 * ServiceHistory.DAY;

  /**
   * A replay spends its error budget, and ends a little above or below it. This multiple is no
   * chance.
   */
  private static final double CLEAR_MISS = 2;

  /**
   * A replay shows neither the scale-down tests of a first week nor the losses within a step, and
   * these can exceed a smaller error budget.
   */
  private static final double MAX_STATED_PERCENT = 99.95;

  /** Below this share of its request, the CPU of a replica is not what makes it lose requests. */
  private static final double LITTLE_CPU = Resource.USUAL_TARGET / 2;

  private static final String LOOKED_FULL =
      "its busy workers rest at one level at its peaks, as in a full pool that loses requests unseen";

  private static final double WEEKS_PER_MONTH = ReportOptions.Price.HOURS_PER_MONTH / (7 * 24);
  private static final int CHART_POINTS = 336;

  private final Match match;
  private final Workload.Spec spec;
  private final ReportOptions options;
  private final ServiceHistory whole;
  private final int firstPlayed;
  private final ServiceHistory judged;
  private final LoadUnit unit;
  private final ReplayTerms terms;
  private final double serviceLevel;
  private final Optional<LatencyCapacity> capacity;
  private final PastOutcomes outcomes;
  private final LowerBounds bounds;
  private final Optional<LikelyCapacity> likelyCapacity;

  /** Whether replicas that count their own requests were full at their peaks. */
  private final boolean lookedFull;

  /** Whether it lost requests on a single day, and at little CPU. A partner may have failed. */
  private final boolean coincidence;

  Assessment(Match match, ServiceHistory whole, Workload.Spec spec, ReportOptions options) {
    this.match = match;
    this.spec = spec;
    this.options = options;
    this.whole = whole;
    this.firstPlayed = Math.max(LEARNING_STEPS, whole.length() / 4);
    int played = whole.length() - firstPlayed;
    int cycle = played < ServiceHistory.WEEK ? ServiceHistory.DAY : ServiceHistory.WEEK;
    this.judged = played < ServiceHistory.DAY ? whole : whole.last(played - played % cycle);
    this.unit = LoadUnit.of(match.load());
    this.bounds = new LowerBounds(judged, spec, options.selection().scales(match));
    this.terms = new ReplayTerms(whole, judged, spec, options);
    this.serviceLevel = terms.serviceLevel(unit);
    this.likelyCapacity = LikelyCapacity.of(judged, spec.usableCores());
    this.lookedFull = match.load().isCountedInside() && HiddenPool.wasSaturated(judged.usage());
    this.capacity =
        unit.proven(judged, serviceLevel)
            .map(proven -> match.load().isCountedInside() ? withRoom(proven) : proven);
    double level = terms.levelForLosses(unit);
    Optional<LatencyCapacity> forLosses = unit.proven(judged, level);
    this.outcomes = new PastOutcomes(judged, forLosses);
    this.coincidence =
        outcomes.lostPercent() > 100 - level
            && lostAtLittleCpu()
            && new PastOutcomes(whole, forLosses).daysLosing(100 - level) < 2;
  }

  /** Full replicas count only good requests, so plans leave room below their rate. */
  private LatencyCapacity withRoom(LatencyCapacity proven) {
    double seconds =
        new Median().evaluate(judged.usage().points(UsageHistory.Usage.RESPONSE_SECONDS));
    double rate =
        proven.requestsPerSecond()
            * HiddenPool.shareOfAHistory(lookedFull, proven.requestsPerSecond() * seconds);
    return proven.safeRate() <= rate ? proven : new LatencyCapacity(rate, false);
  }

  private boolean lostAtLittleCpu() {
    return outcomes.coresAtLosses() < LITTLE_CPU * spec.usableCores();
  }

  /** The mean of a day says nothing of its peaks, so this is about those, or about its losses. */
  private boolean usesLittleCpu(Past past) {
    return wasShort(past)
        ? lostAtLittleCpu()
        : judged.percentile(99, step -> judged.cores(step) / judged.ready(step))
            < LITTLE_CPU * spec.usableCores();
  }

  /** Returns why there is no likely saving; empty if there is one. */
  private String withheld(Past past) {
    if (unit == LoadUnit.TOKENS) {
      return "only the running optimizer measures how busy its GPUs are";
    }
    return likelyCapacity.isEmpty()
        ? "its CPU use or its CPU request is not known"
        : signOfALimit(past);
  }

  /** Returns why a replica may serve no more than it has; empty if nothing says so. */
  private String signOfALimit(Past past) {
    if (past.capacityReached() || judged.waitsAtItsPeaks()) {
      return "its responses get slower or fail at its peaks, whatever its CPU says";
    }
    return lookedFull ? LOOKED_FULL : "";
  }

  /** Returns the row, which has no replay if there is a reason not to scale the service. */
  ServiceReport report(Optional<String> unscalable, Containers containers) {
    SizeHistory sizes = new SizeHistory(containers, Optional.of(whole), unit);
    Use use = Use.of(judged.usage(), spec);
    Verdict verdict = unscalable.isPresent() ? Verdict.NOT_TO_SCALE : Verdict.NOT_REPLAYED;
    return unscalable
        .or(this::obstacle)
        .map(cause ->
            ServiceReport.of(match, verdict, cause)
                .with(use, past(), null, Notes.NONE)
                .sized(size(sizes, Optional.empty())))
        .orElseGet(() -> replayed(use, past(), sizes));
  }

  private @Nullable SizeAdvice size(SizeHistory sizes, Optional<RescaledReplay> replay) {
    return match
        .workload()
        .map(workload -> new Sizing(workload, spec, sizes, options).advice(replay))
        .orElse(null);
  }

  private Past past() {
    return new Past(
        judged.days(),
        judged.hoursPerWeek(judged::ran),
        outcomes.goodPercent(),
        outcomes.lostPercent(),
        outcomes.unansweredPercent(),
        capacity.map(LatencyCapacity::requestsPerSecond).orElse(Double.NaN),
        capacity.filter(LatencyCapacity::isLimit).isPresent(),
        judged.slowdown(),
        terms.startup(),
        terms.minimum(bounds),
        spec.cores(),
        spec.gibibytes());
  }

  /**
   * @param cpuShare the share of its CPU request at which a replica is estimated
   */
  Calibration calibration(double cpuShare) {
    String withheld = withheld(past());
    return new Calibration(
        match.workload().map(known -> known.id() + ", ").orElse("") + match.how(),
        options.platformOf(match.workloads()),
        unit,
        judged.days(),
        capacity.orElse(null),
        likelyCapacity
            .filter(any -> withheld.isEmpty())
            .map(known -> known.atCpu(cpuShare))
            .map(known -> new Calibration.Estimate(known.rate(), known.limit()))
            .orElse(null),
        withheld,
        terms.measuredStartup().orElse(null));
  }

  private Optional<String> obstacle() {
    if (whole.length() - firstPlayed < ServiceHistory.DAY) {
      return Optional.of(
          "it has %s days of history, and a replay needs 3: try again later, or with an earlier --from"
              .formatted(TextTable.decimal(whole.days(), 1)));
    }
    if (2 * judged.steps().count() < judged.length()) {
      return Optional.of(
          "its load or its replicas are missing for most of the time: check its scrapes, or choose another period with --from and --to");
    }
    if (judged.sum(judged::load) == 0) {
      return Optional.of("it had no load: check whether it is still needed");
    }
    return Optional.of(
            "no hour of good responses proves a capacity: it needs requests, and a source with errors or response times")
        .filter(any -> capacity.isEmpty());
  }

  private ServiceReport replayed(Use use, Past past, SizeHistory sizes) {
    // By Little's law, a release whose responses take longer serves as much less.
    double rate = past.provenRate() / past.slowdown();
    double safe =
        Math.min(
            capacity.orElseThrow().safeRate() / past.slowdown(), sizes.highestRate(serviceLevel));
    Limits limits = terms.limits(past.minReplicas().value(), wasShort(past) ? 0 : safe);
    ServiceReplay replay =
        new ServiceReplay(
            safe,
            terms.levelOfTheReplay(unit),
            new Limits(terms.minimum().value(), limits.max()),
            past.startupSeconds().value(),
            options.zone());
    double[] load = offeredLoad();
    // A trace dates a step at its beginning.
    int[] played =
        replay.play(
            new Trace(whole.usage().grid().part(-1, whole.length() - 1), load), firstPlayed);
    int[] proven = Arrays.copyOfRange(played, played.length - judged.length(), played.length);
    Savings savings = new Savings(judged, replay, proven, likelyCapacity, bounds);
    boolean keptUp = coincidence || !(past.lostPercent() > 100 - serviceLevel || lookedFull);
    Savings.Saving atLeast =
        usesLittleCpu(past) && !wasShort(past) && !lookedFull
            ? savings.withoutCost(savings.atLeast(keptUp))
            : savings.atLeast(keptUp);
    String withheld = withheld(past);
    Optional<Savings.Saving> likely = savings.likely(atLeast).filter(any -> withheld.isEmpty());

    int skipped = whole.length() - judged.length();
    IntToDoubleFunction offered = step -> load[skipped + step];
    IntToDoubleFunction servable = step -> Math.max(limits.min(), proven[step]) * safe;
    double lost =
        judged.sum(step -> Math.max(0, offered.applyAsDouble(step) - servable.applyAsDouble(step)));
    double lostPercent = 100 * lost / judged.sum(offered);
    Verdict verdict = verdict(past, atLeast, lostPercent);
    double saved = verdict == Verdict.NO_SAVING ? 0 : atLeast.stated(wasShort(past));
    Platform platform = options.platformOf(match.workloads());
    PresentScaling present = new PresentScaling(judged, spec);
    List<String> changes = present.changesBy(limits);
    double hourlyPrice =
        options.price().map(price -> price.of(spec.cores(), spec.gibibytes())).orElse(Double.NaN);
    double spent = Math.max(100 - Math.min(MAX_STATED_PERCENT, serviceLevel), lostPercent);
    String subject = unit == LoadUnit.CORES ? match.name() : match.load().load().text();
    double likelySaved = likely.map(saving -> saving.stated(false)).orElse(Double.NaN);
    Planned planned =
        new Planned(
            serviceLevel,
            past.replicaHoursPerWeek() - saved,
            saved,
            hourlyPrice * saved * WEEKS_PER_MONTH,
            replicas(atLeast),
            likelySaved,
            hourlyPrice * likelySaved * WEEKS_PER_MONTH,
            likely.map(this::replicas).orElse(Replicas.UNKNOWN),
            withheld,
            likely
                .filter(saving -> saving.hoursPerWeek() > Math.max(0, saved))
                .flatMap(any -> likelyCapacity)
                .map(known -> estimate(known, platform))
                .orElse(null),
            Math.max(0, past.goodPercent() + past.lostPercent() - spent),
            platform.instruction() + " " + subject,
            Stream.concat(changes.stream(), terms.originOfTheLevel(unit).stream())
                    .map("# %s\n"::formatted)
                    .collect(Collectors.joining())
                + configuration(platform, limits, safe, past.capacityReached()),
            chart(atLeast.counts(), rate));

    String why = wasShort(past) ? causeOfLosses(present) : present.causeOfSurplus();
    boolean losesRequests = verdict == Verdict.SERVES_LESS || verdict.isShortage();
    String advice = losesRequests ? "" : advice(past, planned, savings, platform);
    RescaledReplay rescaled =
        new RescaledReplay(
            savings,
            offered,
            Math.min(past.replicaHoursPerWeek(), planned.replicaHoursPerWeek()),
            unit,
            options.selection().scales(match));
    // A plan that is in doubt, or one for GPUs, tells nothing of the CPU that a replica needs.
    boolean followsThePlan = !losesRequests && unit != LoadUnit.TOKENS;
    return ServiceReport.of(match, verdict, "")
        .with(use, past, planned, new Notes(why, doubts(), changes, advice))
        .sized(size(sizes, Optional.of(rescaled).filter(_ -> followsThePlan)));
  }

  private ServiceReport.Estimate estimate(LikelyCapacity known, Platform platform) {
    return new ServiceReport.Estimate(
        known.rate(),
        known.limit(),
        known.concurrency(),
        limit(known).map(advice -> advice.line(platform.orchestrator())).orElse(""));
  }

  /** Without a counter of errors, only a rate has an effect. Workers of a queue need no limit. */
  private Optional<LimitAdvice> limit(LikelyCapacity known) {
    boolean onlyARate = NamedLoad.BUILT_IN.contains(match.load().load().source());
    return Optional.of(onlyARate ? LimitAdvice.ofRate(known.rate()) : known.advice())
        .filter(any -> unit == LoadUnit.REQUESTS || unit == LoadUnit.CORES);
  }

  /** Returns what a limit would save beyond the proven saving; empty if nothing. */
  private String advice(Past past, Planned planned, Savings savings, Platform platform) {
    double rate = savings.replay().provenRate();
    Optional<LimitAdvice> limit = likelyCapacity.flatMap(this::limit);
    if (limit.isEmpty() && rate > 0 && unit == LoadUnit.REQUESTS) {
      limit = Optional.of(LimitAdvice.beyond(rate));
    }
    if (limit.isEmpty() || !signOfALimit(past).isEmpty()) {
      return "";
    }
    double ran = past.replicaHoursPerWeek();
    double saved =
        likelyCapacity.isPresent()
            ? planned.likelySavedHoursPerWeek()
            : savings.hoursPerWeekAt(limit.get());
    double proven = Math.min(ran, planned.replicaHoursPerWeek());
    return limit.get().sentence(platform.orchestrator(), proven, ran - saved).orElse("");
  }

  private boolean wasShort(Past past) {
    return past.lostPercent() > 100 - terms.levelForLosses(unit) && !coincidence;
  }

  private String causeOfLosses(PresentScaling present) {
    return lostAtLittleCpu()
        ? "its CPU had room when requests failed, so look for a full pool, a lock or a slow dependency"
        : present.causeOfLosses(outcomes);
  }

  private List<String> doubts() {
    return Stream.of(
            bounds.doubt(terms.minimum().value(), match.workloadId()).orElse(""),
            coincidence
                ? "it lost requests at its peak on one day only, while its CPU had room, so a partner may have failed"
                : "",
            lookedFull ? LOOKED_FULL : "",
            judged.days() < 6
                ? "less than six days were compared, so a weekly peak may be missing"
                : "")
        .filter(doubt -> !doubt.isEmpty())
        .toList();
  }

  private Replicas replicas(Savings.Saving saving) {
    return Replicas.of(judged.steps().mapToDouble(step -> saving.counts()[step]));
  }

  /** The arrivals of a queue are spread over the time that its items have waited. */
  private double[] offeredLoad() {
    PastOutcomes all = new PastOutcomes(whole, unit.proven(judged, serviceLevel));
    int spread =
        unit == LoadUnit.ITEMS ? (int) (terms.keptWaitSeconds() / ServiceHistory.STEP_SECONDS) : 0;
    return IntStream.range(0, whole.length())
        .mapToDouble(step ->
            Double.isNaN(all.offered(step))
                ? Double.NaN
                : IntStream.rangeClosed(step - Math.min(spread, ServiceHistory.DAY), step)
                    .mapToDouble(all::offered)
                    .filter(Double::isFinite)
                    .average()
                    .orElseThrow())
        .toArray();
  }

  private Verdict verdict(Past past, Savings.Saving saving, double lostPercent) {
    double budget = 100 - serviceLevel;
    if (lostPercent > CLEAR_MISS * budget && !(lostPercent <= past.lostPercent())) {
      return Verdict.SERVES_LESS;
    }
    if (wasShort(past)) {
      return lostAtLittleCpu() ? Verdict.NOT_BOUND_BY_CPU : Verdict.TOO_FEW;
    }
    double same = ServiceReport.SAME * past.replicaHoursPerWeek();
    if (saving.hoursPerWeek() > same) {
      return Verdict.SAVES;
    }
    if (saving.hoursPerWeek() + saving.reserve() >= -same) {
      return Verdict.NO_SAVING;
    }
    if (usesLittleCpu(past)) {
      return Verdict.NOT_BOUND_BY_CPU;
    }
    return past.capacityReached() ? Verdict.COSTS_MORE : Verdict.MAY_COST_MORE;
  }

  private String configuration(Platform platform, Limits limits, double rate, boolean isLimit) {
    FoundLoad found = match.load();
    Optional<Workload> job =
        match.workload().filter(workload -> workload.kind() == Workload.Kind.NOMAD);
    Identity identity =
        new Identity(
            nameInPolicy(platform),
            match.namespace(),
            job.map(Workload::name).orElse(""),
            Optional.of(found.load()),
            found.matchers());
    return platform.configuration(
        ScalingTarget.of(job.map(Workload::group).orElse(""), identity, ""),
        new PolicyTerms(
            limits.min(),
            limits.max(),
            serviceLevel,
            rate > 0 ? rate : 1,
            isLimit && rate > 0 && unit == LoadUnit.REQUESTS,
            match.workload(),
            unit == LoadUnit.ITEMS ? terms.maxWait() : ""));
  }

  /** The name of a load need not be that of any workload, so a resource asks for it then. */
  private String nameInPolicy(Platform platform) {
    return platform == Platform.KUBERNETES && match.workload().isEmpty()
        ? ""
        : Identity.nameFor(match.load().load(), match.workload().map(Workload::name).orElse(""));
  }

  private Chart chart(int[] counts, double provenRate) {
    int width = (judged.length() + CHART_POINTS - 1) / CHART_POINTS;

    return new Chart(
        judged.usage().grid().epochSecondAt(-1),
        width * ServiceHistory.STEP_SECONDS,
        means(width, judged::ran),
        means(width, step -> counts[step]),
        means(width, step -> outcomes.offered(step) / provenRate),
        means(
            width,
            step ->
                outcomes.lost(step) > 0 ? 100 * outcomes.lost(step) / outcomes.offered(step) : 0));
  }

  /** Returns the mean of each run of so many steps. */
  private List<Double> means(int width, IntToDoubleFunction value) {
    return IntStream.range(0, judged.length() / width)
        .mapToObj(point -> IntStream.range(point * width, (point + 1) * width))
        .map(steps -> steps.filter(judged::isKnown).mapToDouble(value).average())
        .map(mean -> Precision.round(mean.orElse(Double.NaN), 2))
        .toList();
  }
}
