package io.productify.e2e.stand;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.stand.Job.Order;
import io.productify.e2e.stand.JobFile.Replica;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manual's recipes for scaling to zero and for a deploy, on a real Nomad. */
@Tag("nomad")
class NomadRecipesTest {

  private static final Duration STEP = Duration.ofSeconds(2);
  private static final Policies POLICIES = new Policies(1, 12, STEP, STEP);
  private static final Replica REPLICA = new Replica(40, STEP, Duration.ofSeconds(1), 100);
  private static final Scene SCENE = new Scene(Parts.fromSystemProperties(), "nomad-recipes");

  private static NomadStand stand;

  @BeforeAll
  static void start() {
    stand =
        new NomadStand(
            SCENE,
            STEP,
            Map.of("OPTIMIZER_TRAINING_WINDOW_MINUTES", "5", "OPTIMIZER_TREE_HISTORY_POINTS", "0"));
  }

  @AfterAll
  static void end() {
    SCENE.close();
  }

  @Test
  void aTrickleWakesOneReplicaThreeTimesAndLosesNoRequest() {
    Activator reports = Activator.start(stand, "reports", Duration.ofSeconds(10));
    // Caddy has no series yet, and that is no failure.
    stand.agent().awaitPluginAnswer("reports", 0, "fresh");

    for (int wakeUp = 0; wakeUp < 3; wakeUp++) {
      assertThat(reports.wakeUp(5)).hasSize(5).allMatch(Answer::isServed);
    }

    assertThat(reports.job().orders()).extracting(Order::to).containsOnly(0, 1);
  }

  @Test
  void aRequestThatWaitsForAnUnreachableReplicaGoesToTheNextOne() {
    Activator exports = Activator.start(stand, "exports", Duration.ofSeconds(10));
    String neverListens =
        """
        job "unreachable" {
          group "web" {
            network {
              port "http" {}
            }
            service {
              name     = "exports"
              provider = "nomad"
              port     = "http"
            }
            task "sleep" {
              driver = "raw_exec"
              config {
                command = "/bin/sleep"
                args    = ["infinity"]
              }
            }
          }
        }
        """;
    stand
        .nomad()
        .command("job", "run", "-detach", SCENE.write("unreachable.hcl", neverListens).toString());
    Await.until("its address", () -> !stand.nomad().get("/v1/service/exports").isEmpty());

    assertThat(exports.wakeUp(3)).hasSize(3).allMatch(Answer::isServed);
  }

  @Test
  void theRoomForADeployIsAddedOnceAndOutlastsThePlans() {
    String check =
        POLICIES.promise(
            "traefik:release@nomad", "learn_capacity = false", "pause_scale_up = true");
    JobFile file = JobFile.of("release", 1, REPLICA, POLICIES.of(check));
    assertThat(stand.nomad().prepareDeploy(file))
        .anyMatch(line -> line.contains("has no job release"));
    Job job = stand.run(file);
    Await.until("the first deployment", () -> !job.isDeploying());

    try (Visitors visitors = new Visitors(stand, job, 1)) {
      assertThat(stand.nomad().prepareDeploy(file, "--hold=1h"))
          .anyMatch(line -> line.endsWith("of which an update takes out 1 at a time"));
      assertThat(job.running()).isEqualTo(2);
      stand.nomad().prepareDeploy(file, "--hold=1h");
      stand
          .agent()
          .awaitEvaluation(
              new GroupId("release", "web"),
              stand.agent().log().mark(),
              line -> line.reason().contains("the rollout holds"));

      assertThat(job.count()).isEqualTo(2);
      visitors.awaitAllServed();
    }
  }
}
