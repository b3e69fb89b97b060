package io.productify.optimizer.api.loads;

import static io.productify.optimizer.api.input.RequestReader.text;

import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.load.fleet.Links;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The Services and the routes that lead only to a workload. A part without a name leads to no load.
 */
public record LinksBody(
    @Size(max = 100, message = "must hold at most 100 entries")
        @Nullable List<@Nullable @Valid LinkedService> services,
    @Size(max = 1000, message = "must hold at most 1000 entries")
        @Nullable List<@Nullable @Valid LinkedRoute> routes,
    @Schema(description = "Whether the Service with the workload's name selects only other pods.")
        @Nullable Boolean elsewhere) {

  /** A Service in the namespace of the workload. */
  public record LinkedService(
      @Size(max = 256, message = RequestReader.LENGTH_256) @Nullable String name,
      @Schema(description = "Their numbers and their names.")
          @Size(max = 1000, message = "must hold at most 1000 entries")
          @Nullable List<@Nullable @Size(max = 256, message = RequestReader.LENGTH_256) String>
              ports) {}

  /** An Ingress, an HTTPRoute, a GRPCRoute or an IngressRoute. */
  public record LinkedRoute(
      @Size(max = 256, message = RequestReader.LENGTH_256) @Nullable String kind,
      @Size(max = 256, message = RequestReader.LENGTH_256) @Nullable String namespace,
      @Size(max = 256, message = RequestReader.LENGTH_256) @Nullable String name,
      @Schema(description = "The indexes of those that lead to the workload.")
          @Size(max = 1000, message = "must hold at most 1000 entries")
          @Nullable List<@Nullable Long> rules,
      @Schema(description = "Whether no rule leads to another workload.")
          @Nullable Boolean whole) {}

  Links toLinks() {
    return new Links(
        given(services)
            .map(one -> new Links.Service(text(one.name), given(one.ports).toList()))
            .toList(),
        given(routes)
            .map(one ->
                new Links.Route(
                    text(one.kind),
                    text(one.namespace),
                    text(one.name),
                    given(one.rules).map(Long::intValue).toList(),
                    Boolean.TRUE.equals(one.whole)))
            .toList(),
        Boolean.TRUE.equals(elsewhere));
  }

  private static <T> Stream<T> given(@Nullable List<@Nullable T> items) {
    return items == null ? Stream.empty() : items.stream().flatMap(Stream::ofNullable);
  }
}
