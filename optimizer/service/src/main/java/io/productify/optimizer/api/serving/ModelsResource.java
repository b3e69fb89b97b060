package io.productify.optimizer.api.serving;

import io.productify.optimizer.api.input.QueryParameters;
import io.productify.optimizer.forecast.fit.CachedFit;
import io.productify.optimizer.forecast.fit.FitCache;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.view.serving.ServingStates;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.ParameterIn;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** {@code GET /models}: the engines and the fitted forecast models. */
@Path("/models")
public final class ModelsResource {

  private final EngineRegistry engines;
  private final FitCache fits;
  private final ServingStates book;

  ModelsResource(EngineRegistry engines, FitCache fits, ServingStates book) {
    this.engines = engines;
    this.fits = fits;
    this.book = book;
  }

  /** Runs on a worker thread, because there may be ten thousand fits. */
  @GET
  @Operation(
      operationId = "models",
      summary =
          "Lists the engines and the fitted forecast models, ordered by group and application.")
  @Parameter(
      name = "group",
      in = ParameterIn.QUERY,
      description = "Only models for this Nomad task group.",
      schema = @Schema(type = SchemaType.STRING))
  @Parameter(
      name = "app",
      in = ParameterIn.QUERY,
      description = "Only models for this application.",
      schema = @Schema(type = SchemaType.STRING))
  @Parameter(
      name = "limit",
      in = ParameterIn.QUERY,
      description = "Largest number of applications on a page.",
      schema =
          @Schema(type = SchemaType.INTEGER, minimum = "1", maximum = "1000", defaultValue = "100"))
  @Parameter(
      name = "after",
      in = ParameterIn.QUERY,
      description = "Value of `next` from the previous page.",
      schema = @Schema(type = SchemaType.STRING, pattern = Page.AFTER))
  @APIResponse(responseCode = "200", description = "All engines, and the models of this page.")
  public ModelsResponse models(@Context UriInfo asked) {
    QueryParameters given = new QueryParameters(asked.getQueryParameters());
    String group = given.text("group").orElse(null);
    String app = given.text("app").orElse(null);
    Page page = Page.of(given);
    List<CachedFit> wanted =
        fits.fits().stream()
            .filter(fit -> group == null || fit.target().group().equals(group))
            .filter(fit ->
                app == null || fit.target().app().equals(app) || fit.target().name().equals(app))
            .toList();
    return ModelsResponse.of(engines, book, page.partOf(wanted, CachedFit::target));
  }
}
