package io.productify.optimizer.tools.options;

import io.productify.optimizer.plan.engine.policy.PolicyField;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.view.baseline.NamedSettings;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the settings of engines, which are text in options and files: planning parameters, and
 * fields of an application's policy.
 */
public final class EngineSettings {

  private EngineSettings() {}

  /**
   * Returns the options of the requests to an engine.
   *
   * @param cacheSeconds time that one plan is used for
   * @throws IllegalArgumentException if a setting is wrong; the message names it
   */
  public static PlanRequest.Options options(NamedSettings settings, int cacheSeconds) {
    Map<String, String> planned = new HashMap<>(settings.values());
    planned.keySet().removeAll(Set.of("cooldown", "cooldown_on_scale_up"));
    Map<String, Object> policy = policy(planned);
    planned.keySet().removeAll(policy.keySet());
    return new PlanRequest.Options(
        cacheSeconds, Optional.of(settings.name()), parameters(planned), policy, false);
  }

  /** Returns the settings that are fields of an application's policy. */
  private static Map<String, Object> policy(Map<String, String> settings) {
    Map<String, Object> policy = new HashMap<>();
    settings.forEach((key, value) ->
        PolicyField.of(key)
            .ifPresent(field -> {
              Tool.require(field.parse(value).isPresent(), key + " must be " + field.legal());
              policy.put(key, value);
            }));
    return policy;
  }

  /** Returns planning parameters in their types; the message for a wrong one names the key. */
  public static Map<Parameter, Object> parameters(Map<String, String> values) {
    Map<Parameter, Object> accepted = new EnumMap<>(Parameter.class);
    values.forEach((key, value) -> {
      Parameter parameter =
          Parameter.of(key)
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "there is no planning parameter %s%s, there are %s"
                          .formatted(key, Parameter.hint(key), Parameter.keys())));
      accepted.put(parameter, Tool.named(key + " ", () -> parameter.accept(value)));
    });
    return accepted;
  }
}
