package io.productify.e2e.stand;

import com.fasterxml.jackson.databind.JsonNode;
import io.productify.e2e.parts.AutoscalerAgent;
import io.productify.e2e.parts.AutoscalerAgent.Additions;
import io.productify.e2e.parts.AutoscalerAgent.Addresses;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Nomad, Traefik, Prometheus, the optimizer, and the agent with the plugin and the shipped
 * configuration. All of them listen on the loopback interface, and end with the scene.
 */
public final class NomadStand {
  public static final String TOKEN = "stand-token";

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
    this(scene, step, settings, new Setup(scraped, Optional.empty()));
  }

  /**
   * Starts a stand around a secured cluster. Prometheus scrapes only its services whose names end
   * in {@code -metrics}.
   */
  public static NomadStand on(SecuredNomad cluster, Duration step, Map<String, String> settings) {
    return new NomadStand(
        cluster.api().scene(), step, settings, new Setup(Map.of(), Optional.of(cluster)));
  }

  private record Setup(Map<String, Integer> ports, Optional<SecuredNomad> secured) {}

  private NomadStand(Scene scene, Duration step, Map<String, String> settings, Setup setup) {
    this.scene = scene;
    this.nomad = setup.secured.map(SecuredNomad::api).orElseGet(() -> NomadAgent.start(scene));
    this.traefik =
        Traefik.start(
            scene, nomad, setup.secured.map(SecuredNomad::traefiksFlags).orElse(List.of()));
    this.prometheus = PrometheusServer.discovering(scene, "prometheus", step);
    setup.secured.map(SecuredNomad::scrapeJob).ifPresent(prometheus::addJob);
    Map<String, String> optimizerSettings = new TreeMap<>(settings);
    optimizerSettings.put("OPTIMIZER_PROMETHEUS_URL", prometheus.address());
    optimizerSettings.put("OPTIMIZER_SCRAPE_INTERVAL_SECONDS", Long.toString(step.toSeconds()));
    this.optimizer = OptimizerService.start(scene, TOKEN, optimizerSettings);
    List<Map<String, String>> targets = fixedTargets(setup.ports);
    if (setup.secured.isEmpty()) {
      targets.add(ofNomad());
    }
    this.discovery =
        scene.own(
            new Discovery(nomad, prometheus, targets, setup.secured.isPresent() ? "-metrics" : ""));
    Addresses to = new Addresses(nomad.address(), prometheus.address(), optimizer.address(), TOKEN);
    scene.emptyDirectory("agent/policies");
    // By default the agent reads only the policies of the default namespace.
    Additions everywhere =
        new Additions(
            "",
            setup
                .secured
                .map(SecuredNomad::agentsVariables)
                .orElse(Map.of("NOMAD_NAMESPACE", "*")));
    this.agent = AutoscalerAgent.start(scene, to, List.of(), everywhere);
  }

  private Map<String, String> ofNomad() {
    Map<String, String> ofNomad = new TreeMap<>(Discovery.target("nomad", nomad.port()));
    ofNomad.putAll(Map.of("__metrics_path__", "/v1/metrics", "__param_format", "prometheus"));
    return ofNomad;
  }

  private List<Map<String, String>> fixedTargets(Map<String, Integer> ports) {
    List<Map<String, String>> targets =
        new ArrayList<>(
            List.of(
                Discovery.target("optimizer", optimizer.port()),
                Discovery.target("traefik", traefik.metricsPort())));
    ports.forEach((job, port) -> targets.add(Discovery.target(job, port)));
    return targets;
  }

  public NomadAgent nomad() {
    return nomad;
  }

  public PrometheusServer prometheus() {
    return prometheus;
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
  public Job run(JobFile file, String text, String... flags) {
    Path written =
        scene.write(
            "jobs/%s/%s.nomad.hcl".formatted(file.namespace(), file.name()), withDeadline(text));
    List<String> command = new ArrayList<>(List.of("job", "run", "-detach"));
    command.addAll(List.of(flags));
    command.add(written.toString());
    nomad.command(command.toArray(String[]::new));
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

  /** Returns the address at which Traefik takes the requests of a job. */
  String addressOf(Job job) {
    return traefik.addressOf(job.file());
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

  /**
   * Starts such a client that may retry. The answer to a request is that of its last attempt. Each
   * request has the next query, such as {@code ?a=1}.
   */
  public Client client(
      Job job, Iterator<Instant> arrivals, Client.Patience patience, Supplier<String> queries) {
    return scene.own(Client.start(traefik.addressOf(job.file()), arrivals, patience, queries));
  }

  /** Returns the rows of {@code GET /applications}. */
  public List<JsonNode> applications() {
    return askOptimizer("/applications").path("applications").valueStream().toList();
  }

  /** Reads a path of the optimizer's API. */
  public JsonNode askOptimizer(String path) {
    return optimizer.ask(path);
  }
}
