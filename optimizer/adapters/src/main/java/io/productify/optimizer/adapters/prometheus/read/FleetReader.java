package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.client.OnceLog;
import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.ReadingQueue;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.adapters.prometheus.queries.CpuQueries;
import io.productify.optimizer.adapters.prometheus.queries.ListQuery;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.LoadQueries;
import io.productify.optimizer.adapters.prometheus.queries.OutcomeQueries;
import io.productify.optimizer.adapters.prometheus.queries.QueueQueries;
import io.productify.optimizer.adapters.prometheus.queries.SourceQueries;
import io.productify.optimizer.adapters.prometheus.queries.SteadyFirst;
import io.productify.optimizer.adapters.prometheus.samples.SampleReader;
import io.productify.optimizer.adapters.prometheus.samples.SampledBatch;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSource;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Reads the ends of the windows and the newest outcomes of many applications at once. Both end with
 * the window, so they serve all requests of a step. An application waits for its batch, and then
 * asks alone for whatever that has not brought.
 */
final class FleetReader implements Batches.Reader<FleetReader.Question, FleetReader.Result> {

  /** With two queries each they use the 20 queries that Prometheus runs at once. */
  static final int READINGS_AT_ONCE = 10;

  /** A longer part of a window would make the answer of a batch too large. */
  private static final int MAX_POINTS = 32;

  /**
   * The points of all members together. Prometheus shares its cores among 20 queries, so beside the
   * burst of an agent's checks a larger batch misses its time limit, and all of its members fail.
   */
  private static final int MAX_POINTS_OF_ALL = 256;

  /**
   * A batch takes a place of those that ask alone for so many members, so that they give way to it.
   */
  private static final int MEMBERS_PER_PLACE = 16;

  private final QueryApi client;
  private final WindowReader windows;
  private final ReadingQueue ofOthers;
  private final ReadingQueue ofBatches;
  private final BiConsumer<List<Load>, Instant> onRead;
  private final Batches<Question, Result> batches;

  /** The number of answers so far, which tells a heavy batch from an overloaded store. */
  private final AtomicLong answers = new AtomicLong();

  /** While the store fails, a batch is only sent after it has answered a trivial query. */
  private volatile boolean failing;

  private final OnceLog log = new OnceLog(FleetReader.class);

  record Question(Load load, TimeGrid window, Optional<Outcomes.Query> outcomes) {}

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
      Optional<Object> ofCpu,
      int points,
      boolean namespaced,
      List<LabelMatcher> matchers,
      List<LabelMatcher> requestMatchers,
      boolean refusalsApart,
      RateSpans spans,
      Optional<OptionalDouble> latency) {}

  /**
   * @param queue that of the applications that ask alone
   * @param onRead takes the loads of each batch that was answered, and its time
   */
  FleetReader(
      WindowReader windows,
      PrometheusSettings settings,
      ReadingQueue queue,
      BiConsumer<List<Load>, Instant> onRead) {
    this.client = windows.client();
    this.windows = windows;
    this.ofOthers = queue;
    this.ofBatches =
        new ReadingQueue(READINGS_AT_ONCE, settings.endpoint().timeoutMs(), queue.scheduler());
    this.onRead = onRead;
    this.batches = new Batches<>(settings.limits().applications(), this);
  }

  /** Returns the result of an application; empty if it must ask alone. Fails if the store does. */
  Uni<Optional<Result>> resultOf(Question question) {
    return isAlone(question)
        ? Uni.createFrom().item(Optional.empty())
        : Uni.createFrom()
            .completionStage(() ->
                batches.read(question.load().key(), question.window().endEpochSecond(), question));
  }

  /** Has an application that has asked alone read with others from the next step on. */
  void enlist(Question question) {
    if (!isAlone(question)) {
      batches.enlist(question.load().key(), question.window().endEpochSecond(), question);
    }
  }

  boolean isAlone(Question question) {
    return question.load().queries(client.dialect()).members().isEmpty();
  }

  @Override
  public Object kind(Question question) {
    Load load = question.load();
    Identity identity = load.target().identity();
    return new Kind(
        load.series().sources().named(identity.loadOrDefault().source()),
        load.queries(client.dialect()) instanceof CpuQueries cpu
            ? Optional.of(cpu.series().kind())
            : Optional.empty(),
        question.window().length(),
        !identity.namespace().isEmpty(),
        identity.matchers(),
        load.series().requestMatchers(),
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

  @Override
  public int maxSize(Question first) {
    return Math.max(1, MAX_POINTS_OF_ALL / tail(first, first).length());
  }

  /** The older points of a new member follow in the background. */
  private TimeGrid tail(Question first, Question member) {
    return windows.hasRead(member.load().target())
        ? windows.toRead(member.load(), first.window())
        : WindowReader.newest(first.window());
  }

  @Override
  public CompletionStage<Batches.Read<Result>> read(List<Question> batch) {
    long before = answers.get();
    Instant end = Instant.ofEpochSecond(batch.get(0).window().endEpochSecond());
    List<Load> loads = batch.stream().map(Question::load).toList();
    Supplier<Uni<?>> ping =
        () -> counted(client.ping(loads.get(0).queries(client.dialect()).counterNames(), end));
    Uni<Batches.Read<Result>> read =
        ofBatches
            .run(() ->
                (failing ? ping.get() : Uni.createFrom().voidItem())
                    .chain(() -> client.inDialect(dialect -> ask(batch, dialect))))
            .invoke(() -> onRead.accept(loads, end))
            .map(Batches.Read.Answered::new);
    return ofOthers.occupy(
        1 + (batch.size() - 1) / MEMBERS_PER_PLACE,
        read.onFailure()
            .recoverWithItem(failure -> failed(failure, answers.get() > before))
            .subscribeAsCompletionStage());
  }

  private Uni<PrometheusAnswer> counted(Uni<PrometheusAnswer> query) {
    return query.invoke(this::countAnswer);
  }

  private void countAnswer() {
    answers.incrementAndGet();
    failing = false;
  }

  private Batches.Read<Result> failed(Throwable failure, boolean answering) {
    Batches.Read<Result> read = Batches.Read.of(failure, answering);
    if (read instanceof Batches.Read.Refused) {
      log.warn(
          "A query for several applications was refused, so they are read alone and then in smaller batches",
          failure);
    } else {
      failing = !answering;
    }
    return read;
  }

  /** An application without requests asks alone, because they may have other names by now. */
  private Uni<List<Optional<Result>>> ask(List<Question> batch, Dialect dialect) {
    Question first = batch.get(0);
    List<Load> loads = batch.stream().map(Question::load).toList();
    int points = first.window().length();
    int longest =
        batch.stream().mapToInt(member -> tail(first, member).length()).max().orElseThrow();
    TimeGrid tail = first.window().part(points - Math.min(MAX_POINTS, longest), points);
    List<Outcomes.Query> spans =
        first.load().queries(dialect) instanceof SourceQueries ? spans(batch) : List.of();
    return windows
        .samples()
        .read(loads, new SampleReader.Wanted(tail, spans, dialect))
        .invoke(sampled -> {
          if (sampled.hasAny()) {
            countAnswer();
          }
        })
        .flatMap(sampled -> ask(sampled, tail, spans));
  }

  private Uni<List<Optional<Result>>> ask(
      SampledBatch sampled, TimeGrid tail, List<Outcomes.Query> spans) {
    List<Load> loads = sampled.loads();
    List<Uni<List<Optional<PrometheusAnswer>>>> parts = new ArrayList<>();
    boolean cpu = loads.get(0).target().isCpu();
    ReplicaReader replicas = windows.replicas();
    parts.add(
        window(sampled, tail)
            .call(
                own -> replicas.readSizes(client, cpu ? withSeries(loads, own) : List.of(), tail)));
    spans.forEach(span -> parts.addAll(outcomes(sampled, span, tail)));
    return Uni.join()
        .all(parts)
        .andCollectFailures()
        .map(all ->
            IntStream.range(0, loads.size())
                .mapToObj(member ->
                    result(tail, spans, all.stream().map(one -> one.get(member)).toList())
                        .filter(own -> cpu || !own.load().series().isEmpty()))
                .toList());
  }

  private static List<Load> withSeries(List<Load> loads, List<Optional<PrometheusAnswer>> answers) {
    return IntStream.range(0, loads.size())
        .filter(i -> answers.get(i).filter(own -> !own.series().isEmpty()).isPresent())
        .mapToObj(loads::get)
        .toList();
  }

  private Uni<List<Optional<PrometheusAnswer>>> window(SampledBatch batch, TimeGrid tail) {
    Load first = batch.loads().get(0);
    Dialect dialect = batch.dialect();
    TimeGrid asked =
        first.queries(dialect) instanceof QueueQueries queue ? queue.sampled(tail) : tail;
    return batch.send(
        sampled -> Optional.of(sampled.window()),
        queries ->
            queries instanceof QueueQueries queue
                ? new ListQuery<>(queue.steps(asked.stepSeconds()), queue::split)
                : new ListQuery<>(
                    WindowReader.queries(first.series(), queries),
                    answer -> queries.members().orElseThrow().splitSums(queries.named(answer))),
        named -> counted(client.range(first.queries(dialect).counterNames(), named, asked)));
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
      SampledBatch batch, Outcomes.Query span, TimeGrid tail) {
    List<Load> loads = batch.loads();
    Dialect dialect = batch.dialect();
    Instant end = Instant.ofEpochSecond(tail.endEpochSecond());
    SourceQueries first = loads.get(0).queries(dialect).ofSource().orElseThrow();
    Function<Map<String, String>, Uni<PrometheusAnswer>> send =
        named -> counted(client.instant(first.counterNames(), named, end));
    Function<LoadQueries, OutcomeQueries> of =
        queries -> new OutcomeQueries(queries.ofSource().orElseThrow(), span, 0, 0);
    List<Uni<List<Optional<PrometheusAnswer>>>> answered = new ArrayList<>();
    answered.add(
        batch.send(
            sampled -> Optional.ofNullable(sampled.outcomes().get(span)),
            of.andThen(queries ->
                new ListQuery<>(
                    queries.ofNewest(), queries.load().members().orElseThrow()::splitSums)),
            send));
    for (LoadSource.Convention caller : first.candidates().get(0).endings().callers()) {
      answered.add(
          SteadyFirst.send(
              loads,
              dialect,
              of.andThen(queries ->
                  new ListQuery<>(
                      queries.ofCallers(caller::equals),
                      queries.load().series(caller).findFirst().orElseThrow().members()
                          ::splitSums)),
              send));
    }
    return answered;
  }

  /** Only its own query adds up the names of an application. */
  private static Optional<Result> result(
      TimeGrid tail, List<Outcomes.Query> spans, List<Optional<PrometheusAnswer>> parts) {
    List<PrometheusAnswer> all = parts.stream().flatMap(Optional::stream).toList();
    if (all.size() < parts.size()) {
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
}
