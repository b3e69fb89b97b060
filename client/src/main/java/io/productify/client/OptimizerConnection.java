package io.productify.client;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The protocol of every call to the optimizer: headers, one deadline, and a second attempt after a
 * failure that may pass. Thread-safe.
 *
 * @param http the client, with the configured certificates
 * @param timer returns a future that completes after a time, unless it is cancelled
 */
public record OptimizerConnection(
    Supplier<HttpClient> http,
    Timeouts timeouts,
    Function<Duration, CompletableFuture<Duration>> timer) {

  /** Header with the application, by which a load balancer can choose the optimizer. */
  private static final String APPLICATION = "Productify-Application";

  private static final Pattern NOT_IN_A_NAME = Pattern.compile("[^A-Za-z0-9_.:@-]");

  /** A shorter token could be part of any text. */
  private static final int MIN_SECRET_LENGTH = 8;

  /**
   * The time limits of a call.
   *
   * @param call for all of it, from the name's lookup to the last byte
   * @param attempt for each of its two attempts
   * @param pause the wait between them
   */
  public record Timeouts(Duration call, Duration attempt, Duration pause) {

    /** An attempt may use all the time, so one that times out is not repeated. */
    public static final Timeouts DEFAULT = of(Duration.ofSeconds(5));

    /** Returns the limits of a call whose one attempt may use all its time. */
    public static Timeouts of(Duration call) {
      return new Timeouts(call, call, Duration.ofMillis(200));
    }

    public Timeouts withAttempt(Duration other) {
      return new Timeouts(call, other, pause);
    }
  }

  /**
   * One call. Its suppliers may block, and are asked for each attempt.
   *
   * @param application as from {@link #application}; empty if the call concerns none
   */
  public record Call(
      URI url, String application, Supplier<Optional<String>> token, Supplier<String> body) {}

  /** Creates a connection on the machine's clock. */
  public OptimizerConnection(Supplier<HttpClient> http, Timeouts timeouts) {
    this(http, timeouts, OptimizerConnection::systemTimer);
  }

  /** Starts a timer on the machine's clock. */
  public static CompletableFuture<Duration> systemTimer(Duration time) {
    return new CompletableFuture<Duration>()
        .completeOnTimeout(time, time.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns the name by which a load balancer keeps an application on one optimizer. */
  public static String application(String group, String name) {
    return (group.isEmpty() ? "-" : NOT_IN_A_NAME.matcher(group).replaceAll("_"))
        + "/"
        + NOT_IN_A_NAME.matcher(name).replaceAll("_");
  }

  /**
   * Returns the body of the answer, or fails with a {@link CallFailure}.
   *
   * @param thread runs what can block: reading files and resolving the host's name
   */
  public CompletableFuture<Json> post(Call call, Executor thread) {
    CompletableFuture<Json> answer = failingAfter(timeouts.call());
    var _ =
        attempt(call, thread, answer)
            .exceptionallyCompose(fault ->
                CallFailure.of(fault).mayPass() && !answer.isDone()
                    ? timer
                        .apply(timeouts.pause())
                        .thenCompose(paused -> attempt(call, thread, answer))
                    : CompletableFuture.failedFuture(fault))
            .whenComplete((body, fault) -> settle(answer, body, fault));
    return answer;
  }

  // The JDK's own time limit ends with the headers of the response.
  private CompletableFuture<Json> failingAfter(Duration limit) {
    CompletableFuture<Json> result = new CompletableFuture<>();
    CompletableFuture<Duration> late = timer.apply(limit);
    var unusedEnd = late.thenRun(() -> result.completeExceptionally(CallFailure.timedOut()));
    var unusedStop = result.whenComplete((body, fault) -> late.cancel(false));
    return result;
  }

  private CompletableFuture<Json> attempt(
      Call call, Executor thread, CompletableFuture<Json> answer) {
    CompletableFuture<Json> reply = failingAfter(timeouts.attempt());
    var _ = answer.whenComplete((body, fault) -> reply.cancel(false));
    thread.execute(() -> {
      if (!reply.isDone()) {
        send(call, reply);
      }
    });
    return reply;
  }

  private void send(Call call, CompletableFuture<Json> reply) {
    try {
      Optional<String> token = call.token().get();
      CompletableFuture<HttpResponse<String>> exchange =
          http.get().sendAsync(request(call, token), Http.boundedText());
      var _ =
          exchange
              .thenApply(response -> read(response, token))
              .whenComplete((body, fault) -> settle(reply, body, fault));
      var unusedCutOff = reply.whenComplete((body, fault) -> exchange.cancel(true));
    } catch (IOException | RuntimeException | Error fault) {
      reply.completeExceptionally(CallFailure.of(fault));
    }
  }

  private static void settle(CompletableFuture<Json> result, Json body, Throwable fault) {
    if (fault == null) {
      result.complete(body);
    } else {
      result.completeExceptionally(CallFailure.of(fault));
    }
  }

  // The JDK's client resolves names on a thread that all addresses share, and must not block it.
  private static HttpRequest request(Call call, Optional<String> token) throws IOException {
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(HostNames.resolved(call.url()))
            .header("Content-Type", "application/json")
            .header("Accept", "application/json")
            .POST(BodyPublishers.ofString(call.body().get()));
    if (!call.application().isEmpty()) {
      builder.header(APPLICATION, call.application());
    }
    token.ifPresent(secret -> builder.header("Authorization", "Bearer " + secret));
    return builder.build();
  }

  // Another server at this address may repeat the request in its answer, which goes to logs.
  private static Json read(HttpResponse<String> response, Optional<String> token) {
    String text = response.body();
    Json body =
        Json.parseStrictly(
            token
                .filter(secret -> secret.length() >= MIN_SECRET_LENGTH)
                .map(secret -> text.replace(secret, "***"))
                .orElse(text));
    if (response.statusCode() / 100 != 2) {
      throw CallFailure.ofStatus(response.statusCode(), body);
    }
    return body;
  }
}
