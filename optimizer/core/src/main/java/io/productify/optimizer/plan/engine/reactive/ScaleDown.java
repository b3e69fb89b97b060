package io.productify.optimizer.plan.engine.reactive;

import static io.productify.optimizer.plan.engine.reactive.Recommendation.blocked;

import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Removes replicas when every condition has held for long enough and the other replicas can take
 * over their load.
 *
 * <p>The CPU load of a removed replica moves to the others. Memory and response times cannot be
 * projected, so both must have room now, unless memory is {@linkplain MemoryByCount fixed}. Every
 * result must stay below 85 % of the threshold for a scale-up: otherwise the replicas would soon be
 * added again.
 */
final class ScaleDown {

  /** Share of the scale-up threshold that a removal may reach. */
  static final double MARGIN = 0.85;

  /** A load that is exactly the work of n replicas can be slightly more as a double. */
  private static final double ROUNDING = 1e-9;

  /** The conditions that fail while a trigger's signal is high. */
  private static final Map<Trigger, DownCondition> KEPT_BY =
      Map.of(
          Trigger.AVERAGE_MEMORY, DownCondition.AVERAGE_MEMORY_LOW,
          Trigger.MAX_MEMORY, DownCondition.AVERAGE_MEMORY_LOW,
          Trigger.RESPONSE_TIME, DownCondition.RESPONSES_FAST);

  private ScaleDown() {}

  /** Always answers: it is the last rule. */
  static Optional<Recommendation> idle(RuleInput ruleInput) {
    return DownCondition.firstUnmet(ruleInput.signals(), ruleInput.policy())
        .or(() -> notSustained(ruleInput))
        .or(() -> Optional.of(removal(ruleInput)));
  }

  /**
   * Replicas that wait for a node while the others idle are no reason for more, and go after a
   * while.
   */
  static Optional<Recommendation> waitingInVain(RuleInput ruleInput) {
    Signals signals = ruleInput.signals();
    OptionalDouble patience = ruleInput.policy().optional(PolicyField.PENDING_IDLE_SECONDS);
    if (patience.isEmpty()
        || !signals.exceeds(Signal.QUEUED, 0)
        || !DownCondition.runningOnesIdle(signals, ruleInput.policy())) {
      return Optional.empty();
    }
    int waiting = (int) Math.min(signals.pending(), signals.of(Signal.QUEUED).orElseThrow());
    int spare = Math.min(waiting, signals.total() - ruleInput.policy().min());
    String text = "%d replicas wait for a node, and the others are idle".formatted(waiting);
    return Optional.of(
        spare > 0 && signals.exceeds(Signal.QUEUED_SECONDS, patience.getAsDouble())
            ? Recommendation.change(-spare, ScaleUpScore.NONE, text)
            : Recommendation.change(0, ScaleUpScore.NONE, text).needing(ScaleUp.stuck(ruleInput)));
  }

  /**
   * Gives back the replicas that lowered neither memory nor response time, once the CPU is idle.
   * The signal that asked for them would keep them for ever.
   */
  static Optional<Recommendation> addedInVain(RuleInput ruleInput) {
    Signals signals = ruleInput.signals();
    ReactivePolicy policy = ruleInput.policy();
    Map<Trigger, DownCondition> inVain = new EnumMap<>(KEPT_BY);
    inVain.keySet().removeIf(trigger -> ruleInput.timers().ineffective(trigger).isEmpty());
    int kept =
        inVain.keySet().stream()
            .flatMap(trigger -> ruleInput.timers().ineffective(trigger).stream())
            .mapToInt(Trial::from)
            .reduce(policy.min(), Math::max);
    int step = Math.min(signals.total() - kept, policy.whole(PolicyField.SCALE_DOWN_MAX_STEP));
    if (inVain.isEmpty()
        || step < 1
        || Arrays.stream(Trigger.values())
            .anyMatch(trigger -> !inVain.containsKey(trigger) && trigger.fires(signals, policy))
        || !DownCondition.unmetBut(Set.copyOf(inVain.values()), signals, policy).isEmpty()) {
      return Optional.empty();
    }
    return IntStream.iterate(step, fewer -> fewer > 0, fewer -> fewer - 1)
        .filter(fewer -> othersTooBusy(ruleInput, fewer).isEmpty())
        .mapToObj(fewer ->
            Recommendation.change(
                -fewer,
                ScaleUpScore.NONE,
                "more replicas did not lower " + ScaleUpScore.names(inVain.keySet())))
        .findFirst();
  }

  private static Optional<Recommendation> notSustained(RuleInput ruleInput) {
    Duration needed = ruleInput.policy().duration(PolicyField.SCALE_DOWN_DURATION);
    Duration held = ruleInput.timers().lowFor();
    return held.compareTo(needed) >= 0
        ? Optional.empty()
        : Optional.of(
            blocked(
                Block.DOWN_NOT_SUSTAINED,
                "idle for %d s, need %d s".formatted(held.toSeconds(), needed.toSeconds())));
  }

  private static Recommendation removal(RuleInput ruleInput) {
    int step = step(ruleInput);
    return othersTooBusy(ruleInput, step)
        .or(() -> memoryTooFull(ruleInput))
        .or(() -> responsesTooSlow(ruleInput))
        .orElseGet(() -> removing(ruleInput, step));
  }

  /**
   * Returns how many replicas to remove: as many as the load does not need if it stays as far below
   * its threshold, at least one and at most {@code scale_down_max_step}.
   */
  static int step(RuleInput ruleInput) {
    ReactivePolicy policy = ruleInput.policy();
    int running = ruleInput.signals().running();
    int spare = running - policy.min();
    if (spare <= 1) {
      return spare;
    }
    int kept = Math.max(policy.min(), (int) Math.ceil(share(ruleInput) * running - ROUNDING));
    int wanted = Math.max(1, Math.min(running - kept, spare));
    return Math.min(wanted, policy.whole(PolicyField.SCALE_DOWN_MAX_STEP));
  }

  /** Returns the mean CPU or memory use as a share of its threshold, whichever is higher. */
  private static double share(RuleInput ruleInput) {
    ReactivePolicy policy = ruleInput.policy();
    return Math.max(
        averageCpu(ruleInput) / policy.threshold(PolicyField.SCALE_DOWN_CPU),
        averageMemory(ruleInput) / policy.threshold(PolicyField.SCALE_DOWN_MEM));
  }

  private static Optional<Recommendation> othersTooBusy(RuleInput ruleInput, int step) {
    int running = ruleInput.signals().running();
    double projected = averageCpu(ruleInput) * running / (running - step);
    double bound = MARGIN * ruleInput.policy().threshold(PolicyField.SCALE_UP_CPU_AVG);
    return over(Block.SIMULATION_CPU, "projected average cpu", projected, bound);
  }

  static Optional<Recommendation> memoryTooFull(RuleInput ruleInput) {
    double bound = MARGIN * ruleInput.policy().threshold(PolicyField.SCALE_UP_MEM_AVG);
    return over(Block.SIMULATION_MEMORY, "average memory", averageMemory(ruleInput), bound)
        .filter(any -> !ruleInput.signals().memoryIsFixed());
  }

  static Optional<Recommendation> responsesTooSlow(RuleInput ruleInput) {
    OptionalDouble millis = ruleInput.signals().of(Signal.RESPONSE_MS);
    double bound = MARGIN * ruleInput.policy().threshold(PolicyField.SCALE_UP_RESPONSE_MS);
    return millis.isPresent()
        ? over(Block.SIMULATION_RESPONSE, "response ms", millis.getAsDouble(), bound)
        : Optional.empty();
  }

  private static Optional<Recommendation> over(
      Block block, String signal, double value, double bound) {
    return value >= bound
        ? Optional.of(
            blocked(
                block,
                String.format(
                    Locale.ROOT, "no removal: %s %.1f is not below %.1f", signal, value, bound)))
        : Optional.empty();
  }

  private static Recommendation removing(RuleInput ruleInput, int step) {
    String text =
        String.format(
            Locale.ROOT,
            "idle: average cpu %.1f, average memory %.1f",
            averageCpu(ruleInput),
            averageMemory(ruleInput));
    return Recommendation.change(-step, ScaleUpScore.NONE, text);
  }

  private static double averageCpu(RuleInput ruleInput) {
    return ruleInput.signals().of(Signal.AVERAGE_CPU).orElseThrow();
  }

  private static double averageMemory(RuleInput ruleInput) {
    return ruleInput.signals().of(ruleInput.policy().averageMemory()).orElseThrow();
  }
}
