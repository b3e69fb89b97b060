package io.productify.strategy.optimizer;

import com.google.gson.JsonParseException;
import io.productify.strategy.optimizer.PlanReply.Failed;
import io.productify.strategy.optimizer.PlanReply.Kind;
import io.productify.strategy.optimizer.PlanReply.Planned;
import io.productify.strategy.policy.HostNames;
import io.productify.strategy.policy.StrategyConfig;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity.Application;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The HTTP client of the optimizer. An attempt takes at most two seconds. A second one follows
 * after 200 ms if the connection failed, the time ran out or the answer was 5xx. Reading the
 * token's file and resolving the host name can block, so each address has its own thread for them.
 */
public final class OptimizerClient implements Optimizer {

  /** The longest duration of an attempt, and the pause before the second. */
  record Patience(Duration attempt, Duration pause) {
    static final Patience DEFAULT = new Patience(Duration.ofSeconds(2), Duration.ofMillis(200));
  }

  /** Header with the application, by which a load balancer can choose the optimizer. */
  private static final String APPLICATION = "Productify-Application";

  private static final Pattern NOT_IN_A_NAME = Pattern.compile("[^A-Za-z0-9_.:@-]");

  private static final int SHORTEST_SECRET = 8;

  private final OptimizerLanes lanes;
  private final Supplier<HttpClient> http;
  private final Consumer<String> warn;
  private final Patience patience;

  /**
   * Creates a client that sends through {@code http}. {@code warn} receives problems that do not
   * prevent a request.
   */
  public OptimizerClient(OptimizerLanes lanes, Supplier<HttpClient> http, Consumer<String> warn) {
    this(lanes, http, warn, Patience.DEFAULT);
  }

  OptimizerClient(
      OptimizerLanes lanes, Supplier<HttpClient> http, Consumer<String> warn, Patience patience) {
    this.lanes = lanes;
    this.http = http;
    this.warn = warn;
    this.patience = patience;
  }

  @Override
  public CompletableFuture<PlanReply> request(OptimizeRequest request) {
    StrategyConfig config = request.config();
    return lanes.ask(
        config.optimizerOrigin(),
        request.identity(),
        config.planning().runDeadline(),
        thread -> attempts(request, thread));
  }

  private CompletableFuture<PlanReply> attempts(OptimizeRequest request, Executor thread) {
    Executor later =
        CompletableFuture.delayedExecutor(
            patience.pause().toMillis(), TimeUnit.MILLISECONDS, Runnable::run);
    return attempt(request, thread)
        .thenCompose(
            reply ->
                reply instanceof Failed failed && failed.worthRetrying()
                    ? CompletableFuture.supplyAsync(() -> request, later)
                        .thenCompose(again -> attempt(again, thread))
                    : CompletableFuture.completedFuture(reply));
  }

  private CompletableFuture<PlanReply> attempt(OptimizeRequest request, Executor thread) {
    // The JDK's own time-out ends with the response's headers. This one covers the whole attempt.
    CompletableFuture<PlanReply> reply =
        new CompletableFuture<PlanReply>()
            .completeOnTimeout(
                Failures.TIMED_OUT, patience.attempt().toMillis(), TimeUnit.MILLISECONDS);
    thread.execute(
        () -> {
          if (!reply.isDone()) {
            send(request, reply);
          }
        });
    return reply;
  }

  private void send(OptimizeRequest request, CompletableFuture<PlanReply> reply) {
    try {
      StrategyConfig config = request.config();
      Optional<String> token = config.token(warn);
      // The JDK's client resolves names on a thread that all addresses share, and must not block
      // it.
      URI uri = HostNames.resolved(config.optimizeUri());
      int cacheSeconds = config.planning().cacheSeconds();
      CompletableFuture<HttpResponse<byte[]>> exchange =
          http.get().sendAsync(httpRequest(request, uri, token), info -> new BoundedBody());
      var unused =
          exchange
              .thenApply(
                  response -> read(response.statusCode(), body(response, token), cacheSeconds))
              .exceptionally(Failures::ofFault)
              .thenAccept(reply::complete);
      var unusedCutOff = reply.whenComplete((done, fault) -> exchange.cancel(true));
    } catch (IOException | RuntimeException | Error fault) {
      reply.complete(Failures.ofFault(fault));
    }
  }

  private static HttpRequest httpRequest(OptimizeRequest request, URI uri, Optional<String> token) {
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(uri)
            .header("Content-Type", "application/json")
            .header("Accept", "application/json")
            .header(APPLICATION, application(request.identity().application()))
            .POST(BodyPublishers.ofString(RequestJson.write(request)));
    token.ifPresent(secret -> builder.header("Authorization", "Bearer " + secret));
    return builder.build();
  }

  // The parser has checked the group. The name in a load may be any text.
  private static String application(Application application) {
    String group = application.group().isEmpty() ? "-" : application.group();
    return group + "/" + NOT_IN_A_NAME.matcher(application.name()).replaceAll("_");
  }

  // Another server at this address may repeat the request in its answer, which goes to the log and
  // to Nomad. Tokens under 8 characters are not replaced: they could be part of any text.
  private static byte[] body(HttpResponse<byte[]> response, Optional<String> token) {
    byte[] body = response.body();
    if (token.isEmpty() || token.get().length() < SHORTEST_SECRET) {
      return body;
    }
    String text = new String(body, StandardCharsets.UTF_8);
    return text.contains(token.get())
        ? text.replace(token.get(), "***").getBytes(StandardCharsets.UTF_8)
        : body;
  }

  private static PlanReply read(int status, byte[] body, int cacheSeconds) {
    if (status != 200) {
      return Failures.ofStatus(status, body);
    }
    try {
      return new Planned(ResponseJson.readPlan(body, cacheSeconds));
    } catch (JsonParseException e) {
      return new Failed(Kind.UNUSABLE_ANSWER, "optimizer's answer " + e.getMessage());
    }
  }
}
