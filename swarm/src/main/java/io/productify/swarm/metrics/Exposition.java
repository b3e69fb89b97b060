package io.productify.swarm.metrics;

import io.productify.swarm.Failure;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The series of one answer of cAdvisor or Traefik, summed for each task or service.
 *
 * @param series the sums by metric and owner
 * @param readAt epoch milliseconds
 */
record Exposition(Map<Key, Sum> series, long readAt) {

  static final Exposition NONE = new Exposition(Map.of(), 0);

  /** cAdvisor looks at an idle container at least once a minute. */
  private static final long STALE_MILLIS = 120_000;

  private static final int MOST_SERIES = 100_000;

  /** The metrics that are read. */
  enum Metric {
    CPU_SECONDS("container_cpu_usage_seconds_total{", ""),
    THROTTLED_PERIODS("container_cpu_cfs_throttled_periods_total{", ""),
    MEMORY_BYTES("container_memory_working_set_bytes{", ""),
    REQUESTS("traefik_service_requests_total{", ""),
    ERRORS("traefik_service_requests_total{", "code=\"5"),
    RESPONSE_SECONDS("traefik_service_request_duration_seconds_sum{", "");

    private final String start;
    private final String part;
    private final String ownerLabel;

    Metric(String start, String part) {
      this.start = start;
      this.part = part;
      this.ownerLabel =
          start.startsWith("traefik")
              ? "service=\""
              : "container_label_com_docker_swarm_task_id=\"";
    }

    /** Returns the task or service of a line of this metric; empty for any other line. */
    private String ownerIn(String line) {
      int label = line.startsWith(start) && line.contains(part) ? line.lastIndexOf(ownerLabel) : -1;
      int from = label + ownerLabel.length();
      return label < 0 ? "" : line.substring(from, Math.max(from, line.indexOf('"', from)));
    }
  }

  record Key(Metric metric, String owner) {}

  /**
   * The sum of some series.
   *
   * @param millis time of the sample by the clock of its source
   * @param seenAt when this sample was first read, epoch milliseconds
   * @param rate growth per second since the sample before; {@code NaN} if that is unknown
   */
  record Sum(double value, double millis, long seenAt, double rate) {

    private Sum plus(Sum other) {
      return new Sum(value + other.value, millis, seenAt, rate);
    }

    /**
     * The same sample again keeps its rate: computed anew it would be 0. A counter that fell has
     * none.
     */
    private Sum after(Sum before) {
      if (millis == before.millis) {
        return seenAt - before.seenAt < STALE_MILLIS
            ? before
            : new Sum(Double.NaN, millis, before.seenAt, Double.NaN);
      }
      boolean grew = value >= before.value && millis > before.millis;
      return new Sum(
          value,
          millis,
          seenAt,
          grew ? 1000 * (value - before.value) / (millis - before.millis) : Double.NaN);
    }
  }

  /** Reads the next answer of the same source. */
  Exposition next(Stream<String> lines, long now) {
    Map<Key, Sum> sums = new HashMap<>();
    lines.forEach(
        line -> {
          for (Metric metric : Metric.values()) {
            String owner = metric.ownerIn(line);
            if (!owner.isEmpty()) {
              sums.merge(new Key(metric, owner), sample(line, now), Sum::plus);
            }
          }
          if (sums.size() > MOST_SERIES) {
            throw new Failure("it has more than " + MOST_SERIES + " series");
          }
        });
    series.forEach((key, before) -> sums.computeIfPresent(key, (same, sum) -> sum.after(before)));
    return new Exposition(sums, now);
  }

  private static Sum sample(String line, long now) {
    String[] numbers = line.substring(line.lastIndexOf('}') + 1).strip().split(" ", -1);
    try {
      double millis = numbers.length > 1 ? Double.parseDouble(numbers[1]) : (double) now;
      return new Sum(Double.parseDouble(numbers[0]), millis, now, Double.NaN);
    } catch (NumberFormatException e) {
      return new Sum(Double.NaN, (double) now, now, Double.NaN);
    }
  }
}
