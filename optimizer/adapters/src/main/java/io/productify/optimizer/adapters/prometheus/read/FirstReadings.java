package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.client.QueryFailure;
import io.productify.optimizer.adapters.prometheus.client.ReadingQueue;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.NotReadYetException;
import io.productify.optimizer.load.ScalingTarget;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Keeps the first readings of a large fleet from overloading the store. Once one of them is late
 * behind others, a new application keeps its count instead of waiting. When it asks again, its
 * series are looked for and read in a batch, unless readings are slow at that moment. Thread-safe.
 */
final class FirstReadings implements Batches.Reader<MetricsQuery, Boolean> {

  /** A caller that asks every minute gets its batch within this time. */
  private static final Duration BACKLOG = Duration.ofMinutes(2);

  /** If Prometheus has answered nothing for this long, a timeout is reported as an error. */
  private static final Duration SILENCE = Duration.ofSeconds(15);

  private final ReadingQueue queue;
  private final Predicate<ScalingTarget> hasRead;
  private final Function<List<MetricsQuery>, Uni<Void>> prepare;
  private final Batches<MetricsQuery, Boolean> batches;

  private final Duration patience;
  private volatile OptionalLong answeredNanos = OptionalLong.empty();

  /** The end of the last reading that took longer than the patience. */
  private volatile OptionalLong slowNanos = OptionalLong.empty();

  /**
   * @param prepare finds the series of a batch, so that it can be read together
   */
  FirstReadings(
      ReadingQueue queue,
      PrometheusSettings settings,
      Predicate<ScalingTarget> hasRead,
      Function<List<MetricsQuery>, Uni<Void>> prepare) {
    this.queue = queue;
    this.hasRead = hasRead;
    this.prepare = prepare;
    this.batches = new Batches<>(settings.limits().applications(), this);
    this.patience = settings.patience();
  }

  void countAnswer() {
    answeredNanos = OptionalLong.of(queue.scheduler().nanoTime());
  }

  private boolean isWithin(OptionalLong nanos, Duration time) {
    return nanos.isPresent() && queue.scheduler().nanoTime() - nanos.getAsLong() < time.toNanos();
  }

  /**
   * Runs a reading. It fails with {@link NotReadYetException} if first readings are in its way.
   *
   * @param step the end of its window
   */
  <T> Uni<T> run(MetricsQuery query, long step, Supplier<Uni<T>> reading) {
    boolean first = !hasRead.test(query.target());
    boolean behindOthers = first && queue.hasWaiting();
    long start = queue.scheduler().nanoTime();
    return (first && queue.expectsBacklog() ? inBatch(query, step, reading) : reading.get())
        .invoke(this::countAnswer)
        .onTermination()
        .invoke(() -> {
          if (!isWithin(OptionalLong.of(start), patience)) {
            slowNanos = OptionalLong.of(queue.scheduler().nanoTime());
          }
        })
        .onFailure(failure ->
            (behindOthers || queue.expectsBacklog())
                && isWithin(answeredNanos, SILENCE)
                && QueryFailure.isLate(QueryFailure.joined(failure)))
        .transform(late -> {
          if (behindOthers) {
            queue.expectBacklog(BACKLOG);
            batches.enlist(query.target().loadKey(), step, query);
          }
          return new NotReadYetException();
        });
  }

  /** One that no batch has prepared asks alone, if that need not wait. */
  private <T> Uni<T> inBatch(MetricsQuery query, long step, Supplier<Uni<T>> reading) {
    String key = query.target().loadKey();
    Uni<T> notYet = Uni.createFrom().failure(NotReadYetException::new);
    if (isWithin(slowNanos, patience)) {
      batches.enlist(key, step, query);
      return notYet;
    }
    return Uni.createFrom()
        .completionStage(() -> batches.read(key, step, query))
        .flatMap(prepared -> prepared.isEmpty() && queue.hasWaiting() ? notYet : reading.get());
  }

  @Override
  public Object kind(MetricsQuery query) {
    Identity identity = query.target().identity();
    return List.of(
        identity.loadOrDefault().source(),
        identity.namespace().isEmpty(),
        identity.matchers(),
        query.target().refusalsApart());
  }

  @Override
  public boolean joins(MetricsQuery first, MetricsQuery other) {
    return !hasRead.test(other.target());
  }

  @Override
  public CompletionStage<Batches.Read<Boolean>> read(List<MetricsQuery> batch) {
    return Uni.createFrom()
        .deferred(() -> prepare.apply(batch))
        .<Batches.Read<Boolean>>map(
            _ -> new Batches.Read.Answered<>(batch.stream().map(_ -> Optional.of(true)).toList()))
        .onFailure()
        .recoverWithItem(failure -> Batches.Read.of(failure, isWithin(answeredNanos, patience)))
        .subscribeAsCompletionStage();
  }
}
