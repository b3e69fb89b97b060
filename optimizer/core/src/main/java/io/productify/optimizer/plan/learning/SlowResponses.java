package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.capacity.Cap;
import io.productify.optimizer.learn.capacity.Trial;
import io.productify.optimizer.learn.latency.CurrentResponseTime;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.Slowness;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.request.Horizon;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Compares the response time with its baseline. Demand always follows the baseline. The difference
 * tells whether requests wait that no counter shows yet:
 *
 * <pre>
 *   answers        replicas                   cause               replicas wanted
 *   much faster    any                        requests fail       as many as the load needs
 *   much slower    few requests in progress   some slow requests  as many as the load needs
 *   much slower    idle by their processor    not the processor   no fewer than they use
 *   much slower    busy, or not known         overload            more, and again while that helps
 * </pre>
 *
 * <p>Replicas that helped stay as far as the load needs them under a {@link Cap}. Where the
 * outcomes of requests are counted, they decide instead, unless the capacity is not learned.
 */
public final class SlowResponses {

  /** Replicas that use less of their processor are idle, percent. */
  private static final double IDLE_PERCENT = 50;

  /** Replicas that serve this share of their capacity are busy. */
  private static final double BUSY_SHARE = 0.9;

  /**
   * Time in which more replicas must help, after their startup. A processor use is valid for as
   * long.
   */
  private static final int PATIENCE_SECONDS = 300;

  /**
   * Replicas have room at this share of the use that has overloaded them, or that is called busy.
   */
  private static final double SAFE_UTILIZATION = 0.8;

  /**
   * The state between two requests.
   *
   * @param trial the last scale-up because answers were slow
   * @param cpu the last mean processor use that was read, percent
   * @param cap the rate that the last helpful replicas have shown to be safe
   */
  public record Memory(Optional<Trial> trial, Optional<SignalReading.Sample> cpu, Cap cap) {

    static final Memory NONE = new Memory(Optional.empty(), Optional.empty(), Cap.NONE);
  }

  /**
   * The conclusion from the response time.
   *
   * @param note remark for the operator; empty if answers are as usual
   * @param minReplicas 0 if the load alone decides
   * @param quality saturated if more requests may be waiting than are answered
   */
  record Finding(Optional<Plan.Note> note, int minReplicas, DataQuality quality, Memory next) {
    Trial trial() {
      return next.trial().orElse(Trial.NONE);
    }

    Optional<Incident> incident(ResponseTimes times) {
      return Incident.of(note.filter(any -> !quality.isComplete()), times::comparison);
    }
  }

  private final PlanningContext context;
  private final ResponseTimes times;
  private final Memory state;
  private final int replicas;
  private final long now;

  /** The last scale-up because answers were slow, unless it is too old. */
  private final Optional<Trial> last;

  SlowResponses(PlanningContext context, ResponseTimes times, Memory state) {
    this.context = context;
    this.times = times;
    this.state = state;
    this.replicas = context.request().counts().current();
    this.now = context.now().getEpochSecond();
    this.last =
        state
            .trial()
            .filter(trial ->
                trial.hasHelped()
                    ? Double.isFinite(state.cap().lifted(now))
                    : !trial.isForgotten(now, patienceSeconds(context.horizon())));
  }

  /** Reads the processor use of the replicas only if requests may be waiting. */
  CompletionStage<OptionalDouble> readCpu(Supplier<CompletionStage<OptionalDouble>> percent) {
    return mayQueue() ? percent.get() : CompletableFuture.completedStage(OptionalDouble.empty());
  }

  Finding judge(ScaleUps scaleUps, OptionalDouble cpuPercent) {
    return mayQueue() ? whileQueueing(scaleUps, cpuPercent) : withoutQueue(scaleUps.fleet());
  }

  /**
   * Tells whether requests may be waiting, so that the processor use of the replicas matters. By
   * Little's law, rate times response time is the number of requests in progress. Replicas that
   * were added because answers are slow do not count, since they share the same requests.
   */
  private boolean mayQueue() {
    int before = last.map(Trial::from).orElse(replicas);
    double inProgress = times.requestsPerSecond() * times.seconds();
    return replicas > 0
        && times.areSlow()
        && inProgress >= Slowness.MIN_IN_PROGRESS * Math.min(replicas, before);
  }

  /** Replicas that have helped against slow answers stay. */
  private Finding withoutQueue(Fleet fleet) {
    Optional<Trial> next =
        last.map(trial ->
            !times.areSlow() && trial.isOpen() && replicas > trial.from()
                ? trial.ended(Trial.Result.HELPED, trial.to(), now)
                : trial);
    int kept =
        next.filter(trial -> trial.isOpen() || trial.hasHelped()).map(this::wanted).orElse(0);
    boolean usual =
        !times.areSlow() && !(times.seconds() < times.baselineSeconds() / Slowness.FACTOR);
    return new Finding(
        usual ? Optional.empty() : plannedWithBaseline(": planned with "),
        Math.min(kept, fleet.highestNext()),
        DataQuality.COMPLETE,
        remembering(next.or(state::trial), state.cpu()));
  }

  private Finding whileQueueing(ScaleUps scaleUps, OptionalDouble cpuPercent) {
    Fleet fleet = scaleUps.fleet();
    Optional<SignalReading.Sample> cpu =
        cpuPercent.isPresent()
            ? Optional.of(new SignalReading.Sample(cpuPercent.getAsDouble(), now))
            : state.cpu().filter(sample -> now - sample.epochSecond() <= PATIENCE_SECONDS);
    double rate = times.requestsPerSecond();
    boolean full = rate >= BUSY_SHARE * times.capacity() * replicas;
    boolean busy = cpu.filter(sample -> sample.value() >= IDLE_PERCENT).isPresent();
    boolean open = last.filter(Trial::isOpen).isPresent();
    if (cpu.isPresent() && !busy && !full && !open) {
      return slowDependency(fleet, cpu.get());
    }
    Trial.Reading reading = new Trial.Reading(now, replicas, rate, 1);
    Trial judged =
        last.flatMap(trial -> continued(trial, reading))
            .orElseGet(() ->
                new Trial(reading, Math.min(fleet.highestNext(), scaleUps.allowance().most())));
    Trial next =
        open && judged.isIneffective() && !busy
            ? judged.ended(judged.result(), judged.from(), now)
            : judged;
    return new Finding(
        Optional.of(
            next.isIneffective()
                ? Plan.Note.noRelief(times.comparison() + ", and more replicas did not help")
                : Plan.Note.responseTime(times.comparison() + ": more requests may be waiting")),
        scaleUps.floor(
            Math.min(
                wanted(next), next.isIneffective() ? fleet.withPending() : fleet.highestNext())),
        DataQuality.SATURATED,
        remembering(Optional.of(next), cpu));
  }

  /** Returns a trial while answers are still slow; empty if another is due. */
  private Optional<Trial> continued(Trial trial, Trial.Reading reading) {
    Trial next =
        trial.after(
            reading,
            CurrentResponseTime.NEWEST_POINTS * context.horizon().stepSeconds(),
            patienceSeconds(context.horizon()));
    boolean another =
        switch (trial.result()) {
          case OPEN -> !trial.isOpen() || next.hasHelped();
          case HELPED, PASSED ->
              reading.throughput() / replicas
                  > BUSY_SHARE * trial.before().throughput() / trial.from();
          case WORSE -> replicas <= trial.from();
          case IN_VAIN -> trial.isOutgrownBy(reading);
          case EXPIRED ->
              trial.isOutgrownBy(reading) || replicas >= Math.max(trial.to(), trial.from() + 1);
        };
    boolean justEnded = trial.isOpen() && !next.isOpen();
    return another ? Optional.empty() : Optional.of(justEnded ? next.unlessWorse(reading) : next);
  }

  /** Replicas that have helped stay as far as the load needs them. */
  private int wanted(Trial trial) {
    double needed = times.requestsPerSecond() / capAfter(trial).lifted(now);
    // The noise of the load starts no replica.
    double kept = Math.min(needed, Math.max(replicas, BUSY_SHARE * needed));
    return trial.hasHelped() ? (int) Math.min(trial.to(), Math.ceil(kept)) : trial.to();
  }

  /** Keeps the replicas that the processor use needs, but none that were added in vain. */
  private Finding slowDependency(Fleet fleet, SignalReading.Sample cpu) {
    int used = (int) Math.ceil(replicas * cpu.value() / (SAFE_UTILIZATION * IDLE_PERCENT));
    int needed =
        last.map(trial ->
                trial.isIneffective()
                    ? Math.min(used, trial.to())
                    : Math.max(used, trial.hasHelped() ? wanted(trial) : 0))
            .orElse(used);
    return new Finding(
        plannedWithBaseline(", but replicas use little of their processor: planned with "),
        Math.min(needed, fleet.withPending()),
        DataQuality.COMPLETE,
        remembering(
            last.map(trial -> trial.ended(trial.result(), trial.to(), now)), Optional.of(cpu)));
  }

  private Memory remembering(Optional<Trial> next, Optional<SignalReading.Sample> cpu) {
    return new Memory(next, cpu, next.map(this::capAfter).orElse(state.cap()));
  }

  /** A trial that has just helped sets the cap, by what an overloaded replica served. */
  private Cap capAfter(Trial trial) {
    double safe = SAFE_UTILIZATION * trial.before().throughput() / trial.from();
    return trial.hasHelped() && last.filter(Trial::isOpen).isPresent()
        ? state.cap().after(safe, false, trial.before().epochSecond(), now)
        : state.cap();
  }

  private static int patienceSeconds(Horizon horizon) {
    return PATIENCE_SECONDS + (horizon.firstStep() + horizon.answerSteps()) * horizon.stepSeconds();
  }

  private Optional<Plan.Note> plannedWithBaseline(String cause) {
    return Optional.of(
        Plan.Note.responseTime(
            times.comparison() + cause + ResponseTimes.millis(times.baselineSeconds())));
  }
}
