package io.productify.e2e.sources;

import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.SampleWriter;
import io.productify.e2e.process.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The metrics of a program at one moment. A test writes them at times of its choice, so that no
 * late scrape changes a rate.
 */
record Snapshot(int port, List<MatchResult> samples) {

  static final int STEP_SECONDS = 5;

  private static final Pattern SAMPLE = Pattern.compile("(?m)^(\\w+)(\\{.*}|) ([-+.\\deE]+)$");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]+)\"");
  private static final Pattern REQUESTS =
      Pattern.compile(
          "traefik_router_requests_total.*\"web@file\"|haproxy_backend_http_responses_total|caddy_http_request_duration_seconds_count|http_server_requests_seconds_count.*\"/models\"");

  /** Reads a program once it has counted so many requests, which it does after their answers. */
  static Snapshot after(double requests, int port) {
    Await.until(
        requests + " requests counted on port " + port, () -> of(port).requests() >= requests);
    return of(port);
  }

  /** Reads the same program after further requests. */
  Snapshot afterFurther(int requests) {
    return after(requests() + requests, port);
  }

  private static Snapshot of(int port) {
    try {
      return new Snapshot(
          port,
          SAMPLE
              .matcher("up 1\n" + Http.get("http://127.0.0.1:" + port + "/metrics"))
              .results()
              .toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static double value(MatchResult sample) {
    return Double.parseDouble(sample.group(3));
  }

  private double requests() {
    return samples.stream()
        .filter(sample -> REQUESTS.matcher(sample.group()).lookingAt())
        .mapToDouble(Snapshot::value)
        .sum();
  }

  /** Writes it as the scrape of each step from one time until before another. */
  void write(PrometheusServer prometheus, long fromSecond, long toSecond)
      throws IOException, InterruptedException {
    writeRiseFrom(this, prometheus, fromSecond, toSecond);
  }

  /** Writes the scrapes of an even rise from an earlier snapshot to this one. */
  void writeRiseFrom(Snapshot earlier, PrometheusServer prometheus, long fromSecond, long toSecond)
      throws IOException, InterruptedException {
    Map<String, Double> before = new HashMap<>();
    earlier.samples.forEach(sample -> before.put(sample.group(1) + sample.group(2), value(sample)));
    SampleWriter writer = new SampleWriter(prometheus.address());
    for (MatchResult sample : samples) {
      String labels =
          LABEL
              .matcher(sample.group(2))
              .results()
              .map(label -> "," + label.group(1) + "=" + label.group(2).replace(',', ' '))
              .collect(Collectors.joining());
      SampleWriter.Series series =
          writer.series(sample.group(1), "job=demo,instance=127.0.0.1:" + port + labels);
      double first = before.getOrDefault(sample.group(1) + sample.group(2), 0.0);
      double perSecond = (value(sample) - first) / (toSecond - fromSecond);
      LongStream.range(fromSecond, toSecond)
          .filter(second -> second % STEP_SECONDS == 0)
          .forEach(second -> series.add(second, first + perSecond * (second - fromSecond)));
    }
    writer.write();
  }
}
