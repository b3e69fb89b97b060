package io.productify.optimizer.metrics.prometheus;

import io.productify.optimizer.metrics.MetricsUnavailableException;
import io.productify.optimizer.metrics.TimeGrid;
import io.productify.optimizer.metrics.http.BoundedBody;
import io.smallrye.mutiny.CompositeException;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.vertx.UniHelper;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import io.vertx.mutiny.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * HTTP client of the query API. Every fault becomes a {@link MetricsUnavailableException}, whose
 * message holds no credential and no text from the server.
 */
final class PrometheusClient implements AutoCloseable {

  /** Connections for windows, long histories and signals together; further queries wait. */
  static final int CONNECTIONS = 64;

  /** Shorter than the idle limit of Prometheus (5 minutes) and of common proxies (60 seconds). */
  private static final int KEEP_ALIVE_SECONDS = 30;

  /** To compress a shorter answer costs Prometheus a third more time, and saves few bytes. */
  private static final int FEWEST_COMPRESSED_POINTS = 100;

  private final Endpoint endpoint;
  private final WebClient web;
  private final Runnable onAnswer;
  private final OnceLog log = new OnceLog(Logger.getLogger(PrometheusClient.class));

  PrometheusClient(Vertx vertx, Endpoint endpoint, Runnable onAnswer) {
    this.endpoint = endpoint;
    this.onAnswer = onAnswer;
    WebClientOptions options =
        new WebClientOptions()
            .setUserAgent("productify-optimizer")
            .setFollowRedirects(false)
            .setDecompressionSupported(true)
            .setConnectTimeout(endpoint.timeoutMs())
            .setKeepAliveTimeout(KEEP_ALIVE_SECONDS)
            .setIdleTimeout(1 + endpoint.timeoutMs() / 1000)
            .setMaxPoolSize(CONNECTIONS);
    endpoint
        .caFile()
        .ifPresent(
            file -> options.setTrustOptions(new PemTrustOptions().addCertPath(file.toString())));
    this.web = WebClient.create(vertx.getDelegate(), options);
  }

  /**
   * Asks for the samples on every point of a grid. An empty or partial answer is a success; another
   * status than 200 or another kind of answer is a failure.
   *
   * @param asked names of the metrics, for messages
   */
  Uni<PrometheusAnswer> range(List<String> asked, String promQl, TimeGrid grid) {
    Map<String, String> parameters =
        Map.of(
            "query", promQl,
            "start", Long.toString(grid.startEpochSecond()),
            "end", Long.toString(grid.endEpochSecond()),
            "step", Integer.toString(grid.stepSeconds()));
    return ask(asked, true, grid.length() >= FEWEST_COMPRESSED_POINTS, parameters);
  }

  /** Asks for the samples at one moment, with the same failures as {@link #range}. */
  Uni<PrometheusAnswer> instant(List<String> asked, String promQl, Instant at) {
    return ask(
        asked, false, true, Map.of("query", promQl, "time", Long.toString(at.getEpochSecond())));
  }

  private Uni<PrometheusAnswer> ask(
      List<String> asked, boolean range, boolean compressed, Map<String, String> parameters) {
    String path = range ? "/api/v1/query_range" : "/api/v1/query";
    HttpRequest<Buffer> request = web.getAbs(endpoint.url() + path).timeout(endpoint.timeoutMs());
    endpoint.access().get().headers().forEach(request::putHeader);
    if (!compressed) {
      request.putHeader("Accept-Encoding", "identity");
    }
    parameters.forEach(request::addQueryParam);
    Duration limit = Duration.ofMillis(endpoint.timeoutMs());
    return UniHelper.toUni(
            BoundedBody.read(request, limit, response -> answerOf(asked, range, response)))
        .onFailure(cause -> !(cause instanceof MetricsUnavailableException))
        .transform(cause -> unanswered(asked, cause));
  }

  private MetricsUnavailableException unanswered(List<String> asked, Throwable cause) {
    if (cause instanceof BoundedBody.TooLargeException) {
      return unusable(asked, cause.getMessage());
    }
    String failure =
        cause instanceof TimeoutException
            ? "Prometheus did not answer within " + endpoint.timeoutMs() + " ms"
            : "Prometheus cannot be reached";
    return new MetricsUnavailableException(failure + ", asked for " + asked.get(0), asked, cause);
  }

  private PrometheusAnswer answerOf(
      List<String> asked, boolean range, HttpResponse<Buffer> response) {
    if (response.statusCode() != 200) {
      throw unusable(asked, meaningOf(response.statusCode()));
    }
    try {
      String body = response.bodyAsString();
      PrometheusAnswer answer = PrometheusAnswer.parse(asked, range, body == null ? "" : body);
      answer.warnings().forEach(text -> log.warn(text, "Prometheus warns: " + text));
      onAnswer.run();
      return answer;
    } catch (DecodeException e) {
      throw unusable(asked, e.getMessage());
    }
  }

  private static String meaningOf(int status) {
    if (status >= 300 && status < 400) {
      return "it redirects (" + status + "), as a login page does";
    }
    return status == 401 || status == 403
        ? "it refuses our credentials (" + status + ")"
        : "status " + status;
  }

  /** Returns the failure of an answer that cannot be used. */
  static MetricsUnavailableException unusable(List<String> asked, @Nullable String why) {
    return new MetricsUnavailableException(
        "Prometheus does not answer the query for " + asked.get(0) + ": " + why, asked);
  }

  /** Joins the failures of concurrent queries into one that names every missing series. */
  static Throwable joined(Throwable failure) {
    if (!(failure instanceof CompositeException several)) {
      return failure;
    }
    Set<String> series = new LinkedHashSet<>();
    for (Throwable cause : several.getCauses()) {
      if (!(cause instanceof MetricsUnavailableException unavailable)) {
        return cause;
      }
      series.addAll(unavailable.series());
    }
    Throwable first = several.getCauses().get(0);
    return new MetricsUnavailableException(
        String.valueOf(first.getMessage()), List.copyOf(series), first);
  }

  @Override
  public void close() {
    web.close();
  }
}
