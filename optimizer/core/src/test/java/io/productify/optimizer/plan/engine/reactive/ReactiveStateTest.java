package io.productify.optimizer.plan.engine.reactive;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.SignalReading.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReactiveStateTest {

  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
  private static final ReactivePolicy POLICY = RuleInputs.policy();

  private static ReactiveState.Seen seen(Signals signals, int second) {
    Map<Signal, Sample> samples = new EnumMap<>(Signal.class);
    signals
        .measured()
        .forEach((signal, value) ->
            samples.put(signal, new Sample(value, START.getEpochSecond() + second)));
    return new ReactiveState.Seen(
        signals.running(),
        signals.pending(),
        new SignalReading(samples),
        START.plusSeconds(second));
  }

  private static Timers timersAt(ReactiveState state, int second) {
    return state.timers(POLICY, START.plusSeconds(second));
  }

  @Test
  void aSampleWithoutANewerTimeKeepsItsLastValue() {
    Signals busy = RuleInputs.calm().with(Signal.AVERAGE_CPU, 80);
    ReactiveState state = ReactiveState.NEW.after(seen(busy, 0), POLICY);
    Map<Signal, Sample> same = new EnumMap<>(Signal.class);
    same.putAll(seen(busy, 0).samples().newest());
    same.put(Signal.AVERAGE_CPU, new Sample(0, START.getEpochSecond()));
    ReactiveState.Seen stale =
        new ReactiveState.Seen(5, 0, new SignalReading(same), START.plusSeconds(5));
    assertThat(state.signals(stale).of(Signal.AVERAGE_CPU)).hasValue(80);
    same.put(Signal.AVERAGE_CPU, new Sample(0, START.getEpochSecond() + 10));
    ReactiveState.Seen advanced =
        new ReactiveState.Seen(5, 0, new SignalReading(same), START.plusSeconds(10));
    assertThat(state.signals(advanced).of(Signal.AVERAGE_CPU)).hasValue(0);
  }

  @Test
  void aSignalThatIsGoneIsMissing() {
    ReactiveState state = ReactiveState.NEW.after(seen(RuleInputs.calm(), 0), POLICY);
    Signals without = RuleInputs.without(RuleInputs.calm(), Signal.AVERAGE_CPU);
    assertThat(state.signals(seen(without, 10)).of(Signal.AVERAGE_CPU)).isEmpty();
  }

  @Test
  void aMissingSignalCountsAsLostForAnHour() {
    Signals without = RuleInputs.without(RuleInputs.calm(), Signal.THROTTLE);
    ReactiveState state =
        ReactiveState.NEW
            .after(seen(RuleInputs.calm(), 0), POLICY)
            .after(seen(without, 60), POLICY);
    assertThat(state.signals(seen(without, 3600)).lost()).containsExactly(Signal.THROTTLE);
    assertThat(state.signals(seen(without, 3601)).lost()).isEmpty();
    assertThat(ReactiveState.NEW.signals(seen(without, 60)).lost()).isEmpty();
  }

  @Test
  void aBreakResetsTheTimeOfHighLoad() {
    Signals busy = RuleInputs.calm().with(Signal.AVERAGE_CPU, 80);
    ReactiveState state =
        ReactiveState.NEW.after(seen(busy, 0), POLICY).after(seen(busy, 20), POLICY);
    assertThat(timersAt(state, 20).highFor()).isEqualTo(Duration.ofSeconds(20));
    assertThat(timersAt(state, 20).lowFor()).isZero();
    ReactiveState broken = state.after(seen(RuleInputs.calm(), 25), POLICY);
    assertThat(timersAt(broken, 25).highFor()).isZero();
    assertThat(timersAt(broken.after(seen(busy, 30), POLICY), 40).highFor())
        .isEqualTo(Duration.ofSeconds(10));
  }

  @Test
  void aBreakResetsTheTimeOfLowLoad() {
    ReactiveState state =
        ReactiveState.NEW
            .after(seen(RuleInputs.idle(5), 0), POLICY)
            .after(seen(RuleInputs.idle(5), 299), POLICY);
    assertThat(timersAt(state, 299).lowFor()).isEqualTo(Duration.ofSeconds(299));
    Signals without = RuleInputs.without(RuleInputs.idle(5), Signal.MAX_CPU);
    assertThat(timersAt(state.after(seen(without, 300), POLICY), 300).lowFor()).isZero();
  }

  @Test
  void aLongPauseResetsTheTimeOfLowLoad() {
    ReactiveState state = ReactiveState.NEW;
    for (int second : new int[] {0, 10, 20, 80}) {
      state = state.after(seen(RuleInputs.idle(5), second), POLICY);
    }
    assertThat(timersAt(state, 80).lowFor()).as("a pause of a minute").hasSeconds(80);
    state = state.after(seen(RuleInputs.idle(5), 700), POLICY);
    assertThat(timersAt(state, 700).lowFor()).isZero();
    assertThat(timersAt(state.after(seen(RuleInputs.idle(5), 710), POLICY), 710).lowFor())
        .hasSeconds(10);
  }

  @Test
  void aLongUsualIntervalIsNoPause() {
    ReactiveState state = ReactiveState.NEW;
    // Two checks at nearly the same time, every five minutes.
    for (int second : new int[] {0, 1, 300, 301, 600, 601, 900}) {
      state = state.after(seen(RuleInputs.idle(5), second), POLICY);
    }
    assertThat(timersAt(state, 900).lowFor()).isGreaterThanOrEqualTo(Duration.ofMinutes(10));
  }

  @Test
  void theWaitForANodeBeginsWithTheFirstRequestThatSeesIt() {
    Signals queued = RuleInputs.calm().with(Signal.QUEUED, 1);
    ReactiveState state = ReactiveState.NEW.after(seen(queued, 0), POLICY);
    assertThat(state.signals(seen(queued, 61)).of(Signal.QUEUED_SECONDS)).hasValue(61);
    ReactiveState placed = state.after(seen(RuleInputs.calm(), 62), POLICY);
    assertThat(placed.signals(seen(queued, 70)).of(Signal.QUEUED_SECONDS)).hasValue(0);
  }

  @Test
  void aTriggerIsMutedFor180SecondsAfterItAddedReplicas() {
    ReactiveState state =
        ReactiveState.NEW.answered(
            new ReactiveState.Acted(5, 6, START), Set.of(Trigger.AVERAGE_CPU));
    assertThat(state.timers(POLICY, START.plusSeconds(179)).muted())
        .containsExactly(Trigger.AVERAGE_CPU);
    assertThat(state.timers(POLICY, START.plusSeconds(180)).muted()).isEmpty();
  }

  @Test
  void aChangeThatAWrongClockHasDatedInTheFutureStartsNoLastingCooldown() {
    ReactiveState state =
        ReactiveState.NEW.answered(
            new ReactiveState.Acted(5, 6, START.plus(Duration.ofDays(8))),
            Set.of(Trigger.AVERAGE_CPU));
    assertThat(timersAt(state, 0).muted()).isEmpty();
    assertThat(timersAt(state, 0).sinceUp()).contains(Duration.ofDays(8));
  }

  @Test
  void anAnswerThatChangesNothingStartsNoCooldown() {
    ReactiveState state =
        ReactiveState.NEW.answered(
            new ReactiveState.Acted(5, 5, START), Set.of(Trigger.AVERAGE_CPU));
    assertThat(state.timers(POLICY, START).sinceUp()).isEmpty();
    assertThat(state.timers(POLICY, START).sinceDown()).isEmpty();
    assertThat(state.timers(POLICY, START).muted()).isEmpty();
    assertThat(state.target()).contains(5);
  }

  @Test
  void aChangeIsRememberedWithItsDirection() {
    ReactiveState state =
        ReactiveState.NEW.answered(new ReactiveState.Acted(5, 3, START), Set.of());
    assertThat(state.timers(POLICY, START.plusSeconds(7)).sinceDown())
        .contains(Duration.ofSeconds(7));
    assertThat(state.timers(POLICY, START.plusSeconds(7)).sinceUp()).isEmpty();
    assertThat(state.target()).contains(3);
  }

  private static ReactiveState.Seen inPart(Signals signals, Signal part, int second) {
    ReactiveState.Seen whole = seen(signals, second);
    return new ReactiveState.Seen(
        whole.running(),
        whole.pending(),
        new SignalReading(whole.samples().newest(), Set.of(part)),
        whole.now());
  }

  @Test
  void aPartlyKnownSignalCanScaleUpButNotDown() {
    ReactiveState idle = ReactiveState.NEW.after(seen(RuleInputs.idle(5), 0), POLICY);
    ReactiveState.Seen part = inPart(RuleInputs.idle(5), Signal.RESPONSE_MS, 10);
    assertThat(timersAt(idle.after(part, POLICY), 20).lowFor())
        .as("idle by half is not idle")
        .isZero();
    Signals busy = RuleInputs.calm().with(Signal.AVERAGE_CPU, 99);
    assertThat(
            timersAt(ReactiveState.NEW.after(inPart(busy, Signal.AVERAGE_CPU, 0), POLICY), 20)
                .highFor())
        .isEqualTo(Duration.ofSeconds(20));
  }

  @Test
  void aPartlyKnownSampleIsNotRemembered() {
    Signals idle = RuleInputs.calm().with(Signal.AVERAGE_CPU, 1);
    ReactiveState state = ReactiveState.NEW.after(inPart(idle, Signal.AVERAGE_CPU, 0), POLICY);
    assertThat(
            state
                .signals(seen(RuleInputs.calm().with(Signal.AVERAGE_CPU, 60), 0))
                .of(Signal.AVERAGE_CPU))
        .hasValue(60);
  }
}
