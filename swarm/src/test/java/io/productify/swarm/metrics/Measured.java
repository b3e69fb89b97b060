package io.productify.swarm.metrics;

import io.productify.swarm.docker.Task;
import java.util.List;
import java.util.stream.Stream;

/** Signals for the tests of other packages. */
public final class Measured {

  private Measured() {}

  /** Returns the signals of tasks that each use one byte and some cores. */
  public static Signals of(List<Task> tasks, double cpus) {
    return new Signals(
        List.of(Exposition.NONE.next(lines(tasks, 0), 1000).next(lines(tasks, cpus), 2000)),
        List.of());
  }

  private static Stream<String> lines(List<Task> tasks, double seconds) {
    return tasks.stream()
        .map(task -> "{container_label_com_docker_swarm_task_id=\"" + task.id() + "\"} ")
        .flatMap(labels ->
            Stream.of(
                "container_memory_working_set_bytes" + labels + 1,
                "container_cpu_usage_seconds_total" + labels + seconds));
  }
}
