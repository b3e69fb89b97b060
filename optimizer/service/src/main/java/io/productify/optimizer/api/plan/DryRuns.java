package io.productify.optimizer.api.plan;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.PlanningDispatcher;
import io.productify.optimizer.pipeline.nodes.NodeDemand;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes plans that leave no trace, so that the first real one need not load its classes. */
@Singleton
public final class DryRuns {

  private static final String BODY =
      """
      {"check": {"name": "-", "source": "kubernetes", "app": "-", "group": "-", "job": "deployment", %s},
       "current_replicas": 2, "min_replicas": 1, "max_replicas": 9,
       "overrides": {"service_level": 99.9, "requests_per_second_per_replica": 20}}
      """;

  /**
   * Any store answers this query, with a load since the given second. A longer history would have
   * boosted trees fitted.
   */
  private static final String QUERY =
      "\"load\": \"query\", \"query\": \"vector(100 + time() %% 997 / 100) and vector(time()) > %d\"";

  private final PlanRequestReader reader;
  private final PlanningDispatcher dispatcher;
  private final NodeDemand nodes;
  private final ObjectMapper json;

  DryRuns(
      PlanRequestReader reader,
      PlanningDispatcher dispatcher,
      NodeDemand nodes,
      ObjectMapper json) {
    this.reader = reader;
    this.dispatcher = dispatcher;
    this.nodes = nodes;
    this.json = json;
  }

  /**
   * Waits for them, each for the time limit of a request at most. The first has no series, but all
   * queries of a source. The others pass all stages.
   *
   * @return the decisions of those that have not failed
   */
  public List<Decision> run(Instant now) {
    String query = QUERY.formatted(now.minus(Duration.ofDays(1)).getEpochSecond());
    return Stream.of("\"load\": \"traefik:-\"", query, query)
        .flatMap(load -> run(load).stream())
        .toList();
  }

  private Optional<Decision> run(String load) {
    return reader
        .planRequest(BODY.formatted(load).getBytes(StandardCharsets.UTF_8), true, true)
        .chain(request -> Uni.createFrom().completionStage(dispatcher.answer(request)))
        .invoke(decision -> json.valueToTree(OptimizeResponse.of(decision, nodes, null, null)))
        .onFailure()
        .recoverWithNull()
        .await()
        .asOptional()
        .indefinitely();
  }
}
