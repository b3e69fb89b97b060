package io.productify.optimizer.load.source;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;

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

  /** Returns the spelling of a key of a policy. */
  public String key(String key) {
    return switch (this) {
      case NOMAD -> key;
      case SWARM -> "swarmctl." + key;
      case KUBERNETES ->
          Map.of(
                  "load",
                  "load.name",
                  "load_matchers",
                  "load.matchers",
                  "max_cpu_utilization",
                  "load.maxCpuUtilization")
              .getOrDefault(key, "load.parameters." + key);
    };
  }

  /** Returns a key of a policy with a number. A label of Swarm is always text. */
  public String number(String key, String value) {
    return switch (this) {
      case NOMAD -> key + " = " + value;
      case SWARM -> key(key) + ": \"" + value + '"';
      case KUBERNETES -> key(key) + ": " + value;
    };
  }
}
