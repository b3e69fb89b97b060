package io.productify.swarm.metrics;

import io.productify.client.Failure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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

  private static final int MAX_SERIES = 100_000;

  /** The series of a router replace those of its service, which count each retry as a request. */
  private static final String ROUTER = "traefik_router_";

  private static final String SERVICE = "traefik_service_";
  private static final Set<String> STREAMS = Set.of("websocket", "sse");

  /** DeadlineExceeded, Internal, Unavailable and DataLoss. */
  private static final Set<String> GRPC_ERRORS = Set.of("4", "13", "14", "15");

  /** Refusals and other quick answers, which would hide slow ones. */
  private static final Set<String> WITHOUT_WORK = Set.of("401", "403", "404", "405", "429", "8");

  private static final Map<String, List<Metric>> BY_SERIES =
      Stream.of(Metric.values()).collect(Collectors.groupingBy(metric -> metric.series));

  /** The metrics that are read. */
  enum Metric {
    CPU_SECONDS("container_cpu_usage_seconds_total"),
    THROTTLED_PERIODS("container_cpu_cfs_throttled_periods_total"),
    MEMORY_BYTES("container_memory_working_set_bytes"),
    REQUESTS("traefik_service_requests_total"),
    ERRORS("traefik_service_requests_total"),
    RESPONSES("traefik_service_requests_total"),
    RESPONSE_SECONDS("traefik_service_request_duration_seconds_sum"),
    /** Only Traefik 2 has it. */
    CONNECTIONS("traefik_service_open_connections");

    private final String series;

    Metric(String series) {
      this.series = series;
    }

    /**
     * The rules are those of the optimizer's source {@code traefik}. The duration of a stream is
     * its lifetime.
     */
    private boolean counts(Sample sample) {
      String protocol = sample.label("protocol");
      String code = sample.label("code");
      return switch (this) {
        case RESPONSES, RESPONSE_SECONDS ->
            !STREAMS.contains(protocol) && !WITHOUT_WORK.contains(code);
        case ERRORS ->
            (code.length() == 3 && code.startsWith("5"))
                || (protocol.startsWith("grpc") && GRPC_ERRORS.contains(code));
        default -> true;
      };
    }

    /**
     * Returns the task or service of a sample; empty if it has none. Traefik 2 calls Swarm's
     * provider docker.
     */
    private String ownerOf(Sample sample) {
      String service = sample.label("service");
      return series.startsWith("traefik")
          ? inTraefik3(service)
          : sample.label("container_label_com_docker_swarm_task_id");
    }
  }

  /** Returns the name of a service in Traefik 3. */
  static String inTraefik3(String service) {
    return service.endsWith("@docker")
        ? service.substring(0, service.lastIndexOf('@')) + "@swarm"
        : service;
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
    Map<Key, Sum> ofRouters = new HashMap<>();
    lines.forEach(line -> {
      if (line.startsWith(ROUTER)) {
        add(SERVICE + line.substring(ROUTER.length()), now, ofRouters);
      } else {
        add(line, now, sums);
      }
      if (sums.size() + ofRouters.size() > MAX_SERIES) {
        throw new Failure("it has more than " + MAX_SERIES + " series");
      }
    });
    sums.putAll(ofRouters);
    series.forEach((key, before) -> sums.computeIfPresent(key, (same, sum) -> sum.after(before)));
    return new Exposition(sums, now);
  }

  private static void add(String line, long now, Map<Key, Sum> sums) {
    int brace = Math.max(0, line.indexOf('{'));
    List<Metric> metrics = BY_SERIES.getOrDefault(line.substring(0, brace), List.of());
    Optional<Sample> parsed = metrics.isEmpty() ? Optional.empty() : Sample.parse(line, brace, now);
    for (Metric metric : metrics) {
      parsed
          .filter(sample -> !metric.ownerOf(sample).isEmpty())
          .ifPresent(sample ->
              sums.merge(
                  new Key(metric, metric.ownerOf(sample)),
                  new Sum(
                      metric.counts(sample) ? sample.value() : 0, sample.millis(), now, Double.NaN),
                  Sum::plus));
    }
  }
}
