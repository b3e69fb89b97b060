package io.productify.optimizer.adapters.prometheus.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.time.VirtualScheduler;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadingQueueTest {
  /** The readings that have begun, each ended by hand. */
  private final List<CompletableFuture<String>> begun = new ArrayList<>();

  private CompletableFuture<String> read(ReadingQueue queue) {
    return queue
        .run(() -> {
          CompletableFuture<String> reading = new CompletableFuture<>();
          begun.add(reading);
          return Uni.createFrom().completionStage(reading);
        })
        .subscribeAsCompletionStage();
  }

  @Test
  void limitsTheNumberOfConcurrentReadings() {
    ReadingQueue queue = new ReadingQueue(2, 60_000, new VirtualScheduler(Instant.EPOCH));
    var _ = List.of(read(queue), read(queue), read(queue), read(queue));
    assertThat(begun).hasSize(2);

    begun.get(0).complete("a window");
    assertThat(begun).hasSize(3);

    begun.get(1).completeExceptionally(new IllegalStateException("no answer"));
    assertThat(begun).as("after a failure too").hasSize(4);
  }

  @Test
  void occupiedPlacesAreFreeOnlyAfterTheResultIsPassedOn() {
    ReadingQueue queue = new ReadingQueue(2, 60_000, new VirtualScheduler(Instant.EPOCH));
    var _ = List.of(read(queue), read(queue), read(queue), read(queue), read(queue));
    CompletableFuture<String> batch = new CompletableFuture<>();
    var begunByThen = queue.occupy(3, batch).thenApply(result -> begun.size());

    begun.get(0).complete("a window");
    begun.get(1).complete("a window");
    batch.complete("many windows");

    assertThat(begunByThen).isCompletedWithValue(2);
    assertThat(begun).hasSize(4);
  }

  @Test
  void aReadingThatWaitsTooLongFails() {
    VirtualScheduler time = new VirtualScheduler(Instant.EPOCH);
    ReadingQueue queue = new ReadingQueue(1, 1, time);
    CompletableFuture<String> first = read(queue);
    assertThatThrownBy(() -> time.await(read(queue)))
        .hasCauseInstanceOf(MetricsUnavailableException.class)
        .hasMessageContaining("no reading could start within 1 ms");
    assertThat(begun).hasSize(1);

    begun.get(0).complete("a window");
    assertThat(first).isCompletedWithValue("a window");
    var _ = read(queue);
    assertThat(begun).hasSize(2);
  }

  @Test
  void itRestsAfterEachReadingOnlyWhileThereIsABacklog() {
    VirtualScheduler time = new VirtualScheduler(Instant.EPOCH);
    ReadingQueue queue = new ReadingQueue(1, 600_000, time, 3);
    List<Long> ends = new ArrayList<>();
    for (int i = 0; i < 19; i++) {
      queue
          .run(() ->
              Uni.createFrom()
                  .item(() -> time.instant().getEpochSecond())
                  .runSubscriptionOn(time.after(Duration.ofSeconds(1))))
          .subscribe()
          .with(ends::add);
    }

    time.advanceTo(Instant.ofEpochSecond(60));

    assertThat(ends).hasSize(19).startsWith(1L, 5L, 9L, 10L, 11L);
  }

  @Test
  void thousandsOfReadingsThatEndAsTheyStartAllRunInOrder() {
    ReadingQueue queue = new ReadingQueue(1, 1, new VirtualScheduler(Instant.EPOCH));
    CompletableFuture<Integer> first = new CompletableFuture<>();
    List<Integer> ended = new ArrayList<>();
    queue.run(() -> Uni.createFrom().completionStage(first)).subscribe().with(any -> {});
    IntStream.range(0, 5000)
        .forEach(i -> queue.run(() -> Uni.createFrom().item(i)).subscribe().with(ended::add));

    first.complete(0);

    assertThat(ended).hasSize(5000).isSorted();
  }
}
