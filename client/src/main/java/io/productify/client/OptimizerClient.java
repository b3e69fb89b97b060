package io.productify.client;

import io.productify.control.Plan;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The optimizer's API, for callers that wait for the answer. Every call fails with {@link Failure}.
 * Thread-safe.
 */
public record OptimizerClient(Transport transport) {

  /** Sends a call, and returns the body of its answer. */
  @FunctionalInterface
  public interface Transport {
    Json post(String path, String application, Json body);
  }

  /**
   * The result of a scale.
   *
   * @param after replicas that run in the end
   * @param error why they are not those that were asked for; empty if they are
   */
  public record Outcome(int before, int asked, int after, String error) {}

  /**
   * Returns a client over HTTP, which opens no connection yet.
   *
   * @param token is read for each call, so that it can be renewed
   */
  public static OptimizerClient at(
      URI url, Supplier<String> token, OptimizerConnection connection, Executor threads) {
    return new OptimizerClient((path, application, body) -> {
      Optional<String> secret = Optional.of(token.get());
      OptimizerConnection.Call call =
          new OptimizerConnection.Call(
              URI.create(url + path), application, () -> secret, body::toString);
      try {
        return connection.post(call, threads).join();
      } catch (CompletionException e) {
        CallFailure failure = CallFailure.of(e);
        throw failure.isUnanswered()
            ? failure.worded(
                "the optimizer at " + url + " does not respond: " + failure.getMessage())
            : failure;
      }
    });
  }

  /**
   * Asks for the count until the next request.
   *
   * @param interval the time until then, as the request names it
   * @param dryRun whether the optimizer must not record it
   */
  public Decision plan(Json request, Duration interval, boolean dryRun) {
    String application = application(request);
    Json answer = transport.post("/optimize?dry_run=" + dryRun, application, request);
    Plan plan = PlanJson.read(answer, interval.toSeconds()).firstStepFor(interval);
    if (!plan.noChange() && plan.desired().get(0) == 0 && request.number("min_replicas") > 0) {
      throw PlanJson.unusable("has no count above 0");
    }
    return new Decision(plan, answer, application);
  }

  /** Adds the outcome of a decision to the log. */
  public void report(Decision decision, Outcome outcome) {
    String id = URLEncoder.encode(decision.plan().origin().decisionId(), StandardCharsets.UTF_8);
    transport.post("/decisions/" + id + "/outcome", decision.application(), Json.of(outcome));
  }

  /**
   * Adds a row to the log that comes from no plan.
   *
   * @param check names the application; its name is the kind of the event
   */
  public void record(Map<String, String> check, int running, String text) {
    String reason = check.get("name") + ": " + text;
    Json event = Json.of(Map.of("check", check, "current_replicas", running, "reason", reason));
    transport.post("/events", application(event), event);
  }

  /** Asks for the load of a workload on Kubernetes. */
  public Json loadOf(Map<String, ?> workload) {
    Json answer = transport.post("/loads/match", "", Json.of(workload));
    if (answer.text("load").isEmpty()) {
      throw PlanJson.unusable("names no load");
    }
    return answer;
  }

  /** Asks for the measured pods of a Deployment, the least busy first. */
  public List<String> leastBusyPods(String namespace, String deployment) {
    return transport
        .post("/loads/pods", "", Json.of(Map.of("namespace", namespace, "name", deployment)))
        .list("pods")
        .stream()
        .map(pod -> pod.text("name"))
        .toList();
  }

  /** Asks whether a node may leave its pool, and fails with the reason if it may not. */
  public void requireScaleIn(Json question) {
    Json answer = transport.post("/hosts/scale-in-request", "", question);
    if (!answer.is("approved")) {
      throw new Failure(answer.text("reason"));
    }
  }

  private static String application(Json request) {
    Json check = request.at("check");
    return OptimizerConnection.application(
        check.text("group"), check.text(check.has("app") ? "app" : "metric_app_name"));
  }
}
