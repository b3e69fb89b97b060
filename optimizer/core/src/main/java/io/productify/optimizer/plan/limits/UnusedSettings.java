package io.productify.optimizer.plan.limits;

import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import io.productify.optimizer.plan.request.Parameter;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the settings of an application that its engine does not use. */
final class UnusedSettings {

  private static final Set<Parameter> OF_EVERY_ENGINE =
      EnumSet.of(
          Parameter.MAX_SCALE_UP,
          Parameter.MAX_SCALE_DOWN,
          Parameter.STARTUP_DELAY,
          Parameter.SCHEDULE);

  private UnusedSettings() {}

  /** Returns their keys; a field that has its default does not count. */
  static Set<String> of(Engine engine, Set<Parameter> parameters, Map<PolicyField, Object> policy) {
    Set<String> unused = new TreeSet<>();
    for (Parameter parameter : parameters) {
      if (!engine.needs().contains(Need.LOAD) && !OF_EVERY_ENGINE.contains(parameter)) {
        unused.add(parameter.key());
      }
    }
    policy.forEach((field, value) -> {
      boolean used = need(field).map(engine.needs()::contains).orElse(true);
      if (!used && !field.standard().equals(Optional.of(value))) {
        unused.add(field.key());
      }
    });
    return unused;
  }

  private static Optional<Need> need(PolicyField field) {
    return switch (field) {
      case ENABLED, MIN_REPLICAS, MAX_REPLICAS, POOL -> Optional.empty();
      case NODE_PERCENTAGE,
          NODE_MIN_SERVERS,
          NODE_MAX_SERVERS,
          NODE_STATIC_SERVERS,
          NODE_CLASS,
          NODE_POOL,
          NODE_DATACENTER,
          NODE_META ->
          Optional.of(Need.NODES);
      default -> Optional.of(Need.SIGNALS);
    };
  }
}
