package io.productify.optimizer.api.plan;

import io.productify.optimizer.api.guard.ApiException;
import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.load.source.LoadSources;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningSettings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Reads the body of {@code POST /optimize} by the rules of that route, without the service. */
public record OfflineReader(RequestReader reader, LoadSources sources, PlanningSettings settings) {
  /** A request, which is missing if its fields cannot be read, and why it would be refused. */
  public record Reading(Optional<PlanRequest> request, List<Violation> violations) {}

  public Reading read(String body) {
    OptimizeRequest sent =
        RequestReader.parseAnySize(body.getBytes(StandardCharsets.UTF_8), OptimizeRequest.class);
    List<Violation> violations = reader.violations(sent);
    try {
      PlanRequest request = sent.toPlanRequest(violations, sources);
      return new Reading(
          Optional.of(request),
          new LoadSettings(sources, settings.configured()).violations(request));
    } catch (ApiException _) {
      return new Reading(Optional.empty(), violations);
    }
  }
}
