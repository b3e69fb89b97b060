package io.productify.bench.programs;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.SampleWriter;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ProcessStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Measures {@code optimizer report} with its default options, on 10 and on 100 services with two
 * weeks in a real Prometheus.
 */
public final class ReportBench {

  private static final int SERVICES = 100;
  private static final int SCRAPE_SECONDS = 60;
  private static final int DAY_SECONDS = 86_400;

  private ReportBench() {}

  /**
   * Measures.
   *
   * @param arguments the launcher of the optimizer
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "bench-report")) {
      WrittenFleet store = new WrittenFleet(scene, 0);
      SampleWriter writer = new SampleWriter(store.address);
      // The samples reach beyond the runs, so that these need no --to.
      long end = Instant.now().getEpochSecond() + 1800;
      for (int number = 0; number < SERVICES; number++) {
        write(writer, number, end);
        writer.write();
      }
      List<String> command =
          List.of(
              Path.of(arguments[0]).toAbsolutePath().toString(),
              "report",
              "--prometheus",
              store.address);
      measure(
          scene.emptyDirectory("10"),
          store,
          Stream.concat(command.stream(), Stream.of("--namespace=team-0")).toList());
      measure(scene.emptyDirectory("100"), store, command);
    }
    // The HTTP client's threads would stay for a while.
    System.exit(0);
  }

  /** A Deployment behind Traefik, with four statuses. Every other one follows its load. */
  private static void write(SampleWriter writer, int number, long end) {
    Random random = new Random(number);
    long[] times =
        LongStream.iterate(
                end - 14 * DAY_SECONDS - 3600, at -> at <= end, at -> at + SCRAPE_SECONDS)
            .toArray();
    double peak = 100 + 50 * (number % 10);
    double[] rates =
        Arrays.stream(times)
            .mapToDouble(at ->
                peak
                    * (0.6 + 0.4 * Math.sin(2 * Math.PI * (double) at / DAY_SECONDS + number))
                    * (1 + 0.03 * random.nextGaussian()))
            .toArray();
    Map.of(200, 0.9398, 302, 0.04, 404, 0.02, 500, 0.0002)
        .forEach((code, share) ->
            Map.of(
                    "requests_total",
                    1.0,
                    "request_duration_seconds_count",
                    1.0,
                    "request_duration_seconds_sum",
                    code == 404 ? 0.002 : 0.1)
                .forEach((metric, unit) -> {
                  SampleWriter.Series counter =
                      writer.series(
                          "traefik_router_" + metric,
                          "job=traefik,instance=proxy,service=team-%d-app%d-80@kubernetes,code=%d"
                              .formatted(number / 10, number, code));
                  double requests = 0;
                  for (int i = 0; i < times.length; i++) {
                    requests += share * rates[i] * SCRAPE_SECONDS;
                    counter.add(times[i], unit * Math.floor(requests));
                  }
                }));
    Map.of("spec_replicas", 1, "status_replicas_available", 2)
        .forEach((metric, lag) -> {
          SampleWriter.Series gauge =
              writer.series(
                  "kube_deployment_" + metric,
                  "namespace=team-%d,deployment=app%d".formatted(number / 10, number));
          for (int i = lag; i < times.length; i++) {
            gauge.add(times[i], Math.ceil((number % 2 == 0 ? peak : rates[i - lag]) / 20));
          }
        });
  }

  private static void measure(Path folder, WrittenFleet store, List<String> command)
      throws IOException, InterruptedException {
    Path log = folder.resolve("output.txt");
    long storeMillis = StoreGuest.millis(store.prometheus);
    long start = System.nanoTime();
    Process run =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    long peakKibibytes = 0;
    while (!run.waitFor(200, TimeUnit.MILLISECONDS)) {
      peakKibibytes = ProcessStatus.of(run.pid(), "VmHWM").orElse(peakKibibytes);
    }
    if (run.exitValue() != 0 || Files.readString(log).contains("could not be compared")) {
      throw new IOException("not all services were replayed: see " + log);
    }
    Bench.print(
        folder.getFileName() + " services",
        "%d s, at most %d MiB resident, %d s of processor time in Prometheus"
            .formatted(
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start),
                peakKibibytes / 1024,
                (StoreGuest.millis(store.prometheus) - storeMillis) / 1000));
  }
}
