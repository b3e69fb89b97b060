package io.productify.e2e.stand;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.e2e.parts.AutoscalerAgent;
import io.productify.e2e.parts.AutoscalerAgent.Additions;
import io.productify.e2e.parts.AutoscalerAgent.Addresses;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Nomad, Traefik, Prometheus, the optimizer, and the agent with the plugin and the shipped
 * configuration. All of them listen on the loopback interface, and end with the scene.
 */
public final class NomadStand {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String TOKEN = "stand-token";

  private final Scene scene;
  private final NomadAgent nomad;
  private final Traefik traefik;
  private final PrometheusServer prometheus;
  private final OptimizerService optimizer;
  private final Discovery discovery;
  private final AutoscalerAgent agent;

  /**
   * Starts all parts.
   *
   * @param step time between two scrapes, in whole seconds
   * @param settings further variables of the optimizer
   */
  public NomadStand(Scene scene, Duration step, Map<String, String> settings) {
    this(scene, step, settings, Map.of());
  }

  /**
   * @param scraped further ports, by the names of their jobs
   */
  public NomadStand(
      Scene scene, Duration step, Map<String, String> settings, Map<String, Integer> scraped) {
    this.scene = scene;
    this.nomad = NomadAgent.start(scene);
    this.traefik = Traefik.start(scene, nomad);
    this.prometheus = PrometheusServer.start(scene, "prometheus", traefik.metricsPort(), step);
    Map<String, String> all = new TreeMap<>(settings);
    all.put("OPTIMIZER_PROMETHEUS_URL", prometheus.address());
    all.put("OPTIMIZER_SCRAPE_INTERVAL_SECONDS", Long.toString(step.toSeconds()));
    this.optimizer = OptimizerService.start(scene, TOKEN, all);
    this.discovery =
        scene.own(
            new Discovery(
                nomad,
                prometheus,
                Stream.concat(
                        fixedTargets().stream(),
                        scraped.entrySet().stream()
                            .map(one -> Discovery.target(one.getKey(), one.getValue())))
                    .toList()));
    Addresses to = new Addresses(nomad.address(), prometheus.address(), optimizer.address(), TOKEN);
    scene.emptyDirectory("agent/policies");
    // By default the agent reads only the policies of the default namespace.
    Additions everywhere = new Additions("", Map.of("NOMAD_NAMESPACE", "*"));
    this.agent = AutoscalerAgent.start(scene, to, List.of(), everywhere);
  }

  private List<Map<String, String>> fixedTargets() {
    Map<String, String> ofNomad = new TreeMap<>(Discovery.target("nomad", nomad.port()));
    ofNomad.putAll(Map.of("__metrics_path__", "/v1/metrics", "__param_format", "prometheus"));
    return List.of(
        ofNomad,
        Discovery.target("traefik", traefik.metricsPort()),
        Discovery.target("optimizer", optimizer.port()));
  }

  public NomadAgent nomad() {
    return nomad;
  }

  public PrometheusServer prometheus() {
    return prometheus;
  }

  /** Returns the label {@code instance} of Traefik's series. */
  public String traefikInstance() {
    return "127.0.0.1:" + traefik.metricsPort();
  }

  public OptimizerService optimizer() {
    return optimizer;
  }

  public AutoscalerAgent agent() {
    return agent;
  }

  /** Runs {@code nomad job run}, without waiting for the replicas. */
  public Job run(JobFile file) {
    return run(file, file.text(scene.parts().standService()));
  }

  /** Runs a job of another text, which has the name, the group and the task of that file. */
  public Job run(JobFile file, String text) {
    Path written =
        scene.write(
            "jobs/%s/%s.nomad.hcl".formatted(file.namespace(), file.name()), withDeadline(text));
    nomad.command("job", "run", "-detach", written.toString());
    return new Job(nomad, file);
  }

  /** Tests put the plugin's deadline out of reach; benchmarks keep its default. */
  private String withDeadline(String job) {
    String block = "strategy \"productify-scaler\" {";
    return Optional.ofNullable(System.getProperty("productify.run-deadline"))
        .filter(deadline -> !scene.isAsShipped())
        .map(deadline -> job.replace(block, block + "\nrun_deadline = \"" + deadline + "\""))
        .orElse(job);
  }

  /** Stops the scrapes of some replicas of a job, which go on serving. */
  public void loseScrapes(Job job, int replicas) {
    discovery.lose(job.file(), replicas);
  }

  /** Waits until a request through Traefik is served. */
  public void awaitAnswer(Job job) {
    String address = traefik.addressOf(job.file());
    Await.until("an answer of " + address, () -> Http.answers(address));
  }

  /** Starts a client that sends a request through Traefik at each of these times. */
  public Client client(Job job, Iterator<Instant> arrivals) {
    return scene.own(Client.start(traefik.addressOf(job.file()), arrivals));
  }

  /** Starts such a client that gives a request up after a time. */
  public Client client(Job job, Iterator<Instant> arrivals, Duration timeout) {
    return scene.own(Client.start(traefik.addressOf(job.file()), arrivals, timeout));
  }

  /** Returns the rows of {@code GET /applications}. */
  public List<JsonNode> applications() {
    List<JsonNode> rows = new ArrayList<>();
    askOptimizer("/applications").path("applications").forEach(rows::add);
    return rows;
  }

  /** Reads a path of the optimizer's API. */
  public JsonNode askOptimizer(String path) {
    try {
      return JSON.readTree(Http.get(optimizer.address() + path, TOKEN));
    } catch (IOException e) {
      throw new UncheckedIOException("the optimizer did not answer " + path, e);
    }
  }
}
