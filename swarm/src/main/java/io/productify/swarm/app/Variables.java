package io.productify.swarm.app;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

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

  private static String hint(String name) {
    String typed = name.substring(PREFIX.length());
    return KNOWN.stream()
        .max(Comparator.comparingLong(known -> sharedPairs(typed, known)))
        .filter(known -> 2 * sharedPairs(typed, known) >= typed.length() - 1L)
        .map(known -> "did you mean " + known + "?")
        .orElse("swarmctl watch --help lists the variables and the options");
  }

  private static long sharedPairs(String typed, String known) {
    return IntStream.range(1, typed.length())
        .filter(end -> known.indexOf(typed.substring(end - 1, end + 1), PREFIX.length()) >= 0)
        .count();
  }
}
