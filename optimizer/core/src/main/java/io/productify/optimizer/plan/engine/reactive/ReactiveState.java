package io.productify.optimizer.plan.engine.reactive;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Memory of the reactive engine for one application, from request to request. Immutable: each
 * request makes a new state from the last one.
 *
 * @param acted the last change of the count
 * @param target the last count that was answered or adopted
 * @param since when the current conditions began, and the last signals
 * @param triggered when each trigger last scaled up
 * @param trials the scale-ups that are not known to have helped, by their trigger
 */
public record ReactiveState(
    Optional<Acted> acted,
    Optional<Integer> target,
    Since since,
    Map<Trigger, Instant> triggered,
    Map<Trigger, TriggerReadings> trials) {

  /** After this time a missing signal counts as no longer in use. */
  private static final Duration LOST_FOR = Duration.ofHours(1);

  /** After a pause of this many intervals, another instance may have served the application. */
  private static final int ABSENCE = 3;

  private static final Duration SHORTEST_ABSENCE = Duration.ofMinutes(1);

  /** The state of an application that is seen for the first time. */
  public static final ReactiveState NEW =
      new ReactiveState(Optional.empty(), Optional.empty(), Since.NEVER, Map.of(), Map.of());

  /**
   * A change of the count.
   *
   * @param from the count before
   * @param to the count after
   * @param at time of the change
   */
  public record Acted(int from, int to, Instant at) {}

  /**
   * Start of each condition that holds now; empty for a condition that does not hold.
   *
   * @param up the load is high
   * @param down the load is low
   * @param queued allocations wait for a node
   * @param samples the last known value of each signal
   * @param last time of the last request
   * @param interval usual time between two requests; zero if not known yet
   */
  public record Since(
      Optional<Instant> up,
      Optional<Instant> down,
      Optional<Instant> queued,
      SignalReading samples,
      Optional<Instant> last,
      Duration interval,
      MemoryByCount memory) {

    private static final Since NEVER =
        new Since(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            SignalReading.NONE,
            Optional.empty(),
            Duration.ZERO,
            MemoryByCount.UNKNOWN);

    /** After a long pause every condition starts again: it may have been broken meanwhile. */
    private Since at(Instant now) {
      Duration pause = last.map(before -> Duration.between(before, now)).orElse(Duration.ZERO);
      boolean isLong =
          !interval.isZero()
              && pause.compareTo(SHORTEST_ABSENCE) > 0
              && pause.compareTo(interval.multipliedBy(ABSENCE)) > 0;
      Since kept = isLong ? NEVER : this;
      // Several checks of one application can arrive at nearly the same time.
      Duration half = interval.dividedBy(2);
      return new Since(
          kept.up(),
          kept.down(),
          kept.queued(),
          samples,
          Optional.of(now),
          pause.compareTo(half) > 0 ? pause : half,
          memory);
    }
  }

  public ReactiveState {
    triggered = Map.copyOf(triggered);
    trials = Map.copyOf(trials);
  }

  /**
   * Measurements of one request.
   *
   * @param running replicas running
   * @param pending replicas requested and not running yet
   * @param samples signals that were read
   * @param now time of the request
   */
  public record Seen(int running, int pending, SignalReading samples, Instant now) {}

  /** Returns the signals of a request. A sample without a newer time keeps its last value. */
  public Signals signals(Seen seen) {
    Map<Signal, Double> values = seen.samples().after(since.samples()).values();
    long start = seen.now().minus(LOST_FOR).getEpochSecond();
    Set<Signal> lost = EnumSet.noneOf(Signal.class);
    lost.addAll(seen.samples().partial());
    lost.addAll(seen.samples().lostOf(since.samples(), start));
    Signals signals = new Signals(seen.running(), seen.pending(), values, lost);
    return queuedSince(signals, seen.now())
        .map(begin ->
            signals.with(
                Signal.QUEUED_SECONDS, Math.max(0, seconds(Duration.between(begin, seen.now())))))
        .orElse(signals);
  }

  private Signals signals(Seen seen, ReactivePolicy policy) {
    Signals read = signals(seen);
    return new Signals(
        read.running(),
        read.pending(),
        read.measured(),
        read.lost(),
        since.memory().isFixed(read, policy));
  }

  private Optional<Instant> queuedSince(Signals signals, Instant now) {
    return signals.exceeds(Signal.QUEUED, 0)
        ? Optional.of(since.queued().orElse(now))
        : Optional.empty();
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / 1000.0;
  }

  /** Returns the state after measurements were taken, before the request is answered. */
  public ReactiveState after(Seen seen, ReactivePolicy policy) {
    Signals signals = signals(seen);
    Map<Trigger, TriggerReadings> open = new EnumMap<>(Trigger.class);
    trials.forEach((trigger, readings) ->
        readings
            .after(trigger, signals, policy, seen.now())
            .ifPresent(next -> open.put(trigger, next)));
    boolean heldBack = wasHeldBack(signals.total());
    return new ReactiveState(
            heldBack ? Optional.empty() : acted,
            heldBack ? Optional.of(signals.total()) : target,
            since.at(seen.now()),
            triggered,
            open)
        .judged(seen, policy);
  }

  /**
   * Tells whether the last answer was a scale-down that the caller did not apply. It must start no
   * cooldown, or it could never outlast the caller's stabilization window.
   */
  private boolean wasHeldBack(int total) {
    return acted
        .filter(last ->
            last.to() < last.from()
                && last.from() == total
                && since.last().equals(Optional.of(last.at())))
        .isPresent();
  }

  private ReactiveState judged(Seen seen, ReactivePolicy policy) {
    Signals signals = signals(seen, policy);
    boolean coherent = policy.incoherence().isEmpty();
    Since next =
        new Since(
            held(
                coherent
                    && ReactiveRules.upConditionsMet(signals, policy, timers(policy, seen.now())),
                since.up(),
                seen),
            held(
                coherent && DownCondition.firstUnmet(signals, policy).isEmpty(),
                since.down(),
                seen),
            queuedSince(signals, seen.now()),
            seen.samples().after(since.samples()).over(since.samples()),
            since.last(),
            since.interval(),
            since.memory().after(signals, policy));
    return new ReactiveState(acted, target, next, triggered, trials);
  }

  private static Optional<Instant> held(boolean met, Optional<Instant> before, Seen seen) {
    return met ? Optional.of(before.orElse(seen.now())) : Optional.empty();
  }

  /** Returns the times that the rules look at. */
  public Timers timers(ReactivePolicy policy, Instant now) {
    Duration cooldown = policy.duration(PolicyField.TRIGGER_COOLDOWN_SECONDS);
    Set<Trigger> muted = EnumSet.noneOf(Trigger.class);
    triggered.forEach((trigger, at) -> {
      if (Duration.between(at, now).abs().compareTo(cooldown) < 0) {
        muted.add(trigger);
      }
    });
    return new Timers(
        length(since.up(), now),
        length(since.down(), now),
        acted
            .filter(last -> last.to() > last.from())
            .map(last -> Duration.between(last.at(), now).abs()),
        acted
            .filter(last -> last.to() < last.from())
            .map(last -> Duration.between(last.at(), now).abs()),
        muted,
        trials);
  }

  /** Returns the input of the reactive rules. */
  public RuleInput ruleInput(Seen seen, ReactivePolicy policy) {
    Signals signals = signals(seen, policy);
    Timers timers = withoutLostAnswer(seen).timers(policy, seen.now());
    boolean underWay = onItsWay(signals.total(), policy, seen.now());
    return new RuleInput(signals, policy, timers, underWay ? Optional.empty() : target);
  }

  /**
   * Forgets a scale-up that never reached the cluster. Requested replicas are pending until they
   * run; if none is pending, the answer was lost, and it must not start a cooldown.
   */
  private ReactiveState withoutLostAnswer(Seen seen) {
    Optional<Acted> lost =
        acted
            .filter(last -> last.to() > last.from() && last.from() == seen.running())
            .filter(last -> seen.pending() == 0);
    if (lost.isEmpty()) {
      return this;
    }
    Map<Trigger, Instant> others = new EnumMap<>(Trigger.class);
    others.putAll(triggered);
    others.values().removeIf(lost.get().at()::equals);
    return new ReactiveState(Optional.empty(), target, since, others, trials);
  }

  /** A change takes a while to show. Until then the old count is not a change by hand. */
  private boolean onItsWay(int total, ReactivePolicy policy, Instant now) {
    return acted
        .filter(last -> total >= Math.min(last.from(), last.to()))
        .filter(last -> total <= Math.max(last.from(), last.to()))
        .filter(last -> total != last.to())
        .filter(last ->
            Duration.between(last.at(), now)
                    .abs()
                    .compareTo(policy.duration(PolicyField.COOLDOWN_AFTER_UP))
                < 0)
        .isPresent();
  }

  private static Duration length(Optional<Instant> start, Instant now) {
    return start.map(begin -> Duration.between(begin, now)).orElse(Duration.ZERO);
  }

  /**
   * Returns the state with a change from before a restart, or from another instance, unless a later
   * change is known.
   *
   * @param fired the triggers that caused the change
   */
  public ReactiveState restored(Acted change, Set<Trigger> fired) {
    return acted.filter(own -> !own.at().isBefore(change.at())).isPresent()
        ? this
        : new ReactiveState(Optional.of(change), target, since, times(change, fired), trials);
  }

  /** Returns the state with the target from before a restart, or from another instance. */
  public ReactiveState restored(int count) {
    return new ReactiveState(acted, Optional.of(count), since, triggered, trials);
  }

  /**
   * Returns the state with the readings of memory from before a restart, or from another instance.
   */
  public ReactiveState restored(MemoryByCount memory) {
    Since known =
        new Since(
            since.up, since.down, since.queued, since.samples, since.last, since.interval, memory);
    return new ReactiveState(acted, target, known, triggered, trials);
  }

  /** Only scale-ups start trigger cooldowns. */
  private Map<Trigger, Instant> times(Acted change, Set<Trigger> fired) {
    Map<Trigger, Instant> times = new EnumMap<>(Trigger.class);
    times.putAll(triggered);
    if (change.to() > change.from()) {
      fired.forEach(trigger -> times.put(trigger, change.at()));
    }
    return times;
  }

  /** Returns the triggers that scaled up at a time. */
  public Set<Trigger> firedAt(Instant time) {
    return triggered.keySet().stream()
        .filter(trigger -> time.equals(triggered.get(trigger)))
        .collect(Collectors.toSet());
  }

  /** Returns the state after a count was answered. */
  public ReactiveState answered(Acted change, Set<Trigger> fired) {
    if (change.from() == change.to()) {
      return new ReactiveState(acted, Optional.of(change.to()), since, triggered, trials);
    }
    return new ReactiveState(
        Optional.of(change), Optional.of(change.to()), since, times(change, fired), trials);
  }

  /** Returns the state after a count was answered. A scale-up by the rules now has to help. */
  public ReactiveState answered(Acted change, RuleInput input) {
    Recommendation recommendation = input.recommendation();
    Map<Trigger, TriggerReadings> begun = new EnumMap<>(Trigger.class);
    begun.putAll(trials);
    if (recommendation.change() > 0 && change.to() > change.from()) {
      Arrays.stream(Trigger.values())
          .filter(trigger -> trigger.fires(input.signals(), input.policy()))
          .filter(trigger -> input.timers().ineffective(trigger).isEmpty())
          .forEach(trigger ->
              begun.merge(
                  trigger,
                  TriggerReadings.of(trigger, input, change),
                  (open, next) -> next.emergency() ? next : open));
    }
    return new ReactiveState(acted, target, since, triggered, begun)
        .answered(change, recommendation.fired());
  }
}
