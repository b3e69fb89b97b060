package io.productify.bench.nomad;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.process.Await;
import io.productify.e2e.stand.Client;
import io.productify.e2e.stand.Job;
import io.productify.e2e.stand.JobFile;
import io.productify.e2e.stand.NomadStand;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the fewest replicas that serve 99.9 % of the steady load while the dependency is at its
 * slowest.
 */
record LoadTests(NomadStand stand, Parts parts, Duration length) {

  private static final List<Integer> COUNTS = List.of(2, 3, 4);

  /** Tries all counts at once. The jobs have names of their own, so they leave no history. */
  Map<Server, Integer> needs() {
    Map<Job, Server> jobs = new LinkedHashMap<>();
    for (Server server : Server.values()) {
      for (int count : COUNTS) {
        JobFile file = new JobFile("staging", server.label() + count, count, Server.REPLICA, "");
        jobs.put(stand.run(file, server.job(parts, file, 1)), server);
      }
    }
    Await.until("the deployments", () -> jobs.keySet().stream().noneMatch(Job::isDeploying));
    jobs.keySet().forEach(stand::awaitAnswer);
    Instant begin = Instant.now();
    Map<Job, Client> clients = new HashMap<>();
    jobs.forEach((job, server) ->
        clients.put(
            job,
            stand.client(
                job,
                Arrivals.poisson(
                    begin, begin.plus(length), any -> MixedRequests.PER_WORKER * server.workers()),
                MixedRequests.PATIENCE,
                MixedRequests.queries(server, () -> MixedRequests.SLOWEST))));
    Map<Server, Integer> needs = new EnumMap<>(Server.class);
    jobs.forEach((job, server) -> {
      Score score =
          Score.between(
              Objects.requireNonNull(clients.get(job)).allAnswers(), List.of(), begin, Instant.MAX);
      System.out.printf(
          Locale.ROOT,
          "load test: %s on %d replicas, %.3f %% good of %d%n",
          server.label(),
          job.file().count(),
          score.goodPercent(),
          score.sent());
      if (score.goodPercent() >= 99.9) {
        needs.putIfAbsent(server, job.file().count());
      }
    });
    jobs.keySet()
        .forEach(job ->
            stand
                .nomad()
                .command("job", "stop", "-detach", "-namespace=staging", job.file().name()));
    return needs;
  }
}
