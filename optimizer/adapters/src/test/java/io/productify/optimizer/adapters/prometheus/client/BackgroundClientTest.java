package io.productify.optimizer.adapters.prometheus.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.testing.Await;
import io.productify.optimizer.time.VirtualScheduler;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.core.Vertx;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Fifty histories are due, while the reading of a plan waits behind another. */
class BackgroundClientTest {
  private final VirtualScheduler time = new VirtualScheduler(Instant.EPOCH);
  private final Vertx vertx = Vertx.vertx();
  private final CompletableFuture<String> plan = new CompletableFuture<>();
  private final AtomicInteger begun = new AtomicInteger();
  private final BackgroundClient background =
      new BackgroundClient(
          new QueryApi.Connector(each -> new PrometheusClient(vertx, each, () -> {}, time), time),
          new Endpoint("http://127.0.0.1:1", Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
          Await.LIMIT_MILLIS);

  @BeforeEach
  void endTheFirstTwoHistories() {
    ReadingQueue plans = new ReadingQueue(1, 600_000, time);

    background.giveWayTo(plans);
    CompletableFuture<String> history = new CompletableFuture<>();
    for (int i = 0; i < 50; i++) {
      plans.run(() -> Uni.createFrom().completionStage(plan)).subscribe().with(any -> {});
      background
          .run((client, dialect) ->
              Uni.createFrom()
                  .item(begun::incrementAndGet)
                  .chain(() -> Uni.createFrom().completionStage(history)))
          .subscribe()
          .with(any -> {});
    }
    history.complete("a history");
    time.advanceTo(Instant.ofEpochSecond(10));
  }

  @AfterEach
  void stop() {
    vertx.closeAndAwait();
  }

  @Test
  void historiesWaitUntilNoPlanDoes() {
    assertThat(begun).hasValue(2);

    plan.complete("a window");
    time.advanceTo(Instant.ofEpochSecond(12));

    assertThat(begun).hasValue(50);
  }

  @Test
  void aFirstPlanWaitsForItsHistoryOnlyWithoutABacklog() {
    AtomicInteger goneOn = new AtomicInteger();

    background.patience().execute(goneOn::incrementAndGet);
    assertThat(goneOn).hasValue(1);

    plan.complete("a window");
    time.advanceTo(Instant.ofEpochSecond(12));
    background.patience().execute(goneOn::incrementAndGet);
    assertThat(goneOn).hasValue(1);

    time.advanceTo(time.instant().plusMillis(Await.LIMIT_MILLIS));
    assertThat(goneOn).hasValue(2);
  }

  @Test
  void theyComeSlowlyIfPlansAlwaysWait() {
    time.advanceTo(Instant.ofEpochSecond(45));

    assertThat(begun).hasValue(4);
  }
}
