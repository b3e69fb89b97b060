package io.productify.optimizer.adapters.prometheus.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A question is the name of its application, and its first letter is its kind. */
class BatchesTest implements Batches.Reader<String, String> {
  private final List<List<String>> reads = new ArrayList<>();
  private final Set<String> failing = new HashSet<>();
  private final Batches<String, String> batches = new Batches<>(200, this);

  private int refusedFrom = Integer.MAX_VALUE;
  private boolean overloaded;
  private @Nullable CompletableFuture<Batches.Read<String>> pending;

  @Override
  public Object kind(String question) {
    return question.charAt(0);
  }

  @Override
  public boolean joins(String first, String other) {
    return !(first + other).contains("behind");
  }

  @Override
  public int maxSize(String first) {
    return first.endsWith("long") ? 2 : Batches.MAX_SIZE;
  }

  @Override
  public CompletionStage<Batches.Read<String>> read(List<String> batch) {
    reads.add(batch);
    if (pending != null) {
      return pending;
    }
    if (overloaded || !Collections.disjoint(batch, failing)) {
      return CompletableFuture.completedStage(
          new Batches.Read.Failed<>(new IllegalStateException("too slow"), !overloaded));
    }
    return CompletableFuture.completedStage(
        batch.size() < refusedFrom
            ? new Batches.Read.Answered<>(batch.stream().map(Optional::of).toList())
            : new Batches.Read.Refused<>());
  }

  private static List<String> fleet(int size) {
    return IntStream.range(0, size).mapToObj(i -> "a" + i).toList();
  }

  /** Returns those that get no result. */
  private List<String> ask(int step, List<String> apps) {
    reads.clear();
    return apps.stream()
        .filter(app ->
            !batches
                .read(app, step, app)
                .exceptionally(failure -> Optional.empty())
                .join()
                .equals(Optional.of(app)))
        .toList();
  }

  @Test
  void fromItsSecondStepAFleetIsReadOnceInBoundedBatches() {
    assertThat(ask(1, fleet(150))).hasSize(150);

    assertThat(ask(2, fleet(150))).isEmpty();
    assertThat(reads).extracting(List::size).containsExactly(64, 64, 22);

    assertThat(ask(2, fleet(150))).isEmpty();
    assertThat(reads).isEmpty();
  }

  @Test
  void onlyThoseOfOneKindThatNeedAboutAsMuchAreReadTogether() {
    List<String> apps = List.of("a1", "b1", "a behind", "a2", "b2", "c");
    ask(1, apps);

    assertThat(ask(2, apps)).containsExactly("a behind", "c");
    assertThat(reads).containsExactly(List.of("a1", "a2"), List.of("b1", "b2"));
  }

  @Test
  void thoseThatNeedMuchAreReadInSmallerBatches() {
    List<String> apps = List.of("a1 long", "a2 long", "a3 long", "a4 long");
    ask(1, apps);

    assertThat(ask(2, apps)).isEmpty();
    assertThat(reads).containsExactly(apps.subList(0, 2), apps.subList(2, 4));
  }

  @Test
  void oneThatStopsAskingIsReadOnceMore() {
    ask(1, fleet(3));
    ask(2, fleet(2));
    ask(3, fleet(2));

    assertThat(reads).containsExactly(fleet(2));
    assertThat(ask(3, List.of("a2"))).as("its unused result is too old").containsExactly("a2");
  }

  @Test
  void aResultServesNeitherAnEarlierStepNorAnotherKind() {
    ask(5, fleet(2));
    ask(6, fleet(2));

    assertThat(batches.read("a0", 5, "a0").join()).isEmpty();
    assertThat(batches.read("a1", 6, "b1").join()).isEmpty();
  }

  @Test
  void theCauseOfAFailureIsIsolatedAndTakenBackWhenItHasEnded() {
    failing.add("a40");
    ask(0, fleet(64));

    assertThat(IntStream.rangeClosed(1, 7).map(step -> ask(step, fleet(64)).size()))
        .containsExactly(64, 32, 16, 8, 4, 2, 2);

    failing.clear();
    IntStream.rangeClosed(8, 50).forEach(step -> ask(step, fleet(64)));
    assertThat(reads).hasSize(1);
  }

  @Test
  void anOverloadedStoreGetsNeitherSmallerBatchesNorTheQueriesOfTheirMembers() {
    ask(0, fleet(64));
    overloaded = true;

    for (int step = 1; step <= 4; step++) {
      ask(step, fleet(64));
      assertThat(reads).extracting(List::size).containsExactly(64);
      assertThat(batches.read("a7", step, "a7")).isCompletedExceptionally();
    }
  }

  @Test
  void aTimeoutFailsOnlyThoseThatHaveWaitedForIt() {
    ask(0, fleet(10));
    pending = new CompletableFuture<>();
    List<CompletableFuture<Optional<String>>> waiting =
        fleet(3).stream().map(app -> batches.read(app, 1, app)).toList();
    pending.complete(new Batches.Read.Failed<>(new TimeoutException(), false));
    pending = null;

    assertThat(waiting).allMatch(CompletableFuture::isCompletedExceptionally);
    assertThat(ask(1, fleet(10))).isEqualTo(fleet(3));
    assertThat(reads).containsExactly(fleet(10).subList(3, 10));
  }

  @Test
  void thoseBeyondTheCapacityAreForgotten() {
    ask(1, fleet(210));
    ask(2, List.of("a10"));

    assertThat(reads.get(0)).doesNotContainAnyElementsOf(fleet(10));
  }

  @Test
  void aSizeThatTheStoreRefusesIsTriedAgainOnlyAfterAnHour() {
    refusedFrom = 40;
    ask(0, fleet(64));

    assertThat(IntStream.rangeClosed(1, 300).filter(step -> !ask(step, fleet(64)).isEmpty()))
        .containsExactly(1, 242);
  }
}
