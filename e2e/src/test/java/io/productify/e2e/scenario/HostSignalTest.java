package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.nomad.ClusterNode;
import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.parts.AutoscalerAgent;
import io.productify.e2e.parts.HclText;
import io.productify.e2e.parts.LoadExporter;
import io.productify.e2e.process.Await;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Replicas that the cluster rejects become machines: by the shipped cluster policy, as it is. */
class HostSignalTest {

  /** The group that policies/files/hosts.hcl names. */
  private static final String MACHINES = "nomad-clients";

  private static final String TARGET =
      """

      target "aws-asg" {
        driver = "aws-asg"
      }
      """;

  @Test
  void rejectedAllocationsOrderAMachineAndNoReplicas() {
    Map<String, String> settings = Map.of("OPTIMIZER_SIGNALS_REJECTED", LoadExporter.REJECTED);
    try (Stage stage = new Stage("host-signal", settings)) {
      stage.cpu(3, 50);
      GroupId shop = stage.group("shop", 3);
      stage.cluster.addNodes(
          List.of(
              ClusterNode.of("client-1", ""),
              ClusterNode.of("client-2", ""),
              ClusterNode.of("client-3", "")));
      AutoscalingGroup machines = stage.scene.own(new AutoscalingGroup(MACHINES, 3));
      AutoscalerAgent agent =
          stage.agent(
              stage.prometheus,
              new AutoscalerAgent.Additions(TARGET, machines.environment()),
              stage.reactivePolicy(shop),
              hosts(stage));
      agent.awaitEvaluation(shop, 0, line -> line.from() == 3);

      Await.until("that the signal is down", () -> wanted(stage).equals("0"));
      AtomicInteger checks = new AtomicInteger();
      assertThat(
              agent
                  .log()
                  .await(
                      agent.log().mark(),
                      Await.LIMIT,
                      line -> isCheckOfHosts(line) && checks.incrementAndGet() >= 3))
          .as("three checks of the cluster policy")
          .isPresent();
      assertThat(machines.orders()).as("while no host is wanted").isEmpty();

      // Rejected comes first: however hot the replicas are, more of them would find no place.
      stage.exporter.rejected(2);
      Await.until("that the signal is up", () -> wanted(stage).equals("1"));
      stage.cpu(3, 99);
      Await.until("that a machine is requested", () -> !machines.orders().isEmpty());
      assertThat(machines.orders()).containsExactly(4);
      Await.until(
          "a shortfall of two replicas",
          () -> stage.value("pfy_host_capacity_shortfall_replicas{pool=\"default\"}").equals("2"));
      assertThat(stage.cluster.calls(shop)).as("while allocations are rejected").isEmpty();

      stage.exporter.rejected(0);
      stage.awaitCount(shop, count -> count == 6);
      assertThat(machines.orders()).as("within the cooldown").containsExactly(4);
    }
  }

  private static HclText hosts(Stage stage) {
    return HclText.read(stage.scene.parts().policies().resolve("files/hosts.hcl"))
        .setText("evaluation_interval", "1s");
  }

  private static boolean isCheckOfHosts(String line) {
    return line.contains("check=wanted") && line.contains("received policy check for evaluation");
  }

  private static String wanted(Stage stage) {
    return stage.value("pfy_host_capacity_wanted{pool=\"default\"}");
  }
}
