package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.client.QueryFailure;
import io.productify.optimizer.load.BoundedMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Chooses the applications that are read together, and keeps their results for one step.
 *
 * <p>Applications of one kind that last asked in the same step form a cohort. The first of them to
 * ask again also reads for those that asked next after it. So no timer is needed, and an
 * application that has gone is soon left out.
 *
 * <p>After a failure that is its own, the members of a batch are read in batches of half its size,
 * which isolates the cause. The size doubles again after some steps without one; after a refusal
 * only much later. Bounded and thread-safe.
 *
 * @param <Q> the question of an application
 * @param <R> its result
 */
final class Batches<Q, R> {

  /** Larger batches save the store little more, and keep their first request waiting. */
  static final int MAX_SIZE = 64;

  /**
   * A store that refuses a size will do so again, so that is tried after an hour of usual steps.
   */
  private static final int READS_AFTER_REFUSAL = 240;

  private final Reader<Q, R> reader;
  private final Map<String, Member> members;
  private final Map<Cohort, Set<Member>> cohorts = new HashMap<>();

  /** Reads batches. Except for the first, their questions are those of an earlier step. */
  interface Reader<Q, R> {
    /** Returns a value that is equal for questions that can be asked together. */
    Object kind(Q question);

    /** Tells whether another question of that kind is worth asking now, with the first. */
    boolean joins(Q first, Q other);

    /** Returns the most questions that may be asked with this one, itself included. */
    default int maxSize(Q first) {
      return MAX_SIZE;
    }

    /** Reads at least two questions. The stage never fails. */
    CompletionStage<Read<R>> read(List<Q> batch);
  }

  /** The ways in which the read of a batch ends. */
  sealed interface Read<R> {

    /** Has a result for each question; empty for one that must be asked alone. */
    record Answered<R>(List<Optional<R>> results) implements Read<R> {}

    /** The store has turned down the query, so the members ask alone. */
    record Refused<R>() implements Read<R> {}

    /**
     * The members fail too, because an overloaded store needs fewer queries and not more. After a
     * timeout that holds only for those that have asked.
     *
     * @param ofBatch whether the batch, and not the store, seems to be the cause
     */
    record Failed<R>(Throwable cause, boolean ofBatch) implements Read<R> {}

    /**
     * Returns the end of a read that has failed.
     *
     * @param answering whether the store has answered other queries meanwhile
     */
    static <R> Read<R> of(Throwable failure, boolean answering) {
      Throwable cause = QueryFailure.joined(failure);
      return QueryFailure.isRefusal(cause)
          ? new Refused<>()
          : new Failed<>(cause, answering && !QueryFailure.isBusy(cause));
    }
  }

  private record Cohort(Object kind, long step, int maxSize) {}

  /** One application; guarded by the batches. */
  private final class Member {
    private Q question;
    private Cohort cohort;
    private int readsUntilGrowth;
    private long resultStep = Long.MIN_VALUE;
    private CompletableFuture<Optional<R>> result = alone();

    Member(Q question, Cohort cohort) {
      this.question = question;
      this.cohort = cohort;
    }
  }

  Batches(int capacity, Reader<Q, R> reader) {
    this.reader = reader;
    this.members = BoundedMap.leastRecentlyUsed(capacity, this::leave);
  }

  private CompletableFuture<Optional<R>> alone() {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /**
   * Returns the result of an application; empty if it must ask alone. Fails if its batch does.
   *
   * @param step names the step, such as by its end
   */
  CompletableFuture<Optional<R>> read(String app, long step, Q question) {
    Object kind = reader.kind(question);
    CompletableFuture<Boolean> start = new CompletableFuture<>();
    CompletableFuture<Optional<R>> result;
    synchronized (this) {
      Member known = members.get(app);
      if (known != null
          && known.cohort.kind().equals(kind)
          && known.resultStep != step
          && known.cohort.step() < step) {
        known.question = question;
        begin(batchOf(known, step), step, start);
      }
      enlist(app, step, question);
      Member member = Objects.requireNonNull(members.get(app));
      result = member.resultStep == step ? member.result.copy() : alone();
    }
    start.complete(true);
    return result;
  }

  /** Has an application that has asked alone read with others from the next step on. */
  synchronized void enlist(String app, long step, Q question) {
    Object kind = reader.kind(question);
    Member member =
        members.computeIfAbsent(app, any -> new Member(question, new Cohort(kind, step, MAX_SIZE)));
    member.question = question;
    if (!member.cohort.kind().equals(kind)) {
      member.resultStep = Long.MIN_VALUE;
    }
    move(member, new Cohort(kind, step, member.cohort.maxSize()));
  }

  private List<Member> batchOf(Member first, long step) {
    Stream<Member> others =
        cohorts.getOrDefault(first.cohort, Set.of()).stream()
            .filter(other ->
                other != first
                    && other.resultStep != step
                    && reader.joins(first.question, other.question));
    return Stream.concat(Stream.of(first), others)
        .limit(Math.min(first.cohort.maxSize(), reader.maxSize(first.question)))
        .toList();
  }

  /**
   * @param start completes outside the lock
   */
  private void begin(List<Member> batch, long step, CompletableFuture<Boolean> start) {

    if (batch.size() == 1) {
      resize(batch, new Read.Answered<>(List.of()));
      return;
    }
    List<Q> questions = batch.stream().map(member -> member.question).toList();
    CompletableFuture<Read<R>> results =
        start
            .thenCompose(now -> reader.read(questions))
            .thenApply(read -> {
              resize(batch, read);
              if (read instanceof Read.Failed<R> failed && QueryFailure.isLate(failed.cause())) {
                release(batch, step);
              }
              return read;
            });
    for (int i = 0; i < batch.size(); i++) {
      int index = i;
      batch.get(i).resultStep = step;
      batch.get(i).result = results.thenCompose(read -> resultOf(read, index));
    }
  }

  /** A store that was busy for a moment may answer by the time that the other members ask. */
  private synchronized void release(List<Member> batch, long step) {
    batch.stream()
        .filter(member -> member.resultStep == step && member.cohort.step() < step)
        .forEach(member -> member.resultStep = Long.MIN_VALUE);
  }

  private CompletableFuture<Optional<R>> resultOf(Read<R> read, int index) {
    if (read instanceof Read.Failed<R> failed) {
      return CompletableFuture.failedFuture(failed.cause());
    }
    return read instanceof Read.Answered<R> answered
        ? CompletableFuture.completedFuture(answered.results().get(index))
        : alone();
  }

  /** The smaller a batch that has failed, the surer it holds the cause, and the later it grows. */
  private synchronized void resize(List<Member> batch, Read<R> read) {
    if (read instanceof Read.Failed<R> failed && !failed.ofBatch()) {
      return;
    }
    boolean answered = read instanceof Read.Answered;
    int reads = read instanceof Read.Refused ? READS_AFTER_REFUSAL : MAX_SIZE / batch.size();
    for (Member member : batch) {
      member.readsUntilGrowth = answered ? Math.max(0, member.readsUntilGrowth - 1) : reads;
      int maxSize =
          answered
              ? Math.min(MAX_SIZE, member.cohort.maxSize() * (member.readsUntilGrowth == 0 ? 2 : 1))
              : Integer.highestOneBit(batch.size() - 1);
      if (member.cohort.maxSize() != maxSize && leave(member)) {
        move(member, new Cohort(member.cohort.kind(), member.cohort.step(), maxSize));
      }
    }
  }

  private void move(Member member, Cohort to) {
    leave(member);
    member.cohort = to;
    cohorts.computeIfAbsent(to, any -> new LinkedHashSet<>()).add(member);
  }

  /** Returns false if it was in no cohort. */
  private boolean leave(Member member) {
    Set<Member> cohort = cohorts.get(member.cohort);
    if (cohort == null || !cohort.remove(member)) {
      return false;
    }
    if (cohort.isEmpty()) {
      cohorts.remove(member.cohort);
    }
    return true;
  }
}
