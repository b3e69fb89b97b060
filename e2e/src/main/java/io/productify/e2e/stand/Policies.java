package io.productify.e2e.stand;

import java.time.Duration;

/**
 * Writes the {@code scaling} blocks of jobs that have the same limits and pace.
 *
 * @param step time between two evaluations, and between two scrapes
 * @param cooldown after a change in either direction
 */
public record Policies(int min, int max, Duration step, Duration cooldown) {
  private static final String SCALING =
      """
      scaling {
        min = %1$d
        max = %2$d

        policy {
          evaluation_interval  = "%3$ds"
          cooldown             = "%4$ds"
          cooldown_on_scale_up = "%4$ds"

      %5$s
        }
      }
      """;

  private static final String CHECK =
      """
      check "%s" {
        source       = "prometheus"
        query        = "%s"
        query_window = "instant"

        strategy "%s" {
      %s  }
      }
      """;

  /** Returns a block with these checks. */
  public String of(String... checks) {
    return SCALING.formatted(
        min, max, step.toSeconds(), cooldown.toSeconds(), String.join("\n", checks).indent(4));
  }

  /** Returns a check with a load and an SLO, and further lines. */
  public String twoLines(String load, String... more) {
    return check(
        "predictive",
        "vector(0)",
        "productify-scaler",
        "load = \"%s\"\nservice_level = 99.9\n".formatted(load) + String.join("\n", more));
  }

  /**
   * Returns a check by CPU. The agent adds group and job to its query, which names the replicas.
   */
  public String byCpu(int percent) {
    return """
    check "cpu" {
      source = "nomad-apm"
      query  = "avg_cpu"
      strategy "productify-scaler" {
        load                = "cpu"
        max_cpu_utilization = %d
      }
    }
    """
        .formatted(percent);
  }

  /** Returns a check for the workers of a queue, with a promise of 99 %. */
  public String workers(String load, Duration maxWait, Duration startup) {
    return check(
        "predictive",
        "vector(0)",
        "productify-scaler",
        "load = \"%s\"\nservice_level = 99\nmax_wait = \"%ds\"\nstartup_delay = \"%ds\"\n"
            .formatted(load, maxWait.toSeconds(), startup.toSeconds()));
  }

  /** Returns a check with a load, a service level, a typed capacity, and further lines. */
  public String promise(String load, String... more) {
    String block =
        """
        load                            = "%s"
        service_level                   = 99.9
        requests_per_second_per_replica = %d
        """
            .formatted(load, JobFile.CAPACITY);
    return check("predictive", "vector(0)", "productify-scaler", block + String.join("\n", more));
  }

  /** Returns the reactive guard of the shipped policies, for a job behind Traefik. */
  public String guard(String job) {
    String query = "ceil(%s) or vector(0)".formatted(busyReplicas(job, step));
    return check("reactive-guard", query, "pass-through", "");
  }

  /** Returns a check that keeps the utilization of a job's replicas at a target, 0 to 1. */
  public String targetValue(String job, double target, Duration scrape) {
    String query =
        "%s / max(nomad_nomad_job_summary_running{exported_job='%s'}) or vector(0)"
            .formatted(busyReplicas(job, scrape), job);
    return check("utilization", query, "target-value", "target = " + target);
  }

  private static String busyReplicas(String job, Duration scrape) {
    return "sum(rate(traefik_router_requests_total{service='%s@nomad'}[%ds])) / %d"
        .formatted(job, 2 * scrape.toSeconds(), JobFile.CAPACITY);
  }

  private static String check(String name, String query, String strategy, String settings) {
    return CHECK.formatted(name, query, strategy, settings.indent(4));
  }
}
