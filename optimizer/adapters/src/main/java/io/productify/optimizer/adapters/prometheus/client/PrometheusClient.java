package io.productify.optimizer.adapters.prometheus.client;

import io.netty.handler.codec.http.QueryStringEncoder;
import io.productify.optimizer.adapters.http.BoundedBody;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.time.SystemScheduler;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.time.Scheduler;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.vertx.UniHelper;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.DecodeException;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import io.vertx.mutiny.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * HTTP client of the query API. Every fault becomes a {@link MetricsUnavailableException}, whose
 * message holds no credential and no text from the server.
 */
public final class PrometheusClient implements QueryApi {

  /** Further queries wait for a connection. */
  static final int CONNECTIONS = 64;

  /** Shorter than the idle limit of Prometheus (5 minutes) and of common proxies (60 seconds). */
  private static final int KEEP_ALIVE_SECONDS = 30;

  /** To compress a shorter answer costs Prometheus a third more time, and saves few bytes. */
  private static final int MIN_COMPRESSED_POINTS = 100;

  /**
   * Proxies refuse an address above 8 kB, and the rest of it needs room beside the escaped query.
   */
  private static final int LONGEST_QUERY_IN_ADDRESS = 7000;

  /** Time after which the newest dialect is tried again, because a store may be upgraded. */
  private static final Duration DIALECT_LIFETIME = Duration.ofHours(1);

  /** Azure and Amazon allow 32 days, with the range of a rate before the first point. */
  private static final Duration LONGEST_RANGE = Duration.ofDays(30);

  /** The limit of Prometheus, Thanos and Mimir. */
  private static final int MAX_POINTS = 11_000;

  private final Pauses pauses;
  private final Scheduler scheduler;
  private final AtomicReference<Dialect> dialect = new AtomicReference<>(Dialect.NEWEST);
  private final Endpoint endpoint;
  private final WebClient web;
  private final Runnable onAnswer;
  private final OnceLog log = new OnceLog(PrometheusClient.class);

  public PrometheusClient(Vertx vertx, Endpoint endpoint, Runnable onAnswer) {
    this(vertx, endpoint, onAnswer, SystemScheduler.DEFAULT);
  }

  public PrometheusClient(Vertx vertx, Endpoint endpoint, Runnable onAnswer, Scheduler scheduler) {
    this.scheduler = scheduler;
    this.pauses = new Pauses(scheduler);
    this.endpoint = endpoint;
    this.onAnswer = onAnswer;
    WebClientOptions options =
        endpoint
            .connection()
            .options()
            .setDecompressionSupported(true)
            .setConnectTimeout(endpoint.timeoutMs())
            .setKeepAliveTimeout(KEEP_ALIVE_SECONDS)
            .setIdleTimeout(1 + endpoint.timeoutMs() / 1000)
            .setMaxPoolSize(CONNECTIONS);
    options.setSslHandshakeTimeout(
        Math.max(options.getSslHandshakeTimeout(), options.getIdleTimeout()));

    this.web = WebClient.create(vertx.getDelegate(), options);
  }

  @Override
  public Dialect dialect() {
    return Objects.requireNonNull(dialect.get());
  }

  /**
   * Runs queries, and runs them again if the store turns out to lack a part of their dialect. A
   * store that calls them invalid in words of its own gets them once without native histograms.
   */
  @Override
  public <T> Uni<T> inDialect(Function<Dialect, Uni<T>> queries) {
    Dialect assumed = dialect();
    return queries
        .apply(assumed)
        .onFailure()
        .recoverWithUni(failure -> {
          if (!dialect().equals(assumed)) {
            return inDialect(queries);
          }
          return assumed.nativeHistograms() && QueryFailure.isInvalid(failure)
              ? queries.apply(assumed.classic()).invoke(() -> learnDialect(Dialect::classic))
              : Uni.createFrom().failure(failure);
        });
  }

  private void learnDialect(UnaryOperator<Dialect> lesson) {
    Dialect before = dialect.getAndUpdate(lesson);
    if (Dialect.NEWEST.equals(before) && !Dialect.NEWEST.equals(dialect())) {
      scheduler.schedule(DIALECT_LIFETIME, () -> dialect.set(Dialect.NEWEST));
    }
  }

  /**
   * Another status than 200, or another kind of answer, is a failure. A long range is read in
   * parts.
   */
  @Override
  public Uni<PrometheusAnswer> range(List<String> asked, String promQl, TimeGrid grid) {
    int most = (int) Math.min(MAX_POINTS, 1 + LONGEST_RANGE.toSeconds() / grid.stepSeconds());
    if (grid.length() > most) {
      return rangeInParts(asked, promQl, grid, most);
    }
    Map<String, String> parameters =
        Map.of(
            "query", promQl,
            "start", Long.toString(grid.startEpochSecond()),
            "end", Long.toString(grid.endEpochSecond()),
            "step", Integer.toString(grid.stepSeconds()));
    return Uni.createFrom()
        .deferred(() -> ask(asked, true, grid.length() >= MIN_COMPRESSED_POINTS, parameters));
  }

  @Override
  public Uni<PrometheusAnswer> instant(List<String> asked, String promQl, Instant at) {
    return at(asked, promQl, at, false);
  }

  @Override
  public Uni<PrometheusAnswer> samples(List<String> asked, String promQl, Instant at) {
    return at(asked, promQl, at, true);
  }

  private Uni<PrometheusAnswer> at(List<String> asked, String promQl, Instant at, boolean range) {
    Map<String, String> parameters =
        Map.of("query", promQl, "time", Long.toString(at.getEpochSecond()));
    return Uni.createFrom().deferred(() -> ask(asked, range, true, parameters));
  }

  /**
   * @param range whether each series of the answer has many samples
   */
  private Uni<PrometheusAnswer> ask(
      List<String> asked, boolean range, boolean compressed, Map<String, String> parameters) {
    if (pauses.isPaused()) {
      return Uni.createFrom()
          .failure(
              QueryFailure.unusable(
                  asked, "it has asked us to wait (429 or Retry-After)", QueryFailure.Kind.BUSY));
    }
    String path = parameters.containsKey("step") ? "/api/v1/query_range" : "/api/v1/query";
    String form = form(parameters);
    boolean inAddress = form.length() <= LONGEST_QUERY_IN_ADDRESS;
    HttpRequest<Buffer> request =
        web.requestAbs(inAddress ? HttpMethod.GET : HttpMethod.POST, endpoint.url() + path)
            .timeout(endpoint.timeoutMs());
    // The front ends of Thanos and Mimir would keep a result that late samples still change.
    request.putHeader("Cache-Control", "no-store");
    endpoint.access().get().headers().forEach(request::putHeader);
    if (!compressed) {
      request.putHeader("Accept-Encoding", "identity");
    }
    endpoint
        .furtherParameters()
        .forEach(each -> request.addQueryParam(each.getKey(), each.getValue()));
    if (inAddress) {
      parameters.forEach(request::addQueryParam);
    } else {
      request.putHeader("Content-Type", "application/x-www-form-urlencoded");
    }
    Duration limit = Duration.ofMillis(endpoint.timeoutMs());
    return UniHelper.toUni(
            BoundedBody.read(
                body ->
                    inAddress
                        ? request.as(body).send()
                        : request.as(body).sendBuffer(Buffer.buffer(form)),
                limit,
                scheduler,
                response -> answerOf(asked, range, response)))
        .onFailure(cause -> !(cause instanceof MetricsUnavailableException))
        .transform(cause -> unanswered(asked, cause));
  }

  /** Netty escapes as the address will be, and several times as fast as the JDK. */
  private static String form(Map<String, String> parameters) {
    QueryStringEncoder encoder = new QueryStringEncoder("");
    parameters.forEach(encoder::addParam);
    return encoder.toString().substring("?".length());
  }

  private MetricsUnavailableException unanswered(List<String> asked, Throwable cause) {
    if (cause instanceof BoundedBody.TooLargeException) {
      return QueryFailure.unusable(asked, cause.getMessage(), QueryFailure.Kind.TOO_MUCH);
    }
    String failure =
        cause instanceof TimeoutException
            ? "Prometheus did not respond within " + endpoint.timeoutMs() + " ms"
            : "Prometheus cannot be reached";
    return new MetricsUnavailableException(
        failure
            + ", asked for "
            + asked.get(0)
            + new ConnectionMistakes(endpoint).ofConnection(cause),
        asked,
        cause);
  }

  private PrometheusAnswer answerOf(
      List<String> asked, boolean range, HttpResponse<Buffer> response) {
    int status = response.statusCode();
    if (status == 400 || status == 422) {
      learnDialect(known -> known.without(String.valueOf(response.bodyAsString())));
    }
    pauses.refused(status, String.valueOf(response.getHeader("Retry-After")).strip());
    if (status != 200) {
      throw mistake(asked, response).orElseGet(() -> QueryFailure.ofStatus(asked, status));
    }
    try {
      String body = response.bodyAsString();
      PrometheusAnswer answer = PrometheusAnswer.parse(asked, range, body == null ? "" : body);
      answer.warnings().forEach(text -> log.warn(text, "Prometheus warns: " + text));
      pauses.answered();
      onAnswer.run();
      return answer;
    } catch (DecodeException e) {
      throw mistake(asked, response).orElseGet(() -> QueryFailure.unusable(asked, e.getMessage()));
    }
  }

  private Optional<MetricsUnavailableException> mistake(
      List<String> asked, HttpResponse<Buffer> response) {
    return new ConnectionMistakes(endpoint)
        .of(response)
        .map(message -> new MetricsUnavailableException(message, asked));
  }

  @Override
  public void close() {
    web.close();
  }
}
