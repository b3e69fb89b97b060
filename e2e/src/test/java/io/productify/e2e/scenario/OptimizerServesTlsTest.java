package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.client.Json;
import io.productify.client.Log;
import io.productify.client.OptimizerOptions;
import io.productify.control.Plan;
import io.productify.e2e.goplugin.Action;
import io.productify.e2e.goplugin.Evaluation;
import io.productify.e2e.goplugin.PluginProcess;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The TLS of the optimizer, as its clients see it. */
class OptimizerServesTlsTest {
  private static final String TOKEN = "of-this-test";

  private static Scene scene;
  private static OptimizerService optimizer;

  /** The certificates that are in use now; each test may replace them. */
  private static OwnCertificate server;

  private static OwnCertificate client;
  private static OwnCertificate stranger;

  @BeforeAll
  static void start() {
    scene = new Scene(Parts.fromSystemProperties(), "serves-tls");
    server = OwnCertificate.make(scene.path("server.p12"));
    client = OwnCertificate.make(scene.path("client.p12"));
    stranger = OwnCertificate.make(scene.path("stranger.p12"));
    optimizer =
        OptimizerService.start(
            scene,
            TOKEN,
            Map.of(
                "OPTIMIZER_ONLY_TEST_DATA",
                "true",
                "OPTIMIZER_TLS_CERT_FILE",
                file("server.pem", server.certificatePem()),
                "OPTIMIZER_TLS_KEY_FILE",
                file("server.key", server.keyPem()),
                "OPTIMIZER_TLS_CLIENT_CA_FILE",
                file("clients.pem", client.certificatePem())));
  }

  @AfterAll
  static void end() {
    scene.close();
  }

  private static String file(String name, String text) {
    return scene.write(name, text).toString();
  }

  @Test
  void showsARenewedCertificateToNewConnectionsAndSpeaksNoPlainHttp() throws Exception {
    assertThat(ready(client.trusting(server))).isEqualTo(200);
    assertThatThrownBy(() -> Http.get(optimizer.address().replace("https", "http") + "/health"))
        .isInstanceOf(IOException.class);

    OwnCertificate old = server;
    server = OwnCertificate.make(scene.path("renewed.p12"));
    int half = optimizer.process().log().mark();
    file("server.pem", server.certificatePem());
    optimizer
        .process()
        .awaitLine(half, "previous content stays in use.*tls.key-file is not the key");
    assertThat(ready(client.trusting(old))).isEqualTo(200);

    file("server.key", server.keyPem());
    optimizer.process().awaitLine(half, "TLS shows CN=it");
    assertThat(ready(client.trusting(server))).isEqualTo(200);
    assertThatThrownBy(() -> ready(client.trusting(old))).isInstanceOf(IOException.class);
    assertThat(optimizer.process().log().lines())
        .noneMatch(line -> old.keyPem().lines().anyMatch(line::contains));
  }

  @Test
  void answersThePluginThatHasACertificateAndNobodyWithout() throws Exception {
    assertThat(ready(client.trusting(server))).isEqualTo(200);
    assertThatThrownBy(() -> ready(stranger.trusting(server))).isInstanceOf(IOException.class);

    PluginProcess nobody = plugin(Map.of());
    assertThat(ask(nobody).meta().path("source").asText()).isEqualTo("fallback");
    PluginProcess known =
        plugin(
            Map.of(
                "optimizer_client_cert", file("client.pem", client.certificatePem()),
                "optimizer_client_key", file("client.key", client.keyPem())));
    Await.until(
        "a fresh plan for the plugin with a certificate",
        () -> ask(known).meta().path("source").asText().equals("fresh"));
  }

  @Test
  void answersTheClientOfSwarmctlAndTheControllerOnlyWithItsCertificate() {
    String trusting = "--optimizer-ca-file=" + file("ca.pem", server.certificatePem());
    String cert = "--optimizer-client-cert=" + file("client.pem", client.certificatePem());
    String key = "--optimizer-client-key=" + file("client.key", client.keyPem());

    assertThat(planWith(trusting, cert, key).origin().engine()).isEqualTo("hold");
    assertThatThrownBy(() -> planWith(trusting)).hasMessageContaining("does not respond");
    assertThatThrownBy(() -> planWith(cert, key)).hasMessageContaining("TLS certificate");
  }

  private static Plan planWith(String... tls) {
    List<String> options = new ArrayList<>(List.of(tls));
    options.add("--optimizer=" + optimizer.address());
    options.add("--token-file=" + file("token", TOKEN));
    Json request =
        Json.parse(
            "{check:{name:a,source:b,app:diurnal},engine:hold,current_replicas:1,min_replicas:1,max_replicas:9}");
    return CommandLine.populateCommand(new OptimizerOptions(), options.toArray(String[]::new))
        .client(new Log(line -> {}))
        .plan(request, Duration.ofSeconds(10), true)
        .plan();
  }

  @Test
  void clientsOfAnAuthorityThatIsNoLongerTrustedAreTurnedAway() throws Exception {
    // One context for both connections: it could take up its session again.
    SSLContext known = client.trusting(server);
    assertThat(ready(known)).isEqualTo(200);

    int mark = optimizer.process().log().mark();
    OwnCertificate old = client;
    client = stranger;
    stranger = old;
    file("clients.pem", client.certificatePem());
    optimizer.process().awaitLine(mark, "TLS shows CN=it");
    assertThat(ready(client.trusting(server))).isEqualTo(200);
    assertThatThrownBy(() -> ready(known)).isInstanceOf(IOException.class);
  }

  /** Asks on a connection of its own. */
  private static int ready(SSLContext context) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(optimizer.address() + "/health/ready"))
            .timeout(Await.LIMIT)
            .build();
    HttpClient connection = HttpClient.newBuilder().sslContext(context).build();
    return connection.send(request, BodyHandlers.discarding()).statusCode();
  }

  private static PluginProcess plugin(Map<String, String> further) {
    Map<String, String> config = new HashMap<>(further);
    config.put("optimizer_ca_file", file("ca.pem", server.certificatePem()));
    return scene.startPlugin(TOKEN, config);
  }

  private static Action ask(PluginProcess plugin) {
    Evaluation evaluation =
        new Evaluation(
            "load",
            "vector(1)",
            Map.of(
                "optimizer_url", optimizer.address(),
                "metric_app_name", "diurnal",
                "min", "1",
                "max", "100",
                "cache_size", "1"),
            1);
    return plugin.run(evaluation, 4);
  }
}
