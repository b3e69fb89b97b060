package io.productify.optimizer.plan.engine.reactive;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import io.productify.optimizer.testing.RandomCases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Properties of the rules in every situation, tested on random ones with fixed seeds. */
class ReactivePropertiesTest {

  private static final int SITUATIONS = RandomCases.of(50_000);

  private static void forEachSituation(Consumer<RuleInput> check) {
    for (long seed = 0; seed < SITUATIONS; seed++) {
      check.accept(random(new Random(seed)));
    }
  }

  /** Every other situation has a low load, so that scale-downs are frequent. */
  private static RuleInput random(Random random) {
    double level = random.nextBoolean() ? 0.3 : 1.2;
    Map<Signal, Double> measured = new EnumMap<>(Signal.class);
    for (Signal signal : Signal.values()) {
      if (random.nextInt(12) > 0) {
        measured.put(signal, level * 100 * random.nextDouble());
      }
    }
    for (Signal count : List.of(Signal.FAILED, Signal.REJECTED, Signal.QUEUED, Signal.WARMING_UP)) {
      measured.computeIfPresent(count, (signal, v) -> random.nextInt(5) == 0 ? 1.0 : 0.0);
    }
    int running = random.nextInt(12);
    measured.computeIfPresent(
        Signal.MEASURED, (signal, v) -> (double) Math.max(0, running - random.nextInt(4) / 3));
    int min = random.nextInt(4);
    ReactivePolicy policy =
        ReactivePolicy.standard(min, min + random.nextInt(8))
            .with(PolicyField.SCALE_DOWN_MAX_STEP, 1 + random.nextInt(6))
            .with(PolicyField.SCALE_DOWN_CPU, 1 + 68 * random.nextDouble());
    return new RuleInput(
        new Signals(running, random.nextInt(3) == 0 ? 1 : 0, measured, Set.of()),
        policy,
        timers(random));
  }

  private static Timers timers(Random random) {
    boolean changed = random.nextInt(3) == 0;
    boolean up = changed && random.nextBoolean();
    Optional<Duration> last =
        changed ? Optional.of(Duration.ofSeconds(random.nextInt(400))) : Optional.empty();
    Set<Trigger> muted = EnumSet.noneOf(Trigger.class);
    List.of(Trigger.values()).stream().filter(t -> random.nextInt(6) == 0).forEach(muted::add);
    return new Timers(
        Duration.ofSeconds(random.nextInt(60)),
        Duration.ofSeconds(random.nextInt(1200)),
        last.filter(since -> up),
        last.filter(since -> !up),
        muted,
        Map.of());
  }

  @Test
  void aCountNeverLeavesItsLimits() {
    List<Recommendation> seen = new ArrayList<>();
    forEachSituation(ruleInput -> {
      Recommendation recommendation = ReactiveRules.evaluate(ruleInput);
      int before = ruleInput.signals().total();
      int after = before + recommendation.change();
      assertThat(after)
          .isBetween(
              Math.min(before, ruleInput.policy().min()),
              Math.max(before, ruleInput.policy().max()));
      seen.add(recommendation);
    });
    assertThat(seen)
        .extracting(recommendation -> Integer.signum(recommendation.change()))
        .contains(-1, 0, 1);
  }

  @Test
  void theRemainingReplicasAreNeverTooBusy() {
    int[] fewer = {0};
    forEachSituation(ruleInput -> {
      int total = ruleInput.signals().total();
      int fewest = ReactiveRules.lowestSafeCount(ruleInput);
      assertThat(fewest).isLessThanOrEqualTo(total);
      if (fewest < total) {
        fewer[0]++;
        double cpu = ruleInput.signals().of(Signal.AVERAGE_CPU).orElseThrow();
        assertThat(cpu * ruleInput.signals().running() / fewest).isLessThan(59.5);
        assertThat(fewest).isGreaterThanOrEqualTo(ruleInput.policy().min());
      }
      int idle = ReactiveRules.evaluate(ruleInput).change();
      if (idle < 0) {
        assertThat(fewest)
            .as("what the rules remove they can bear")
            .isLessThanOrEqualTo(total + idle);
      }
    });
    assertThat(fewer[0]).isGreaterThan(100);
  }

  @Test
  void aCrashLoopIsNeverScaled() {
    forEachSituation(ruleInput -> {
      if (ruleInput.signals().running() == 0) {
        assertThat(ReactiveRules.evaluate(ruleInput).change()).isZero();
      }
    });
  }

  @Test
  void noReplicaIsRemovedIfANeededSignalIsMissing() {
    Set<Signal> needed =
        EnumSet.of(
            Signal.AVERAGE_CPU,
            Signal.MAX_CPU,
            Signal.MEASURED,
            Signal.AVERAGE_LIMIT_MEMORY,
            Signal.FAILED);
    forEachSituation(ruleInput -> {
      if (!ruleInput.signals().measured().keySet().containsAll(needed)) {
        assertThat(ReactiveRules.evaluate(ruleInput).change()).isNotNegative();
      }
    });
  }

  @Test
  void noReplicaIsRemovedAfterASignalWasLost() {
    forEachSituation(ruleInput -> {
      for (Signal lost : ruleInput.signals().measured().keySet()) {
        Signals poorer = RuleInputs.losing(ruleInput.signals(), lost);
        if (ruleInput.policy().uses(lost)) {
          RuleInput after = new RuleInput(poorer, ruleInput.policy(), ruleInput.timers());
          assertThat(ReactiveRules.evaluate(after).change()).isNotNegative();
        }
      }
    });
  }

  @Test
  void theLastTargetKeepsTheLimitsAndLowersNothing() {
    Random random = new Random(1);
    forEachSituation(ruleInput -> {
      Recommendation recommendation = ReactiveRules.evaluate(ruleInput);
      int total = ruleInput.signals().total();
      ReactivePolicy policy = ruleInput.policy();
      RuleInput remembered =
          new RuleInput(
              ruleInput.signals(), policy, ruleInput.timers(), Optional.of(random.nextInt(15)));
      int count = Reconciliation.of(remembered).count();
      assertThat(count)
          .isBetween(
              Math.min(total, policy.min()), Math.max(total, Math.max(policy.min(), policy.max())));
      assertThat(count).isGreaterThanOrEqualTo(total + recommendation.change());
      if (ruleInput.signals().running() == 0) {
        assertThat(count).isEqualTo(total);
      }
    });
  }

  @Test
  void theSameSituationHasTheSameVerdict() {
    forEachSituation(ruleInput ->
        assertThat(ReactiveRules.evaluate(ruleInput)).isEqualTo(ReactiveRules.evaluate(ruleInput)));
  }
}
