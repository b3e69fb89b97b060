package io.productify.bench.programs;

import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.SampleWriter;
import io.productify.e2e.parts.Scene;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A Prometheus with services whose samples keep coming. It ends with its scene. */
final class WrittenFleet {

  final List<WrittenService> services = new ArrayList<>();
  final PrometheusServer prometheus;

  private final SampleWriter writer;

  WrittenFleet(Scene scene, int size) throws IOException, InterruptedException {
    prometheus = PrometheusServer.start(scene, "prometheus", Map.of());
    writer = new SampleWriter(prometheus.address());
    long now = Instant.now().getEpochSecond();
    // Samples are five seconds older than the end of a step.
    long scraped = now - (now + 5) % WrittenService.STEP_SECONDS;
    for (int number = 0; number < size; number++) {
      services.add(new WrittenService(number, writer, scraped));
      writer.write();
    }
    ScheduledExecutorService scrapes = Executors.newSingleThreadScheduledExecutor();
    var _ = scrapes.scheduleWithFixedDelay(this::scrape, 0, 1, TimeUnit.SECONDS);
    scene.own(scrapes::shutdownNow);
  }

  private void scrape() {
    long now = Instant.now().getEpochSecond();
    services.forEach(service -> service.scrapeUntil(now));
    try {
      writer.write();
    } catch (IOException e) {
      Bench.print("samples are lost", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
