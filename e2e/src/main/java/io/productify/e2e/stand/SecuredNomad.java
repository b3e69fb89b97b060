package io.productify.e2e.stand;

import io.productify.client.Tls;
import io.productify.client.TlsFiles;
import io.productify.e2e.parts.HclText;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.Unchecked;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A server and two clients with ACLs and mutual TLS, set up with the files of {@code
 * policies/secured}. The agent has the shipped rights in the namespace {@code prod}, and lacks
 * read-job in {@code staging}.
 */
public final class SecuredNomad {

  private static final String SECURITY =
      """
      advertise {
        http = "127.0.0.1"
        rpc  = "127.0.0.1"
        serf = "127.0.0.1"
      }

      acl {
        enabled = true
      }

      tls {
        http                   = true
        rpc                    = true
        verify_server_hostname = true
        verify_https_client    = true
        ca_file                = "%1$s/nomad-agent-ca.pem"
        cert_file              = "%1$s/global-%2$s-nomad.pem"
        key_file               = "%1$s/global-%2$s-nomad-key.pem"
      }

      client {
        preferred_address_family = "ipv4"
        gc_max_allocs            = 500
      }

      plugin "raw_exec" {
        config {
          enabled = true
        }
      }

      telemetry {
        prometheus_metrics         = true
        publish_allocation_metrics = true
        publish_node_metrics       = true
        disable_hostname           = true
      }
      """;

  private final Scene scene;
  private final Map<String, Integer> ports = new TreeMap<>();
  private final NomadAgent api;

  public SecuredNomad(Scene scene) {
    this.scene = scene;
    NomadAgent offline = new NomadAgent(scene, HttpClient.newHttpClient(), Map.of());
    offline.command("tls", "ca", "create");
    List.of("-server", "-client", "-cli")
        .forEach(role -> offline.command("tls", "cert", "create", role));
    NomadProcess server = start("server-1", "-server", "-bootstrap-expect=1");
    NomadAgent anonymous = new NomadAgent(scene, client(), variablesWith(""));
    server.awaitReady(
        "was the leader",
        () ->
            anonymous.answers("/v1/status/leader")
                && !anonymous.get("/v1/status/leader").asText().isEmpty());
    this.api =
        new NomadAgent(
            scene,
            anonymous.http(),
            variablesWith(anonymous.post("/v1/acl/bootstrap", Map.of()).path("SecretID").asText()));
    for (int node = 1; node <= 2; node++) {
      api.awaitNodes(
          start(
              "client-" + node,
              "-client",
              "-servers=127.0.0.1:" + server.rpcPort(),
              "-alloc-dir=" + shortPath("allocations-" + node)),
          node);
    }
    List.of("prod", "staging").forEach(name -> api.command("namespace", "apply", name));
    scene.<AutoCloseable>own(this::stopAllJobs);
  }

  /** Outside its dev mode, a client that ends leaves its tasks running. */
  private void stopAllJobs() {
    api.get("/v1/jobs?namespace=*")
        .forEach(job ->
            api.command(
                "job",
                "stop",
                "-detach",
                "-no-shutdown-delay",
                "-namespace=" + job.path("Namespace").asText(),
                job.path("ID").asText()));
    Await.until(
        "the end of all allocations",
        () ->
            Collections.disjoint(
                List.of("pending", "running"),
                api.get("/v1/allocations?namespace=*&task_states=false")
                    .findValuesAsText("ClientStatus")));
  }

  private NomadProcess start(String name, String... flags) {
    Path file =
        scene.write(
            name + "/security.hcl", SECURITY.formatted(scene.directory(), flags[0].substring(1)));
    NomadProcess process =
        scene.own(
            new NomadProcess(
                scene,
                name,
                Stream.concat(Stream.of(flags), Stream.of("-node=" + name, "-config=" + file))
                    .toArray(String[]::new)));
    ports.put(name, process.port());
    return process;
  }

  /** The path of a task's socket may have only about a hundred characters. */
  private Path shortPath(String directory) {
    Path link = Path.of("/tmp", "nomad-%.8s".formatted(UUID.randomUUID()));
    Unchecked.io(() -> Files.createSymbolicLink(link, scene.emptyDirectory(directory)));
    scene.<AutoCloseable>own(() -> Files.delete(link));
    return link.resolve("alloc");
  }

  private HttpClient client() {
    Tls.Client own =
        new Tls.Client(scene.path("global-cli-nomad.pem"), scene.path("global-cli-nomad-key.pem"));
    return HttpClient.newBuilder()
        .sslContext(
            TlsFiles.context(
                    new Tls(Optional.of(scene.path("nomad-agent-ca.pem")), Optional.of(own)))
                .orElseThrow())
        .build();
  }

  public NomadAgent api() {
    return api;
  }

  int port(String node) {
    return Objects.requireNonNull(ports.get(node));
  }

  /** Returns a file of {@code policies/secured}, with the certificates of this cluster. */
  String shipped(String file) {
    return HclText.read(scene.parts().policies().resolve("secured").resolve(file))
        .text()
        .replace("/etc/productify/tls", scene.directory().toString());
  }

  /** Returns the variables of a program with a new token of an ACL policy. */
  Map<String, String> variablesFor(String rules) {
    String name = UUID.randomUUID().toString();
    api.post("/v1/acl/policy/" + name, Map.of("Name", name, "Rules", rules));
    return variablesWith(
        api.post("/v1/acl/token", Map.of("Type", "client", "Policies", List.of(name)))
            .path("SecretID")
            .asText());
  }

  private Map<String, String> variablesWith(String token) {
    Map<String, String> variables =
        new TreeMap<>(
            Map.of("NOMAD_TOKEN", token, "NOMAD_ADDR", "https://127.0.0.1:" + port("server-1")));
    shipped("nomad.env")
        .lines()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.split("=", 2))
        .forEach(pair -> variables.put(pair[0], pair[1]));
    return variables;
  }

  Map<String, String> agentsVariables() {
    String rules = shipped("agent.acl.hcl");
    return variablesFor(rules + rules.replace("prod", "staging").replace("\"read-job\",", ""));
  }

  List<String> traefiksFlags() {
    String rules = shipped("traefik.acl.hcl");
    Map<String, String> own = variablesFor(rules + rules.replace("prod", "staging"));
    return Stream.of(
            "namespaces=prod,staging",
            "endpoint.token=" + own.get("NOMAD_TOKEN"),
            "endpoint.tls.ca=" + own.get("NOMAD_CACERT"),
            "endpoint.tls.cert=" + own.get("NOMAD_CLIENT_CERT"),
            "endpoint.tls.key=" + own.get("NOMAD_CLIENT_KEY"))
        .map("--providers.nomad."::concat)
        .toList();
  }

  String scrapeJob() {
    String job = shipped("scrape.yml");
    for (String node : ports.keySet()) {
      job = job.replace(node + ":4646", "127.0.0.1:" + port(node));
    }
    return job;
  }
}
