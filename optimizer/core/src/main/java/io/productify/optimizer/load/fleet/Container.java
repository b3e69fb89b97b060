package io.productify.optimizer.load.fleet;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The container of one name in all replicas of a workload, hour by hour. On Nomad it is a task. A
 * value that no series has is {@code NaN}.
 *
 * @param name empty on Swarm
 */
public record Container(String name, Map<Measure, double[]> hours) {

  /** A series of a container. CPU is in cores, and memory in bytes. */
  public enum Measure {
    /** The replicas that have it. */
    REPLICAS,
    /** Those of them that have started in the hour. */
    STARTS,
    /** The mean use of all replicas together. */
    CORES,
    /** The highest mean of five minutes of any replica, without its start. */
    PEAK_CORES,
    /** The highest use between two samples of any replica, with its start. */
    BURST_CORES,
    /** The highest use of any replica. */
    PEAK_BYTES,
    /** The median of the running replicas, whatever their template says; so are the next three. */
    CPU_REQUEST,
    CPU_LIMIT,
    MEMORY_REQUEST,
    MEMORY_LIMIT,
    /** Above 0 if one was killed for lack of memory. */
    KILLED,
    /** The size up to which the heap of its JVM may grow. */
    HEAP_BYTES,
    /** Above 0 if it runs Go, Python, Ruby or PHP, which do not size a heap by the limit. */
    PLAIN_RUNTIME,
    /** Above 0 if it runs Node.js. */
    EVENT_LOOP,
    /** Above 0 if it is a sidecar among the init containers of a pod. */
    INIT
  }

  public double at(Measure measure, int hour) {
    double[] values = hours.get(measure);
    return values == null || hour < 0 || hour >= values.length ? Double.NaN : values[hour];
  }

  /** Returns the value of the newest hour. */
  public double now(Measure measure) {
    double[] values = hours.get(measure);
    return values == null ? Double.NaN : values[values.length - 1];
  }

  public DoubleStream known(Measure measure) {
    return Arrays.stream(hours.getOrDefault(measure, new double[0])).filter(Double::isFinite);
  }

  /** Tells whether its history has a start. In its first hour, every series is new. */
  public boolean hasStarted() {
    double[] replicas = hours.getOrDefault(Measure.REPLICAS, new double[0]);
    return IntStream.range(1, replicas.length)
        .anyMatch(hour -> replicas[hour - 1] > 0 && at(Measure.STARTS, hour) > 0);
  }

  public double highest(Measure measure) {
    return known(measure).max().orElse(Double.NaN);
  }
}
