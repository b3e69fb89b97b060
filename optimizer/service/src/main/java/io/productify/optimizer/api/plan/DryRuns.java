package io.productify.optimizer.api.plan;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.optimizer.pipeline.PlanningDispatcher;
import io.productify.optimizer.pipeline.nodes.NodeDemand;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Makes plans that leave no trace, so that the first real one need not load its classes. */
@Singleton
public final class DryRuns {

  private static final String BODY =
      """
      {"check": {"name": "-", "source": "kubernetes", "app": "-", "group": "-", "job": "deployment", %s},
       "current_replicas": 2, "min_replicas": 1, "max_replicas": 9,
       "overrides": {"service_level": 99.9, "requests_per_second_per_replica": 1}}
      """;

  /** The first has no series, but all queries of a source. Any store answers the second. */
  private static final List<String> LOADS =
      List.of("\"load\": \"traefik:-\"", "\"load\": \"query\", \"query\": \"vector(1)\"");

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

  /** Waits for them, each for the time limit of a request at most. Their failures do not matter. */
  public void run() {
    for (String load : LOADS) {
      reader
          .planRequest(BODY.formatted(load).getBytes(StandardCharsets.UTF_8), true, true)
          .chain(request -> Uni.createFrom().completionStage(dispatcher.answer(request)))
          .invoke(decision -> json.valueToTree(OptimizeResponse.of(decision, nodes, null, null)))
          .onFailure()
          .recoverWithNull()
          .await()
          .indefinitely();
    }
  }
}
