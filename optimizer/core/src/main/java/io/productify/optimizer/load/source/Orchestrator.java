package io.productify.optimizer.load.source;

import java.util.Arrays;
import java.util.Locale;

/** The system that runs the replicas of a workload, and so names the series of their CPU. */
public enum Orchestrator {
  NOMAD,
  SWARM,
  KUBERNETES;

  /** Returns that of a check: {@code swarmctl} and the controller name theirs as its source. */
  public static Orchestrator ofSource(String source) {
    return Arrays.stream(values())
        .filter(each -> each.label().equals(source))
        .findAny()
        .orElse(NOMAD);
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the unit of CPU. Nomad counts in cycles, and a GHz stands for a core there. */
  public String cpuUnit() {
    return this == NOMAD ? "GHz" : "cores";
  }
}
