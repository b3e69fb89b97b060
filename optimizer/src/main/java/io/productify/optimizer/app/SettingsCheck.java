package io.productify.optimizer.app;

import io.productify.optimizer.api.Excerpt;
import io.productify.optimizer.app.config.Configuration;
import io.productify.optimizer.app.config.OptimizerConfig;
import io.productify.optimizer.engine.policy.PolicyCatalog;
import io.productify.optimizer.planning.SignalCollector;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.health.api.Wellness;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.jboss.logging.Logger;

/**
 * Names the settings that have no effect: in the log at the start, and as a health check. It is
 * always UP, because a restart does not help.
 */
@Wellness
@Singleton
public final class SettingsCheck implements HealthCheck {

  private static final Logger LOG = Logger.getLogger(SettingsCheck.class);

  private final List<String> ofKeys = Configuration.warnings(ConfigProvider.getConfig());
  private final Supplier<PolicyCatalog> policies;

  SettingsCheck(SignalCollector signals) {
    this.policies = signals.policies().catalog();
  }

  /**
   * Returns the warnings that a service with this configuration would have.
   *
   * @throws IllegalArgumentException if the policy file is invalid
   */
  public static List<String> warnings(OptimizerConfig config) {
    return joined(
        Configuration.warnings(Configuration.keys()),
        config.policyFile().map(PolicyFile::at).map(Supplier::get).orElse(PolicyCatalog.EMPTY));
  }

  private static List<String> joined(List<String> ofKeys, PolicyCatalog policies) {
    return Stream.concat(
            ofKeys.stream(),
            policies.mistakes().stream().map(text -> "policy file: " + Excerpt.line(text)))
        .toList();
  }

  void log(@Observes StartupEvent started) {
    joined(ofKeys, policies.get()).forEach(LOG::warn);
  }

  @Override
  public HealthCheckResponse call() {
    List<String> warnings = joined(ofKeys, policies.get());
    return HealthCheckResponse.named("settings")
        .up()
        .withData("warnings", warnings.size())
        .withData("messages", String.join("; ", warnings))
        .build();
  }
}
