package io.productify.optimizer.overload;

import io.productify.optimizer.engine.Fleet;
import io.productify.optimizer.engine.Plan;
import io.productify.optimizer.engine.reactive.ScaleUpAttempt;
import io.productify.optimizer.metrics.DataQuality;
import io.productify.optimizer.metrics.SignalReading;
import io.productify.optimizer.request.Horizon;
import io.productify.optimizer.request.PlanningContext;
import io.productify.optimizer.request.Stage;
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

  /** An overloaded replica always works on a request; half of that leaves room for errors. */
  private static final double MIN_IN_PROGRESS = 0.5;

  /** Replicas that use less of their processor are idle, percent. */
  private static final double IDLE_PERCENT = 50;

  /** So many replicas of an idle application stay that they use this much of it, percent. */
  private static final double KEPT_PERCENT = 40;

  /** Replicas that serve this share of their capacity are busy. */
  private static final double BUSY_SHARE = 0.9;

  /** Time in which more replicas must help, after their startup. */
  private static final int PATIENCE_SECONDS = 300;

  /** Age up to which a processor use stands in for one that cannot be read. */
  private static final long CPU_SECONDS = 300;

  private final PlanningContext context;
  private final OverloadSignals signals;
  private final OverloadState state;
  private final int replicas;
  private final long now;

  /** The last scale-up because answers were slow, unless it is too old. */
  private final Optional<ScaleUpAttempt> last;

  public OverloadDetector(PlanningContext context, OverloadSignals signals, OverloadState state) {
    this.context = context;
    this.signals = signals;
    this.state = state;
    this.replicas = context.request().counts().current();
    this.now = context.now().getEpochSecond();
    this.last =
        state.attempt().filter(attempt -> attempt.matters(now, patienceSeconds(context.horizon())));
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
        .orElseGet(byResponseTime);
  }

  private boolean isSlow() {
    return signals.seconds() > LatencyBaseline.FAR * signals.baselineSeconds();
  }

  /**
   * Tells whether requests may be waiting, so that the processor use of the replicas matters. By
   * Little's law, rate times response time is the number of requests in progress. Replicas that
   * were added because answers are slow do not count, since they share the same requests.
   */
  public boolean mayQueue() {
    int before = last.map(ScaleUpAttempt::from).orElse(replicas);
    double inProgress = signals.requestsPerSecond() * signals.seconds();
    return replicas > 0 && isSlow() && inProgress >= MIN_IN_PROGRESS * Math.min(replicas, before);
  }

  /** Replicas that have helped against slow answers stay. */
  private Overload withoutQueue(Fleet fleet) {
    Optional<ScaleUpAttempt> next =
        last.map(attempt -> isSlow() ? attempt : attempt.eased(replicas));
    int kept = next.map(attempt -> attempt.kept(signals.requestsPerSecond())).orElse(0);
    boolean usual =
        !isSlow() && !(signals.seconds() < signals.baselineSeconds() / LatencyBaseline.FAR);
    return new Overload(
        usual ? Optional.empty() : plannedWithBaseline(": planned with "),
        Math.min(kept, fleet.highestNext()),
        DataQuality.COMPLETE,
        new OverloadState(next.or(state::attempt), state.cpu()));
  }

  private Overload whileQueueing(Fleet fleet) {
    Optional<SignalReading.Sample> cpu =
        signals.cpuPercent().isPresent()
            ? Optional.of(new SignalReading.Sample(signals.cpuPercent().getAsDouble(), now))
            : state.cpu().filter(sample -> now - sample.epochSecond() <= CPU_SECONDS);
    double rate = signals.requestsPerSecond();
    boolean full = rate >= BUSY_SHARE * signals.capacity() * replicas;
    boolean busy = cpu.filter(sample -> sample.value() >= IDLE_PERCENT).isPresent();
    boolean open = last.filter(ScaleUpAttempt::isOpen).isPresent();
    if (cpu.isPresent() && !busy && !full && !open) {
      return slowDependency(fleet, cpu.get());
    }
    ScaleUpAttempt fresh = new ScaleUpAttempt(replicas, fleet.highestNext(), rate, now);
    int settling = CurrentResponseTime.NEWEST_POINTS * context.horizon().stepSeconds();
    ScaleUpAttempt judged =
        last.map(before -> before.then(fresh, settling, patienceSeconds(context.horizon())))
            .orElse(fresh);
    ScaleUpAttempt next = open && judged.isIneffective() && !busy ? judged.givenBack() : judged;
    return new Overload(
        Optional.of(
            next.isIneffective()
                ? Plan.Note.noRelief(signals.comparison() + ", and more replicas did not help")
                : Plan.Note.responseTime(signals.comparison() + ": more requests may be waiting")),
        Math.min(
            next.wanted(rate), next.isIneffective() ? fleet.withPending() : fleet.highestNext()),
        DataQuality.SATURATED,
        new OverloadState(Optional.of(next), cpu));
  }

  /** Keeps the replicas that the processor use needs, but none that were added in vain. */
  private Overload slowDependency(Fleet fleet, SignalReading.Sample cpu) {
    int used = (int) Math.ceil(replicas * cpu.value() / KEPT_PERCENT);
    int needed =
        last.map(
                attempt ->
                    attempt.isIneffective()
                        ? Math.min(used, attempt.to())
                        : Math.max(used, attempt.kept(signals.requestsPerSecond())))
            .orElse(used);
    return new Overload(
        plannedWithBaseline(", but replicas use little of their processor: planned with "),
        Math.min(needed, fleet.withPending()),
        DataQuality.COMPLETE,
        new OverloadState(last.map(attempt -> attempt.stillSlow(now)), Optional.of(cpu)));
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
