package io.productify.bench.programs;

import io.productify.e2e.parts.SampleWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * A service on Nomad behind Traefik, as series: four statuses, and three gauges for each replica.
 * Its load has waves of a day and of two hours, and noise. Its replicas follow that load until
 * somebody orders a count.
 */
final class WrittenService {

  static final int STEP_SECONDS = 15;

  private static final int WINDOW_SECONDS = 4 * 3600 + 300;
  private static final int HISTORY_SECONDS = 3 * 86_400;

  /** Two samples in each step of the optimizer's history. */
  private static final int HISTORY_STEP_SECONDS = 150;

  /** Plans read only the present of Nomad's series. */
  private static final int NOMAD_SECONDS = 300;

  private static final double MEAN_RATE = 100;
  private static final double RATE_OF_A_REPLICA = 22;

  private final String name;
  private final SampleWriter writer;
  private final Random random;
  private final double phase;
  private final List<Status> statuses;
  private final List<List<SampleWriter.Series>> replicas = new ArrayList<>();
  private final long nomadSince;
  private long until;
  private volatile int running;
  private volatile int ordered;

  private final class Status {
    private final double share;
    private final double seconds;
    private final List<SampleWriter.Series> series;
    private double requests;

    Status(int code, double share, double seconds) {
      String labels =
          "job=traefik,instance=proxy:8080,method=GET,protocol=http,router=%1$s@nomad,service=%1$s@nomad,code=%2$d"
              .formatted(name, code);
      this.share = share;
      this.seconds = seconds;
      this.series =
          Stream.of(
                  "requests_total",
                  "request_duration_seconds_count",
                  "request_duration_seconds_sum")
              .map(metric -> writer.series("traefik_router_" + metric, labels))
              .toList();
    }

    void count(double ofAll) {
      double mean = share * ofAll;
      requests +=
          mean < 1
              ? Math.floor(mean + random.nextDouble())
              : Math.max(0, Math.rint(mean + Math.sqrt(mean) * random.nextGaussian()));
      series.get(0).add(until, requests);
      series.get(1).add(until, requests);
      series.get(2).add(until, requests * seconds);
    }
  }

  /** Adds its past up to a time to the writer. */
  WrittenService(int number, SampleWriter writer, long epochSecond) {
    this.name = "service-" + number;
    this.writer = writer;
    this.random = new Random(number);
    this.phase = number;
    this.statuses =
        List.of(
            new Status(200, 0.9398, 0.1),
            new Status(302, 0.04, 0.02),
            new Status(404, 0.02, 0.002),
            new Status(500, 0.0002, 0.1));
    this.nomadSince = epochSecond - NOMAD_SECONDS;
    this.until = epochSecond - HISTORY_SECONDS;
    while (until < epochSecond - WINDOW_SECONDS) {
      scrapeAfter(HISTORY_STEP_SECONDS);
    }
    scrapeUntil(epochSecond);
  }

  String request() {
    return """
    {"check": {"name": "load", "source": "prometheus", "load": "traefik:%1$s@nomad",
               "namespace": "default", "job": "%1$s", "group": "web"},
     "current_replicas": %2$d, "min_replicas": 2, "max_replicas": 100,
     "plan_interval_seconds": 15, "overrides": {"service_level": 99.9}}
    """
        .formatted(name, running);
  }

  boolean order(int count) {
    ordered = count;
    return count != running;
  }

  void scrapeUntil(long epochSecond) {
    while (until + STEP_SECONDS <= epochSecond) {
      scrapeAfter(STEP_SECONDS);
    }
  }

  private void scrapeAfter(int seconds) {
    until += seconds;
    double rate = MEAN_RATE * (1 + 0.4 * wave(86_400) + 0.2 * wave(7200));
    statuses.forEach(status -> status.count(rate * seconds));
    int count = ordered > 0 ? ordered : (int) Math.ceil(rate / RATE_OF_A_REPLICA);
    for (int i = 0; i < Math.max(count, running); i++) {
      List<SampleWriter.Series> gauges = replica(i);
      gauges.get(0).add(until, i < count ? 1 : SampleWriter.STALE);
      if (until >= nomadSince) {
        gauges.get(1).add(until, i < count ? 500 : SampleWriter.STALE);
        gauges.get(2).add(until, i < count ? 256 << 20 : SampleWriter.STALE);
      }
    }
    running = count;
  }

  private double wave(int seconds) {
    return Math.sin(2 * Math.PI * (double) (until % seconds) / seconds + phase);
  }

  private List<SampleWriter.Series> replica(int index) {
    if (index == replicas.size()) {
      String task =
          "job=nomad,instance=node:4646,namespace=default,exported_job=%1$s,task_group=web,task=server,alloc_id=%1$s-%2$d"
              .formatted(name, index);
      replicas.add(
          List.of(
              writer.series(
                  "traefik_service_server_up",
                  "job=traefik,instance=proxy:8080,service=%s@nomad,url=%d".formatted(name, index)),
              writer.series("nomad_client_allocs_cpu_allocated", task),
              writer.series("nomad_client_allocs_memory_allocated", task)));
    }
    return replicas.get(index);
  }
}
