package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.learn.objectives.PastCapacity;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The items of a queue. {@link QueueLearning} learns from their backlog. */
record QueueItems(PlanningContext asked, Learned learned) implements LoadKind {

  @Override
  public boolean findsCapacity() {
    return true;
  }

  /** Reads back to the arrival of the first item that is not booked yet. */
  @Override
  public CompletionStage<Evidence> read(
      MetricsReading arrivals, ResponseTimes times, Sources sources) {
    long since = Math.abs(asked.now().getEpochSecond() - learned.intervals().untilEpochSecond());
    int seconds =
        asked.parameters().maxWaitSeconds().orElseThrow()
            + (int) Math.min(QueueLearning.LONGEST_SECONDS, QueueLearning.RECENT_SECONDS + since);
    return sources
        .metrics()
        .readQueue(asked.target(), seconds, asked.now())
        .thenApply(read ->
            new QueueLearning.Read(
                requireASample(read),
                times,
                earlier(sources),
                sources.budgetLeft(),
                arrivals.window().quality(),
                arrivals.blindSpots()))
        .thenApply(
            read -> (fleet, load) -> new QueueLearning(asked, learned, read).lesson(fleet, load));
  }

  /**
   * Returns the capacity by the history, if that has been read. A large queue needs all the time of
   * a request, so no plan waits for it, and the first one does not ask.
   */
  private Optional<LatencyCapacity> earlier(Sources sources) {
    return learned.intervals().firstEpochSecond() > 0
            && learned.mayRecall(asked.now())
            && asked.parameters().learnsCapacity()
        ? sources
            .pastCapacity(asked)
            .toCompletableFuture()
            .getNow(Optional.empty())
            .map(PastCapacity::capacity)
        : Optional.empty();
  }

  private static QueueReading requireASample(QueueReading read) {
    if (read.partitions().stream()
        .flatMapToDouble(partition -> Arrays.stream(partition.backlog()))
        .noneMatch(items -> items >= 0)) {
      throw new MetricsUnavailableException(
          "the backlog of the queue has no sample: check the scrapes of its broker",
          List.of("the backlog"));
    }
    return read;
  }
}
