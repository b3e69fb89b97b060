package io.productify.optimizer.app;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.productify.optimizer.adapters.nomad.NomadNodes;
import io.productify.optimizer.pipeline.SignalCollector;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.wiring.ReloadedFiles;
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

  void log(@Observes StartupEvent started, MeterRegistry meters) {
    Gauge.builder("pfy_policy_file_refused", () -> isPolicyFileRefused() ? 1 : 0)
        .description("whether an earlier version of the policy file is in use")
        .register(meters);
    SettingsWarnings.joined(ofKeys, policies.get()).forEach(LOG::warn);
  }

  private boolean isPolicyFileRefused() {
    return policies instanceof ReloadedFiles<?> file && file.isRefused();
  }

  /** It needs no token, and the mistakes of the policy file may name applications. */
  @Override
  public HealthCheckResponse call() {
    List<String> warnings = new ArrayList<>(ofKeys);
    if (!policies.get().mistakes().isEmpty()) {
      warnings.add("policy file: it has mistakes, which the log and optimizer doctor name");
    }
    if (isPolicyFileRefused()) {
      warnings.add("policy file: its previous version stays in use, and the log says why");
    }
    nomad.warning().ifPresent(warnings::add);
    return HealthCheckResponse.named("settings")
        .up()
        .withData("warnings", warnings.size())
        .withData("messages", String.join("; ", warnings))
        .build();
  }
}
