package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ModelProfile;
import io.productify.optimizer.simulation.service.NoiseProfile;
import io.productify.optimizer.simulation.service.Variation;
import java.util.Collections;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A chat whose load would fill all slots of five replicas. The policy names nothing but the load.
 */
@Tag("slow")
class ModelServersTest {

  private static final int FULL_REPLICAS = 5;

  private static Scenario chat(long seed) {
    ModelProfile servers =
        new ModelProfile()
            .timeout(10)
            .noise(
                new NoiseProfile()
                    .with(NoiseProfile.Of.LOAD, Variation.drifting(0.03, 900))
                    .with(NoiseProfile.Of.WORK, Variation.drifting(0.03, 3600)));
    double rate = FULL_REPLICAS * servers.throughput();
    return new Scenario().model(servers).load(second -> rate).history("1h").seed(seed);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void itMeetsTheSloWithoutASettingAndReportsWhatTheClientsSaw(long seed) {
    Timeline hours = chat(seed).start().play("3h");

    assertThat(hours.good()).as("%s", hours).isGreaterThan(99);
    assertThat(hours.slo().served()).isCloseTo(hours.good(), Offset.offset(0.1));
    assertThat(hours.lastCount()).as("%s", hours).isLessThanOrEqualTo(FULL_REPLICAS + 3);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void promptsThatAreTooLongGetReplicasOnlyForTheirWork(long seed) {
    Run run = chat(seed).start();
    run.play("1h");

    Timeline hours = run.play("4h", Fault.LONGER_PROMPTS.of(2.5));

    // Their requests now fill about ten replicas. The first backlog may get more for a while.
    assertThat(hours.lastCount()).as("%s", hours).isBetween(11, 17);
    assertThat(Collections.max(hours.counts())).as("%s", hours).isLessThan(25);
    assertThat(hours.lastDecision().reason()).contains("too long to be on time");
  }

  /** Only the first backlog is late for lack of replicas, so its share falls as requests go on. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void promptsThatAreTooLongAreNotBlamedOnTheReplicas(long seed) {
    Run run = chat(seed).start();
    run.play("1h");
    double before = lostShare(run.play("2h", Fault.LONGER_PROMPTS.of(2.5)));

    Timeline hours = run.play("4h");

    assertThat(lostShare(hours)).isLessThan(before / 2);
  }

  private static double lostShare(Timeline timeline) {
    return timeline.slo().measured().orElseThrow().lost();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "2"})
  void theNoiseOfArrivalsChangesNoCount(String spare) {
    Run run = chat(1).model(new ModelProfile()).policy(Parameter.SPARE_REPLICAS, spare).start();
    run.play("1h");

    Timeline hours = run.play("3h");

    assertThat(hours.changes()).as("%s", hours).isLessThanOrEqualTo(1);
  }

  /** Each new replica raises the computed tokens by a fifth, which must not ask for the next. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void coldPrefixCachesStartNoChainOfScaleUps(long seed) {
    ModelProfile servers =
        new ModelProfile()
            .lengths(ModelProfile.logNormal(2000, 30, 0.5))
            .prefixCache(0.7, 600)
            .balancesAtRandom();
    Run run = chat(seed).model(servers).load(second -> 20).earlierCount(10).start();
    int before = run.play("2h").lastCount();

    Timeline hours = run.play("2h", Fault.SURGE.of(1.4));

    assertThat(Collections.max(hours.counts())).as("%s", hours).isBetween(before + 1, 2 * before);
  }

  /** The load rises for ten minutes each day, and a replica needs twenty to start. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void startingReplicasStayUntilThePeakForWhichTheyWereRequested(long seed) {
    double low = new ModelProfile().throughput();
    Run run =
        chat(seed)
            .load(second -> Math.floorMod(second - 7200, 86_400) < 600 ? 4 * low : low)
            .history("3d")
            .earlierCount(8)
            .startup(1200)
            .start();
    run.play("1h");

    Timeline peak = run.play("2h");

    assertThat(peak.good()).as("%s", peak).isGreaterThan(99);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void serversThatGenerateNothingFollowTheirLoad(long seed) {
    ModelProfile servers = new ModelProfile().lengths(ModelProfile.logNormal(400, 1e-3, 0.7));
    double full = servers.throughput();
    Run run =
        chat(seed)
            .model(servers)
            .load(second -> full * (2 + 4 * Math.clamp((second - 3600) / 7200.0, 0, 1)))
            .earlierCount(4)
            .start();

    Timeline rise = run.play("4h");

    assertThat(rise.good()).as("%s", rise).isGreaterThan(99);
    assertThat(rise.lastCount()).as("six are full: %s", rise).isBetween(7, 12);
  }

  @Test
  void aSlowerReleaseMeetsTheSloAgainWithinHalfAnHour() {
    Run run = chat(1).start();
    run.play("1h");
    run.play("30m", Fault.RELEASE.of(0.8));

    Timeline after = run.play("1h");

    assertThat(after.good()).as("%s", after).isGreaterThan(99);
  }

  @Test
  void aBacklogWithoutFreeGpusOrdersWhatTheLoadNeedsAndNoMore() {
    Run run = chat(1).start();
    run.play("90m");

    Timeline full = run.play("1h", Fault.FULL_CLUSTER.lasting("1h"), Fault.SURGE.of(2));
    Timeline later = run.play("1h");

    assertThat(Collections.max(full.counts()))
        .as("%s", full)
        .isBetween(2 * FULL_REPLICAS, 4 * FULL_REPLICAS);
    assertThat(full.changes()).as("%s", full).isLessThanOrEqualTo(6);
    assertThat(later.lastCount()).as("%s", later).isGreaterThan(2 * FULL_REPLICAS);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void theFirstRiseIsOnTimeAlthoughNoStartHasBeenMeasured(long seed) {
    double low = 2 * new ModelProfile().throughput();
    Run run =
        chat(seed)
            .load(second ->
                low * (1 + Math.min(2, Math.max(0, Math.floorMod(second, 86_400) - 7200) / 1200.0)))
            .history("3d")
            .startup(1200)
            .start();
    run.play("1h");

    Timeline rise = run.play("3h");

    assertThat(rise.good()).as("%s", rise).isGreaterThan(99);
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 1800})
  void theTimeOfAStartIsLearnedFromOneScaleUp(int seconds) {
    Run run = chat(1).startup(seconds).start();
    run.play("30m");

    Timeline hour = run.play("1h", Fault.SURGE.of(1.4));

    assertThat(15 * hour.lastDecision().parameters().startupDelaySteps())
        .isCloseTo(seconds, withinPercentage(15));
  }
}
