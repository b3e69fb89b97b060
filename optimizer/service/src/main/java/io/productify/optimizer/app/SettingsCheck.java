package io.productify.optimizer.app;

import io.productify.optimizer.adapters.nomad.NomadNodes;
import io.productify.optimizer.pipeline.SignalCollector;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.wiring.SettingsWarnings;
import io.productify.optimizer.wiring.config.Configuration;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.health.api.Wellness;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.jboss.logging.Logger;

/**
 * Names the settings that have no effect, or that Nomad refuses: in the log at the start, and as a
 * health check. It is always UP, because a restart does not help.
 */
@Wellness
@Singleton
public final class SettingsCheck implements HealthCheck {

  private static final Logger LOG = Logger.getLogger(SettingsCheck.class);

  private final List<String> ofKeys = Configuration.warnings(ConfigProvider.getConfig());
  private final Supplier<PolicyCatalog> policies;
  private final NomadNodes nomad;

  SettingsCheck(SignalCollector signals, NomadNodes nomad) {
    this.nomad = nomad;
    this.policies = signals.policies().catalog();
  }

  void log(@Observes StartupEvent started) {
    SettingsWarnings.joined(ofKeys, policies.get()).forEach(LOG::warn);
  }

  @Override
  public HealthCheckResponse call() {
    List<String> warnings = new ArrayList<>(SettingsWarnings.joined(ofKeys, policies.get()));
    nomad.warning().ifPresent(warnings::add);
    return HealthCheckResponse.named("settings")
        .up()
        .withData("warnings", warnings.size())
        .withData("messages", String.join("; ", warnings))
        .build();
  }
}
