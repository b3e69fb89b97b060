package io.productify.optimizer.view.advice;

import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.view.Excerpt;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Writes the HCL that a user pastes into a Nomad job. Names from Prometheus stay text in it. */
public final class PolicyBlock {

  private static final String SCALING =
      """
      scaling {
        min = %s
        max = %s

        policy {
          cooldown = "10s"

          check "load" {
            source = "prometheus"
            query  = %s

            strategy "productify-scaler" {
      %s        service_level                   = %s
      %s      }
          }
        }
      }
      """;

  private static final String CAPACITY =
      """
      # %s:
      requests_per_second_per_replica = %s
      """
          .indent(8);

  private PolicyBlock() {}

  /** Returns the block {@code scaling} of a target. */
  static String of(ScalingTarget target, PolicyTerms terms) {
    StringBuilder lines = new StringBuilder();
    Map<String, String> keys = keys(target);
    if (!terms.maxWait().isEmpty()) {
      keys.put("max_wait", terms.maxWait());
    }
    keys.forEach(
        (key, value) -> lines.append("        %-31s = %s\n".formatted(key, quoted(value))));
    String query =
        target
            .identity()
            .load()
            .filter(NamedLoad::isQuery)
            .map(NamedLoad::name)
            .orElse("vector(0)");
    boolean typed = terms.statesCapacity(target.identity().loadOrDefault());
    return SCALING.formatted(
        terms.min(),
        terms.max(),
        quoted(query),
        lines,
        terms.serviceLevel(),
        typed ? CAPACITY.formatted(terms.remark(), terms.typedCapacity()) : "");
  }

  /** Returns the keys of a strategy block that name a target, without those that it implies. */
  public static Map<String, String> keys(ScalingTarget target) {
    Identity identity = target.identity();
    Optional<String> implied = identity.load().map(load -> Identity.nameFor(load, identity.job()));
    boolean taskImplied =
        implied.isPresent() && target.equals(ScalingTarget.of(target.group(), identity, ""));
    Map<String, String> keys = new LinkedHashMap<>();
    identity.load().ifPresent(load -> keys.put("load", load.text()));
    keys.put("load_matchers", LabelMatcher.text(identity.matchers()));
    keys.put(
        "metric_app_name", implied.equals(Optional.of(identity.name())) ? "" : identity.name());
    keys.put("namespace", identity.namespace());
    keys.put("job", identity.job());
    keys.put("group", target.group());
    keys.put("task", taskImplied ? "" : target.task());
    keys.values().removeIf(String::isEmpty);
    return keys;
  }

  /** Writes a string of HCL, on one line and without interpolation. */
  public static String quoted(String value) {
    String escaped =
        value.replace("\\", "\\\\").replace("\"", "\\\"").replace("${", "$${").replace("%{", "%%{");
    return '"' + Excerpt.line(escaped) + '"';
  }
}
