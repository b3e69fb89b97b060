package io.productify.e2e.stand;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.stand.Job.Order;
import io.productify.e2e.stand.JobFile.Replica;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.ResourceLockTarget;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Jobs on a real Nomad, judged by the answers that their visitors get. The tests run side by side,
 * each with its own jobs. One optimizer plans for all of them, and has no setting for any.
 */
@Tag("nomad")
@ResourceLock(
    value = "prometheus",
    mode = ResourceAccessMode.READ,
    target = ResourceLockTarget.CHILDREN)
class NomadStandTest {
  private static final Duration STEP = Duration.ofSeconds(2);
  private static final Policies POLICIES = new Policies(1, 12, STEP, STEP);

  /** Its queue holds the work of four seconds, so a pause of a busy machine fails no request. */
  private static final Replica REPLICA = new Replica(40, STEP, Duration.ofSeconds(1), 100);

  private static final int QUIET = 4;

  /** Requests per second for four replicas. */
  private static final int BUSY = 38;

  private static final Scene SCENE = new Scene(Parts.fromSystemProperties(), "nomad-stand");
  private static NomadStand stand;

  @BeforeAll
  static void start() {
    // Hours of steps this short are more than a busy machine reads in time.
    Map<String, String> settings =
        Map.of(
            "OPTIMIZER_TRAINING_WINDOW_MINUTES", "5",
            "OPTIMIZER_TREE_HISTORY_POINTS", "0");
    stand = new NomadStand(SCENE, STEP, settings);
  }

  @AfterAll
  static void endAndLeaveNoProcess() {
    List<ProcessHandle> started = ProcessHandle.current().descendants().toList();
    SCENE.close();
    Await.until(
        "the end of all processes", () -> started.stream().noneMatch(ProcessHandle::isAlive));
  }

  @Nested
  class BusyStart extends BusyStartTest {
    BusyStart() {
      super(stand);
    }
  }

  private static Job run(String name, String... checks) {
    return stand.run(JobFile.of(name, 1, REPLICA, POLICIES.of(checks)));
  }

  private static void awaitReplicas(Job job, int atLeast) {
    Await.until(atLeast + " replicas", () -> job.running() >= atLeast);
  }

  private static List<JsonNode> applications(String load) {
    return stand.applications().stream()
        .filter(row -> row.at("/identity/load").asText().equals(load))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"front, traefik:front@nomad", "basket, micrometer:basket"})
  void threeLinesScaleAJobUntilItsVisitorsAreServed(String name, String load) {
    Job job = run(name, POLICIES.promise(load));
    try (Visitors visitors = new Visitors(stand, job, BUSY)) {
      awaitReplicas(job, 4);
      visitors.awaitAllServed();
    }

    assertThat(job.orders())
        .anyMatch(order -> isPlanned(order) || isCapped(order))
        .allMatch(
            order -> isPlanned(order) || isCapped(order) || order.reason().contains("holding"));
    assertThat(applications(load)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"up, 1, 38", "down, 6, 4"})
  void aPauseKeepsTheCountUntilItEnds(String direction, int count, int rate) {
    String name = "paused-" + direction;
    Function<String, JobFile> until =
        end ->
            JobFile.of(
                name,
                count,
                REPLICA,
                POLICIES.of(
                    POLICIES.promise(
                        "traefik:%s@nomad".formatted(name),
                        // Only the pause is to keep the count, and no wait for scale-down tests.
                        "learn_capacity = " + direction.equals("up"),
                        "pause_scale_%s = \"%s\"".formatted(direction, end))));
    Consumer<String> awaitPaused =
        words ->
            Await.until(
                "a change that is paused" + words,
                () ->
                    stand
                        .askOptimizer("/applications/-/" + name)
                        .toString()
                        .matches(
                            ".*(the load needs|fail|slow|as long).*Scale-%s is paused%s.*"
                                .formatted(direction, words)));
    Job job = stand.run(until.apply("2999-01-01"));
    // Requests would fail at replicas that still start, and that rightly causes a scale-up.
    Await.until("the first deployment", () -> !job.isDeploying());
    try (Visitors visitors = new Visitors(stand, job, rate)) {
      Await.until("a plan", () -> !applications("traefik:%s@nomad".formatted(name)).isEmpty());
      awaitPaused.accept(", and its end is mistyped");
      stand.optimizer().pauseAfterATypo(name, direction);
      stand.run(until.apply("2020-01-01T00:00:00Z"));
      awaitPaused.accept(" until 2998");
      assertThat(job.count()).isEqualTo(count);
      assertThat(job.orders()).isEmpty();

      stand.optimizer().order("resume", name);
      Await.until(
          "the change", () -> direction.equals("up") ? job.count() > count : job.count() < count);
      visitors.awaitAllServed();
    }
  }

  private static boolean isPlanned(Order order) {
    return order.reason().contains("plan step");
  }

  /** Three lines name no limit. The agent caps a higher count, and gives its own reason. */
  private static boolean isCapped(Order order) {
    return order.to() == POLICIES.max() && order.reason().startsWith("capped count");
  }

  /**
   * Which rule ends the overload depends on the moment of the first plan, so the simulation tests
   * the learning.
   */
  @Test
  void twoLinesScaleAnOverloadedJobUntilItsVisitorsAreServed() {
    Job job =
        stand.run(
            JobFile.of(
                "learner", 2, REPLICA, POLICIES.of(POLICIES.twoLines("traefik:learner@nomad"))));
    try (Visitors visitors = new Visitors(stand, job, 30)) {
      awaitReplicas(job, 4);
      visitors.awaitAllServed();
      // A scale-up test lasts three minutes, and the healthy window after it two more.
      Await.until(
          "the end of the scale-up test",
          () ->
              !stand
                  .askOptimizer("/applications/-/learner@nomad")
                  .path("short_reason")
                  .asText()
                  .contains("being tried"));
      Await.until(
          "a learned capacity and a measured promise",
          () -> {
            JsonNode page = stand.askOptimizer("/applications/-/learner@nomad");
            return page.at("/capacity/basis").asText().matches("limit|lower_bound|measured")
                && page.at("/summary/service_level/measured").asBoolean();
          });
    }
  }

  /** One replica gets half of its capacity for 20 s, and then twice its capacity for 25 s. */
  @Test
  @Tag("nightly")
  void clientsThatTimeOutInAnUnboundedQueueAreReportedAsTheyCountThemselves() {
    String load = "traefik:queue@nomad";
    Policies one = new Policies(1, 1, STEP, STEP);
    Replica unbounded = new Replica(100_000, STEP, Duration.ofSeconds(1), 100);
    Job job = stand.run(JobFile.of("queue", 1, unbounded, one.of(one.twoLines(load))));
    stand.awaitAnswer(job);
    Await.until(
        "a measured promise",
        () ->
            applications(load).stream()
                .anyMatch(row -> row.at("/service_level/measured").asBoolean()));
    Instant begin = Instant.now().plus(STEP.multipliedBy(5));
    Stream<Instant> arrivals =
        IntStream.range(0, 600).mapToObj(i -> begin.plusMillis(50L * i + 150L * Math.min(i, 100)));

    List<Answer> answers =
        stand
            .client(
                job, arrivals.iterator(), new Client.Patience(Duration.ofSeconds(3), 0), () -> "")
            .allAnswers();

    Await.until(
        "a plan after the last request",
        () -> reasonOf("queue@nomad").matches("(no forecast.*planned for )?0\\.000 requests/s.*"));
    double bad =
        100.0 * answers.stream().filter(answer -> !answer.isServed()).count() / answers.size();
    double reported = 100 - applications(load).get(0).at("/service_level/served").asDouble();
    SCENE.write(
        "timeouts.txt", "bad: %.2f %% at the client, %.2f %% reported%n".formatted(bad, reported));
    assertThat(bad).isGreaterThan(50);
    assertThat(reported / bad).isBetween(0.9, 1.1);
  }

  /** This Nomad has no driver for their containers, so no replica starts. */
  @ParameterizedTest
  @CsvSource({
    "traefik, cart@nomad, fallback",
    "predictive, shop, fallback",
    "scale-from-zero, reports, fresh"
  })
  void nomadTakesAShippedJobAndThePluginItsPolicy(String file, String app, String source) {
    stand.nomad().command("job", "run", "-detach", shipped(file));

    stand.agent().awaitPluginAnswer(app, 0, source);
    assertThat(stand.agent().log().lines()).noneMatch(line -> line.contains("is not a known key"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"autoscaler", "optimizer", "activator"})
  void nomadTakesTheShippedJobOfAPart(String name) {
    stand.nomad().command("job", "run", "-detach", shipped(name));

    assertThat(stand.nomad().get("/v1/jobs").findValuesAsText("ID"))
        .anyMatch(job -> job.endsWith(name));
  }

  private static String shipped(String name) {
    return SCENE.parts().policies().resolve("jobs/" + name + ".nomad.hcl").toString();
  }

  @Test
  @ResourceLock("prometheus")
  void aRestartOfPrometheusStopsNoPolicyInsideAJob() {
    // The guard makes the agent itself ask Prometheus.
    Job job = run("search", POLICIES.promise("traefik:search@nomad"), POLICIES.guard("search"));
    try (Visitors visitors = new Visitors(stand, job, QUIET)) {
      Await.until("a plan", () -> !applications("traefik:search@nomad").isEmpty());
      stand.prometheus().kill();

      try {
        visitors.awaitAllServed();
      } finally {
        stand.prometheus().restart();
      }
      stand.agent().awaitPluginAnswer("search@nomad", stand.agent().log().mark(), "fresh");

      visitors.rate(BUSY);
      awaitReplicas(job, 4);
      visitors.awaitAllServed();
    }
  }

  /** The simulation tests that such a doubt lowers no count. */
  @Test
  void replicasThatLoseTheirScrapeAreMissed() {
    Policies seven = new Policies(7, 7, STEP, STEP);
    String check = seven.promise("micrometer:ledger", "min = 7", "max = 7");
    Job job = stand.run(JobFile.of("ledger", 7, REPLICA, seven.of(check)));
    try (Visitors visitors = new Visitors(stand, job, BUSY)) {
      Await.until("a plan for seven measured replicas", () -> isPlannedAtSeven(job));
      visitors.awaitAllServed();
      stand.loseScrapes(job, 5);

      Await.until("the doubt", () -> reasonOf("ledger").contains("2 of 7 replicas are measured"));
    }
  }

  private static boolean isPlannedAtSeven(Job job) {
    return job.running() == 7
        && !job.isDeploying()
        && !applications("micrometer:ledger").isEmpty()
        && isFromAllReplicas(reasonOf("ledger"));
  }

  private static boolean isFromAllReplicas(String reason) {
    return reason.contains("requests/s") && !reason.contains("are measured");
  }

  private static String reasonOf(String name) {
    return stand.askOptimizer("/applications/-/" + name).path("reason").asText();
  }

  @Test
  void anIdleNamesakeWithLargerReplicasChangesNothingAndStaysSmall() {
    stand.nomad().command("namespace", "apply", "staging");
    Replica large = new Replica(REPLICA.queue(), STEP, REPLICA.minHealthyTime(), 4000);
    Job staging = stand.run(namesake("staging", 1, large));
    Job production = stand.run(namesake("default", 3, REPLICA));
    Await.until("both deployments", () -> !staging.isDeploying() && !production.isDeploying());
    // Traefik knows only the default namespace.
    try (Visitors visitors = new Visitors(stand, production, BUSY)) {
      awaitReplicas(production, 4);
      Await.until("plans for both", () -> applications("micrometer:billing").size() == 2);
      // It was idle before the first visitor, and may have shrunk.
      visitors.awaitAllServed();
    }

    assertThat(staging.orders()).isEmpty();
    assertThat(applications("micrometer:billing"))
        .hasSize(2)
        .filteredOn(row -> row.at("/identity/namespace").asText().equals("staging"))
        .singleElement()
        .satisfies(row -> {
          assertThat(row.at("/replicas/now").asInt()).isEqualTo(1);
          assertThat(row.at("/service_level/error_budget_left").asDouble()).isEqualTo(1);
        });
  }

  private static JobFile namesake(String namespace, int count, Replica replica) {
    String check =
        POLICIES.promise(
            "micrometer:billing",
            "namespace = \"%s\"".formatted(namespace),
            "job = \"billing\"",
            "group = \"web\"",
            "task = \"server\"");
    return new JobFile(namespace, "billing", count, replica, POLICIES.of(check));
  }

  @Test
  @Tag("nightly")
  void anOrderBeforeTheOpeningCoversItBecauseItsDeploymentBlocksTheNext() {
    // At least 70 s from now: all tests start their jobs at once, and the optimizer is new.
    Instant opening = Instant.now().plusSeconds(130).truncatedTo(ChronoUnit.MINUTES);
    Duration deployment = Duration.ofMinutes(3);
    String check =
        POLICIES.promise(
            "traefik:tickets@nomad",
            "schedule = \"%1$tR-%2$tR min 6; UTC\""
                .formatted(
                    opening.atOffset(ZoneOffset.UTC),
                    opening.atOffset(ZoneOffset.UTC).plusMinutes(10)),
            "spare_replicas = 1",
            "order_interval = \"%ds\"".formatted(deployment.toSeconds()));
    Replica slow = new Replica(REPLICA.queue(), STEP, deployment, 100);
    Job job = stand.run(JobFile.of("tickets", 1, slow, POLICIES.of(check)));
    // With the spare one, this load asks for a second replica.
    try (Visitors visitors = new Visitors(stand, job, 8)) {
      job.endDeployment();
      Await.until("the opening", () -> !visitors.since(opening).isEmpty());
      visitors.rate(BUSY);
      assertThat(visitors.awaitAnswers(opening)).isNotEmpty().allMatch(Answer::isServed);
    }

    assertThat(job.isDeploying()).as("Nomad still refuses a second order").isTrue();
    // Until Nomad has begun the deployment, the agent may repeat its order.
    assertThat(job.orders())
        .filteredOn(order -> order.to() != order.from())
        .singleElement()
        .satisfies(order -> {
          assertThat(order.time()).isBefore(opening);
          assertThat(order.to()).isGreaterThanOrEqualTo(6);
        });
  }
}
