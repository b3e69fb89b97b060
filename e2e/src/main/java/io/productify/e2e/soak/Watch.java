package io.productify.e2e.soak;

import io.productify.e2e.goplugin.PluginProcess;
import io.productify.e2e.process.ProcessStatus;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** Checks the counts of all applications and the memory of the processes. */
final class Watch {
  /**
   * Seconds without a fault in which the replicas may be too few for the load: two evaluations, the
   * current plan, a cooldown, and a start.
   */
  private static final int REACTION_SECONDS = 90;

  /** Seconds for which a plan from before a fault can lower a count. */
  private static final double PLAN_IN_HAND_SECONDS = Stand.PLAN_SECONDS + 7;

  /** A heap of 300 MiB, and the memory of the JVM, its buffers and the solver. */
  private static final long MAX_OPTIMIZER_MIB = 700;

  private static final long MAX_PLUGIN_MIB = 256;

  private final Stand stand;
  private final Journal journal;
  private final Map<Application, Long> counts = new HashMap<>();

  /** The last safe count of each application. */
  private final Map<Application, Long> safe = new HashMap<>();

  /** The latest seconds in which the optimizer could plan, oldest first. */
  private final Deque<Double> seconds = new ArrayDeque<>();

  private Map<String, Long> fallbacks = Map.of();

  Watch(Stand stand) {
    this.stand = stand;
    this.journal = stand.journal;
  }

  void lookAtCounts() {
    double now = stand.workload.now();
    if (journal.allWell() || seconds.isEmpty()) {
      seconds.add(now);
    }
    if (seconds.size() > REACTION_SECONDS) {
      seconds.remove();
    }
    double inDoubtFor = journal.inDoubtFor();
    for (Application app : stand.workload.applications()) {
      long count = stand.cluster.desired(app.group());
      Long before = counts.put(app, count);
      boolean falls = before != null && count < before;
      double load = app.load(now);
      if (!falls) {
        // The load may have passed its trough in that time.
        load = seconds.stream().mapToDouble(app::load).reduce(load, Math::min);
      }
      if (count < Application.needed(load)) {
        journal.fail(
            falls ? "count lowered too far" : "count too low",
            "%s: expected at least %d for %.0f requests/s, saw %d"
                .formatted(app.name(), Application.needed(load), load, count));
      }
      lookAtDoubt(app, count, inDoubtFor);
    }
  }

  /** While the load is unknown, no count falls below the lowest one of the plans from before. */
  private void lookAtDoubt(Application app, long count, double inDoubtFor) {
    if (inDoubtFor <= PLAN_IN_HAND_SECONDS) {
      safe.merge(app, count, inDoubtFor == 0 ? (old, now) -> now : Math::min);
    } else if (count < safe.getOrDefault(app, 0L)) {
      journal.fail(
          "count lowered in doubt",
          "%s: expected the last safe count %d, saw %d"
              .formatted(app.name(), safe.get(app), count));
    }
  }

  /** The counters of a plugin that was killed are missing, and then begin anew. */
  void lookAtFallbacks() {
    Map<String, Long> counted = stand.fallbacks();
    counted.forEach((reason, count) -> {
      long before = fallbacks.getOrDefault(reason, 0L);
      journal.withoutPlan(reason, count < before ? count : count - before);
    });
    fallbacks = counted;
  }

  /** The agent's memory is reported, but has no limit: it is not part of this project. */
  void lookAtMemory() {
    note("optimizer", stand.optimizer.process().pid(), MAX_OPTIMIZER_MIB);
    note("agent", stand.agent.process().pid(), Long.MAX_VALUE);
    PluginProcess.jvm(stand.agent.plugin())
        .ifPresent(jvm -> note("plugin", jvm.pid(), MAX_PLUGIN_MIB));
  }

  private void note(String process, long pid, long most) {
    long mib = ProcessStatus.of(pid, "VmRSS").orElse(0) / 1024;
    journal.memory(process, mib);
    if (mib > most) {
      journal.fail(
          "too much memory", "%s: expected at most %d MiB, saw %d".formatted(process, most, mib));
    }
  }
}
