package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.load.Slowness;
import io.productify.optimizer.load.fleet.Container;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.plan.reason.LimitAdvice;
import io.productify.optimizer.tools.report.size.ContainerSize;
import io.productify.optimizer.tools.report.size.CpuUse;
import io.productify.optimizer.tools.report.size.Size;
import io.productify.optimizer.tools.report.size.SizeAdvice;
import io.productify.optimizer.tools.report.size.SizePatch;
import io.productify.optimizer.tools.report.survey.RescaledReplay.Counts;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the size of a replica together with its count. It tries some rates of a replica, gives
 * each container the CPU for that rate, and takes the cheapest size that keeps the SLO.
 *
 * <p>No rate exceeds the served one, because no history shows the pool or the lock that is full
 * next. So a size needs no load test.
 */
final class Sizing {

  /** A smaller share of the cost is not worth a rollout. */
  private static final double LEAST_SAVING = 0.1;

  /** The rates to try, as multiples of the served one. */
  private static final double[] RATES = {0.25, 0.35, 0.5, 0.6, 0.7, 0.85, 1};

  /**
   * The CPU to try at the served rate, as multiples of its need, if not all of it follows the load.
   */
  private static final double[] ROOM = {1.25, 1.6, Double.POSITIVE_INFINITY};

  private static final double HOURS_PER_WEEK = 7 * 24;

  private static final String UNSEEN_AUTOSCALER =
      "it stays, because an autoscaler changes its count and may aim at a share of that size. The console advises one once Productify Autoscaler sets the count";

  private final Workload workload;
  private final Workload.Spec spec;
  private final SizeHistory history;
  private final ReportOptions options;
  private final ReportOptions.Price price;
  private final List<ContainerSize> containers;
  private final CpuUse replica;

  /**
   * One size with its counts.
   *
   * @param rate {@code NaN} if the counts stay
   */
  private record Candidate(
      List<Size> sizes, double rate, Optional<Counts> counts, double hoursPerWeek) {}

  Sizing(Workload workload, Workload.Spec spec, SizeHistory history, ReportOptions options) {
    this.workload = workload;
    this.spec = spec;
    this.history = history;
    this.options = options;
    this.price = options.priceOfSizes();
    List<CpuUse> uses = history.uses(history.hours());
    List<Container> all = history.containers().all();
    this.containers =
        IntStream.range(0, all.size())
            .mapToObj(i -> new ContainerSize(all.get(i), uses.get(i), workload, history.hours()))
            .toList();
    this.replica = CpuUse.sum(uses);
  }

  /**
   * @param replayed empty if the count is not planned. The size then holds the peaks of the
   *     replicas that ran
   */
  SizeAdvice advice(Optional<RescaledReplay> replayed) {
    List<Size> present = sizes(ContainerSize::presentCores, ContainerSize::presentGibibytes);
    if (!(price.perMonth(Size.sum(present)) > 0)) {
      return SizeAdvice.only(
          isJob() && containers.isEmpty()
              ? "only a job that recurs gets one, if series show a run in the last day"
              : "no series tells both what its containers request and what they use");
    }
    Optional<RescaledReplay> replay = replayed.filter(_ -> replica.at(1) > 0);
    SizeAdvice.Resize resize = history.resize(replay, price).filter(this::hasLasted).orElse(null);
    if (hasAnUnseenAutoscaler()) {
      return new SizeAdvice(null, List.of(UNSEEN_AUTOSCALER), resize);
    }
    double hours =
        replayed
            .map(RescaledReplay::hoursPerWeek)
            .orElse(HOURS_PER_WEEK * history.replicas(0, history.hours()));
    double before = cost(new Candidate(present, Double.NaN, Optional.empty(), hours));
    Stream<Candidate> candidates =
        replayed.isPresent()
            ? replay.stream().flatMap(this::withCounts)
            : Stream.of(new Candidate(forThePeaks(), Double.NaN, Optional.empty(), hours));
    return new SizeAdvice(
        candidates
            .filter(each -> !each.sizes.equals(present) && cost(each) < (1 - LEAST_SAVING) * before)
            .sorted(Comparator.comparingDouble(this::cost))
            .filter(each -> replay.map(known -> keepsTheSlo(each, known)).orElse(true))
            .findFirst()
            .map(best -> change(best, before, replay))
            .orElse(null),
        notes(replayed.isPresent()),
        resize);
  }

  private boolean isJob() {
    return workload.kind() == Workload.Kind.JOB;
  }

  /** The hours between two runs of a job cost nothing at any size. */
  private boolean hasLasted(SizeAdvice.Resize resize) {
    long seconds = history.containers().hours().endEpochSecond() - resize.epochSecond();
    return !isJob() || seconds >= Duration.ofDays(1).toSeconds();
  }

  /** On Kubernetes the patch itself looks for one. */
  private boolean hasAnUnseenAutoscaler() {
    return !workload.isOfKubernetes()
        && !spec.onEachNode()
        && !options.scaledByPlans()
        && history.whole().filter(ServiceHistory::isAutoscaled).isPresent();
  }

  private double cost(Candidate candidate) {
    return price.perMonth(Size.sum(candidate.sizes)) * candidate.hoursPerWeek / HOURS_PER_WEEK;
  }

  private List<Size> sizes(
      ToDoubleFunction<ContainerSize> cores, ToDoubleFunction<ContainerSize> gibibytes) {
    return containers.stream()
        .map(each -> new Size(cores.applyAsDouble(each), gibibytes.applyAsDouble(each)))
        .toList();
  }

  /** Another target for an HPA needs a replay, so its CPU stays without one. */
  private List<Size> forThePeaks() {
    return sizes(
        each -> history.containers().hpa().isPresent() ? each.presentCores() : each.coresForPeaks(),
        this::gibibytes);
  }

  private double gibibytes(ContainerSize container) {
    return spec.memoryTargetBytes() > 0 ? container.presentGibibytes() : container.gibibytes();
  }

  private Stream<Candidate> withCounts(RescaledReplay replay) {
    double served = replay.servedRate();
    double lowest = replay.unit() == LoadUnit.REQUESTS && followsASmallerSize() ? 0 : served;
    return Stream.concat(
        DoubleStream.of(RATES)
            .map(factor -> Math.max(factor * served, lowest))
            .distinct()
            .boxed()
            .flatMap(rate -> candidates(replay, rate, 1)),
        DoubleStream.of(ROOM).boxed().flatMap(room -> candidates(replay, served, room)));
  }

  /** Any other autoscaler, or a fixed count, would give a smaller replica the load of today's. */
  private boolean followsASmallerSize() {
    return history.containers().hpa().map(SizePatch::isPatchable).orElse(options.scaledByPlans());
  }

  /** A lower limit of the memory may need more replicas, so the present memory is tried too. */
  private Stream<Candidate> candidates(RescaledReplay replay, double rate, double room) {
    double served = replay.servedRate();
    double needed =
        containers.stream()
            .mapToDouble(each -> each.cores(rate, served, 1))
            .filter(Double::isFinite)
            .sum();
    double forTheTarget = target(replay).highest(rate) / Slowness.SAFE_UTILIZATION / needed;
    double factor = forTheTarget > room ? forTheTarget : room;
    ToDoubleFunction<ContainerSize> cores = each -> each.cores(rate, served, factor);
    Counts counts = replay.at(rate, Optional.empty());
    List<Size> sizes = sizes(cores, this::gibibytes);
    double limit =
        IntStream.range(0, sizes.size())
            .mapToDouble(i -> containers.get(i).memoryLimit(sizes.get(i)))
            .filter(Double::isFinite)
            .max()
            .orElse(Double.NaN);
    if (!(limit < spec.memoryLimitBytes()) || workload.isOfKubernetes()) {
      return Stream.of(candidate(sizes, rate, counts));
    }
    return Stream.of(
        candidate(sizes, rate, replay.at(rate, Optional.of(spec.withMemoryLimit(limit)))),
        candidate(sizes(cores, ContainerSize::presentGibibytes), rate, counts));
  }

  private static Candidate candidate(List<Size> sizes, double rate, Counts counts) {
    return new Candidate(sizes, rate, Optional.of(counts), counts.hoursPerWeek());
  }

  private CpuTarget target(RescaledReplay replay) {
    double cores = present().cores();
    double today = history.containers().hpa().map(hpa -> hpa.target() * cores).orElse(Double.NaN);
    return new CpuTarget(replay, replica, cores, today);
  }

  private boolean keepsTheSlo(Candidate candidate, RescaledReplay replay) {
    Counts counts = candidate.counts.orElseThrow();
    double cores = Size.sum(candidate.sizes).cores();
    double lostAtPresent = replay.at(replay.servedRate(), Optional.empty()).lostShare();
    return counts.lostShare() <= Math.max(replay.budget(), lostAtPresent)
        && ((cores == present().cores() && candidate.rate == replay.servedRate())
            || (replay.throttledShare(step -> counts.steps()[step], cores, replica.fixed())
                    <= replay.budget()
                && holdsWithoutPlans(candidate, replay)));
  }

  /**
   * The patch may be applied under today's scaling. An HPA must then save too: one that needs its
   * room would only give smaller replicas a lower rate, for which the next report would advise
   * smaller ones again.
   */
  private boolean holdsWithoutPlans(Candidate candidate, RescaledReplay replay) {
    Size size = Size.sum(candidate.sizes);
    if (history.containers().hpa().isEmpty()) {
      return candidate.rate < replay.servedRate()
          || replay.throttledShare(replay.history()::ready, size.cores() / main().surprise(), 0)
              <= replay.budget();
    }
    CpuTarget target = target(replay);
    return target.ofTheHpa(candidate.rate, size.cores()).stream()
        .anyMatch(cores ->
            price.perMonth(size) * target.moreReplicas(cores)
                <= (1 - LEAST_SAVING) * price.perMonth(present()));
  }

  /** Returns the container in which a request takes the most CPU. */
  private ContainerSize main() {
    return Collections.max(
        containers,
        Comparator.comparingDouble(each -> each.use().isKnown() ? each.use().perRequest() : 0));
  }

  private Size present() {
    return history.size(history.hours() - 1);
  }

  private SizeAdvice.Change change(Candidate best, double before, Optional<RescaledReplay> replay) {
    ServiceReport.Replicas replicas =
        ServiceReport.Replicas.of(
            best.counts
                .map(counts -> IntStream.of(counts.steps()).asDoubleStream())
                .orElseGet(() ->
                    IntStream.range(0, history.hours())
                        .mapToDouble(hour -> history.replicas(hour, hour + 1))));
    return new SizeAdvice.Change(
        IntStream.range(0, containers.size())
            .mapToObj(i -> containers.get(i).changedTo(best.sizes.get(i)))
            .toList(),
        best.rate,
        replicas.fewest(),
        replicas.most(),
        before,
        cost(best),
        new SizePatch(
                workload,
                history.containers(),
                best.sizes,
                replay.map(known -> scaling(best, known)),
                workload.kind().isScalable()
                    && !(spec.maxReplicas() > 0)
                    && !options.scaledByPlans())
            .text());
  }

  private SizePatch.Scaling scaling(Candidate best, RescaledReplay replay) {
    double cores = Size.sum(best.sizes).cores();
    CpuTarget target = target(replay);
    double used = replica.at(best.rate);
    Optional<LimitAdvice> limit =
        switch (replay.unit()) {
          case REQUESTS -> Optional.of(LimitAdvice.ofRate(best.rate));
          // A stated limit gets headroom, which replicas that are never less busy cannot give.
          case CORES ->
              Optional.of(LimitAdvice.ofCpuShare(used / cores, best.rate))
                  .filter(_ -> used >= CpuTarget.ABOVE_IDLE * replica.idle());
          case ITEMS, TOKENS -> Optional.empty();
        };
    double ofTheHpa = target.ofTheHpa(best.rate, cores).orElse(Double.NaN);
    double max = Math.ceil(spec.maxReplicas() * target.moreAtMost(ofTheHpa) - 1e-6);
    return new SizePatch.Scaling(
        best.counts.orElseThrow().limits(),
        limit,
        ofTheHpa / cores,
        max > spec.maxReplicas() ? max : Double.NaN);
  }

  private List<String> notes(boolean replayed) {
    Stream<String> ofHpa =
        Stream.of(
            spec.memoryTargetBytes() > 0 ? "its memory stays, because its HPA scales by it" : "",
            !replayed && history.containers().hpa().isPresent()
                ? "its CPU stays, because no replay tells the target for its HPA"
                : "");
    return Stream.concat(
            ofHpa.filter(note -> !note.isEmpty()),
            containers.stream().flatMap(each -> each.notes(replayed)))
        .toList();
  }
}
