package io.productify.e2e.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows what swarmctl and the optimizer advise, on a real swarm with Traefik 3.7 on port 80 and
 * 2.11 on port 81.
 */
@Tag("swarm")
class AdviceTest {

  private static final Scene SCENE = new Scene(Parts.fromSystemProperties(), "swarm-advice");
  private static final List<Integer> PORTS = List.of(80, 81);

  private static Swarm swarm;
  private static String prometheus;
  private static OptimizerService optimizer;

  @BeforeAll
  static void start() throws IOException {
    swarm = new Swarm(SCENE, 5);
    String dial = " -e TRAEFIK_SERVERSTRANSPORT_FORWARDINGTIMEOUTS_DIALTIMEOUT=1s";
    swarm.traefik("-e TRAEFIK_PROVIDERS_SWARM_REFRESHSECONDS=5" + dial);
    swarm.traefik(
        "traefik2",
        81,
        "-e TRAEFIK_PROVIDERS_DOCKER_SWARMMODE=true -e TRAEFIK_PROVIDERS_DOCKER_SWARMMODEREFRESHSECONDS=5"
            + " -e TRAEFIK_PROVIDERS_DOCKER_EXPOSEDBYDEFAULT=false -p mode=host,published=8083,target=8080"
            + dial);
    prometheus = swarm.prometheus(swarm.address(1) + ":8082", swarm.address(1) + ":8083");
    optimizer =
        swarm.optimizer(
            Map.of(
                "OPTIMIZER_PROMETHEUS_URL", prometheus, "OPTIMIZER_TRAINING_WINDOW_MINUTES", "5"));
  }

  @AfterAll
  static void end() {
    SCENE.close();
  }

  private static String swarmctl(String arguments) {
    ChildProcess command = swarm.start(optimizer, arguments);
    command.awaitExit();
    return command.log().tail(100);
  }

  private static String url(int port, String name) {
    return "http://%s:%d/%s".formatted(swarm.address(1), port, name);
  }

  /** Creates a service whose router has a middleware already. */
  private static void serve(String name, String options) {
    swarm.create(
        name,
        """
        --network web --constraint node.role==manager -e GRACEFUL=1 -l traefik.enable=true %2$s
        -l traefik.http.routers.%1$s.rule=Path(`/%1$s`) -l traefik.http.routers.%1$s.middlewares=%1$s-zip
        -l traefik.http.middlewares.%1$s-zip.compress=true -l traefik.http.services.%1$s.loadbalancer.server.port=80
        """
            .formatted(name, options));
    awaitAnswers(name);
  }

  private static void awaitAnswers(String path) {
    PORTS.forEach(
        port -> swarm.await("an answer on " + port, any -> Http.answers(url(port, path))));
  }

  /** Changes a service. A new path of its router shows when both proxies have read the change. */
  private static void update(String name, String options, String path) {
    beginUpdate(name, options, path);
    awaitAnswers(path);
  }

  private static void beginUpdate(String name, String options, String path) {
    swarm.docker(
        "service update -d %2$s --label-add traefik.http.routers.%1$s.rule=Path(`/%1$s`)||Path(`/%3$s`) %1$s"
            .formatted(name, options, path));
  }

  @ParameterizedTest
  @ValueSource(strings = {"vip", "dnsrr"})
  void withTheLabelsOfTheDoctorAScaleDownLosesNoRequest(String mode) {
    serve(
        mode,
        "--replicas 3 --stop-grace-period 5m -l traefik.docker.network=web --endpoint-mode "
            + mode);
    swarm.awaitRunning(mode, 3);
    String labels =
        swarmctl("doctor " + mode).replaceFirst("(?s).*with the labels([^\n]*).*", "$1");
    assertThat(labels).contains("=" + mode + "-zip,");

    update(mode, labels.replace(" ", " --label-add "), mode + "-advised");
    beginUpdate(mode, "--replicas 2", mode + "-scaled");

    // One request at a time, so that none is on its way to the replica while that closes its port.
    Await.until(
        "the scale-down",
        () -> {
          PORTS.forEach(
              port -> assertThatCode(() -> Http.get(url(port, mode))).doesNotThrowAnyException());
          return PORTS.stream().allMatch(port -> Http.answers(url(port, mode + "-scaled")));
        });
    assertThat(swarmctl("doctor " + mode)).doesNotContain("retry middleware");
  }

  @ParameterizedTest
  @CsvSource({
    "mixed, -l traefik.docker.network=web, traefik.swarm.network, web, write all of them with traefik.docker",
    "balanced, -l a=b, traefik.swarm.lbswarm, true, remove traefik.swarm.lbswarm"
  })
  void labelsWithWhichTraefikDropsAServiceAreNamed(
      String name, String options, String label, String value, String remedy) {
    serve(name, "--endpoint-mode dnsrr " + options);

    swarm.docker("service update -d --label-add %s=%s %s".formatted(label, value, name));
    swarm.await("Traefik 3 drops it", any -> !Http.answers(url(80, name)));

    assertThat(swarmctl("doctor " + name)).containsPattern("missing +Traefik .*" + remedy);
    update(name, "--label-rm " + label, name + "-mended");
  }

  /** The folder exists on one node only, so the additional replica uses up its attempts. */
  @Test
  void aMovableServiceWhoseAdditionalReplicaIsGivenUpGetsItsCountBack() {
    swarm.docker(2, "run -d --network none -v /run/only-here:/data -e BROKEN=1 shop");
    swarm.docker("node update --label-add fragile=true node2");
    swarm.create(
        "fragile",
        "--constraint node.labels.fragile==true --restart-max-attempts 1 --restart-delay 1s --mount type=bind,src=/run/only-here,dst=/data");
    swarm.awaitRunning("fragile", 1);
    String replica = swarm.docker("service ps -q fragile");
    swarm.docker("node update --label-add fragile=true node3");
    String label = swarmctl("drain node2").replaceFirst("(?s).*add the label (\\S+).*", "$1");
    swarm.docker("service update -d --label-add " + label + " fragile");

    assertThat(swarmctl("services")).doesNotContain("have no effect");
    ChildProcess drain = swarm.start(optimizer, "drain node2 --settle 1 --move-timeout 3600");
    swarm.await(
        "both attempts have failed",
        any ->
            swarm.docker("service ps -q -f desired-state=shutdown fragile").lines().count() >= 2);
    drain.stop();

    swarm.awaitRunning("fragile", 1);
    assertThat(swarm.docker("service ps -q -f desired-state=running fragile")).isEqualTo(replica);
  }

  @ParameterizedTest
  @CsvSource({"swarm, 80", "docker, 81"})
  void withTheLabelsOfTheOptimizersDoctorTheLoadIsPlannedFor(String provider, int port)
      throws IOException {
    String name = "by" + provider;
    serve(name, "--endpoint-mode dnsrr");
    SCENE.own(new Load(() -> List.of(url(port, name)), "", () -> 2));
    String advice = awaitAdvice("traefik:" + name + "@" + provider);

    update(
        name,
        new YAMLMapper()
                .readTree(advice.substring(advice.indexOf("deploy:")))
                .at("/deploy/labels")
                .properties()
                .stream()
                .map(label -> "--label-add " + label.getKey() + "=" + label.getValue().asText())
                .collect(Collectors.joining(" ")),
        name + "-advised");

    Await.until(
        "a plan from the load",
        () -> swarmctl("doctor " + name).contains("Prometheus has the load"));
    assertThat(swarmctl("doctor " + name)).doesNotContain("is ignored");
    assertThat(PORTS).allMatch(each -> Http.answers(url(each, name)));
  }

  /** Prometheus has the stack's job for cAdvisor, with the addresses of this swarm. */
  @Test
  void theStacksPrometheusHasTheCpuThatAServiceIsPlannedBy() throws IOException {
    YAMLMapper yaml = new YAMLMapper();
    String config =
        yaml.readTree(SCENE.parts().home().resolve("deploy/swarm/swarmctl.yml").toFile())
            .at("/services/prometheus/environment/CONFIG")
            .asText()
            .replaceAll("\\$\\{[^}]*}", "1");
    ObjectNode job =
        (ObjectNode)
            yaml.readTree(config).findParents("job_name").stream()
                .filter(one -> one.path("job_name").asText().equals("cadvisor"))
                .findAny()
                .orElseThrow();
    job.remove("dns_sd_configs");
    ArrayNode targets =
        job.put("scrape_interval", "1s").putArray("static_configs").addObject().putArray("targets");
    List.of(1, 2, 3).forEach(node -> targets.add(swarm.address(node) + ":8080"));
    OptimizerService byCpu =
        OptimizerService.start(
            SCENE.own(new Scene(SCENE.parts(), "swarm-advice-cpu")),
            Swarm.TOKEN,
            Map.of("OPTIMIZER_PROMETHEUS_URL", swarm.prometheusWith(job.toString())));
    swarm.create("reserved", "--reserve-cpu 0.05 --limit-cpu 0.5 +enable=true +load=cpu");
    swarm.create("unreserved", "+enable=true +load=cpu");

    Map.of(
            "reserved", "replicas? of 0.050 cores",
            "unreserved", "set deploy.resources.reservations.cpus")
        .forEach((service, words) ->
            Await.until(
                "the plan of " + service,
                () -> {
                  ChildProcess doctor = swarm.start(byCpu, "doctor " + service);
                  doctor.awaitExit();
                  return Pattern.compile(words).matcher(doctor.log().tail(100)).find();
                }));
    swarm.docker("service rm reserved unreserved");
  }

  /** The task lives on, so Swarm shows nothing of it. */
  @Test
  void cadvisorCountsAProcessThatIsKilledForItsMemory() {
    swarm.create("greedy", "--limit-memory 64M --constraint node.role==manager");
    swarm.awaitRunning("greedy", 1);
    String container = swarm.docker("ps -q -f name=greedy");
    awaitOomKills(0);

    swarm.docker("exec -d -e GREEDY=1 " + container + " /shop");

    awaitOomKills(1);
    assertThat(swarm.docker("ps -q -f name=greedy")).isEqualTo(container);
    swarm.docker("service rm greedy");
  }

  private static void awaitOomKills(int count) {
    Pattern series =
        Pattern.compile(
            "(?m)^container_oom_events_total\\{.*_swarm_service_name=\"greedy\".*_swarm_task_id=\"\\w+\".*} "
                + count
                + "\\b");
    Await.until(
        count + " kills",
        () -> {
          try {
            return series.matcher(Http.get(swarm.cadvisors(1))).find();
          } catch (IOException notStartedYet) {
            return false;
          }
        });
  }

  /** After a late scrape there is no rate for a moment, and then no advice. */
  private static String awaitAdvice(String load) {
    StringBuilder printed = new StringBuilder();
    Await.until(
        "the advice for " + load,
        () -> {
          ChildProcess doctor =
              SCENE.start(
                  "doctor",
                  List.of(
                      SCENE.parts().optimizer().toString(),
                      "doctor",
                      "--platform=swarm",
                      "--prometheus=" + prometheus,
                      load),
                  Map.of("OPTIMIZER_SCRAPE_INTERVAL_SECONDS", "2"));
          doctor.awaitExit();
          printed.replace(0, printed.length(), doctor.log().tail(100));
          return printed.toString().contains("deploy:");
        });
    return printed.toString();
  }
}
