package io.productify.e2e.stand;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.stand.JobFile.Replica;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An operator's first week on a real Nomad, in about a quarter of an hour, with the shipped alert
 * rules. It is judged by the clients, and by the alerts that fire.
 */
@Tag("nomad")
@Tag("nightly")
class NomadWeekTest {

  private static final Duration STEP = Duration.ofSeconds(5);
  private static final Policies POLICIES = new Policies(1, 12, STEP, STEP);

  /** It refuses requests once the work of two seconds waits. */
  private static final Replica REPLICA = new Replica(20, STEP, Duration.ofSeconds(2), 100);

  /** Plans keep room for a rise for ten minutes after the last one. */
  private static final Duration AFTER_A_PEAK = Duration.ofMinutes(10).plus(Await.LIMIT);

  private static final String SHOP = "traefik:shop@nomad";
  private static final String WIKI = "traefik:wiki@nomad";
  private static final int USUAL = 14;
  private static final int PEAK = 2 * USUAL;

  /** A replica is full at 9.5 requests/s, with the time that the proxy takes. */
  private static final int LIMIT = 9;

  @AutoClose private final Scene scene = new Scene(Parts.fromSystemProperties(), "nomad-week");
  private final NomadStand stand = new NomadStand(scene, STEP, Map.of());

  private JobFile shopFile = job("shop", 3, shopCheck(""));
  private final Job shop = stand.run(shopFile);
  private final Visitors visitors = visitorsOf(shop, USUAL);

  @Test
  void noRequestIsLostAndOnlyTheTypoAndTheStoppedOptimizerRaiseAnAlert() {
    stand
        .prometheus()
        .addJob(
            "rule_files: [%s]\n"
                .formatted(
                    scene.parts().policies().resolveSibling("deploy/prometheus/alerts.yml")));
    Activator reports = Activator.start(stand, "reports", Duration.ofSeconds(30));
    CompletableFuture<List<Answer>> wakeUps =
        CompletableFuture.supplyAsync(
            () ->
                IntStream.range(0, 3)
                    .mapToObj(_ -> reports.wakeUp(5))
                    .flatMap(List::stream)
                    .toList(),
            Thread::startVirtualThread);

    List<Answer> answers = new ArrayList<>(removeAJob());
    Job wiki = stand.run(job("wiki", 1, POLICIES.twoLines(WIKI).replace("_level", "_levl")));
    Visitors authors = visitorsOf(wiki, 1);
    editThePolicy();
    riseToThePeak();
    deploy();
    correctTheTypo();
    freeze();
    answers.addAll(wakeUps.join());
    stopTheOptimizerDuringARise();

    answers.addAll(visitors.since(Instant.EPOCH));
    answers.addAll(authors.since(Instant.EPOCH));
    List<String> alerts = firedAlerts();
    long lost = answers.stream().filter(answer -> !answer.isServed()).count();
    scene.write("week.txt", "%d of %d requests lost%n%s%n".formatted(lost, answers.size(), alerts));
    assertThat(answers).filteredOn(answer -> !answer.isServed()).isEmpty();
    assertThat(alerts)
        .satisfiesExactlyInAnyOrder(
            typo -> assertThat(typo).contains("ProductifyPolicyRefused", "wiki", "service_levl"),
            stop -> assertThat(stop).contains("ProductifyOptimizerDown", "\"optimizer\""));
  }

  private static String shopCheck(String more) {
    return POLICIES.twoLines(SHOP, "requests_per_second_per_replica = " + LIMIT, more);
  }

  private static JobFile job(String name, int count, String check) {
    return JobFile.of(name, count, REPLICA, POLICIES.of(check));
  }

  private Visitors visitorsOf(Job job, int requestsPerSecond) {
    Await.until("its first deployment", () -> !job.isDeploying());
    return scene.own(new Visitors(stand, job, requestsPerSecond));
  }

  /** Returns the answers that the job has given. */
  private List<Answer> removeAJob() {
    Job blog = stand.run(job("blog", 1, POLICIES.promise("traefik:blog@nomad")));
    try (Visitors readers = visitorsOf(blog, 2)) {
      Await.until("a plan", () -> isMeasured("traefik:blog@nomad"));
      readers.awaitAllServed();
      return readers.since(Instant.EPOCH);
    } finally {
      stand.nomad().command("job", "stop", "-purge", "-detach", "blog");
    }
  }

  private boolean isMeasured(String load) {
    return stand.applications().stream()
        .filter(row -> row.at("/identity/load").asText().equals(load))
        .anyMatch(row -> row.at("/service_level/measured").asBoolean());
  }

  private void editThePolicy() {
    Await.until("two measured minutes", () -> isMeasured(SHOP) && budgetSeconds(page()) > 120);
    Await.until("no deployment", () -> !shop.isDeploying());
    JsonNode before = page();
    shopFile = job("shop", 3, shopCheck("job = \"shop\"\ngroup = \"web\"\nmax = 10"));
    update();
    Await.until("the new policy", () -> page().at("/request/max_replicas").asInt() == 10);
    assertKept(before);
  }

  private void update() {
    stand.run(shopFile, shopFile.text(scene.parts().standService()), "-preserve-counts");
  }

  /** The load doubles in about two and a half minutes. */
  private void riseToThePeak() {
    for (int next = USUAL + 1; next <= PEAK; next++) {
      visitors.rate(next);
      visitors.awaitAnswers(Instant.now());
    }
  }

  private void deploy() {
    stand.nomad().prepareDeploy(shopFile, "--hold=1m");
    String last = shop.deployment().path("ID").asText();
    shopFile = shopFile.with(3, "-busy=1ms");
    update();
    Await.until(
        "the end of the deploy",
        () -> !shop.deployment().path("ID").asText().equals(last) && !shop.isDeploying());
  }

  private void correctTheTypo() {
    Await.until("its alert", () -> firedAlerts().toString().contains("ProductifyPolicyRefused"));
    stand.run(job("wiki", 1, POLICIES.twoLines(WIKI)));
    Await.until("its first plan", () -> isMeasured(WIKI));
  }

  private void freeze() {
    stand.optimizer().order("pause", "--group=web", "--direction=down", "--comment=change freeze");
    Await.until("the pause", () -> reason().contains("Scale-down is paused"));
    int frozen = shop.count();
    visitors.rate(USUAL);
    Await.until(
        "a scale-down that is held back",
        AFTER_A_PEAK,
        () -> reason().matches(".*the load needs [1-3]\\b.*Scale-down is paused.*"));
    assertThat(shop.count()).isGreaterThanOrEqualTo(frozen);
    assertThat(stand.askOptimizer("/decisions?app=shop").toString()).contains("change freeze");

    stand.optimizer().order("resume", "shop");
    Await.until("the scale-down", AFTER_A_PEAK, () -> shop.count() * LIMIT < PEAK);
  }

  private void stopTheOptimizerDuringARise() {
    JsonNode before = page();
    stand.optimizer().process().stop();
    riseToThePeak();
    Await.until("its alert", () -> firedAlerts().toString().contains("ProductifyOptimizerDown"));
    assertThat(shop.count() * LIMIT).isGreaterThan(PEAK);

    stand.optimizer().restart();
    Await.until("the next plan", () -> isMeasured(SHOP));
    assertKept(before);
    // An application that is wrongly missed after the restart would page within this time.
    Await.until("two more minutes", () -> budgetSeconds(page()) > budgetSeconds(before) + 240);
  }

  private void assertKept(JsonNode before) {
    JsonNode now = page();
    assertThat(now.at("/summary/app")).isEqualTo(before.at("/summary/app"));
    assertThat(budgetSeconds(now)).isGreaterThanOrEqualTo(budgetSeconds(before));
    assertThat(
            now.path("startup_learned").asBoolean() || !before.path("startup_learned").asBoolean())
        .isTrue();
    assertThat(provenRate(now)).isGreaterThan(0.9 * provenRate(before));
  }

  private static double provenRate(JsonNode page) {
    return page.requiredAt("/capacity/evidence/proven_requests_per_second").asDouble();
  }

  private static double budgetSeconds(JsonNode page) {
    return page.at("/summary/service_level/covered_seconds").asDouble();
  }

  private JsonNode page() {
    return stand.askOptimizer("/applications/-/shop@nomad");
  }

  private String reason() {
    return page().path("short_reason").asText();
  }

  /** Returns the labels of each alert that has fired so far. */
  private List<String> firedAlerts() {
    String query =
        URLEncoder.encode(
            "last_over_time(ALERTS{alertstate='firing'}[1h])", StandardCharsets.UTF_8);
    return Http.json(stand.prometheus().address() + "/api/v1/query?query=" + query, "none")
        .at("/data/result")
        .valueStream()
        .map(series -> series.path("metric").toString())
        .toList();
  }
}
