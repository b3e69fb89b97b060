package io.productify.optimizer.plan.overload;

import io.productify.optimizer.learn.capacity.Trial;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.Slowness;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.request.Horizon;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.Stage;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The stage {@code overload}: compares the response time with its baseline. Demand always follows
 * the baseline. The difference tells whether requests wait that no counter shows yet:
 *
 * <pre>
 *   answers        replicas                   cause               replicas wanted
 *   much faster    any                        requests fail       as many as the load needs
 *   much slower    few requests in progress   some slow requests  as many as the load needs
 *   much slower    idle by their processor    not the processor   no fewer than they use
 *   much slower    busy, or not known         overload            more, and again while that helps
 * </pre>
 *
 * <p>Replicas that helped stay for a day, as far as the load needs them. Where the outcomes of
 * requests are counted, {@link MeasuredOverload} decides instead.
 */
public final class OverloadDetector {

  /** Replicas that use less of their processor are idle, percent. */
  private static final double IDLE_PERCENT = 50;

  /** Replicas that serve this share of their capacity are busy. */
  private static final double BUSY_SHARE = 0.9;

  /**
   * Time in which more replicas must help, after their startup. A processor use is valid for as
   * long.
   */
  private static final int PATIENCE_SECONDS = 300;

  private final PlanningContext context;
  private final OverloadSignals signals;
  private final OverloadState state;
  private final int replicas;
  private final long now;

  /** The last scale-up because answers were slow, unless it is too old. */
  private final Optional<Trial> last;

  public OverloadDetector(PlanningContext context, OverloadSignals signals, OverloadState state) {
    this.context = context;
    this.signals = signals;
    this.state = state;
    this.replicas = context.request().counts().current();
    this.now = context.now().getEpochSecond();
    this.last =
        state
            .trial()
            .filter(
                trial ->
                    trial.hasHelped()
                        ? now - trial.before().epochSecond() < Duration.ofDays(1).toSeconds()
                        : !trial.isForgotten(now, patienceSeconds(context.horizon())));
  }

  /** Returns the fewest replicas by the response time; none if the load was not read. */
  public static Overload detectOverload(
      PlanningContext context,
      Optional<OverloadSignals> signals,
      Fleet fleet,
      OverloadState state) {
    context.begin(Stage.OVERLOAD);
    return signals
        .map(read -> new OverloadDetector(context, read, state).detect(fleet))
        .orElseGet(() -> new Overload(Optional.empty(), 0, DataQuality.COMPLETE, state));
  }

  private Overload detect(Fleet fleet) {
    Supplier<Overload> byResponseTime =
        () -> mayQueue() ? whileQueueing(fleet) : withoutQueue(fleet);
    return signals
        .counted()
        .map(
            counted ->
                new MeasuredOverload(context, signals, counted)
                    .detect(fleet, byResponseTime, state))
        .or(
            () ->
                signals
                    .items()
                    .map(items -> new QueueOverload(context, signals, items).detect(fleet, state)))
        .orElseGet(byResponseTime);
  }

  private boolean isSlow() {
    return signals.seconds() > Slowness.FACTOR * signals.baselineSeconds();
  }

  /**
   * Tells whether requests may be waiting, so that the processor use of the replicas matters. By
   * Little's law, rate times response time is the number of requests in progress. Replicas that
   * were added because answers are slow do not count, since they share the same requests.
   */
  public boolean mayQueue() {
    int before = last.map(Trial::from).orElse(replicas);
    double inProgress = signals.requestsPerSecond() * signals.seconds();
    return replicas > 0
        && isSlow()
        && inProgress >= Slowness.MIN_IN_PROGRESS * Math.min(replicas, before);
  }

  /** Replicas that have helped against slow answers stay. */
  private Overload withoutQueue(Fleet fleet) {
    Optional<Trial> next =
        last.map(
            trial ->
                !isSlow() && trial.isOpen() && replicas > trial.from()
                    ? trial.ended(Trial.Verdict.HELPED, trial.to(), now)
                    : trial);
    int kept =
        next.filter(trial -> trial.isOpen() || trial.hasHelped()).map(this::wanted).orElse(0);
    boolean usual = !isSlow() && !(signals.seconds() < signals.baselineSeconds() / Slowness.FACTOR);
    return new Overload(
        usual ? Optional.empty() : plannedWithBaseline(": planned with "),
        Math.min(kept, fleet.highestNext()),
        DataQuality.COMPLETE,
        new OverloadState(next.or(state::trial), state.cpu()));
  }

  private Overload whileQueueing(Fleet fleet) {
    Optional<SignalReading.Sample> cpu =
        signals.cpuPercent().isPresent()
            ? Optional.of(new SignalReading.Sample(signals.cpuPercent().getAsDouble(), now))
            : state.cpu().filter(sample -> now - sample.epochSecond() <= PATIENCE_SECONDS);
    double rate = signals.requestsPerSecond();
    boolean full = rate >= BUSY_SHARE * signals.capacity() * replicas;
    boolean busy = cpu.filter(sample -> sample.value() >= IDLE_PERCENT).isPresent();
    boolean open = last.filter(Trial::isOpen).isPresent();
    if (cpu.isPresent() && !busy && !full && !open) {
      return slowDependency(fleet, cpu.get());
    }
    Trial.Reading reading = new Trial.Reading(now, replicas, rate, 1);
    Trial judged =
        last.flatMap(trial -> continued(trial, reading))
            .orElseGet(() -> new Trial(reading, fleet.highestNext()));
    Trial next =
        open && judged.isIneffective() && !busy
            ? judged.ended(judged.verdict(), judged.from(), now)
            : judged;
    return new Overload(
        Optional.of(
            next.isIneffective()
                ? Plan.Note.noRelief(signals.comparison() + ", and more replicas did not help")
                : Plan.Note.responseTime(signals.comparison() + ": more requests may be waiting")),
        Math.min(wanted(next), next.isIneffective() ? fleet.withPending() : fleet.highestNext()),
        DataQuality.SATURATED,
        new OverloadState(Optional.of(next), cpu));
  }

  /** Returns a trial while answers are still slow; empty if another is due. */
  private Optional<Trial> continued(Trial trial, Trial.Reading reading) {
    Trial next =
        trial.after(
            reading,
            CurrentResponseTime.NEWEST_POINTS * context.horizon().stepSeconds(),
            patienceSeconds(context.horizon()));
    boolean another =
        switch (trial.verdict()) {
          case OPEN -> !trial.isOpen() || next.hasHelped();
          case HELPED ->
              reading.throughput() / replicas
                  > BUSY_SHARE * trial.before().throughput() / trial.from();
          case IN_VAIN -> trial.isOutgrownBy(reading);
          case EXPIRED ->
              trial.isOutgrownBy(reading) || replicas >= Math.max(trial.to(), trial.from() + 1);
        };
    return another ? Optional.empty() : Optional.of(next);
  }

  /**
   * Replicas that have helped stay as far as the load needs them, by what an overloaded one served.
   */
  private int wanted(Trial trial) {
    double each = Trial.RELIEVED * trial.before().throughput() / trial.from();
    return trial.hasHelped()
        ? (int) Math.min(trial.to(), Math.ceil(signals.requestsPerSecond() / each))
        : trial.to();
  }

  /** Keeps the replicas that the processor use needs, but none that were added in vain. */
  private Overload slowDependency(Fleet fleet, SignalReading.Sample cpu) {
    int used = (int) Math.ceil(replicas * cpu.value() / (Trial.RELIEVED * IDLE_PERCENT));
    int needed =
        last.map(
                trial ->
                    trial.isIneffective()
                        ? Math.min(used, trial.to())
                        : Math.max(used, trial.hasHelped() ? wanted(trial) : 0))
            .orElse(used);
    return new Overload(
        plannedWithBaseline(", but replicas use little of their processor: planned with "),
        Math.min(needed, fleet.withPending()),
        DataQuality.COMPLETE,
        new OverloadState(
            last.map(trial -> trial.ended(trial.verdict(), trial.to(), now)), Optional.of(cpu)));
  }

  private static int patienceSeconds(Horizon horizon) {
    return PATIENCE_SECONDS + (horizon.firstStep() + horizon.answerSteps()) * horizon.stepSeconds();
  }

  private Optional<Plan.Note> plannedWithBaseline(String cause) {
    return Optional.of(
        Plan.Note.responseTime(
            signals.comparison() + cause + OverloadSignals.millis(signals.baselineSeconds())));
  }
}
