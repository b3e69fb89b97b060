package io.productify.e2e.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Counts the processes of a service every 100 ms, without asking Docker. Closing it fails if they
 * were ever too few.
 */
final class Census implements AutoCloseable {

  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final Map<String, Integer> wanted;
  private final Map<String, Integer> fewest = new ConcurrentHashMap<>();
  private final Future<?> counting;

  private Census(Map<String, Integer> wanted) {
    this.wanted = wanted;
    this.counting = clock.scheduleWithFixedDelay(this::count, 0, 100, TimeUnit.MILLISECONDS);
  }

  /** Waits for the wanted replicas, and runs an action under a census. */
  static void during(Swarm swarm, Map<String, Integer> wanted, Runnable action) {
    wanted.forEach(swarm::awaitRunning);
    try (Census census = new Census(wanted)) {
      action.run();
      wanted.forEach(swarm::awaitRunning);
      swarm.await(
          "the additional replicas end",
          cluster ->
              wanted.keySet().stream()
                  .allMatch(name -> processes(name) <= wanted.getOrDefault(name, 0)));
      census.count();
    }
  }

  private void count() {
    List<String> running = services();
    wanted
        .keySet()
        .forEach(name -> fewest.merge(name, Collections.frequency(running, name), Math::min));
  }

  static int processes(String service) {
    return Collections.frequency(services(), service);
  }

  /** Each process of the test program has the name of its service as its argument. */
  private static List<String> services() {
    // A list that has not changed in between is that of one moment.
    Map<String, String> before;
    Map<String, String> after = byProcess();
    do {
      before = after;
      after = byProcess();
    } while (!after.equals(before));
    return List.copyOf(after.values());
  }

  private static Map<String, String> byProcess() {
    Map<String, String> names = new HashMap<>();
    for (String pid : Objects.requireNonNull(new File("/proc").list())) {
      String command = Character.isDigit(pid.charAt(0)) ? command(pid) : "";
      if (command.startsWith("/shop\0")) {
        names.put(pid, command.split("\0", -1)[1]);
      }
    }
    return names;
  }

  private static String command(String pid) {
    try {
      return Files.readString(Path.of("/proc", pid, "cmdline"));
    } catch (IOException ended) {
      return "";
    }
  }

  @Override
  public void close() {
    assertThat(counting.cancel(false)).as("it counted to the end").isTrue();
    clock.shutdown();
    assertThat(fewest).as("fewest running replicas").isEqualTo(wanted);
  }
}
