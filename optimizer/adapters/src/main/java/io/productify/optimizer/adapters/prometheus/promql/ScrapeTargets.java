package io.productify.optimizer.adapters.prometheus.promql;

import java.util.List;
import java.util.stream.Stream;

/**
 * Adds up series so that each scrape target counts once, however many jobs or servers scrape it.
 *
 * @param copyLabels the labels in which two scrapes of one target differ
 */
public record ScrapeTargets(List<String> copyLabels) {

  /** Scrape jobs, and the external labels of a pair of servers. */
  public static final ScrapeTargets ANY =
      new ScrapeTargets(List.of("job", "prometheus", "prometheus_replica", "replica"));

  /** Series that differ in one of these are never the same. */
  public static final List<String> TARGET_LABELS =
      List.of("instance", "exported_instance", "pod", "alloc_id", "namespace", "cluster");

  /** Returns the targets of series whose label {@code service} is that of a Kubernetes Service. */
  public ScrapeTargets behindServices() {
    return new ScrapeTargets(Stream.concat(copyLabels.stream(), Stream.of("service")).toList());
  }

  /** Returns targets whose series add up if they differ in a label. */
  public ScrapeTargets namedBy(String label) {
    return new ScrapeTargets(copyLabels.stream().filter(each -> !each.equals(label)).toList());
  }

  /** Adds up rates. */
  public String sumBy(List<String> labels, String rates) {
    return "sum %s (%s)".formatted(PromQl.by(labels), ratesBy(labels, rates));
  }

  /**
   * Returns the rate of each target. Of two copies the higher counts, because the rate of a new or
   * late one is too low.
   */
  public String ratesBy(List<String> labels, String rates) {
    return once("max", labels, rates);
  }

  /**
   * Drops copies that differ in no other label. This is shorter, so that many series still fit into
   * a GET request.
   */
  public String withoutCopies(String series) {
    return "max without (%s) (%s)".formatted(String.join(",", copyLabels), series);
  }

  /**
   * Returns the increase of each target. Two copies see a burst at different times, so only their
   * mean adds up to it.
   */
  public String increasesBy(List<String> labels, String increases) {
    return once("avg", labels, increases);
  }

  private String once(String merge, List<String> labels, String series) {
    List<String> target = Stream.concat(labels.stream(), TARGET_LABELS.stream()).toList();
    return "%s %s (sum %s (%s))"
        .formatted(
            merge,
            PromQl.by(target),
            PromQl.by(Stream.concat(target.stream(), copyLabels.stream()).toList()),
            series);
  }
}
