package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.time.Scheduler;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Reads the ends of the windows and the newest outcomes of many applications at once. Both end with
 * the window, so they serve all requests of a step. An application asks alone for whatever its
 * batch does not bring in time.
 */
final class FleetReader implements Batches.Reader<FleetReader.Question, FleetReader.Result> {

  /** A longer part of a window would make the answer of a batch too large. */
  private static final int MAX_POINTS = 32;

  /**
   * A batch takes a place in the queue for so many members. Otherwise those that a slow batch
   * leaves to ask alone would slow down the next batch, and so on.
   */
  private static final int MEMBERS_PER_PLACE = 16;

  private final QueryApi client;
  private final ReadingQueue queue;
  private final WindowReader windows;
  private final Scheduler scheduler;

  /**
   * To ask alone costs a slow store ten times as much, so it begins as late as the request allows.
   */
  private final Duration patience;

  /** Without a bound, a slow store would get ever more and smaller batches, which all time out. */
  private final Semaphore underWay = new Semaphore(PrometheusMetricsSource.READINGS_AT_ONCE);

  private final Batches<Question, Result> batches;
  private final OnceLog log = new OnceLog(Logger.getLogger(PrometheusMetricsSource.class));

  /**
   * @param own the matchers that select the application
   */
  record Question(
      Load load, List<LabelMatcher> own, TimeGrid window, Optional<Outcomes.Query> outcomes) {}

  /**
   * The part of a batch's answers that belongs to one application.
   *
   * @param tail the points of the load
   * @param outcomes by the seconds of their span
   */
  record Result(TimeGrid tail, PrometheusAnswer load, Map<Integer, PrometheusAnswer> outcomes) {

    Optional<PrometheusAnswer> outcomesOf(MetricsQuery query) {
      return query.outcomes().map(asked -> outcomes.get(asked.seconds()));
    }

    /** Tells whether a reading then needs a query of its own only now and then. */
    boolean serves(MetricsQuery query) {
      return !query.signals()
          && query.size() != MetricsSource.Size.REQUIRED
          && (query.outcomes().isEmpty() || outcomesOf(query).isPresent());
    }
  }

  /**
   * All that the queries depend on, beside name and namespace. So a bad matcher reaches only those
   * that have it too.
   */
  private record Kind(
      Optional<LoadSource> source,
      boolean namespaced,
      List<LabelMatcher> matchers,
      boolean refusalsApart,
      RateSpans spans,
      Optional<OptionalDouble> latency) {}

  FleetReader(
      QueryApi client, WindowReader windows, PrometheusSettings settings, ReadingQueue queue) {
    this.queue = queue;
    this.client = client;
    this.windows = windows;
    this.scheduler = queue.scheduler();
    this.patience = Duration.ofMillis(settings.endpoint().timeoutMs()).multipliedBy(3).dividedBy(4);
    this.batches = new Batches<>(settings.limits().applications(), this);
  }

  /** Returns the result of an application; empty if it must ask alone. Never fails. */
  CompletableFuture<Optional<Result>> resultOf(
      Load load, TimeGrid window, Optional<Outcomes.Query> outcomes) {
    List<LabelMatcher> own = load.queries(client.dialect()).ownMatchers();
    return own.isEmpty()
        ? CompletableFuture.completedFuture(Optional.empty())
        : batches.read(
            load.app(), window.endEpochSecond(), new Question(load, own, window, outcomes));
  }

  /** Waits for such a result, and returns none if it is late. */
  Uni<Optional<Result>> inTime(CompletableFuture<Optional<Result>> result) {
    return Uni.createFrom()
        .completionStage(
            result.isDone()
                ? result
                : scheduler
                    .within(patience, result.copy())
                    .exceptionally(late -> Optional.empty()));
  }

  @Override
  public Object kind(Question question) {
    Load load = question.load();
    Identity identity = load.target().identity();
    return new Kind(
        load.series().sources().named(identity.loadOrDefault().source()),
        !identity.namespace().isEmpty(),
        identity.matchers(),
        load.target().refusalsApart(),
        load.spans(),
        question.outcomes().map(Outcomes.Query::latencySeconds));
  }

  /**
   * All members are read as far back as any needs it, so none may need much more than the first.
   */
  @Override
  public boolean joins(Question first, Question other) {
    int points = tail(first, first).length();
    int ofOther = tail(first, other).length();
    return Math.max(points, ofOther) <= Math.min(MAX_POINTS, 2 * Math.min(points, ofOther));
  }

  private TimeGrid tail(Question first, Question member) {
    return windows.toRead(member.load(), first.window());
  }

  /** A store that names a part of PromQL which it lacks has not refused the batch. */
  @Override
  public CompletionStage<List<Optional<Result>>> read(List<Question> batch) {
    if (!underWay.tryAcquire()) {
      return CompletableFuture.completedStage(Collections.nCopies(batch.size(), Optional.empty()));
    }
    Dialect assumed = client.dialect();
    return queue.occupy(
        1 + (batch.size() - 1) / MEMBERS_PER_PLACE,
        Uni.createFrom()
            .deferred(() -> ask(batch))
            .onFailure(any -> !client.dialect().equals(assumed))
            .recoverWithUni(() -> ask(batch))
            .onFailure()
            .transform(PrometheusClient::joined)
            .onFailure()
            .invoke(this::warn)
            .onTermination()
            .invoke(() -> underWay.release())
            .subscribeAsCompletionStage());
  }

  private Uni<List<Optional<Result>>> ask(List<Question> batch) {
    Question first = batch.get(0);
    LoadQueries load = first.load().queries(client.dialect());
    int points = first.window().length();
    int longest =
        batch.stream().mapToInt(member -> tail(first, member).length()).max().orElseThrow();
    TimeGrid tail = first.window().part(points - Math.min(MAX_POINTS, longest), points);
    BatchQuery query = new BatchQuery(batch.stream().map(Question::own).toList());
    List<Uni<List<Optional<PrometheusAnswer>>>> answers = new ArrayList<>();
    answers.add(
        client
            .range(load.counterNames(), query.of(windows.queryOf(first.load(), load)), tail)
            .map(query::split));
    List<Outcomes.Query> spans = load instanceof SourceQueries ? spans(batch) : List.of();
    for (Outcomes.Query span : spans) {
      answers.addAll(
          outcomes(
              batch,
              query,
              new OutcomeQueries((SourceQueries) load, span, first.load().spans(), 0, 0)));
    }
    return Uni.join()
        .all(answers)
        .andCollectFailures()
        .map(
            all ->
                IntStream.range(0, batch.size())
                    .mapToObj(
                        member ->
                            result(tail, spans, all.stream().map(one -> one.get(member)).toList()))
                    .toList());
  }

  /**
   * Returns the span of the first member's outcomes, and the usual one of the others. They differ
   * when plans were missed, and the store is then least able to answer each member alone.
   */
  private static List<Outcomes.Query> spans(List<Question> batch) {
    List<Outcomes.Query> all =
        batch.stream().flatMap(member -> member.outcomes().stream()).toList();
    if (all.isEmpty()) {
      return all;
    }
    Outcomes.Query median =
        all.stream()
            .sorted(Comparator.comparingInt(Outcomes.Query::seconds))
            .toList()
            .get((all.size() - 1) / 2);
    return median.seconds() == all.get(0).seconds() ? List.of(median) : List.of(all.get(0), median);
  }

  /** Callers name an application by other labels, so each has a query of its own. */
  private List<Uni<List<Optional<PrometheusAnswer>>>> outcomes(
      List<Question> batch, BatchQuery ofLoad, OutcomeQueries queries) {
    Instant end = Instant.ofEpochSecond(batch.get(0).window().endEpochSecond());
    BiFunction<BatchQuery, Map<String, String>, Uni<List<Optional<PrometheusAnswer>>>> ask =
        (query, named) ->
            client
                .instant(queries.load().counterNames(), query.of(PromQl.together(named)), end)
                .map(query::split);
    return Stream.concat(
            Stream.of(ask.apply(ofLoad, queries.ofNewest())),
            queries.load().candidates().get(0).endings().callers().stream()
                .map(
                    caller ->
                        ask.apply(ofCaller(batch, caller), queries.ofCallers(caller::equals))))
        .toList();
  }

  private BatchQuery ofCaller(List<Question> batch, LoadSource.Convention caller) {
    return new BatchQuery(
        batch.stream()
            .map(member -> (SourceQueries) member.load().queries(client.dialect()))
            .flatMap(load -> load.series(caller).map(load::ownMatchers))
            .toList());
  }

  /** Only its own query shows that the load of an application is missing. */
  private static Optional<Result> result(
      TimeGrid tail, List<Outcomes.Query> spans, List<Optional<PrometheusAnswer>> answers) {
    List<PrometheusAnswer> all = answers.stream().flatMap(Optional::stream).toList();
    if (all.size() < answers.size() || all.get(0).series().isEmpty()) {
      return Optional.empty();
    }
    Map<Integer, PrometheusAnswer> outcomes = new HashMap<>();
    for (int i = 0; i < spans.size(); i++) {
      int each = (all.size() - 1) / spans.size();
      outcomes.put(
          spans.get(i).seconds(),
          PrometheusAnswer.joined(
              all.get(0).asked(), all.subList(1 + i * each, 1 + (i + 1) * each)));
    }
    return Optional.of(new Result(tail, all.get(0), outcomes));
  }

  @Override
  public boolean isRefusal(Throwable failure) {
    return PrometheusClient.isRefusal(failure);
  }

  private void warn(Throwable failure) {
    String why = String.valueOf(failure.getMessage());
    log.warn(
        "batch " + why,
        "A query for several applications failed, so they are read alone and then in smaller batches: "
            + why);
  }
}
