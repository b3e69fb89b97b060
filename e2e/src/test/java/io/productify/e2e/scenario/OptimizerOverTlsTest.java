package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.parts.AutoscalerAgent;
import io.productify.e2e.parts.EvaluationLine;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The connection of the plugin to the optimizer stays private, also while files are renewed. */
class OptimizerOverTlsTest {

  private static final String NOT_TRUSTED =
      "optimizer's TLS certificate or protocol was not accepted";

  private static Stage stage;
  private static AutoscalerAgent agent;
  private static OwnCertificate server;
  private static OwnCertificate client;
  private static OptimizerDouble optimizer;
  private static GroupId safe;
  private static GroupId well;
  private static GroupId plain;

  @BeforeAll
  static void start() {
    stage = Stage.shared("optimizer-tls");
    server = OwnCertificate.make(stage.scene.path("server.p12"));
    client = OwnCertificate.make(stage.scene.path("client.p12"));
    optimizer = stage.scene.own(OptimizerDouble.overTls(server.trusting(client)));
    optimizer.plan(9);
    safe = stage.group("safe", 3);
    well = stage.group("well", 2);
    plain = stage.group("plain", 3);
    // The load needs fewer replicas, and the reactive guard asks for that.
    stage.exporter.load(safe, 50);
    stage.exporter.load(well, 150);
    stage.exporter.load(plain, 50);
    String task = "task  = \"server\"";
    agent =
        stage.agent(
            optimizer.askedBy(stage.policy(safe)),
            stage.policy(well),
            // An address for documentation: no machine has it.
            stage
                .policy(plain)
                .replace(
                    task,
                    task
                        + "\noptimizer_url = \"http://192.0.2.1:8080\"\noptimizer_token = \"own\""));
  }

  @AfterAll
  static void end() {
    stage.close();
  }

  @Test
  void plansAreFollowedOnceBothSidesTrustEachOtherAndNoCountFallsBefore() {
    Path ca = stage.scene.write("ca.pem", server.certificatePem());
    Path cert = stage.scene.write("client.pem", client.certificatePem());
    Path key = stage.scene.write("client.key", client.keyPem());
    awaitHeld(0, NOT_TRUSTED);
    String trusting = stage.optimizerUrl() + "\noptimizer_ca_file = \"" + ca + '"';
    awaitHeld(stage.reload(agent, trusting), "optimizer closed the connection without a response");
    assertThat(optimizer.authorizations()).isEmpty();
    assertThat(stage.cluster.calls(safe)).isEmpty();

    stage.reload(
        agent,
        "%s\noptimizer_client_cert = \"%s\"\noptimizer_client_key = \"%s\""
            .formatted(trusting, cert, key));
    stage.awaitCount(safe, count -> count == 9);

    int useless = agent.log().mark();
    stage.scene.write("ca.pem", "not a certificate");
    agent.awaitLine(useless, "\\[WARN\\].*previous certificates stay in use.*ca.pem");
    stage.scene.write("ca.pem", client.certificatePem());
    awaitHeld(useless, NOT_TRUSTED);
    assertThat(stage.cluster.desired(safe)).isEqualTo(9);

    stage.scene.write("ca.pem", server.certificatePem());
    optimizer.plan(11);
    stage.awaitCount(safe, count -> count == 11);
    assertThat(stage.cluster.calls(safe)).allMatch(call -> call.count().orElse(9) >= 9);
    agent.awaitEvaluation(well, useless, line -> line.meta().contains("source:"));
  }

  private static void awaitHeld(int mark, String failure) {
    EvaluationLine held =
        agent.awaitEvaluation(safe, mark, line -> line.reason().contains(failure + ", holding"));
    assertThat(held.to()).isEqualTo(held.from());
  }

  @Test
  void noTokenGoesToAnotherMachineOverPlainHttp() {
    String refusal = "would send the token unencrypted to another";
    assertThat(agent.awaitLine(0, refusal))
        .contains("failed to run check", "192.0.2.1", "use https");
    agent.awaitLine(agent.log().mark(), refusal);
    assertThat(stage.cluster.calls(plain)).isEmpty();
  }
}
