package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.BATCH;
import static io.productify.optimizer.simulation.fault.Fault.HELD_ITEMS;
import static io.productify.optimizer.simulation.fault.Fault.HOT_PARTITION;
import static io.productify.optimizer.simulation.fault.Fault.LEFT_TOPIC;
import static io.productify.optimizer.simulation.fault.Fault.PURGE;
import static io.productify.optimizer.simulation.fault.Fault.RELEASE;
import static io.productify.optimizer.simulation.fault.Fault.SHARED_LIMIT;
import static io.productify.optimizer.simulation.fault.Fault.SURGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.service.BrokerProfile;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Queues whose items are dropped, held, skipped or spread unevenly. Workers finish 16 items per
 * second, and 100 come in a second.
 */
class BrokerTest {

  private static Scenario queue(String maxWait, BrokerProfile broker) {
    return new Scenario().queue(maxWait).broker(broker).limits(1, 60).startup(30).earlierCount(8);
  }

  private static Run settled(Scenario scenario) {
    Run run = scenario.start();
    run.play("15m");
    return run;
  }

  private static BrokerProfile limited(String limit, boolean countsArrivals) {
    BrokerProfile broker = new BrokerProfile().countsArrivals(countsArrivals);
    return limit.equals("length") ? broker.lengthLimit(1000) : broker.timeToLive(30);
  }

  private static BrokerProfile kafka() {
    return new BrokerProfile().partitions(12).commitsEvery(5);
  }

  @ParameterizedTest
  @CsvSource({"length, true", "length, false", "ttl, true", "ttl, false"})
  @Tag("slow")
  void aLimitThatHidesTheArrivalsIsWorkedOff(String limit, boolean countsArrivals) {
    Run run = settled(queue("5m", limited(limit, countsArrivals)));
    run.play("6m", SURGE.of(3));
    Timeline later = run.play("15m");

    assertThat(later.good()).as("%s", later).isGreaterThan(99);
    assertThat(later.lastCount()).isBetween(18, 23);
  }

  @ParameterizedTest
  @ValueSource(strings = {"length", "ttl"})
  void droppedItemsAreLate(String limit) {
    Timeline all =
        queue("2m", limited(limit, true))
            .limits(1, 8)
            .start()
            .play("30m", SURGE.of(3).at("5m").lasting("15m"));

    assertThat(all.good()).isLessThan(70);
    assertThat(all.slo().served()).isCloseTo(all.good(), within(3.0));
    assertThat(all.reasons()).anyMatch(reason -> reason.contains("without being done"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"length", "ttl"})
  void withoutACounterOfArrivalsTheLateShareIsUnknownAlsoAfterTheDrops(String limit) {
    Timeline all =
        queue("2m", limited(limit, false))
            .limits(1, 8)
            .start()
            .play("30m", SURGE.of(3).at("5m").lasting("15m"));

    assertThat(all.slo().isKnown()).isFalse();
    assertThat(all.lastDecision().reason()).contains("the late share is unknown");
  }

  @Test
  void purgedItemsAreLate() {
    Timeline all =
        queue("10m", new BrokerProfile())
            .limits(1, 8)
            .start()
            .play("40m", BATCH.of(30_000).at("15m"), PURGE.once().at("16m"));

    assertThat(all.good()).isLessThan(95);
    assertThat(all.slo().served()).isCloseTo(all.good(), within(5.0));
  }

  @ParameterizedTest
  @CsvSource({"0, true", "0, false", "2, true", "2, false"})
  @Tag("slow")
  void noOrderForABatchIsCancelled(int trickle, boolean typed) {
    Scenario scenario =
        queue("10m", new BrokerProfile())
            .limits(0, 60)
            .startup(90)
            .earlierCount(trickle / 2)
            .load(second -> trickle);
    Run run =
        settled(typed ? scenario.policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 16) : scenario);
    Timeline working = run.play("5m", BATCH.of(120_000).at("15s"));
    Timeline rest = run.play("10m");

    assertThat(working.counts()).as("%s", working).isSorted();
    assertThat(working.lost() + rest.lost()).as("%s", rest).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 40})
  void theBacklogOfAPauseOrAThrottleGoesSoonAfterIt(int limit) {
    Run run = settled(queue("2m", new BrokerProfile()));
    run.play("11m", SHARED_LIMIT.of(limit).lasting("6m"));
    Timeline later = run.play("5m");

    assertThat(later.lost()).as("%s", later).isZero();
  }

  @Test
  void withoutACounterOfFinishedItemsTheSlopeAddsWorkersAndNoneGoes() {
    Run run = settled(queue("2m", new BrokerProfile().countsDone(false).countsArrivals(false)));
    Timeline rise = run.play("10m", SURGE.of(3).lasting("20m"));
    Timeline later = run.play("20m");

    assertThat(rise.counts()).as("%s", rise).isSorted();
    assertThat(later.counts()).as("%s", later).containsOnly(32);
    assertThat(later.lost()).isZero();
    assertThat(later.slo().isKnown()).isFalse();
  }

  @Test
  void aSlopeThatWorkersDoNotLowerEndsTheirTrial() {
    Run run = settled(queue("2m", new BrokerProfile().countsDone(false).countsArrivals(false)));
    Timeline limited = run.play("10m", SHARED_LIMIT.of(20).lasting("10m"));

    assertThat(limited.lastCount()).as("%s", limited).isEqualTo(16);
  }

  @Test
  void heldItemsMakeNoOtherItemLateAndKeepNoWorker() {
    Run run = settled(queue("2m", new BrokerProfile()));
    Timeline held = run.play("45m", HELD_ITEMS.of(40).lasting("45m"));

    assertThat(held.good()).as("%s", held).isGreaterThan(99);
    assertThat(held.lastCount()).as("%s", held).isLessThan(12);
    assertThat(held.lastDecision().reason()).contains("the late share is unknown: workers hold");
  }

  @Test
  void aHotPartitionGetsAConsumerOfItsOwnAndKeepsIt() {
    Run run = settled(queue("2m", kafka()).load(second -> 80).earlierCount(6));
    run.play("8m", HOT_PARTITION.of(0.1));
    Timeline hot = run.play("30m");

    assertThat(hot.good()).as("%s", hot).isEqualTo(100);
    assertThat(hot.replicaHours()).as("%s", hot).isGreaterThan(5);
  }

  @Test
  void theItemsOfAPartitionThatNoConsumerKeepsUpWithAreReportedAsLate() {
    Timeline all = queue("2m", kafka()).start().play("30m", HOT_PARTITION.of(0.3).at("5m"));

    assertThat(all.good()).isLessThan(80);
    assertThat(all.slo().served()).isCloseTo(all.good(), within(2.0));
  }

  @Test
  void aJumpOfTheOffsetsTeachesNoCapacity() {
    Run run = settled(queue("2m", kafka()).load(second -> 80).limits(1, 6));
    run.play("10m", BATCH.of(200_000).at("15s"));
    Timeline after = run.play("10m", PURGE.once().at("15s"));

    assertThat(after.counts()).as("%s", after).allMatch(count -> count >= 4);
    assertThat(run.play("5m").lost()).isZero();
  }

  @Test
  void aTopicThatNobodyReadsIsNoLoadAndLeavesTheLateShareUnknown() {
    Run run = settled(queue("2m", kafka()).load(second -> 70));
    Timeline left = run.play("20m", LEFT_TOPIC.of(50).lasting("20m"));

    assertThat(left.slo().isKnown()).isFalse();
    assertThat(left.lastCount()).as("%s", left).isLessThanOrEqualTo(6);
    assertThat(left.lastDecision().reason()).contains("the group does not read earlier");
  }

  @Test
  void workersWithSeveralConsumersTakeSeveralPartitions() {
    Run run = settled(queue("2m", kafka().consumersEach(3)).load(second -> 20).earlierCount(2));
    Timeline surge = run.play("10m", SURGE.of(10).lasting("10m"));

    assertThat(Collections.max(surge.counts())).as("%s", surge).isEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 60})
  @Tag("slow")
  void theWaitForASlowCommitIsNoBacklog(int seconds) {
    Run run =
        queue("5m", kafka().commitsEvery(seconds)).load(second -> 40).earlierCount(12).start();
    Timeline first = run.play("10m");
    Timeline later = run.play("40m");

    assertThat(first.reasons()).noneMatch(reason -> reason.contains("learned from a backlog"));
    assertThat(later.lastCount()).as("%s", later).isLessThanOrEqualTo(4);
    assertThat(later.good()).isEqualTo(100);
  }

  @Test
  @Tag("slow")
  void aSlowerTimeIsUnlearnedAlsoWhenItHasSpentTheErrorBudget() {
    Run run = settled(queue("1m", new BrokerProfile().lengthLimit(500)));
    run.play("40m", RELEASE.of(0.3).lasting("40m"));
    Timeline after = run.play("1h");

    assertThat(after.lastCount()).as("%s", after).isLessThan(10);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("slow")
  void manyDelayedItemsHideNoShortageAtALengthLimit(boolean countsArrivals) {
    Run run =
        settled(queue("2m", new BrokerProfile().lengthLimit(1000).countsArrivals(countsArrivals)));
    run.play("16m", HELD_ITEMS.of(50).lasting("40m"));
    Timeline due = run.play("34m");

    assertThat(due.good()).as("%s", due).isGreaterThan(99);
  }

  @Test
  void workersGoSoonAfterARunOfSlowItems() {
    Run run = settled(queue("2m", new BrokerProfile().countsArrivals(false)));
    Timeline slow = run.play("7m", RELEASE.of(0.5).lasting("2m"));

    assertThat(slow.good()).isEqualTo(100);
    assertThat(slow.lastCount()).as("%s", slow).isLessThanOrEqualTo(9);
  }
}
