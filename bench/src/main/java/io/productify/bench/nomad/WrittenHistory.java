package io.productify.bench.nomad;

import io.productify.e2e.parts.SampleWriter;
import io.productify.e2e.stand.NomadStand;
import io.productify.optimizer.simulation.Step;
import io.productify.optimizer.simulation.service.Traffic;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The simulated past of a job, as the series of Traefik. They end as if it had restarted. */
final class WrittenHistory {

  private final SampleWriter writer;
  private final String service;
  private final String labels;
  private final Map<String, SampleWriter.Series> series = new HashMap<>();
  private final Map<SampleWriter.Series, Double> totals = new HashMap<>();
  private int ready;

  WrittenHistory(NomadStand stand, String job) {
    this.writer = new SampleWriter(stand.prometheus().address());
    this.service = job + "@nomad";
    this.labels = "job=traefik,instance=%s,service=%s".formatted(stand.traefikInstance(), service);
  }

  /** Writes steps so that the last one ends at a time. */
  void write(List<Step> steps, Instant end) throws IOException, InterruptedException {
    long at = end.getEpochSecond() - steps.stream().mapToLong(Step::seconds).sum();
    for (Step step : steps) {
      at += step.seconds();
      Traffic.Counted counted = step.traffic().counted();
      count(
          at,
          200,
          step.seconds() * (counted.requests() - counted.failed()),
          step.seconds() * counted.seconds());
      count(at, 503, step.seconds() * counted.failed(), 0);
      replicas(at, step.ready());
    }
    replicas(at + 1, 0);
    writer.write();
  }

  private void count(long at, int code, double requests, double seconds) {
    Map.of(
            "requests_total",
            Math.rint(requests),
            "request_duration_seconds_count",
            Math.rint(requests),
            "request_duration_seconds_sum",
            seconds)
        .forEach((metric, amount) -> {
          SampleWriter.Series counter =
              series(
                  "traefik_router_" + metric,
                  "method=GET,protocol=http,router=" + service + ",code=" + code);
          double total = totals.merge(counter, amount, Double::sum);
          if (total > 0) {
            counter.add(at, total);
          }
        });
  }

  private void replicas(long at, int count) {
    for (int i = 0; i < Math.max(count, ready); i++) {
      series("traefik_service_server_up", "url=" + i).add(at, i < count ? 1 : SampleWriter.STALE);
    }
    ready = count;
  }

  private SampleWriter.Series series(String metric, String further) {
    return series.computeIfAbsent(
        metric + further, absent -> writer.series(metric, labels + "," + further));
  }
}
