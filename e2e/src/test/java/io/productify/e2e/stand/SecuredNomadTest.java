package io.productify.e2e.stand;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.stand.JobFile.Replica;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A day of operations on a secured cluster. An agent outside Nomad scales {@code prod} and {@code
 * staging}. The shipped jobs scale {@code edge} with their workload identities.
 */
@Tag("nomad")
@Isolated
class SecuredNomadTest {

  private static final Duration STEP = Duration.ofSeconds(2);
  private static final Policies POLICIES = new Policies(1, 6, STEP, STEP);
  private static final Replica REPLICA = new Replica(40, STEP, Duration.ofSeconds(1), 100);

  private static final String ON_EACH_NODE =
      """
      check "nodes" {
        source = "prometheus"
        query  = "vector(0)"

        strategy "productify-scaler" {
          app             = "cache"
          engine          = "node-share"
          node_percentage = 100
        }
      }
      """;

  private static final Scene SCENE = new Scene(Parts.fromSystemProperties(), "nomad-secured");
  private static SecuredNomad cluster;
  private static NomadStand stand;

  @BeforeAll
  static void start() {
    cluster = new SecuredNomad(SCENE);
    stand =
        NomadStand.on(
            cluster,
            STEP,
            Map.of("OPTIMIZER_TRAINING_WINDOW_MINUTES", "5", "OPTIMIZER_TREE_HISTORY_POINTS", "0"));
    cluster.api().command("namespace", "apply", "edge");
    new ShippedJobs(cluster, stand.prometheus().address()).run("edge");
  }

  @AfterAll
  static void end() {
    SCENE.close();
  }

  @Test
  void aCanaryWithAResetCountAndADrain() {
    Job cache = stand.run(new JobFile("edge", "cache", 1, REPLICA, POLICIES.of(ON_EACH_NODE)));
    Job shop = deploy(file("prod", "shop"));
    Job cart = deploy(file("staging", "cart"));
    List<Job> both = List.of(shop, cart);
    try (Visitors ofShop = new Visitors(stand, shop, 12);
        Visitors ofCart = new Visitors(stand, cart, 12)) {
      both.forEach(job -> awaitSettled(job, 6));
      awaitSettled(cache, 2);
      both.forEach(job -> awaitReason(job, "Keeping 6 replicas"));
      theDoctorTellsWhatEachTokenLacks();

      both.forEach(job -> deploy(job.file().with(2, "-workers=3")));
      both.forEach(job -> Await.until("a healthy canary", () -> awaitsPromotion(job)));
      theRefusalIsSaid(
          shop,
          "deployment %.8s, until it is promoted or failed"
              .formatted(shop.deployment().path("ID").asText()));
      theRefusalIsSaid(cart, "the job's deployment, until it is healthy, promoted or failed");

      both.forEach(job ->
          cluster
              .api()
              .command(
                  "job",
                  "promote",
                  "-detach",
                  "-namespace=" + job.file().namespace(),
                  job.file().name()));
      both.forEach(job -> awaitSettled(job, 6));
      drainTheSecondClient(shop);
      both.forEach(job ->
          Await.until(
              "six replicas on one node",
              () -> job.nodes().equals(Collections.nCopies(6, "client-1"))));
      awaitSettled(cache, 1);
      ofShop.awaitAllServed();
      ofCart.awaitAllServed();
    }

    assertThat(both)
        .allSatisfy(job ->
            assertThat(job.orders())
                .singleElement()
                .satisfies(order -> {
                  assertThat(List.of(order.from(), order.to())).containsExactly(2, 6);
                  // The deployment can end between the plugin's read and the order.
                  assertThat(order.reason())
                      .contains("the count fell from 6 without a scaling request")
                      .matches(text -> !text.contains("no replica") || text.contains("blocked by"));
                }));
    assertThat(stand.agent().log().lines())
        .filteredOn(line -> line.contains("the count fell without a scaling request"))
        .hasSize(2);
    assertThat(cache.orders().get(0).reason())
        .contains("node share: 100 % of 2 eligible nodes is 2");
    assertThat(
            cluster.api().get("/v1/job/cache/scale?namespace=edge").findValuesAsText("task_group"))
        .contains("edge/cache/web");
  }

  /**
   * The load needs more than the maximum, and by its ramp alone a plan would add one replica at a
   * time.
   */
  private static JobFile file(String namespace, String name) {
    return new JobFile(
        namespace,
        name,
        6,
        REPLICA,
        POLICIES.of(
            POLICIES.twoLines(
                "traefik:%s@nomad-%s".formatted(name, namespace),
                "max = 6",
                "requests_per_second_per_replica = 1",
                "max_scale_up = 1",
                "max_scale_down = 0")));
  }

  /**
   * Rollouts and drains take several replicas at once, so the running count falls as in a reset.
   */
  private static Job deploy(JobFile file) {
    return stand.run(
        file,
        file.text(SCENE.parts().standService())
            .replace(
                "update {",
                "spread {\nattribute = \"${node.unique.name}\"\n}\nmigrate {\nmax_parallel = 3\n}\nupdate {\ncanary = 1\nmax_parallel = 2"));
  }

  private static boolean awaitsPromotion(Job job) {
    JsonNode group = job.deployment().at("/TaskGroups/web");
    return group.path("DesiredCanaries").asInt() == 1 && group.path("HealthyAllocs").asInt() == 1;
  }

  private static void awaitSettled(Job job, int count) {
    Await.until(
        count + " replicas of " + job.file().name(),
        () -> job.count() == count && job.running() == count && !job.isDeploying());
  }

  private static String awaitReason(Job job, String... parts) {
    return stand
        .agent()
        .awaitEvaluation(
            new GroupId(job.file().name(), "web"),
            stand.agent().log().mark(),
            line ->
                line.meta().contains("task_group:")
                    && Stream.of(parts).allMatch(line.reason()::contains))
        .reason();
  }

  private static void theRefusalIsSaid(Job job, String blocker) {
    assertThat(awaitReason(job, "Scaling 2 → 6: blocked by " + blocker))
        .doesNotContain("starting", "to test whether", "scale-down test", "held at min");
    String alerting =
        "pfy_optimizer_refused_replicas{app=~'%s.*'} == 4".formatted(job.file().name());
    Await.until("the series of the alert", () -> hasResult(alerting));
    assertThat(job.count()).isEqualTo(2);
  }

  private static boolean hasResult(String query) {
    try {
      return Http.get(
              stand.prometheus().address()
                  + "/api/v1/query?query="
                  + URLEncoder.encode(query, StandardCharsets.UTF_8))
          .contains("\"value\"");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void drainTheSecondClient(Job job) {
    GroupId group = new GroupId(job.file().name(), "web");
    stand
        .agent()
        .awaitEvaluation(
            group, stand.agent().log().mark(), line -> line.meta().contains("rolling_out:false"));
    assertThat(job.nodes()).contains("client-2");
    int mark = stand.agent().log().mark();
    for (JsonNode node : cluster.api().get("/v1/nodes")) {
      if (node.path("Name").asText().equals("client-2")) {
        cluster
            .api()
            .command("node", "drain", "-enable", "-yes", "-detach", node.path("ID").asText());
      }
    }
    stand.agent().awaitEvaluation(group, mark, line -> line.meta().contains("rolling_out:true"));
  }

  private static void theDoctorTellsWhatEachTokenLacks() {
    stand.run(
        new JobFile(
            "prod", "typo", 1, REPLICA, POLICIES.of(POLICIES.twoLines("traefik:shop@nomad"))));
    Await.until(
        "the scrapes",
        () ->
            hasResult(
                "count(up{job='nomad'} == 1) == 3 and count(pfy_optimizer_desired_replicas) >= 2 and count(nomad_nomad_job_summary_running{namespace='edge'})"));
    Map<String, String> ofTheAgent = cluster.agentsVariables();
    // A late scrape can hide a load for a moment.
    Await.until(
        "the doctor's findings",
        () ->
            Pattern.compile(
                    "(?s)namespace edge the token lacks list-scaling-policies, read-job-scaling, read-scaling-policy, scale-job"
                        + ".*ok prod/shop/web traefik:shop@nomad-prod: [\\d.]+ requests/s; the optimizer is asked for it"
                        + ".*fault prod/typo/web [^\n]*load = \"traefik:shop@nomad-prod\""
                        + ".*namespace staging the token lacks read-job,")
                .matcher(doctor(ofTheAgent))
                .find());
    assertThat(doctor(cluster.api().variables()))
        .containsPattern("fault edge/cache/web .* the optimizer is not asked for it");
  }

  private static String doctor(Map<String, String> variables) {
    ChildProcess doctor =
        SCENE.start(
            "doctor",
            List.of(
                SCENE.parts().optimizer().toString(),
                "doctor",
                "--prometheus",
                stand.prometheus().address()),
            variables);
    assertThat(doctor.awaitExit()).as(doctor.log().tail(100)).hasValue(1);
    return doctor.log().tail(100).replaceAll(" +", " ");
  }
}
