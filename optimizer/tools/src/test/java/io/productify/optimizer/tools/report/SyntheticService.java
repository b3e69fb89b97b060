package io.productify.optimizer.tools.report;

import java.util.Locale;

/**
 * A day of the job {@code shop} on Nomad, scraped every 15 s. Its load is a wave between 20 and 300
 * requests/s, and its count follows.
 */
final class SyntheticService {

  static final int STARTUP_SECONDS = 30;
  static final int REQUESTS_PER_REPLICA = 58;

  private static final int STEP_SECONDS = 15;
  private static final int POINTS = 86_400 / STEP_SECONDS;

  /** 2026-01-05T00:00:00Z. */
  private static final long START = 1_767_571_200L;

  private static final double ALLOCATED_MHZ = 500;
  private static final double PROCESSOR_PER_REQUEST = 0.008;
  private static final double RESPONSE_SECONDS = 0.05;
  private static final String GROUP =
      "job=\"nomad\",exported_job=\"shop\",namespace=\"default\",task_group=\"web\"";

  private SyntheticService() {}

  /** Returns the requests per second of a replica at a share of its processor. */
  static double rateAt(double utilization) {
    return utilization / PROCESSOR_PER_REQUEST;
  }

  private static double load(int point) {
    return 20 + 140 * (1 - Math.cos(2 * Math.PI * point / POINTS));
  }

  /** The count is set every ten minutes. */
  private static int asked(int point) {
    return Math.max(2, (int) Math.ceil(load(point - point % 40) / REQUESTS_PER_REPLICA));
  }

  private static int running(int point) {
    return Math.min(asked(point), asked(Math.max(0, point - STARTUP_SECONDS / STEP_SECONDS)));
  }

  /** Returns the series of each replica's exporter, and of Nomad's clients and servers. */
  static String openMetrics() {
    StringBuilder text = new StringBuilder();
    for (int replica = 0; replica < asked(POINTS / 2); replica++) {
      replica(text, replica);
    }
    String summary = "nomad_nomad_job_summary_%s{" + GROUP + "}";
    for (int t = 0; t < POINTS; t++) {
      sample(text, summary.formatted("running"), running(t), t);
      sample(text, summary.formatted("starting"), asked(t) - running(t), t);
      sample(text, summary.formatted("queued"), 0, t);
    }
    return text.append("# EOF\n").toString();
  }

  private static void replica(StringBuilder text, int replica) {
    String exporter = "{app=\"shop\",instance=\"10.0.0.%d:8080\"}".formatted(replica + 1);
    String allocation = "{alloc_id=\"%d\",task=\"server\",%s}".formatted(replica, GROUP);
    double requests = 0;
    for (int t = 0; t < POINTS; t++) {
      if (replica < running(t)) {
        double rate = load(t) / running(t);
        requests += rate * STEP_SECONDS;
        double used = ALLOCATED_MHZ * PROCESSOR_PER_REQUEST * rate;
        sample(text, "nomad_client_allocs_cpu_total_ticks" + allocation, used, t);
        sample(text, "nomad_client_allocs_cpu_allocated" + allocation, ALLOCATED_MHZ, t);
        sample(text, "pfy_total_requests" + exporter, requests, t);
        sample(text, "pfy_response_time_seconds_sum" + exporter, requests * RESPONSE_SECONDS, t);
        sample(text, "pfy_response_time_seconds_count" + exporter, requests, t);
      }
    }
  }

  private static void sample(StringBuilder text, String series, double value, int t) {
    text.append(
        String.format(Locale.ROOT, "%s %s %d%n", series, value, START + (long) t * STEP_SECONDS));
  }
}
