package io.productify.e2e.kubernetes;

import io.productify.client.Json;
import io.productify.e2e.parts.Claims;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.parts.SizedHistory;
import io.productify.e2e.parts.SizedHistory.Size;
import io.productify.e2e.process.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;

/**
 * {@code make bench NAME=resize}: gunicorn, Node and Spring Boot are measured at a large size, and
 * a history is written from that. The report's patch goes to a real API server. Each server then
 * starts with its new requests as hard limits, which is all that a full node would give it.
 */
public final class ResizedServers {

  private static final Size FIRST = new Size(1.5, 1 << 30);
  private static final double CORES_AT_THE_PEAK = 0.4;

  /** The report sizes a replica so that its rate takes this share of its CPU. */
  private static final double PREDICTED_SHARE = 0.8;

  private static final double TOLERANCE = 0.15;
  private static final Duration WARM_UP = Duration.ofSeconds(15);
  private static final Duration MEASURED = Duration.ofSeconds(30);

  private static final String DEPLOYMENT =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: %1$s}
      spec:
        replicas: 0
        selector: {matchLabels: {app: %1$s}}
        template:
          metadata: {labels: {app: %1$s}}
          spec:
            containers: [{name: server, image: %1$s, resources: {requests: {cpu: 1500m, memory: 1Gi}}}]
      """;

  private final Scene scene;
  private final Claims claims = new Claims();

  private ResizedServers(Scene scene) {
    this.scene = scene;
  }

  public static void main(String[] arguments) {
    Scene scene = new Scene(Parts.fromSystemProperties(), "bench-resize");
    Claims.exitAfter(scene, () -> new ResizedServers(scene).play());
  }

  private Claims play() throws IOException, InterruptedException {
    ControlPlane plane = new ControlPlane(scene);
    PrometheusServer prometheus =
        PrometheusServer.start(scene, "prometheus", FreePorts.next(), Duration.ofSeconds(60));
    System.out.println(
        "| server | new size | start | requests/s | failed | share of its CPU | when full: requests/s | predicted |");
    for (ConfinedServer.Kind kind : ConfinedServer.Kind.values()) {
      String name = kind.label();
      Instant end = Instant.now().truncatedTo(ChronoUnit.MINUTES);
      measure(kind).write(prometheus, end);
      plane.apply(DEPLOYMENT.formatted(name)).orThrow();
      PatchedWorkload deployment = new PatchedWorkload(plane, name);
      double rate = deployment.follow(prometheus, end).decimal("rate").orElseThrow();
      judge(kind, deployment.containers().getFirst().at("resources/requests"), rate);
    }
    return claims;
  }

  private SizedHistory measure(ConfinedServer.Kind kind) {
    try (ConfinedServer server = new ConfinedServer(scene, kind, FIRST)) {
      ConfinedServer.Served full = server.saturate(WARM_UP);
      double rate = CORES_AT_THE_PEAK * full.rate() / full.cores();
      double idle = server.serve(0, Duration.ofSeconds(5)).cores();
      ConfinedServer.Served peak = server.serve(rate, MEASURED);
      return new SizedHistory(
          kind.label(),
          peak.rate(),
          new SizedHistory.Use(idle, (peak.cores() - idle) / peak.rate(), server.peakBytes()),
          _ -> FIRST,
          server.runtimeSeries());
    }
  }

  private void judge(ConfinedServer.Kind kind, Json requests, double rate) {
    Size size = new Size(amount(requests.text("cpu")), amount(requests.text("memory")));
    Instant begin = Instant.now();
    try (ConfinedServer server = new ConfinedServer(scene, kind, size)) {
      Duration start = Duration.between(begin, Instant.now());
      server.saturate(WARM_UP);
      ConfinedServer.Served served = server.serve(rate, MEASURED);
      double full = server.saturate(WARM_UP).rate();
      double share = served.cores() / size.cores() * rate / served.rate();
      System.out.printf(
          Locale.ROOT,
          "| %s | %s, %s | %.1f s | %.1f | %d | %.0f %% | %.1f | %.1f |%n",
          kind.label(),
          requests.text("cpu"),
          requests.text("memory"),
          (double) start.toMillis() / 1000,
          rate,
          served.failed(),
          100 * share,
          full,
          rate / PREDICTED_SHARE);
      claims.expect(size.cores() < FIRST.cores() && size.bytes() < FIRST.bytes(), "it is smaller");
      claims.expect(served.failed() == 0, "no request fails");
      claims.expect(
          Math.abs(share / PREDICTED_SHARE - 1) <= TOLERANCE
              && Math.abs(full * PREDICTED_SHARE / rate - 1) <= TOLERANCE,
          "it serves as predicted");
    }
  }

  /** Reads a quantity of Kubernetes. */
  private static double amount(String quantity) {
    String unit = quantity.replaceFirst("^\\d+", "");
    return Double.parseDouble(quantity.substring(0, quantity.length() - unit.length()))
        * Map.of("m", 1e-3, "Mi", 0x1p20, "Gi", 0x1p30).getOrDefault(unit, 1.0);
  }
}
