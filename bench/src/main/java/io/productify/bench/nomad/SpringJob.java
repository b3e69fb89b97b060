package io.productify.bench.nomad;

import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.stand.Job;
import io.productify.e2e.stand.JobFile;
import io.productify.e2e.stand.NomadStand;
import io.productify.e2e.stand.Policies;
import java.time.Duration;

/** A job that runs the service of {@code bench/spring}, and the optimizer that scales it. */
record SpringJob(NomadStand stand, Parts parts, String name, OptimizerService optimizer) {

  /** Twice the need: three threads serve 10.3 requests/s of the mix, and 14 arrive. */
  static final int FIRST_COUNT = 4;

  /** Pace and cooldown are the defaults of the shipped agent. */
  private static final Policies POLICIES =
      new Policies(1, 16, Duration.ofSeconds(10), Duration.ofSeconds(10));

  Job runWithoutPolicy() {
    return run("");
  }

  void addPolicy() {
    String address = optimizer.address();
    String chosen =
        address.equals(stand.optimizer().address())
            ? ""
            : "optimizer_url = \"%s\"\noptimizer_token = \"%s\""
                .formatted(address, NomadStand.TOKEN);
    String limit = "concurrency_per_replica = " + Server.SPRING.workers();
    run(POLICIES.of(POLICIES.twoLines("micrometer:" + name, limit, chosen)));
  }

  private Job run(String scaling) {
    JobFile file = JobFile.of(name, FIRST_COUNT, Server.REPLICA, scaling);
    return stand.run(file, Server.SPRING.job(parts, file, 1));
  }
}
