package io.productify.e2e.bench;

import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongToDoubleFunction;

/**
 * Writes the series of applications with five replicas into Prometheus, by remote write: three
 * counters and four gauges of Nomad for each replica, every 15 s.
 */
final class WrittenFleet {

  static final int REPLICAS = 5;
  static final int STEP_SECONDS = 15;

  private static final double MEAN_RATE = 60;
  private static final double WAVE_SECONDS = 7200;

  /** Plans read only the present of Nomad's series. */
  private static final int NOMAD_SECONDS = 300;

  private static final Map<String, Double> GAUGES =
      Map.of(
          "cpu_allocated",
          500.0,
          "cpu_total_ticks",
          250.0,
          "memory_allocated",
          268_435_456.0,
          "memory_usage",
          1e8);

  /** The tag of a literal in Snappy whose length follows in four bytes. */
  private static final byte LITERAL = (byte) (63 << 2);

  private final HttpClient http = HttpClient.newHttpClient();
  private final URI address;
  private final long zeroEpochSecond;

  /**
   * @param zeroEpochSecond time at which the counters begin
   */
  WrittenFleet(String prometheus, long zeroEpochSecond) {
    this.address = URI.create(prometheus + "/api/v1/write");
    this.zeroEpochSecond = zeroEpochSecond;
  }

  /** Writes the samples after one time and up to another. */
  void write(Iterable<Integer> applications, long after, long until)
      throws IOException, InterruptedException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    CodedOutputStream out = CodedOutputStream.newInstance(request);
    for (int app : applications) {
      LongToDoubleFunction requests = second -> requests(app, second - zeroEpochSecond);
      for (int replica = 0; replica < REPLICAS; replica++) {
        String name = "app" + app;
        Map<String, String> own = Map.of("app", name, "instance", name + "-" + replica);
        long[] span = {after, until, (app + 3L * replica) % STEP_SECONDS};
        out.writeByteArray(1, series("pfy_total_requests", own, span, requests));
        out.writeByteArray(1, series("pfy_response_time_seconds_count", own, span, requests));
        out.writeByteArray(
            1,
            series(
                "pfy_response_time_seconds_sum", own, span, at -> requests.applyAsDouble(at) / 10));
        Map<String, String> task =
            Map.of("alloc_id", name + "-" + replica, "task_group", name, "task", "server");
        span[0] = Math.max(after, until - NOMAD_SECONDS);
        for (Map.Entry<String, Double> gauge : GAUGES.entrySet()) {
          out.writeByteArray(
              1,
              series("nomad_client_allocs_" + gauge.getKey(), task, span, at -> gauge.getValue()));
        }
      }
    }
    out.flush();
    send(request.toByteArray());
  }

  /** The integral of a wave, with a quick ripple. */
  private static double requests(int app, long second) {
    double wave =
        WAVE_SECONDS / (2 * Math.PI) * Math.sin(2 * Math.PI * second / WAVE_SECONDS + app);
    return Math.rint(
        MEAN_RATE * (WAVE_SECONDS + second + 0.3 * wave + Math.sin(second * 0.37 + app) / 2));
  }

  /**
   * @param span the time after which the samples begin, that of the last one, and their phase
   */
  private static byte[] series(
      String metric, Map<String, String> labels, long[] span, LongToDoubleFunction value)
      throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    CodedOutputStream out = CodedOutputStream.newInstance(bytes, 256);
    Map<String, String> sorted = new TreeMap<>(labels);
    sorted.put("__name__", metric);
    for (Map.Entry<String, String> label : sorted.entrySet()) {
      out.writeTag(1, 2);
      out.writeUInt32NoTag(
          CodedOutputStream.computeStringSize(1, label.getKey())
              + CodedOutputStream.computeStringSize(2, label.getValue()));
      out.writeString(1, label.getKey());
      out.writeString(2, label.getValue());
    }
    long first = span[0] + 1 + Math.floorMod(span[2] - span[0] - 1, STEP_SECONDS);
    for (long at = first; at <= span[1]; at += STEP_SECONDS) {
      out.writeTag(2, 2);
      out.writeUInt32NoTag(
          CodedOutputStream.computeDoubleSize(1, 0)
              + CodedOutputStream.computeInt64Size(2, 1000 * at));
      out.writeDouble(1, value.applyAsDouble(at));
      out.writeInt64(2, 1000 * at);
    }
    out.flush();
    return bytes.toByteArray();
  }

  private void send(byte[] data) throws IOException, InterruptedException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    CodedOutputStream snappy = CodedOutputStream.newInstance(body);
    snappy.writeUInt32NoTag(data.length);
    snappy.write(LITERAL);
    snappy.writeFixed32NoTag(data.length - 1);
    snappy.writeRawBytes(data);
    snappy.flush();
    HttpResponse<String> answer =
        http.send(
            HttpRequest.newBuilder(address)
                .header("Content-Encoding", "snappy")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray()))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() >= 300) {
      throw new IOException("Prometheus refuses the samples: " + answer.body());
    }
  }
}
