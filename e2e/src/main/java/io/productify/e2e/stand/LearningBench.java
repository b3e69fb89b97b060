package io.productify.e2e.stand;

import com.fasterxml.jackson.databind.JsonNode;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.stand.JobFile.Replica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Runs two jobs with a policy of two lines on a real Nomad. One gets a release that is 30 % slower,
 * the other a dependency that fails for four minutes. Prints what their clients saw, beside the
 * optimizer's own account.
 */
public final class LearningBench {

  private static final Duration STEP = Duration.ofSeconds(2);
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final Duration CALM = Duration.ofMinutes(2);
  private static final Duration OUTAGE = Duration.ofMinutes(4);
  private static final Policies POLICIES = new Policies(1, 20, STEP, STEP);
  private static final Replica REPLICA =
      new Replica(20, Duration.ofSeconds(10), Duration.ofSeconds(1), 100);
  private static final int REPLICAS = 5;
  private static final int REQUESTS_PER_SECOND = 38;

  private final NomadStand stand;
  private final Path outage;

  private LearningBench(Scene scene) {
    this.stand =
        new NomadStand(
            scene,
            STEP,
            Map.of("OPTIMIZER_TRAINING_WINDOW_MINUTES", "5", "OPTIMIZER_TREE_HISTORY_POINTS", "0"));
    this.outage = scene.path("outage");
  }

  public static void main(String[] arguments) throws IOException {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "learning-bench")) {
      new LearningBench(scene).run();
    }
  }

  private static JobFile job(String name) {
    return JobFile.of(
        name, REPLICAS, REPLICA, POLICIES.of(POLICIES.twoLines("traefik:" + name + "@nomad")));
  }

  private void run() throws IOException {
    Job released = stand.run(job("released"));
    Job dependent = stand.run(job("dependent").with(REPLICAS, "-outage=" + outage));
    Await.until(
        "both deployments", LIMIT, () -> !released.isDeploying() && !dependent.isDeploying());
    Client ofReleased = client(released);
    Client ofDependent = client(dependent);
    awaitAnswerAfter(ofReleased, Instant.now().plus(CALM));

    Instant began = Instant.now();
    int before = dependent.count();
    Files.createFile(outage);
    stand.run(released.file().with(released.count(), "-work=286ms"));
    Await.until("the start of the deployment", LIMIT, released::isDeploying);
    Await.until("the end of the deployment", LIMIT, () -> !released.isDeploying());
    Instant deployed = Instant.now();
    awaitAnswerAfter(ofReleased, began.plus(OUTAGE));
    System.out.printf(
        "dependency: %d replicas before, %d at its end%n  %s%n",
        before, dependent.count(), page(dependent).path("reason").asText());
    Files.delete(outage);
    awaitAnswerAfter(ofReleased, Instant.now().plus(CALM));

    Instant whole =
        ofReleased.answers().stream()
            .filter(answer -> !answer.isServed())
            .map(Answer::due)
            .max(Comparator.naturalOrder())
            .orElse(deployed);
    System.out.printf(
        "release: deployed in %d s, the last request failed %d s after that; learned startup time %s s%n",
        Duration.between(began, deployed).toSeconds(),
        Duration.between(deployed, whole).toSeconds(),
        page(released).path("startup_seconds"));
    print(released, ofReleased, began);
    print(dependent, ofDependent, began);
  }

  /** Requests come at random times, as those of many users do. */
  private Client client(Job job) {
    stand.awaitAnswer(job);
    Random random = new Random(1);
    return stand.client(
        job,
        Stream.iterate(
                Instant.now(),
                due -> due.plusNanos((long) (1e9 * random.nextExponential() / REQUESTS_PER_SECOND)))
            .iterator());
  }

  private static void awaitAnswerAfter(Client client, Instant time) {
    Await.until(
        "an answer after " + time,
        LIMIT,
        () -> client.answers().stream().anyMatch(answer -> answer.due().isAfter(time)));
  }

  private JsonNode page(Job job) {
    return stand.askOptimizer("/applications/-/" + job.file().name() + "@nomad");
  }

  private void print(Job job, Client client, Instant began) {
    List<Answer> answers = client.answers();
    JsonNode page = page(job);
    System.out.printf(
        Locale.ROOT,
        "%s: the client lost %.3f %%; the optimizer counted %.3f %%, %.3f %% for lack of replicas%n  %s%n",
        job.file().name(),
        100.0 * answers.stream().filter(answer -> !answer.isServed()).count() / answers.size(),
        100 - page.at("/summary/service_level/served").asDouble(),
        page.at("/summary/service_level/lost").asDouble(),
        page.path("reason").asText());
    job.orders()
        .forEach(
            order ->
                System.out.printf(
                    "  %+5d s: %d to %d%n",
                    Duration.between(began, order.time()).toSeconds(), order.from(), order.to()));
  }
}
