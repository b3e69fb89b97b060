package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.sql.LastKnownTable.Known;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.view.decisions.Decisions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WaitingFactsTest {

  private static final ScalingTarget SHOP = ScalingTarget.of("web", "shop", "server");

  private final WaitingFacts facts = new WaitingFacts(2);

  private static Known asked(int count, long atMillis) {
    return new Known(new StateRecord.AskedCount(SHOP, count), atMillis);
  }

  private static Known acted(int to) {
    return new Known(
        new StateRecord.Acted(SHOP, new ReactiveState.Acted(4, to, Decisions.NOON), Set.of()), 1);
  }

  private List<Known> due(boolean all) {
    return facts.due(all).stream().map(WaitingFacts.Waiting::known).toList();
  }

  @Test
  void changesOfCountsAreDueAtOnceAndTheRestWhenItIsTime() {
    Known responseTime = new Known(new StateRecord.ResponseTime("shop", 0.5), 1);
    facts.put(responseTime);
    facts.put(asked(3, 1));
    facts.put(asked(4, 2));
    assertThat(due(false)).containsExactly(asked(4, 2));
    assertThat(due(true)).containsExactlyInAnyOrder(asked(4, 2), responseTime);
  }

  @Test
  void whoWaitsForAChangeIsToldWhenItOrALaterOneIsWritten() {
    Object key = StateRecord.Acted.keyOf(SHOP);
    assertThat(facts.written(key)).as("nothing waits").isDone();
    facts.put(acted(5));
    CompletableFuture<Void> first = facts.written(key);
    List<WaitingFacts.Waiting> underWay = facts.due(false);
    facts.put(acted(6));
    CompletableFuture<Void> second = facts.written(key);
    assertThat(first).isNotDone();

    facts.done(underWay);
    assertThat(first).isDone();
    assertThat(second).as("the later change is not written yet").isNotDone();
    facts.done(facts.due(false));
    assertThat(second).isDone();
    assertThat(due(true)).isEmpty();
  }

  @Test
  void whatTheStoreHasCountsUnlessALaterFactWaitsHere() {
    facts.put(asked(4, 10));
    assertThat(facts.later(List.of(asked(7, 10)), 20)).isEmpty();
    assertThat(facts.later(List.of(asked(7, 11)), 20)).containsExactly(asked(7, 11).fact());
    assertThat(facts.later(List.of(asked(7, 100_000)), 20)).as("from a wrong clock").isEmpty();
  }

  @Test
  void aFactWithoutRoomIsDroppedAndAKnownOneIsReplaced() {
    facts.put(new Known(new StateRecord.ResponseTime("a", 1), 1));
    facts.put(new Known(new StateRecord.ResponseTime("b", 1), 1));
    facts.put(new Known(new StateRecord.ResponseTime("c", 1), 1));
    facts.put(new Known(new StateRecord.ResponseTime("b", 2), 1));
    assertThat(due(true))
        .extracting(Known::fact)
        .containsExactly(
            new StateRecord.ResponseTime("a", 1), new StateRecord.ResponseTime("b", 2));
  }
}
