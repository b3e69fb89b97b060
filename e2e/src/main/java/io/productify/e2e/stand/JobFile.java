package io.productify.e2e.stand;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A job with the group {@code web}, whose task {@code server} is the stand's service. Traefik knows
 * it as {@code NAME@nomad}.
 *
 * @param name of the job, its service and its application
 * @param count the count in the file
 * @param replica how a replica behaves
 * @param scaling the group's {@code scaling} block, or nothing
 * @param flags further flags of the service
 */
public record JobFile(
    String namespace, String name, int count, Replica replica, String scaling, List<String> flags) {

  /** The requests per second that one replica serves: two workers, and 200 ms for a request. */
  public static final int CAPACITY = 10;

  // Nomad registers a service when its task starts, and Traefik takes every server for healthy when
  // it reloads. So a request that meets a replica in its warm-up is tried at the next one.
  private static final String JOB =
      """
      job "%2$s" {
        namespace = "%1$s"

        group "web" {
          count          = %3$d
          shutdown_delay = "4s"

          update {
            min_healthy_time = "%4$ds"
          }

          network {
            port "http" {}
          }

          service {
            name     = "%2$s"
            provider = "nomad"
            port     = "http"
            tags = [
              "traefik.enable=true",
              "traefik.http.routers.%2$s.rule=Path(`/%2$s`)",
              "traefik.http.routers.%2$s.middlewares=%2$s",
              "traefik.http.middlewares.%2$s.retry.attempts=15",
              "traefik.http.services.%2$s.loadbalancer.healthcheck.path=/actuator/health",
              "traefik.http.services.%2$s.loadbalancer.healthcheck.interval=2s",
              "traefik.http.services.%2$s.loadbalancer.healthcheck.timeout=1900ms",
            ]

            check {
              type     = "http"
              path     = "/actuator/health"
              interval = "3s"
              timeout  = "2s"
            }
          }

          task "server" {
            driver = "raw_exec"

            config {
              command = "%5$s"
              args = [
                "-listen=${NOMAD_ADDR_http}", "-application=%2$s", "-queue=%6$d", "-warm-up=%7$ds",%10$s
              ]
            }

            logs {
              disabled = true
            }

            resources {
              cpu    = %8$d
              memory = 128
            }
          }

      %9$s
        }
      }
      """;

  /**
   * The behaviour of a replica.
   *
   * @param queue requests that may wait for a worker
   * @param warmUp time from its start until it listens
   * @param minHealthyTime time for which it must then be healthy until its deployment ends
   * @param cpuMhz its size for Nomad; it has no effect on what it serves
   */
  public record Replica(int queue, Duration warmUp, Duration minHealthyTime, int cpuMhz) {}

  public JobFile {
    if (!name.matches("[a-z0-9-]+") || count < 0) {
      throw new IllegalArgumentException(
          "a job needs a name of a-z, 0-9 and -, and a count of at least 0, were '%s' and %d"
              .formatted(name, count));
    }
  }

  public JobFile(String namespace, String name, int count, Replica replica, String scaling) {
    this(namespace, name, count, replica, scaling, List.of());
  }

  /** Returns this job with a count and a further flag, as another release of it. */
  public JobFile with(int newCount, String flag) {
    return new JobFile(
        namespace,
        name,
        newCount,
        replica,
        scaling,
        Stream.concat(flags.stream(), Stream.of(flag)).toList());
  }

  /** Returns a job of the default namespace. */
  public static JobFile of(String name, int count, Replica replica, String scaling) {
    return new JobFile("default", name, count, replica, scaling);
  }

  String text(Path service) {
    return JOB.formatted(
        namespace,
        name,
        count,
        replica.minHealthyTime().toSeconds(),
        service,
        replica.queue(),
        replica.warmUp().toSeconds(),
        replica.cpuMhz(),
        scaling.indent(4),
        flags.stream().map(flag -> " \"" + flag + "\",").collect(Collectors.joining()));
  }
}
