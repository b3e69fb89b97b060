package io.productify.swarm.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Decision;
import io.productify.client.Json;
import io.productify.swarm.Made;
import io.productify.swarm.docker.Service;
import io.productify.swarm.labels.Labels;
import io.productify.swarm.watch.Row;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CommandsTest {

  private static Watch watch(String... arguments) {
    return new CommandLine(new Main())
        .parseArgs(Main.withoutProgram(arguments))
        .subcommand()
        .commandSpec()
        .commandLine()
        .getCommand();
  }

  @Test
  void theCommandOfAStackMayNameTheProgram() {
    assertThat(watch("swarmctl", "watch", "--interval", "30").intervalSeconds).isEqualTo(30);
  }

  @Test
  void theDaemonListensOnTheGivenAddressOrElseOnAll() {
    assertThat(watch("watch", "--address", "127.0.0.1").socket()).hasToString("/127.0.0.1:8889");
    assertThat(watch("watch").socket().getAddress().isAnyLocalAddress()).isTrue();
  }

  private static Service withVariable(String name, String variable) {
    Json spec =
        Json.of(
            Map.of(
                "Name",
                name,
                "TaskTemplate",
                Map.of("ContainerSpec", Map.of("Env", List.of(variable)))));
    return new Service(name, 1, spec, spec, "", Instant.EPOCH);
  }

  @Test
  void doctorNamesAnOptimizerWithoutATimeZone() {
    List<Service> services =
        List.of(
            withVariable("shop", "PORT=80"),
            withVariable("unset", "OPTIMIZER_TIMEZONE="),
            withVariable("set", "OPTIMIZER_TIMEZONE=UTC"));

    assertThat(Finding.ofTimeZone(services))
        .extracting(Finding::line)
        .singleElement()
        .asString()
        .startsWith("hint")
        .contains("unset has none", "TIMEZONE");
  }

  private static List<Finding> doctor(Map<String, String> labels, String rules) {
    Decision decision =
        Made.decision(
            Json.of(Map.of("cost_breakdown", Map.of(), "rules", Json.parse(rules).tree())));
    return Finding.of(
        Service.of(
            Made.service(1)
                .with("Spec/Labels", labels)
                .with("Spec/Labels/swarmctl.enable", "true")),
        Optional.of(
            new Row("shop_web", 1, 1, 1, Map.of("measured", 1.0), Optional.of(decision), "")));
  }

  @Test
  void theDoctorNamesTheStatedLimits() {
    Labels labels =
        new Labels(
            Service.of(
                Made.service(1)
                    .with(
                        "Spec/Labels",
                        Map.of(
                            "swarmctl.max_cpu_utilization", "70",
                            "swarmctl.concurrency_per_replica", "8"))));

    assertThat(Finding.ofStatedLimits(labels).orElseThrow().text())
        .endsWith(": concurrency_per_replica=8, max_cpu_utilization=70");
    assertThat(Finding.ofStatedLimits(labels.without(_ -> true))).isEmpty();
  }

  @Test
  void theDoctorNamesAllThatBlocksAScaleDownAndFailsForAMissingSignal() {
    List<Finding> findings =
        doctor(
            Map.of(),
            "{scale_down_blockers:[{reason:'memory is high'},{reason:'there is no connections: no removal',missing:true}]}");

    assertThat(findings).filteredOn(finding -> finding.part().equals("removal")).hasSize(2);
    assertThat(findings)
        .filteredOn(Finding::prevents)
        .singleElement()
        .extracting(Finding::text)
        .asString()
        .endsWith("there is no connections");
  }

  @ParameterizedTest
  @CsvSource({
    "traefik.enable, true, 1",
    "traefik.swarm.lbswarm, true, 1",
    "traefik.docker.lbswarm, true, 0",
    "traefik.http.routers.shop.middlewares, 'auth, retry@file', 0",
    "traefik.http.middlewares.unused.retry.attempts, 3, 1"
  })
  void theDoctorSaysIfTraefikLosesRequestsAtAStop(String label, String value, int hints) {
    assertThat(doctor(Map.of("traefik.http.routers.shop.rule", "Path(`/`)", label, value), ""))
        .filteredOn(finding -> finding.text().contains("retry middleware"))
        .hasSize(hints);
  }

  @Test
  void theLabelThatADrainAsksForIsNoMistake() {
    Json database = Made.service(1).with("Spec/Labels", Map.of("swarmctl.movable", "true"));

    assertThat(new Labels(Service.of(database)).mistake()).isEmpty();
  }
}
