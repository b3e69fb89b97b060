package io.productify.strategy;

import io.productify.control.Moment;
import io.productify.strategy.nomad.JobPolicy;
import io.productify.strategy.nomad.TaskGroups;
import io.productify.strategy.state.KeptChecks;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tells the optimizer of the checks that Nomad no longer has. Silence alone cannot say so, because
 * an agent that has died is silent too.
 *
 * @param report returns whether the optimizer has heard it
 */
record RemovedJobs(KeptChecks checks, TaskGroups groups, Predicate<KeptChecks.Entry> report) {

  /** The optimizer waits two minutes for a request, and the alert one more. */
  private static final Duration IDLE = Duration.ofSeconds(20);

  /** An optimizer that restarts before its next scrape must hear it again. */
  private static final Duration REPEATED = Duration.ofSeconds(150);

  /** Its floors have ended, and its capacity is too old to be trusted. */
  private static final Duration ABANDONED = Duration.ofDays(2);

  /** Blocks. It ends at the first report that fails; the next call repeats that one. */
  void look(Moment now) {
    checks.idleFor(ABANDONED, now).forEach(checks::drop);
    for (KeptChecks.Entry idle : checks.idleFor(IDLE, now)) {
      Optional<JobPolicy> policy = idle.kept().policy();
      if (policy.isPresent() && groups.isRemoved(policy.get(), now)) {
        if (checks.wasEdited(idle)) {
          checks.drop(idle);
          continue;
        }
        if (!report.test(idle)) {
          return;
        }
        if (now.since(idle.evaluated().nanos()).compareTo(REPEATED) >= 0) {
          checks.drop(idle);
        }
      }
    }
  }
}
