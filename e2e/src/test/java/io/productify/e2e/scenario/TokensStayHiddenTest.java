package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.nomad.ScaleCall;
import io.productify.e2e.parts.AutoscalerAgent;
import io.productify.e2e.parts.EvaluationLine;
import io.productify.e2e.parts.HclText;
import io.productify.e2e.parts.Http;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tokens from everywhere, optimizers that repeat them, and every log at its loudest: no log, error,
 * meta or metric shows one, and no count is lowered for any of it.
 */
class TokensStayHiddenTest {

  private static final String IN_BLOCK = "block-token-51c7";
  private static final String IN_FILE = "file-token-77ab";
  private static final String RENEWED = "renewed-token-09f2";
  private static final String WRONG = "not-the-token-8c1f40";
  private static final String MISTAKEN = "mistaken token-e3d0";
  private static final String[] SECRETS = {
    IN_BLOCK, IN_FILE, RENEWED, WRONG, MISTAKEN, "token-e3d0"
  };

  @Test
  void inEveryLogErrorMetaAndMetricThroughAllFailures() throws IOException {
    try (Stage stage = Stage.shared("tokens")) {
      OptimizerDouble planning = stage.scene.own(new OptimizerDouble());
      OptimizerDouble refusing = stage.scene.own(new OptimizerDouble());
      OptimizerDouble hanging = stage.scene.own(new OptimizerDouble());
      planning.planThatRepeatsTheToken(5);
      refusing.refusalThatRepeatsTheToken();
      GroupId planned = stage.group("planned", 3);
      GroupId filed = stage.group("filed", 3);
      GroupId refused = stage.group("refused", 3);
      GroupId stuck = stage.group("stuck", 3);
      GroupId nobody = stage.group("nobody", 3);
      GroupId wrong = stage.group("wrong", 3);
      GroupId mistaken = stage.group("mistaken", 3);
      List<GroupId> all = List.of(planned, filed, refused, stuck, nobody, wrong, mistaken);
      all.forEach(group -> stage.exporter.load(group, 50));
      Path file = stage.scene.write("token", IN_FILE);
      String metrics = "127.0.0.1:" + FreePorts.next();
      String token = "optimizer_token";
      AutoscalerAgent agent =
          stage.agent(
              with(token, IN_BLOCK, planning.askedWithoutAToken(stage.policy(planned))),
              with(
                  token + "_file",
                  file.toString(),
                  planning.askedWithoutAToken(stage.policy(filed))),
              with(token, IN_BLOCK, refusing.askedWithoutAToken(stage.policy(refused))),
              with(
                  token,
                  IN_BLOCK,
                  hanging.askedWithoutAToken(stage.policy(stuck)).setText("run_deadline", "4.5s")),
              with(
                  token,
                  IN_BLOCK,
                  with("optimizer_url", "http://127.0.0.1:1", stage.policy(nobody))),
              with(token, WRONG, stage.policy(wrong)),
              with(token, MISTAKEN, stage.policy(mistaken)));

      EvaluationLine held =
          agent.awaitEvaluation(wrong, 0, line -> line.reason().contains("refused the token"));
      assertThat(held.meta()).contains("source:fallback");
      assertThat(held.to()).isEqualTo(held.from());
      // The agent is healthy before its plugin is, and until then ends on the signal to reload.
      int loud =
          stage.reload(
              agent,
              "%s\nlog_level = \"trace\"\nmetrics_addr = \"%s\""
                  .formatted(stage.optimizerUrl(), metrics));
      for (String sign :
          List.of(
              "understand the request \\(400 malformed_json: Bearer \\*\\*\\*\\), holding 3",
              "optimizer timed out.*, holding 3",
              "optimizer unreachable, holding 3",
              "optimizer_token must be 1 to 4096 visible ASCII characters")) {
        agent.awaitLine(loud, sign);
      }
      ScaleCall raised = stage.awaitCount(planned, count -> count == 5);
      assertThat(raised.message()).contains("Bearer ***; plan step 1 of 1 from Bearer ***");
      assertThat(raised.meta().path("engine").asText()).isEqualTo("Bearer ***");
      stage.awaitCount(filed, count -> count == 5);

      // The count may be from before the reload, and the new plugin must have read the file once.
      agent.awaitEvaluation(filed, agent.log().mark(), line -> line.to() == 5);

      int rotated = agent.log().mark();
      stage.scene.write("token", "");
      agent.awaitLine(rotated, "the previous token stays in use");
      stage.scene.write("token", RENEWED);
      Await.until(
          "the renewed token at the optimizer",
          () -> planning.authorizations().contains("Bearer " + RENEWED));
      agent.pluginJvm().destroyForcibly();
      agent.awaitLine(rotated, "the plugin's JVM ended with exit code 137");
      agent.awaitLine(agent.log().mark(), "optimizer unreachable, holding 3");

      assertThat(Http.get("http://" + metrics + "/metrics"))
          .contains("pfy_plugin_evaluations_total")
          .doesNotContain(SECRETS)
          .doesNotContain(stage.token);
      assertThat(stage.cluster.calls(wrong)).isEmpty();
      for (GroupId group : all) {
        assertThat(stage.cluster.calls(group))
            .as(group.job())
            .allMatch(call -> call.count().orElse(call.before()) >= call.before())
            .allSatisfy(call -> assertThat(call.toString()).doesNotContain(SECRETS));
      }
      stage.assertTokensStayHidden(SECRETS);
    }
  }

  private static HclText with(String key, String value, HclText policy) {
    String task = "task  = \"server\"";
    return policy.replace(task, task + "\n" + key + " = \"" + value + '"');
  }
}
