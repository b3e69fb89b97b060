package io.productify.optimizer.api.console;

import io.productify.optimizer.api.plan.AheadBody;
import io.productify.optimizer.view.serving.FirstTokens;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The model servers of an application, in the last hours. */
public record ModelServersBody(
    @Schema(description = "How busy their GPUs are, from 0 to 1.") double utilization,
    @Schema(description = "The utilization that they should not exceed.") double target,
    @Schema(description = "The time within which a first token must come.") double limitSeconds,
    @Schema(description = "The end of the last step.") String until,
    int stepSeconds,
    @Schema(description = "The mean time to the first token in each step; null if unknown.")
        List<@Nullable Double> firstTokenSeconds,
    @Schema(description = "The mean number of requests that wait at all replicas.")
        List<@Nullable Double> waiting) {

  static ModelServersBody of(FirstTokens tokens) {
    return new ModelServersBody(
        tokens.capacity().gpu().utilization(),
        tokens.capacity().gpu().target(),
        tokens.limitSeconds(),
        AheadBody.time(tokens.grid().endEpochSecond()),
        tokens.grid().stepSeconds(),
        ApplicationSummary.known(tokens.seconds()),
        ApplicationSummary.known(tokens.waiting()));
  }
}
