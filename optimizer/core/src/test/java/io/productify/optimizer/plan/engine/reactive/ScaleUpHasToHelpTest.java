package io.productify.optimizer.plan.engine.reactive;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A service of 1 to 20 replicas under the built-in policy, asked every 15 s. A replica starts in 15
 * s, and is warm 60 s later.
 */
class ScaleUpHasToHelpTest {

  private static final int STEP = 15;
  private static final int HOUR = 3600;

  private final List<Long> starts = new ArrayList<>(List.of(0L));
  private final List<Integer> counts = new ArrayList<>();
  private final List<Recommendation> answers = new ArrayList<>();
  private ReactivePolicy policy = ReactivePolicy.standard(1, 20);
  private ReactiveState state = ReactiveState.NEW;
  private long now = HOUR;
  private int room = 20;
  private boolean appliesScaleDowns = true;

  /** Plays some time; the signals follow from the number of warm replicas. */
  private void play(int seconds, IntFunction<Signals> ofWarm) {
    for (long end = now + seconds; now < end; now += STEP) {
      ReactiveState.Seen seen = seen(ofWarm);
      state = state.after(seen, policy);
      RuleInput input = state.ruleInput(seen, policy);
      int count = Reconciliation.of(input).count();
      state = state.answered(new ReactiveState.Acted(starts.size(), count, seen.now()), input);
      answers.add(input.recommendation());
      while (starts.size() < count) {
        starts.add(now + STEP);
      }
      while (appliesScaleDowns && starts.size() > count) {
        starts.remove(starts.size() - 1);
      }
      if (counts.isEmpty() || counts.get(counts.size() - 1) != starts.size()) {
        counts.add(starts.size());
      }
    }
  }

  private ReactiveState.Seen seen(IntFunction<Signals> ofWarm) {
    for (int waiting = room; waiting < starts.size(); waiting++) {
      starts.set(waiting, now + STEP);
    }
    int running = (int) starts.stream().filter(start -> start <= now).count();
    int warm = (int) starts.stream().filter(start -> start + 60 <= now).count();
    Map<Signal, SignalReading.Sample> samples = new EnumMap<>(Signal.class);
    ofWarm
        .apply(warm)
        .with(Signal.WARMING_UP, running - warm)
        .with(Signal.QUEUED, Math.max(0, starts.size() - room))
        .measured()
        .forEach((signal, value) -> samples.put(signal, new SignalReading.Sample(value, now)));
    return new ReactiveState.Seen(
        running, starts.size() - running, new SignalReading(samples), Instant.ofEpochSecond(now));
  }

  private static Signals memory(Signals signals, double percent) {
    return signals
        .with(Signal.AVERAGE_LIMIT_MEMORY, percent)
        .with(Signal.MAX_LIMIT_MEMORY, percent);
  }

  /** Returns replicas that share a load, in percent of one replica. */
  private static Signals sharing(int warm, double load) {
    double each = Math.min(100, load / warm);
    return RuleInputs.idle(warm).with(Signal.AVERAGE_CPU, each).with(Signal.MAX_CPU, each);
  }

  private Recommendation last() {
    return answers.get(answers.size() - 1);
  }

  @ParameterizedTest
  @CsvSource({"94, 4, max_memory", "80, 2, average_memory"})
  void memoryThatNoReplicaLowersAddsOnceSaysSoAndGivesThemBack(
      double percent, int most, String name) {
    play(6 * HOUR, warm -> memory(RuleInputs.idle(warm), percent));

    assertThat(counts).containsOnlyOnce(most).allMatch(count -> count <= most).endsWith(1);
    assertThat(last().blockedBy()).contains(Block.INEFFECTIVE);
    assertThat(last().text()).contains("more replicas did not lower", name);
    assertThat(answers).allMatch(answer -> answer.nodeNeed().isEmpty());
  }

  @Test
  void memoryAloneAsksForNoNodeAtTheHighestCount() {
    policy = ReactivePolicy.standard(1, 1);

    play(60, warm -> memory(RuleInputs.idle(warm), 94));

    assertThat(last().blockedBy()).contains(Block.AT_MAX);
    assertThat(last().nodeNeed()).isEmpty();
  }

  @Test
  void theLifetimeOfStreamsAddsOnce() {
    play(6 * HOUR, warm -> RuleInputs.idle(warm).with(Signal.RESPONSE_MS, 7337));

    assertThat(counts).containsExactly(1, 4, 2, 1);
    assertThat(last().text()).isEqualTo("more replicas did not lower response_time");
  }

  @Test
  void oneHotReplicaThatTheOthersDoNotRelieveAddsOnce() {
    play(HOUR, warm -> sharing(warm, 100).with(Signal.MAX_CPU, 100));

    assertThat(counts).containsExactly(4);
  }

  @Test
  void saturatedReplicasGetMoreAfterEachWarmUpUntilTheyCarryTheLoad() {
    play(75, warm -> sharing(warm, 900));
    assertThat(counts).as("while the first three are not warm").containsExactly(4);

    play(HOUR, warm -> sharing(warm, 900));
    assertThat(counts).startsWith(4, 7, 10);
    assertThat(900.0 / starts.size()).isLessThanOrEqualTo(70);
  }

  @Test
  void memoryThatReplicasShareGetsMoreWhileItFalls() {
    play(HOUR, warm -> memory(sharing(warm, 40 * warm), Math.min(99, 160.0 / warm)));
    play(HOUR, warm -> memory(sharing(warm, 40 * warm), Math.min(99, 400.0 / warm)));

    assertThat(counts).containsExactly(4, 7);
  }

  @Test
  void noSecondEmergencyComesWhileTheFirstWaitsForANode() {
    room = 2;
    play(HOUR, warm -> sharing(warm, 900));

    assertThat(counts).containsExactly(4);
    assertThat(last().blockedBy()).contains(Block.LAST_SCALE_UP);
    assertThat(last().nodeNeed().map(NodeNeed::kind)).contains(NodeNeed.Kind.PENDING_STUCK);

    room = 20;
    play(HOUR, warm -> sharing(warm, 900));
    assertThat(900.0 / starts.size()).as("after the node has come").isLessThanOrEqualTo(70);
  }

  @Test
  void aTriggerThatDidNotHelpMutesNoOther() {
    play(HOUR, warm -> memory(RuleInputs.idle(warm), 94));
    play(HOUR, warm -> memory(sharing(warm, 500), 94));

    assertThat(500.0 / starts.size()).isBetween(30.0, 70.0);
  }

  @Test
  void aTriggerThatDidNotHelpIsTriedAgainWithHalfMoreRequests() {
    play(HOUR, warm -> memory(RuleInputs.idle(warm), 94));
    play(60, warm -> memory(RuleInputs.idle(warm), 94).with(Signal.REQUEST_RATE, 149));
    assertThat(starts).hasSize(1);

    play(60, warm -> memory(RuleInputs.idle(warm), 94).with(Signal.REQUEST_RATE, 150));
    assertThat(starts).hasSize(4);
  }

  @Test
  void replicasThatWarmUpNeitherAddNorRemoveAReplica() {
    Signals deployed = RuleInputs.idle(5).with(Signal.WARMING_UP, 2);

    assertThat(RuleInputs.recommendation(deployed.with(Signal.RESPONSE_MS, 9000)))
        .extracting(Recommendation::change, Recommendation::text)
        .containsExactly(0, "nothing to do: 2 of 5 replicas warm up");
    assertThat(ReactiveRules.lowestSafeCount(RuleInputs.of(deployed))).isEqualTo(5);
  }

  @Test
  void aScaleDownThatTheCallerHoldsBackIsRepeated() {
    starts.addAll(List.of(0L, 0L));
    appliesScaleDowns = false;
    play(300, RuleInputs::idle);
    answers.clear();

    play(900, RuleInputs::idle);

    assertThat(answers).allMatch(answer -> answer.change() < 0);
  }

  @Test
  void allThatBlocksAScaleDownOfIdleReplicasIsListed() {
    Signals busy = memory(RuleInputs.idle(5), 60).with(Signal.AVERAGE_CPU, 65);
    RuleInput input = RuleInputs.of(busy, policy.with(PolicyField.SCALE_DOWN_CONNECTIONS, 10.0));

    assertThat(ReactiveRules.scaleDownBlockers(input, false))
        .extracting(Recommendation::text)
        .containsExactly(
            "nothing to do: average limit memory 60.0 is not below 50.0",
            "there is no connections: no removal");
    assertThat(ReactiveRules.scaleDownBlockers(input, true))
        .as("a plan may remove replicas up to 0.85 of 75 %")
        .hasSize(1);
    assertThat(ReactiveRules.scaleDownBlockers(RuleInputs.of(RuleInputs.idle(2)), false)).isEmpty();
  }

  @Test
  void aHeapThatIsTheSameAtEveryCountBlocksNoRemovalAfterAPeak() {
    IntFunction<Signals> idle = warm -> memory(sharing(warm, 10), 69 + warm % 2);
    play(HOUR, warm -> memory(sharing(warm, 400), 70));
    assertThat(starts.size()).isGreaterThan(5);
    assertThat(ReactiveRules.lowestSafeCount(state.ruleInput(seen(idle), policy)))
        .as("for a plan")
        .isOne();

    play(3 * HOUR, idle);

    assertThat(starts).hasSize(1);
  }

  @Test
  void memoryThatRisesWithEachRemovalStillBlocksTheNext() {
    play(HOUR, warm -> memory(sharing(warm, 400), Math.min(99, 220.0 / warm)));

    play(3 * HOUR, warm -> memory(sharing(warm, 10), 220.0 / warm));

    assertThat(starts).hasSize(4);
    assertThat(last().text()).contains("55.0 is not below 50.0");
  }
}
