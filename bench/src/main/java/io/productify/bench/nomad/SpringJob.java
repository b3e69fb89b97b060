package io.productify.bench.nomad;

import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.stand.Job;
import io.productify.e2e.stand.JobFile;
import io.productify.e2e.stand.NomadStand;
import io.productify.e2e.stand.Policies;
import java.time.Duration;

/** A job that runs the service of {@code bench/spring}, and the optimizer that scales it. */
record SpringJob(NomadStand stand, Parts parts, String name, OptimizerService optimizer) {

  /** Twice the need: three threads serve 10.3 requests/s of the mix, and 14 arrive. */
  static final int FIRST_COUNT = 4;

  /** Pace and cooldown are the defaults of the shipped agent. */
  private static final Policies POLICIES =
      new Policies(1, 16, Duration.ofSeconds(10), Duration.ofSeconds(10));

  /** Tomcat's queue and the warm-up are real, so none is played. */
  private static final JobFile.Replica REPLICA =
      new JobFile.Replica(0, Duration.ZERO, Duration.ofSeconds(10), 100);

  // Traefik has no health check, which would wait in Tomcat's queue and take busy replicas out. It
  // tries the next replica if one does not listen yet.
  private static final String JOB =
      """
      job "%1$s" {
        group "web" {
          count          = %2$d
          shutdown_delay = "8s"

          update {
            min_healthy_time = "%3$ds"
          }

          network {
            port "http" {}
          }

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
              args = [
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xms64m", "-Xmx96m", "-XX:-UsePerfData",
                "-XX:SharedArchiveFile=%6$s.jsa", "-Djava.io.tmpdir=${NOMAD_TASK_DIR}", "-jar", "%6$s.jar",
                "--server.port=${NOMAD_PORT_http}", "--spring.application.name=%1$s",
              ]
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

  Job runWithoutPolicy() {
    return run("");
  }

  void addPolicy() {
    String address = optimizer.address();
    String chosen =
        address.equals(stand.optimizer().address()) ? "" : "optimizer_url = \"" + address + "\"";
    run(POLICIES.of(POLICIES.twoLines("micrometer:" + name, chosen)));
  }

  private Job run(String scaling) {
    return stand.run(
        JobFile.of(name, FIRST_COUNT, REPLICA, scaling),
        JOB.formatted(
            name,
            FIRST_COUNT,
            REPLICA.minHealthyTime().toSeconds(),
            REPLICA.cpuMhz(),
            parts.java(),
            parts.home().resolve("bench/spring/target/app/service"),
            scaling.indent(4)));
  }
}
