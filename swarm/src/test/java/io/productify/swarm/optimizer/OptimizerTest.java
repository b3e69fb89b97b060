package io.productify.swarm.optimizer;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import io.productify.swarm.Made;
import io.productify.swarm.ScriptedOptimizer;
import io.productify.swarm.SimulatedSwarm;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Service;
import io.productify.swarm.labels.Labels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OptimizerTest {

  private static final Cluster THREE = new SimulatedSwarm(Made.service(3), "abc").state();

  private static Json contract(String name) throws IOException {
    return Json.parse(Files.readString(Path.of("../docs/contract", name + ".json")));
  }

  @Test
  void theRequestIsThatOfTheContract() throws IOException {
    Json example = contract("optimize-request-swarm");
    Service service =
        Service.of(
            Made.service(3)
                .with(Made.CONSTRAINTS, List.of("node.labels.pool == gpu"))
                .with(
                    "Spec/TaskTemplate/Resources/Limits",
                    Map.of("NanoCPUs", 500_000_000, "MemoryBytes", 256 << 20))
                .with(
                    "Spec/Labels",
                    Map.of(
                        "swarmctl.enable",
                        "true",
                        "swarmctl.max_replicas",
                        "8",
                        "swarmctl.service_level",
                        "99.9",
                        "traefik.http.services.shop.loadbalancer.server.port",
                        "80")));
    Map<String, Double> signals = new HashMap<>();
    example
        .texts("signals/values")
        .forEach((name, value) -> signals.put(name, Double.valueOf(value)));

    assertThat(
            new Optimizer.Question(service, THREE, signals, false, Duration.ofSeconds(15), false)
                .body(new Labels(service)))
        .isEqualTo(example);
  }

  @Test
  void aHoldIsThatOfTheContract() throws IOException {
    Service service = Service.of(Made.service(0).with("Spec/Labels/swarmctl.app", "shop@swarm"));

    try (ScriptedOptimizer optimizer = new ScriptedOptimizer()) {
      optimizer.client().recordHold(service, 0, "it was scaled to 0 by hand");
      assertThat(optimizer.sent("/events")).containsExactly(contract("event"));
    }
  }

  @Test
  void theLoadOfSeveralServicesOfTraefikIsTheirSum() {
    Service service =
        Service.of(
            Made.service(3)
                .with(
                    "Spec/Labels",
                    Map.of(
                        "traefik.http.services.admin.loadbalancer.server.port",
                        "81",
                        "traefik.http.services.shop.loadbalancer.server.port",
                        "80")));

    assertThat(Optimizer.Question.subject(service, new Labels(service)))
        .containsEntry("load", "traefik:admin@swarm,shop@swarm");
  }

  @Test
  void theLabelsOfTheLoadGoIntoTheCheck() {
    Service service =
        Service.of(
            Made.service(3)
                .with(
                    "Spec/Labels",
                    Map.of(
                        "swarmctl.load",
                        "micrometer:cart",
                        "swarmctl.load_matchers",
                        "env=prod,uri!=/health")));

    Json body =
        new Optimizer.Question(service, THREE, Map.of(), false, Duration.ofSeconds(15), false)
            .body(new Labels(service));

    assertThat(body.texts("check"))
        .containsEntry("load", "micrometer:cart")
        .containsEntry("load_matchers", "env=prod,uri!=/health");
    assertThat(body.texts("overrides")).containsOnlyKeys("pool");
  }
}
