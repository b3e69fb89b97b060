package io.productify.optimizer.api.loads;

import io.productify.optimizer.load.source.FoundLoad;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Requests share a search for loads, because it reads the counters of all applications. */
@Singleton
final class LoadSearch {

  private final FoundLoad.Finder finder;
  private final Clock clock;
  private CompletableFuture<List<FoundLoad>> search = CompletableFuture.completedFuture(List.of());
  private Instant searchedAt = Instant.EPOCH;

  LoadSearch(FoundLoad.Finder finder, Clock clock) {
    this.finder = finder;
    this.clock = clock;
  }

  /** Returns the running search, or a result that is younger than an age, or a new search. */
  synchronized CompletableFuture<List<FoundLoad>> find(Duration maxAge) {
    Instant now = clock.instant();
    boolean old = Duration.between(searchedAt, now).abs().compareTo(maxAge) >= 0;
    if (search.isCompletedExceptionally() || (search.isDone() && old)) {
      search = finder.find(now).toCompletableFuture();
      searchedAt = now;
    }
    return search.copy();
  }
}
