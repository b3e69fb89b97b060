package io.productify.optimizer.api.serving;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.productify.optimizer.forecast.fit.CachedFit;
import io.productify.optimizer.plan.engine.Canary;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.view.serving.ServingStates;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code GET /models}.
 *
 * @param next value of {@code after} for the next page; missing on the last page
 */
public record ModelsResponse(
    List<EngineBody> engines,
    List<ModelBody> models,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String next) {

  /**
   * An engine.
   *
   * @param isDefault whether it plans unless the request or the canary chooses another one
   * @param canaryPercent share of the applications that it plans for as the canary, percent
   * @param shadow whether it plans in the background, for comparison only
   */
  public record EngineBody(
      String name,
      @JsonProperty("default") boolean isDefault,
      @Schema(
              description =
                  "Share of the applications that it plans for as the canary, in percent.",
              minimum = "0",
              maximum = "100")
          double canaryPercent,
      @Schema(description = "True if it plans in the background, for comparison only.")
          boolean shadow) {

    static EngineBody of(String name, EngineRegistry.Roles roles) {
      double percent =
          roles
              .canary()
              .filter(canary -> canary.engine().equals(name))
              .map(Canary::percent)
              .orElse(0.0);
      return new EngineBody(
          name, name.equals(roles.preferred()), percent, roles.shadows().contains(name));
    }
  }

  static ModelsResponse of(EngineRegistry engines, ServingStates book, Page.Part<CachedFit> page) {
    return new ModelsResponse(
        engines.names().stream().map(name -> EngineBody.of(name, engines.roles())).toList(),
        page.entries().stream()
            .map(fit -> ModelBody.of(fit, book.state(fit.target().group(), fit.target().app())))
            .toList(),
        page.next());
  }
}
