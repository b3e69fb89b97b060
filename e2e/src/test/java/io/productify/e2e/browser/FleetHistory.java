package io.productify.e2e.browser;

import java.time.Instant;
import java.util.List;
import java.util.function.IntToDoubleFunction;

/** Four days of some Deployments behind Traefik, as their exporters would report them. */
final class FleetHistory {
  static final int SCRAPE_SECONDS = 120;
  static final int DAYS = 4;
  private static final int SCRAPES_A_DAY = 86_400 / SCRAPE_SECONDS;

  /**
   * A Deployment whose pods request one core.
   *
   * @param swing the share of the peak by which the load falls at night
   * @param capacity requests per second at which a pod is full
   * @param cpuAtCapacity the cores that it then uses
   * @param errors the share of requests that fail at any load
   */
  private record Service(
      String name,
      int pods,
      double peak,
      double swing,
      double capacity,
      double cpuAtCapacity,
      double errors) {
    double load(int scrape) {
      return peak * (1 - swing * (1 + Math.cos(2 * Math.PI * scrape / SCRAPES_A_DAY)) / 2);
    }

    double use(int scrape) {
      return Math.min(1, load(scrape) / pods / capacity);
    }

    double good(int scrape) {
      return use(scrape) * pods * capacity * (1 - errors);
    }
  }

  /** One is short, one slows down at its peaks, and three have CPU to spare. */
  private static final List<Service> SERVICES =
      List.of(
          new Service("search", 4, 420, 0.9, 100, 1, 0),
          new Service("bff", 6, 480, 0.8, 100, 1, 0.002),
          new Service("cart", 4, 160, 0.8, 100, 1, 0),
          new Service("ledger", 8, 150, 0.8, 40, 0.15, 0),
          new Service("auth", 10, 100, 0, 100, 1, 0));

  private final StringBuilder text = new StringBuilder();
  private final long start;

  private FleetHistory(Instant end) {
    start = end.getEpochSecond() - DAYS * 86_400L;
  }

  static String openMetrics(Instant end) {
    FleetHistory history = new FleetHistory(end);
    SERVICES.forEach(history::add);
    return history.text + "# EOF\n";
  }

  private void add(Service service) {
    String proxy = "traefik_service_%s{service='prod-%s-80@kubernetes',instance='proxy',code='%d'}";
    counter(proxy.formatted("requests_total", service.name, 200), service::good);
    counter(
        proxy.formatted("requests_total", service.name, 503),
        at -> Math.max(0, service.load(at) - service.good(at)));
    counter(proxy.formatted("request_duration_seconds_count", service.name, 200), service::load);
    counter(
        proxy.formatted("request_duration_seconds_sum", service.name, 200),
        at -> service.load(at) * 0.1 * (1 + Math.pow(service.use(at), 8)));
    gauge(
        "kube_deployment_status_replicas_available{namespace='prod',deployment='%s'}"
            .formatted(service.name),
        0,
        _ -> service.pods);
    String owner = service.name + "-6d4f8b7c9d";
    int last = DAYS * SCRAPES_A_DAY - 1;
    for (int i = 0; i < service.pods; i++) {
      String pod = "namespace='prod',pod='%s-bbbb%s'".formatted(owner, "bcdfghjklm".charAt(i));
      String request = "kube_pod_container_resource_requests{%s,container='app',resource='%s'}";
      gauge(
          "kube_pod_owner{%s,owner_kind='ReplicaSet',owner_name='%s'}".formatted(pod, owner),
          last,
          _ -> 1);
      gauge(request.formatted(pod, "cpu"), last, _ -> 1);
      gauge(request.formatted(pod, "memory"), last, _ -> 1 << 30);
      counter(
          "container_cpu_usage_seconds_total{%s,container='app'}".formatted(pod),
          at -> service.use(at) * service.cpuAtCapacity);
    }
  }

  private void counter(String series, IntToDoubleFunction rate) {
    double[] total = {0};
    gauge(series, 0, at -> total[0] += SCRAPE_SECONDS * rate.applyAsDouble(at));
  }

  private void gauge(String series, int first, IntToDoubleFunction value) {
    String quoted = series.replace('\'', '"');
    for (int at = first; at <= DAYS * SCRAPES_A_DAY; at++) {
      text.append(
          quoted
              + " "
              + value.applyAsDouble(at)
              + " "
              + (start + (long) at * SCRAPE_SECONDS)
              + "\n");
    }
  }
}
