package io.productify.optimizer.adapters.prometheus;

import java.nio.file.Path;
import java.util.List;

/** The stores on which the tests of reading run. */
public enum Store {
  PROMETHEUS_2("/usr/bin/prometheus"),
  PROMETHEUS_3("../../e2e/.parts/prometheus3"),
  VICTORIA_METRICS("/usr/bin/victoria-metrics"),
  /** Its query front end, which aligns, splits and caches ranges, before Prometheus 2. */
  THANOS("/usr/bin/prometheus");

  /** For {@code MethodSource}. */
  public static final String TESTED = "io.productify.optimizer.adapters.prometheus.Store#tested";

  private final String program;

  Store(String program) {
    this.program = program;
  }

  /**
   * Returns Prometheus 2 by default. {@code -Dstores} adds those of {@code e2e/parts stores}, and
   * {@code -Dtests.thorough} then also that of {@code e2e/parts thanos}.
   */
  public static List<Store> tested() {
    if (System.getProperty("stores") == null) {
      return List.of(PROMETHEUS_2);
    }
    return System.getProperty("tests.thorough") == null
        ? List.of(PROMETHEUS_2, PROMETHEUS_3, VICTORIA_METRICS)
        : List.of(values());
  }

  /** Returns the command of a program that stands before the store; none for most. */
  List<String> frontEnd(int storePort, int port) {
    return this != THANOS
        ? List.of()
        : List.of(
            "../../e2e/.parts/thanos",
            "query-frontend",
            "--http-address=127.0.0.1:" + port,
            "--http-grace-period=0s",
            "--query-frontend.downstream-url=http://127.0.0.1:" + storePort,
            "--query-range.response-cache-config={type: IN-MEMORY, config: {max_size: 16MB}}",
            "--log.level=error");
  }

  /**
   * Returns the command that serves under the prefix {@code /prom}, and takes samples of any age.
   *
   * @param scrapes a configuration file of Prometheus
   */
  List<String> command(Path scrapes, Path data, int port) {
    return this == VICTORIA_METRICS
        ? List.of(
            program,
            "-promscrape.config=" + scrapes,
            "-storageDataPath=" + data,
            "-httpListenAddr=127.0.0.1:" + port,
            "-http.pathPrefix=/prom",
            "-retentionPeriod=100y",
            "-search.latencyOffset=1s",
            "-memory.allowedBytes=128MB",
            "-loggerLevel=ERROR")
        : List.of(
            program,
            "--config.file=" + scrapes,
            "--storage.tsdb.path=" + data,
            "--storage.tsdb.min-block-duration=60d",
            "--storage.tsdb.max-block-duration=60d",
            "--storage.tsdb.retention.time=100y",
            "--web.listen-address=127.0.0.1:" + port,
            "--web.external-url=http://127.0.0.1:" + port + "/prom",
            "--web.enable-remote-write-receiver",
            "--enable-feature=native-histograms",
            "--log.level=error");
  }
}
