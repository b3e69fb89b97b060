package io.productify.optimizer.simulation.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Timeline;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.search.Judge.Property;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongToIntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bad autoscalers fail the properties. 40 requests/s keep two and a half replicas busy. */
class JudgeTest {

  private final ServiceProfile service = new ServiceProfile();

  private World world(double load) {
    return new World(
        0,
        () -> new Scenario().service(service).load(second -> load).limits(1, 12).startup(15),
        second -> load,
        12,
        1,
        15,
        0,
        0,
        List.of(),
        Optional.empty(),
        false,
        World.SECONDS);
  }

  private Judge judge(double load, LongToIntFunction counts) {
    return new Judge(world(load), Played.on(counts, world(load).scenario(), World.SECONDS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"NO_LASTING_HARM", "NO_HARM_OF_ITS_OWN", "NO_LASTING_WASTE"})
  @Tag("slow")
  void aRightCountPasses(Property property) {
    assertThat(judge(40, second -> 4).violation(property)).isEmpty();
  }

  @Test
  void aHarmWithGoodMinutesInItLasts() {
    assertThat(judge(40, second -> second % 300 < 120 ? 6 : 2).longestHarmSeconds())
        .isGreaterThan(3600);
  }

  @Test
  void longWaitingIsAHarmWithoutAnyLoss() {
    service.queue(ServiceProfile.UNBOUNDED).timeout(3600);

    assertThat(judge(33, second -> 2).violation(Property.NO_LASTING_HARM)).isPresent();
  }

  @Test
  void smallLossesThatGoOnExceedTheBudget() {
    assertThat(judge(32, second -> 2).violation(Property.NO_HARM_OF_ITS_OWN).orElseThrow())
        .contains("of a budget");
  }

  @ParameterizedTest
  @CsvSource({"2, false", "3, true"})
  void aCountMayReturnToAHarmOnce(int harms, boolean fails) {
    Judge judge = judge(36, second -> second / 900 < harms && second % 900 >= 720 ? 2 : 4);

    assertThat(judge.violation(Property.NO_HARM_OF_ITS_OWN).isPresent()).isEqualTo(fails);
  }

  @Test
  void twiceTheNeedIsWasteWithAStatedLimit() {
    World stated =
        world(40).changed(scenario -> scenario.policy(Parameter.CONCURRENCY_PER_REPLICA, 4));
    Played run = Played.on(second -> 6, stated.scenario(), World.SECONDS);

    assertThat(new Judge(stated, run).violation(Property.NO_LASTING_WASTE)).isPresent();
  }

  /** An HPA at 50 % runs five or six replicas. */
  @ParameterizedTest
  @CsvSource({"6, false", "9, true"})
  @Tag("slow")
  void withoutALimitOnlyMoreThanTheEarlierHpaIsWaste(int replicas, boolean fails) {
    assertThat(judge(40, second -> replicas).violation(Property.NO_LASTING_WASTE).isPresent())
        .isEqualTo(fails);
  }

  /** Without a queue, four replicas refuse some attempts, and hardly any request five times. */
  @Test
  void anAttemptIsLostAlthoughItsRetrySucceeds() {
    service.queue(0).retries(4);
    Played run = Played.under(any -> OptionalInt.of(4), world(40).scenario(), World.SECONDS);

    assertThat(run.timeline().good()).isGreaterThan(99.9);
    assertThat(new Judge(world(40), run).violation(Property.NO_LASTING_HARM)).isPresent();
  }

  @ParameterizedTest
  @EnumSource(names = {"RELEASE", "SMALLER_POOL"})
  @Tag("slow")
  void aLastingChangeRaisesTheNeed(Fault change) {
    World world = world(40).with(List.of(change.of(0.5).at("1h")));

    LongToIntFunction need = TrueNeed.of(world).counts();

    assertThat(need.applyAsInt(0)).isBetween(3, 4);
    assertThat(need.applyAsInt(3600)).isBetween(6, 8);
    assertThat(world.isSettled(7200, 3600)).isTrue();
  }

  @Test
  void reportedErrorsOfABugDoNotStandInForUnreportedLosses() {
    service.alwaysFails(0.3);
    Played overloaded = Played.on(second -> 2, world(40).scenario(), 900);
    Timeline account = world(40).scenario().limits(6, 6).start().play("15m");

    assertThat(
            new Judge(world(40), new Played(overloaded.moments(), account))
                .violation(Property.NO_HIDDEN_HARM))
        .isPresent();
  }
}
