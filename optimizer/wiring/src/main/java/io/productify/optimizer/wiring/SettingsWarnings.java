package io.productify.optimizer.wiring;

import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.view.Excerpt;
import io.productify.optimizer.wiring.config.Configuration;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The warnings about keys and policies that have no effect. */
public final class SettingsWarnings {

  private SettingsWarnings() {}

  /**
   * Returns the warnings that a service with this configuration would have.
   *
   * @throws IllegalArgumentException if the policy file is invalid
   */
  public static List<String> of(OptimizerConfig config) {
    return joined(
        Configuration.warnings(Configuration.keys()),
        config.policyFile().map(PolicyFile::at).map(Supplier::get).orElse(PolicyCatalog.EMPTY));
  }

  /** Adds the mistakes of the policy file to the warnings about keys. */
  public static List<String> joined(List<String> ofKeys, PolicyCatalog policies) {
    return Stream.concat(
            ofKeys.stream(),
            policies.mistakes().stream().map(text -> "policy file: " + Excerpt.line(text)))
        .toList();
  }
}
