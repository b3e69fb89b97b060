package io.productify.optimizer.adapters.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import org.jspecify.annotations.Nullable;

/**
 * The facts that tell an application from its namesakes. Those that neither its policy nor Nomad
 * tells are missing.
 *
 * @param name as people and the configuration call it
 * @param taskGroup the one that Nomad tells; routes and labels have the group of its first policy
 */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record IdentityBody(
    String name,
    @Nullable String namespace,
    @Nullable String job,
    @Nullable String taskGroup,
    @Nullable String load,
    @Nullable String loadMatchers) {

  /** Returns null for an application that has only a name. */
  public static @Nullable IdentityBody of(ScalingTarget target) {
    Identity identity = target.replicas().identity();
    return identity.isQualified()
        ? new IdentityBody(
            identity.name(),
            orNull(identity.namespace()),
            orNull(identity.job()),
            target.placement().map(ScalingTarget.Placement::group).orElse(null),
            identity.load().map(NamedLoad::text).orElse(null),
            orNull(LabelMatcher.text(identity.matchers())))
        : null;
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
