package io.productify.e2e.stand;

import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.RealParts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.FreePorts;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A real Traefik before the services of Nomad; without flags, those of its default namespace.
 *
 * @param webPort takes the requests for the services
 * @param metricsPort serves {@code /metrics}
 */
record Traefik(int webPort, int metricsPort) {

  static Traefik start(Scene scene, NomadAgent nomad, List<String> flags) {
    Traefik traefik = new Traefik(FreePorts.next(), FreePorts.next());
    String program = scene.parts().installed("traefik").toString();
    List<String> command =
        List.of(
            program,
            "--global.checkNewVersion=false",
            "--global.sendAnonymousUsage=false",
            "--entryPoints.web.address=127.0.0.1:" + traefik.webPort(),
            "--entryPoints.traefik.address=127.0.0.1:" + traefik.metricsPort(),
            "--metrics.prometheus.addRoutersLabels=true",
            "--providers.providersThrottleDuration=1s",
            "--providers.nomad.endpoint.address=" + nomad.address(),
            "--providers.nomad.exposedByDefault=false",
            "--providers.nomad.refreshInterval=2s");
    scene
        .start("traefik", Stream.concat(command.stream(), flags.stream()).toList(), Map.of())
        .awaitReady(
            "served its metrics",
            () -> Http.answers("http://127.0.0.1:" + traefik.metricsPort() + "/metrics"));
    RealParts.ran("traefik", program, "version");
    return traefik;
  }

  /** Returns the address at which a job of the stand answers. */
  String addressOf(JobFile job) {
    return "http://127.0.0.1:" + webPort + "/" + job.name();
  }
}
