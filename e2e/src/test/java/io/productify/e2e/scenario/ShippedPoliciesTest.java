package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.control.Limits;
import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.nomad.ScaleCall;
import io.productify.e2e.parts.AutoscalerAgent;
import io.productify.e2e.parts.EvaluationLine;
import io.productify.e2e.parts.HclText;
import io.productify.e2e.process.Await;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** One agent with the shipped policies, each for an application of its own. */
class ShippedPoliciesTest {

  /** Late scrapes move a rate by some percent. */
  private static final String PLAN_FOR_550 =
      "(Scaling|Keeping) .* \\| 5\\d\\d requests/s now.*: \\d+ replicas, 50\\.0 requests/s each.*; plan step .* from milp.*";

  private static Stage stage;
  private static AutoscalerAgent agent;
  private static GroupId busy;
  private static GroupId quiet;
  private static GroupId watched;
  private static GroupId mailer;
  private static GroupId reports;
  private static GroupId steady;

  @BeforeAll
  static void start() {
    stage = Stage.shared("policies");
    busy = stage.group("busy", 2);
    quiet = stage.group("quiet", 2);
    watched = stage.group("watched", 2);
    mailer = stage.group("mailer", new Limits(1, 30), 2);
    reports = stage.group("reports", new Limits(0, 10), 1);
    steady = stage.group("steady", 2);
    stage.exporter.load(busy, 150);
    stage.exporter.load(quiet, 150);
    stage.exporter.load(watched, 750);
    stage.exporter.load(mailer, 750);
    stage.exporter.load(steady, 50);
    OptimizerDouble optimizer = stage.scene.own(new OptimizerDouble());
    optimizer.plan(2);
    agent =
        stage.agent(
            // The guard reckons with 100 requests/s a replica, so the plan's count is the higher
            // one.
            stage.policy(busy).set("cache_size", "3\nrequests_per_second_per_replica = 50"),
            stage.policy(quiet),
            stage.policy("observe.hcl", "shop", watched).replace("[1m]", "[4s]"),
            workerQueue(),
            stage.policyFromZero(reports),
            optimizer.askedBy(stage.policy(steady)));
  }

  /** The load exporter knows the group "web" with the task "server". */
  private static HclText workerQueue() {
    return stage
        .policy("worker-queue.hcl", "mailer", mailer)
        .setText("cooldown_on_scale_up", "2s")
        .replace("[1m]", "[4s]")
        .setText("group", "web")
        .setText("task", "server")
        .setText("Group", "web");
  }

  @AfterAll
  static void end() {
    stage.close();
  }

  @Test
  void aPlanRaisesTheCountAboveItsGuardAndLowersItAfterwards() {
    agent.awaitEvaluation(busy, 0, line -> line.to() <= 6 && line.meta().contains("source:fresh"));
    stage.exporter.load(busy, 550);
    // The guard asks for six replicas.
    ScaleCall up = stage.awaitCall(busy, call -> isPlanned(call) && call.count().orElse(0) >= 11);
    EvaluationLine planned =
        agent.awaitEvaluation(
            busy, 0, line -> line.to() >= 11 && line.reason().matches(PLAN_FOR_550));
    agent.awaitEvaluation(
        quiet,
        agent.log().mark(),
        line -> line.to() >= 1 && line.to() <= 4 && line.meta().contains("source:fresh"));
    stage.exporter.load(busy, 150);
    ScaleCall down =
        stage.awaitCall(
            busy,
            call ->
                isPlanned(call)
                    && call.time().isAfter(up.time())
                    && call.count().orElse(call.before()) < Math.min(11, call.before()));

    assertThat(up.count().orElseThrow()).isLessThanOrEqualTo(20);
    assertThat(planned.meta()).contains("engine:milp", "decision_id:", "app:" + busy.job());
    assertThat(down.meta().path("engine").asText()).isEqualTo("milp");
    assertThat(down.meta().path("decision_id").asText()).isNotBlank();
  }

  private static boolean isPlanned(ScaleCall call) {
    return call.message().contains("plan step");
  }

  @Test
  void aDryRunIsAnEventWithThePlannedCountAndChangesNothing() {
    // 750 requests a second are more than two replicas of 100 serve.
    ScaleCall event =
        stage.awaitCall(
            watched, call -> call.meta().path("nomad_autoscaler.dry_run.count").asInt() > 2);

    assertThat(event.count()).isEmpty();
    assertThat(event.meta().path("nomad_autoscaler.dry_run").asBoolean()).isTrue();
    assertThat(stage.cluster.calls(watched)).allMatch(call -> call.count().isEmpty());
    assertThat(stage.cluster.desired(watched)).isEqualTo(2);
  }

  @Test
  void requestsAndAQueueArePlannedAsTwoStreams() {
    EvaluationLine planned =
        agent.awaitEvaluation(mailer, 0, line -> line.meta().contains("source:fresh"));
    assertThat(planned.meta()).contains("engine:milp");
    stage.awaitCount(mailer, count -> count >= 6);
  }

  @Test
  void anIdleGroupGoesToZeroStaysThereAndComesBackForAWaitingRequest() {
    stage.awaitCount(reports, count -> count == 0);
    int idle = agent.log().mark();
    Await.until("three evaluations at zero", () -> evaluationsAtZero(idle) >= 3);
    assertThat(stage.cluster.desired(reports)).isZero();

    stage.exporter.pending(reports, 1);
    ScaleCall first = stage.awaitCount(reports, count -> count > 0);

    assertThat(first.before()).isZero();
    assertThat(first.count().orElseThrow()).isEqualTo(1L);
    assertThat(first.message()).contains("plan step");
    assertThat(first.meta().path("source").asText()).isIn("fresh", "cached");
  }

  private static long evaluationsAtZero(int mark) {
    return agent.evaluations(reports, mark).stream()
        .filter(line -> line.from() == 0 && line.to() == 0)
        .count();
  }

  @Test
  void aReloadAddsAPolicyAndKeepsThePlugin() {
    agent.awaitEvaluation(steady, 0, line -> true);
    long plugin = agent.plugin().pid();
    GroupId added = stage.group("added", 1);
    stage.exporter.load(added, 350);
    HclText policy = stage.policy(added);
    stage.scene.write("agent/policies/" + policy.name(), policy.text());
    int reloaded = agent.log().mark();
    agent.process().signal("HUP");

    stage.awaitCount(added, count -> count >= 4);
    agent.awaitEvaluation(steady, reloaded, line -> true);
    assertThat(agent.plugin().pid()).isEqualTo(plugin);
    assertThat(stage.cluster.calls(steady)).isEmpty();
  }
}
