package io.productify.client;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The optimizer's API. Every call has a time limit, and fails with {@link Failure}: with a {@link
 * Refusal} if the optimizer has answered. Thread-safe.
 *
 * @param token is read for each request, so that it can be renewed
 */
public record OptimizerClient(URI url, Supplier<String> token) {

  private static final Duration LIMIT = Duration.ofSeconds(5);

  /**
   * The result of a scale.
   *
   * @param after replicas that run in the end
   * @param error why they are not those that were asked for; empty if they are
   */
  public record Outcome(int before, int asked, int after, String error) {}

  /**
   * Asks for a count.
   *
   * @param dryRun whether the optimizer must not record it
   */
  public Decision plan(Json request, boolean dryRun) {
    return Decision.of(
        post("/optimize?dry_run=" + dryRun, request),
        Math.toIntExact(request.number("current_replicas") + request.number("pending_replicas")),
        request.number("min_replicas") == 0);
  }

  /** Adds the outcome of a decision to the log. */
  public void report(Decision decision, Outcome outcome) {
    post(
        "/decisions/" + URLEncoder.encode(decision.id(), StandardCharsets.UTF_8) + "/outcome",
        Json.of(outcome));
  }

  /**
   * Adds a row to the log that comes from no plan.
   *
   * @param check names the application; its name is the kind of the event
   */
  public void record(Map<String, String> check, int running, String text) {
    String reason = check.get("name") + ": " + text;
    post("/events", Json.of(Map.of("check", check, "current_replicas", running, "reason", reason)));
  }

  /** Asks whether a node may leave its pool, and fails with the reason if it may not. */
  public void requireScaleIn(Json question) {
    Json answer = post("/hosts/scale-in-request", question);
    if (!answer.is("approved")) {
      throw new Failure(answer.text("reason"));
    }
  }

  private Json post(String path, Json body) {
    Http.Answer answer;
    try {
      answer =
          Http.post(
              URI.create(url + path),
              Map.of("Authorization", "Bearer " + token.get()),
              body.toString(),
              LIMIT);
    } catch (IOException e) {
      throw new Failure("the optimizer at " + url + " does not answer", e);
    }
    if (!answer.succeeded()) {
      throw new Refusal(answer);
    }
    return answer.body();
  }
}
