package io.productify.swarm.app;

import io.productify.control.NearestName;
import java.util.List;
import java.util.Set;

/** Finds the variables {@code SWARMCTL_*} of the environment that nothing reads. */
final class Variables {

  private static final String PREFIX = "SWARMCTL_";

  static final List<String> KNOWN =
      List.of(
          "SWARMCTL_CADVISOR",
          "SWARMCTL_DOCKER_TIMEOUT",
          "SWARMCTL_MAX_SAMPLE_AGE",
          "SWARMCTL_HOOK_SECRET_FILE",
          "SWARMCTL_JAVA_OPTS",
          "SWARMCTL_POOLS_FILE",
          "SWARMCTL_TRAEFIK");

  private Variables() {}

  /** Returns one sentence for each unknown name, with the nearest known one. */
  static List<String> warnings(Set<String> names) {
    return names.stream()
        .filter(name -> name.startsWith(PREFIX) && !KNOWN.contains(name))
        .sorted()
        .map(name -> name + " is unknown and has no effect (" + hint(name) + ")")
        .toList();
  }

  /** Returns the same for this process. */
  static List<String> warnings() {
    return warnings(System.getenv().keySet());
  }

  /** Compares the names without the prefix, which all have in common. */
  private static String hint(String name) {
    return NearestName.of(
            name.replace(PREFIX, ""),
            KNOWN.stream().map(known -> known.replace(PREFIX, "")).toList())
        .map(known -> "did you mean " + PREFIX + known + "?")
        .orElse("swarmctl watch --help lists the variables and the options");
  }
}
