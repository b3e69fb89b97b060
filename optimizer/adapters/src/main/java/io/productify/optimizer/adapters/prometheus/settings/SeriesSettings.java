package io.productify.optimizer.adapters.prometheus.settings;

import io.productify.optimizer.adapters.prometheus.promql.Grouping;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.load.source.LoadSources;
import io.productify.optimizer.load.source.Selector;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names and labels of an application's load series in Prometheus.
 *
 * @param appLabel label that names the application
 * @param matchers conditions added to every application query, such as {@code env=prod}
 * @param names metric names that differ from the default ones, by {@link Series.Metric#key}
 * @param appAliases for an application, further label values that mean the same application
 * @param sources the other sources that a policy may name
 * @param resources those that replicas may export
 * @param requestMatchers those of the matchers that are known to select among the requests of a
 *     replica, such as {@code path!=/health}, and not among replicas
 */
public record SeriesSettings(
    String appLabel,
    List<String> matchers,
    Map<String, String> names,
    Map<String, List<String>> appAliases,
    LoadSources sources,
    List<ResourceSeries> resources,
    List<LabelMatcher> requestMatchers) {

  /** Creates settings with the shipped resources. */
  public SeriesSettings(
      String appLabel,
      List<String> matchers,
      Map<String, String> names,
      Map<String, List<String>> appAliases,
      LoadSources sources) {
    this(appLabel, matchers, names, appAliases, sources, ResourceFile.SHIPPED, List.of());
  }

  /** Creates settings with the shipped sources. */
  public SeriesSettings(
      String appLabel,
      List<String> matchers,
      Map<String, String> names,
      Map<String, List<String>> appAliases) {
    this(appLabel, matchers, names, appAliases, new LoadSources(LoadSourceFile.SHIPPED, true));
  }

  public SeriesSettings {
    PromQl.requireLabelName("optimizer.app-label", appLabel);
    matchers.forEach(PromQl::configured);
    names.forEach((key, name) -> PromQl.requireMetricName("optimizer.series." + key, name));
    matchers = List.copyOf(matchers);
    names = Map.copyOf(names);
    resources = List.copyOf(resources);
    appAliases =
        appAliases.entrySet().stream()
            .collect(
                Collectors.toUnmodifiableMap(Map.Entry::getKey, e -> List.copyOf(e.getValue())));
  }

  /** The series of the Productify exporters. */
  public static SeriesSettings defaults() {
    return new SeriesSettings(MetricNames.APP_LABEL, List.of(), Map.of(), Map.of());
  }

  /** Returns the name of a metric in Prometheus. */
  public String nameOf(Series.Metric metric) {
    return names.getOrDefault(metric.key(), metric.defaultName());
  }

  /** Returns the name of the counter of requests, the one metric that is required. */
  public String requestCounter() {
    return nameOf(Series.REQUEST_RATE.metrics().get(0));
  }

  /**
   * Returns the condition that a label holds one of the names in a list with commas, or an alias.
   * Traefik 2 calls the provider of a Swarm service {@code docker}.
   */
  public LabelMatcher named(String label, String names) {
    Set<String> values = new LinkedHashSet<>();
    for (String part : names.split(",", -1)) {
      String name = part.strip();
      if (!name.isEmpty()) {
        values.add(name);
        values.add(name.replaceFirst("@swarm$", "@docker"));
        values.addAll(appAliases.getOrDefault(name, List.of()));
      }
    }
    // An empty expression would match every series without the label.
    if (values.isEmpty()) {
      values.add(names);
    }
    return new LabelMatcher(
        label, "=~", values.stream().map(PromQl::literal).collect(Collectors.joining("|")));
  }

  /**
   * Returns all conditions on the load of an application, that on its name first.
   *
   * @param namespaceLabel if series have it, it must be the namespace of the application
   */
  public List<LabelMatcher> matchersOf(
      Identity identity, String nameLabel, Optional<String> namespaceLabel) {
    List<LabelMatcher> all = new ArrayList<>();
    all.add(named(nameLabel, identity.loadOrDefault().name()));
    all.addAll(configured());
    all.addAll(identity.matchers());
    namespaceLabel
        .filter(label -> !identity.namespace().isEmpty())
        .filter(label -> all.stream().noneMatch(matcher -> matcher.label().equals(label)))
        .ifPresent(label ->
            all.add(new LabelMatcher(label, "=~", PromQl.literal(identity.namespace()) + "|")));
    return all;
  }

  /** Returns the configured conditions. */
  public List<LabelMatcher> configured() {
    return matchers.stream().map(PromQl::configured).toList();
  }

  /** Returns these settings with only one source. */
  public SeriesSettings with(LoadSource source) {
    return new SeriesSettings(
        appLabel,
        matchers,
        names,
        appAliases,
        new LoadSources(List.of(source), sources.queryAllowed()),
        resources,
        requestMatchers);
  }

  public SeriesSettings withResources(List<ResourceSeries> others) {
    return new SeriesSettings(
        appLabel, matchers, names, appAliases, sources, others, requestMatchers);
  }

  public SeriesSettings withRequestMatchers(List<LabelMatcher> found) {
    return new SeriesSettings(appLabel, matchers, names, appAliases, sources, resources, found);
  }

  /** Tells whether a replica may have only requests that the load leaves out. */
  public boolean leavesOutRequests(Identity identity) {
    return !requestMatchers.isEmpty()
        || identity.matchers().stream().anyMatch(LabelMatcher::isNegative);
  }

  /** Returns the series of a counter with those requests. */
  public Selector withAllRequests(Identity identity, Selector counter) {
    List<LabelMatcher> kept = new ArrayList<>(counter.without(requestMatchers).matchers());
    identity.matchers().stream().filter(LabelMatcher::isNegative).forEach(kept::remove);
    return new Selector(counter.metric(), kept);
  }

  /**
   * Returns an expression of the series that show a reporter. A policy's negative matchers may
   * leave out whole replicas, so those count only if there is no other.
   */
  public String ofReporters(
      Identity identity,
      Selector counter,
      Grouping grouping,
      Function<Selector, String> expression) {
    return showingReporters(identity, counter).stream()
        .map(expression)
        .reduce((first, all) -> "(%s) or %s (%s)".formatted(first, grouping.on(List.of()), all))
        .map("(%s)"::formatted)
        .orElseThrow();
  }

  /** Returns those series, in the order in which they count. */
  public List<Selector> showingReporters(Identity identity, Selector counter) {
    return Stream.of(counter.without(requestMatchers), withAllRequests(identity, counter))
        .distinct()
        .toList();
  }
}
