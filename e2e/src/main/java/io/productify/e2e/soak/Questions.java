package io.productify.e2e.soak;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.e2e.parts.Http;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.NotInTimeException;
import io.productify.e2e.process.Unchecked;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the optimizer, beside those of the plugin, and checks the answers: they come in
 * time, no count is too low for the load, and each decision is in the log in the end.
 */
final class Questions {
  /** The optimizer's own limit plus one second. */
  private static final double LIMIT_SECONDS = 1.8 + 1;

  /** The age of the load in a plan: a rate over two scrapes, and one scrape more. */
  private static final double OLDEST_LOAD_SECONDS = 15;

  /**
   * Seconds after the start of a fault in which an answer may still use older data: the reading of
   * a batch serves its members for a whole step.
   */
  private static final double LAST_TRUTH_SECONDS = Stand.STEP_SECONDS + 1;

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Stand stand;
  private final Journal journal;

  /** The answered requests by the ids of their decisions. */
  private final Map<String, Asked> promised = new ConcurrentHashMap<>();

  private final AtomicInteger asked = new AtomicInteger();
  private final AtomicInteger planned = new AtomicInteger();

  /** A request with the count that it sent; in doubt, the load was unknown. */
  private record Asked(Application app, long count, boolean inDoubt, double second) {}

  Questions(Stand stand) {
    this.stand = stand;
    this.journal = stand.journal;
  }

  /** Returns the number of queries, requests and plans. */
  String summary() {
    return "%,d queries of Prometheus by the optimizer; beside those of the plugin %,d requests for a plan, %,d of them answered with one"
        .formatted(stand.proxy.queries(), asked.get(), planned.get());
  }

  /** Sends a request for the next application; its answer is checked when it arrives. */
  void ask() {
    List<Application> all = stand.workload.applications();
    Application app = all.get(asked.getAndIncrement() % all.size());
    long count = stand.cluster.desired(app.group());
    boolean inDoubt = journal.inDoubtFor() > LAST_TRUTH_SECONDS;
    Asked question = new Asked(app, count, inDoubt, stand.workload.now());
    var _ =
        Http.CLIENT
            .sendAsync(stand.question(app), BodyHandlers.ofString())
            .whenComplete((answer, failure) -> judge(question, answer, failure));
  }

  private void judge(
      Asked asked, @Nullable HttpResponse<String> answer, @Nullable Throwable failure) {
    double took = stand.workload.now() - asked.second();
    if ((took > LIMIT_SECONDS || answer == null) && !journal.silentSince(asked.second())) {
      journal.fail(
          "answer late",
          "%s: expected an answer within %.1f s, saw %s after %.1f s"
              .formatted(asked.app().name(), LIMIT_SECONDS, answer == null ? failure : "it", took));
    }
    if (answer != null && answer.statusCode() == 200) {
      judge(asked, read(answer.body()));
    }
  }

  /** Holding the count is always correct here; {@link Watch} checks that it rises in time. */
  private void judge(Asked asked, JsonNode answer) {
    planned.incrementAndGet();
    Asked answered = new Asked(asked.app(), asked.count(), asked.inDoubt(), stand.workload.now());
    promised.put(answer.path("decision_id").asText(), answered);
    Application app = asked.app();
    double load =
        Math.min(
            app.load(asked.second() - OLDEST_LOAD_SECONDS),
            app.load(asked.second() + Stand.PLAN_SECONDS));
    boolean inDoubt = asked.inDoubt() && journal.inDoubtFor() > 0;
    long least = inDoubt ? asked.count() : Math.min(asked.count(), Application.needed(load));
    long lowest = answer.path("desired").valueStream().mapToLong(JsonNode::asLong).min().orElse(0);
    if (lowest < least) {
      journal.fail(
          inDoubt ? "plan lowers the count in doubt" : "plan too low",
          "%s: expected at least %d for %.0f requests/s, saw %d after %d (%s)"
              .formatted(
                  app.name(), least, load, lowest, asked.count(), answer.path("reason").asText()));
    }
  }

  private static JsonNode read(String json) {
    return Unchecked.io(() -> JSON.readTree(json));
  }

  /** Waits for a plan of the optimizer, its row in the decision log, and plans in the plugin. */
  void awaitAllWell(Duration limit) {
    Stand.Evaluations before = stand.evaluations();
    List<String> decisions = new ArrayList<>();
    Application app = stand.workload.applications().get(0);
    Await.until("a plan of the optimizer", limit, () -> isPlanned(app, decisions));
    Await.until("its decision in the log", limit, () -> isLogged(app, decisions));
    Await.until("a plan of the plugin", limit, () -> hasPlansSince(before));
  }

  /** While all applications have a plan, the plugin asks for none for longer than the limit. */
  private boolean hasPlansSince(Stand.Evaluations before) {
    Stand.Evaluations now = stand.evaluations();
    return now.fresh() > before.fresh()
        || (now.fallback() == before.fallback()
            && now.cached() - before.cached() >= stand.workload.applications().size());
  }

  private boolean isPlanned(Application app, List<String> decisions) {
    try {
      HttpResponse<String> answer = Http.CLIENT.send(stand.question(app), BodyHandlers.ofString());
      if (answer.statusCode() != 200) {
        return false;
      }
      JsonNode plan = read(answer.body());
      decisions.add(plan.path("decision_id").asText());
      return !plan.path("fallback").asBoolean();
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private boolean isLogged(Application app, List<String> decisions) {
    return log("app=" + app.name() + "&limit=20")
        .findValuesAsText("decision_id")
        .contains(decisions.getLast());
  }

  /** Reads the decision log; empty while it cannot be read. */
  private JsonNode log(String query) {
    try {
      return read(Http.get(stand.optimizer.address() + "/decisions?" + query, stand.token));
    } catch (IOException e) {
      return JSON.createObjectNode();
    }
  }

  /** Drops the rows that a killed process may lose: its last second, more on a slow machine. */
  void forgive(double killed) {
    promised.values().removeIf(row -> row.second() > killed - 1);
  }

  /** Waits until every answered decision is in the log; the others are failures. */
  void lookForRows(Duration limit) {
    // Answers keep coming, and the newest are never in the log yet.
    Map<String, Asked> missing = new HashMap<>(promised);
    promised.keySet().removeAll(missing.keySet());
    try {
      Await.until("that all decisions are in the log", limit, () -> areAllLogged(missing));
    } catch (NotInTimeException e) {
      missing.forEach((id, row) ->
          journal.fail(
              "row lost",
              "%s: expected decision %s, answered in second %.0f, in the log; saw none"
                  .formatted(row.app().name(), id, row.second())));
    }
  }

  private boolean areAllLogged(Map<String, Asked> missing) {
    String next = "";
    do {
      JsonNode page = log("limit=1000" + next);
      page.findValuesAsText("decision_id").forEach(missing::remove);
      next = page.path("next").asText();
      next = next.isEmpty() ? next : "&after=" + next;
    } while (!next.isEmpty() && !missing.isEmpty());
    return missing.isEmpty();
  }
}
