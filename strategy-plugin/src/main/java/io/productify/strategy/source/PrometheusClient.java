package io.productify.strategy.source;

import io.productify.client.Failure;
import io.productify.client.HostNames;
import io.productify.client.Http;
import io.productify.strategy.plan.Evaluation.Sample;
import io.productify.strategy.policy.SourceConfig;
import io.productify.timeout.FixedTimeout;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * Runs a check's query, as the agent's own driver does: a window has one sample a second.
 *
 * @param config address and headers
 * @param http the client, with the configured certificates
 */
record PrometheusClient(SourceConfig config, Supplier<HttpClient> http) {

  static final Duration CONNECT_LIMIT = FixedTimeout.ofSeconds(2);

  private static final Duration TIMEOUT = FixedTimeout.ofSeconds(10);
  private static final Pattern CONSTANT = Pattern.compile("vector\\((\\d{1,9}(?:\\.\\d+)?)\\)");

  /**
   * Returns the samples, or fails with {@link Failure}. A constant needs no Prometheus, so a check
   * with such a query is evaluated during an outage too.
   */
  CompletableFuture<List<Sample>> query(String query, Instant from, Instant to) {
    Matcher constant = CONSTANT.matcher(query.strip());
    if (constant.matches()) {
      return CompletableFuture.completedFuture(
          List.of(new Sample(to, Double.parseDouble(constant.group(1)))));
    }
    URI address;
    try {
      address =
          config.address().getHost() == null
              ? HostNames.resolved(config.address())
              : config.address();
    } catch (UnknownHostException e) {
      return CompletableFuture.failedFuture(
          new Failure("Prometheus at " + config.address() + words(e)));
    }
    CompletableFuture<HttpResponse<String>> exchange =
        http.get().sendAsync(request(address, query, from, to), Http.boundedText());
    return exchange
        .copy()
        .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .exceptionally(fault -> {
          exchange.cancel(true);
          throw new Failure("Prometheus at " + config.address() + words(fault));
        })
        .thenApply(response -> QueryJson.samples(response.statusCode(), response.body()));
  }

  private HttpRequest request(URI address, String query, Instant from, Instant to) {
    boolean instant = from.equals(to);
    String when = instant ? "&time=" + to : "&start=" + from + "&end=" + to + "&step=1";
    String base = address.toString().replaceFirst("/$", "");
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(URI.create(base + "/api/v1/query" + (instant ? "" : "_range")))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(
                BodyPublishers.ofString(
                    "query=" + URLEncoder.encode(query, StandardCharsets.UTF_8) + when));
    config.headers().forEach(builder::setHeader);
    return builder.build();
  }

  private static String words(Throwable fault) {
    if (fault instanceof TimeoutException || fault instanceof HttpTimeoutException) {
      return " did not respond in time";
    } else if (Http.isTooLarge(fault)) {
      return " responded with over 1 MB: narrow the query";
    } else if (fault instanceof SSLException) {
      return " was not accepted over TLS: check ca_cert";
    }
    Throwable cause = fault.getCause();
    return cause == null ? " is unreachable" : words(cause);
  }
}
