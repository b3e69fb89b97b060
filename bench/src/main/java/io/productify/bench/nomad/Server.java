package io.productify.bench.nomad;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.stand.JobFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A server that we did not write. Its application waits for as long as each request says. */
enum Server {
  /** Three workers that each take one request at a time. */
  GUNICORN(3),
  /** An event loop with four connections to its dependency, and streams of events. */
  NODE(4),
  /** Tomcat with three threads. */
  SPRING(3);

  /** The queue and the warm-up are real, so none is played. */
  static final JobFile.Replica REPLICA =
      new JobFile.Replica(0, Duration.ZERO, Duration.ofSeconds(10), 100);

  // Traefik has no health check, which would wait in Tomcat's queue and take busy replicas out. It
  // tries the next replica if one does not listen yet.
  private static final String JOB =
      """
      job "%1$s" {
        namespace = "%8$s"

        group "web" {
          count          = %2$d
          shutdown_delay = "8s"

          update {
            min_healthy_time = "%3$ds"
            max_parallel     = 2
          }

          network {
            port "http" {}
            port "metrics" {}
          }
      %11$s

          service {
            name     = "%1$s"
            provider = "nomad"
            port     = "http"
            tags = [
              "traefik.enable=true",
              "traefik.http.routers.%1$s.rule=Path(`/%1$s`)",
              "traefik.http.routers.%1$s.middlewares=%1$s",
              "traefik.http.middlewares.%1$s.retry.attempts=32",
            ]

            check {
              type     = "http"
              port     = "%10$s"
              path     = "/actuator/health"
              interval = "10s"
              timeout  = "5s"
            }
          }

          task "server" {
            driver       = "raw_exec"
            kill_signal  = "SIGTERM"
            kill_timeout = "15s"

            config {
              command = "%5$s"
              args    = [%6$s]
            }

            env {
              RELEASE = "%9$d"
            }

            logs {
              disabled = true
            }

            resources {
              cpu    = %4$d
              memory = 384
            }
          }

      %7$s
        }
      }
      """;

  private static final String METRICS =
      """
      service {
        name     = "%s-metrics"
        provider = "nomad"
        port     = "metrics"
      }
      """;

  private final int workers;

  Server(int workers) {
    this.workers = workers;
  }

  int workers() {
    return workers;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the text of a job. Another release replaces its replicas. */
  String job(Parts parts, JobFile file, int release) {
    return job(parts, file, release, false);
  }

  /**
   * @param exports whether the server exports its pool on a second port, where a scrape takes no
   *     worker
   */
  String job(Parts parts, JobFile file, int release, boolean exports) {
    List<String> command = new ArrayList<>(command(parts, file.name()));
    if (exports) {
      command.addAll(exportArguments());
    }
    return JOB.formatted(
        file.name(),
        file.count(),
        REPLICA.minHealthyTime().toSeconds(),
        REPLICA.cpuMhz(),
        command.get(0),
        command.stream().skip(1).collect(Collectors.joining("\", \"", "\"", "\"")),
        file.scaling().indent(4),
        file.namespace(),
        release,
        exports ? "metrics" : "http",
        exports ? METRICS.formatted(file.name()).indent(4) : "");
  }

  private List<String> exportArguments() {
    return switch (this) {
      case GUNICORN -> throw new IllegalStateException("gunicorn needs a statsd exporter");
      case NODE -> List.of("${NOMAD_PORT_metrics}");
      case SPRING ->
          List.of(
              "--server.tomcat.mbeanregistry.enabled=true",
              "--management.server.address=127.0.0.1",
              "--management.server.port=${NOMAD_PORT_metrics}");
    };
  }

  private List<String> command(Parts parts, String name) {
    Path bench = parts.home().resolve("bench");
    Path spring = bench.resolve("spring/target/app/service");
    return switch (this) {
      case GUNICORN ->
          List.of(
              bench.resolve("target/python/bin/python").toString(),
              "-B",
              "-m",
              "gunicorn",
              "--no-control-socket",
              "--workers=" + workers,
              "--bind=127.0.0.1:${NOMAD_PORT_http}",
              "--chdir=" + bench.resolve("servers"),
              "sleeping");
      case NODE ->
          List.of("node", bench.resolve("servers/streaming.mjs").toString(), "${NOMAD_PORT_http}");
      case SPRING ->
          List.of(
              parts.java(),
              "-XX:TieredStopAtLevel=1",
              "-XX:+UseSerialGC",
              "-Xms64m",
              "-Xmx96m",
              "-XX:-UsePerfData",
              "-XX:SharedArchiveFile=" + spring + ".jsa",
              "-Djava.io.tmpdir=${NOMAD_TASK_DIR}",
              "-jar",
              spring + ".jar",
              "--server.port=${NOMAD_PORT_http}",
              "--spring.application.name=" + name);
    };
  }
}
