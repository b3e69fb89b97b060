package io.productify.optimizer.adapters.prometheus.discovery;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.ScrapeTargets;
import io.productify.optimizer.adapters.prometheus.queries.ListQuery;
import io.productify.optimizer.adapters.prometheus.queries.SourceQueries;
import io.productify.optimizer.adapters.prometheus.queries.SourceSeries;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.load.source.LoadSource.Convention;
import io.productify.optimizer.load.source.Naming;
import io.productify.optimizer.load.source.Selector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Looks in which conventions and name labels some loads have series, and whether they have native
 * histograms.
 *
 * <p>A candidate is used if it is the first with series at some time. A later one is also used if
 * it has replicas or proxies that the earlier ones lack, as in a rollout that renames a metric.
 * Series that reach the store in another way may count the same requests again, so they never add
 * up.
 *
 * @param load the loads with all conventions of their source
 * @param candidates in the order in which they are tried
 */
public record ConventionSearch(SourceQueries load, List<SourceSeries> candidates) {

  /** The names of the joined queries begin with these. */
  private static final String QUERY = "convention ";

  private static final String NATIVE = "native histograms ";

  /** The label that marks the series of a pod, which pushed ones of the same job lack. */
  private static final String OF_POD = "of_pod";

  /** The labels of the way in which series reach the store. */
  private static final List<String> WAY = List.of("job", OF_POD);

  /**
   * A candidate that a load uses.
   *
   * @param ways in which its series reach the store
   * @param sinceEpochSecond the first point with its series
   */
  public record Sighting(
      int candidate, Set<List<String>> ways, boolean nativeHistograms, long sinceEpochSecond) {}

  /**
   * If the policy selects by a status, the conventions with that label come first: the others would
   * ignore it. A queue is first looked for in the namespace of its workers.
   */
  public static ConventionSearch of(SourceQueries load) {
    Identity identity = load.target().identity();
    List<SourceSeries> candidates = new ArrayList<>(load.candidates());
    if (!identity.namespace().isEmpty()) {
      candidates.addAll(
          0, variants(load, each -> each.queue().flatMap(_ -> each.naming().inItsNamespace())));
      candidates.addAll(variants(load, each -> each.naming().withExportedNamespace()));
    }
    for (String pod : List.of("exported_pod", "k8s_pod_name")) {
      candidates.addAll(variants(load, each -> each.model().map(_ -> each.naming().having(pod))));
    }
    List<String> selected = identity.matchers().stream().map(LabelMatcher::label).toList();
    candidates.sort(
        Comparator.comparing(each -> Collections.disjoint(selected, each.statusLabels())));
    return new ConventionSearch(load, candidates);
  }

  private static List<SourceSeries> variants(
      SourceQueries load, Function<Convention, Optional<Naming>> naming) {
    return load.source().conventions().stream()
        .flatMap(each -> naming.apply(each).map(each::with).stream())
        .flatMap(load::series)
        .toList();
  }

  /** Returns the queries for one moment, which tell the replicas or proxies apart. */
  ListQuery<List<Sighting>> ofPresent() {
    List<String> labels =
        Stream.concat(
                ScrapeTargets.TARGET_LABELS.stream(),
                candidates.stream()
                    .map(SourceSeries::nameLabel)
                    .filter(label -> load.dialect().dottedLabels() || !label.contains(".")))
            .toList();
    return query(labels, PromQl::selector, this::atPresent);
  }

  /**
   * Returns the queries for the points of a grid.
   *
   * @param samples writes the expression of the samples that count at a point
   */
  ListQuery<List<Sighting>> ofPast(TimeGrid grid, Function<Selector, String> samples) {
    return query(List.of(), samples, series -> inPast(series, grid));
  }

  /**
   * @param used finds the used candidates from the series of each
   */
  private ListQuery<List<Sighting>> query(
      List<String> labels,
      Function<Selector, String> samples,
      Function<List<List<SampleSeries>>, Collection<Integer>> used) {
    Map<String, String> named = new LinkedHashMap<>();
    for (int i = 0; i < candidates.size(); i++) {
      SourceSeries each = candidates.get(i);
      String series =
          PromQl.eitherForm(load.withAllRequests(each.presence()), Dialect.NEWEST, samples);
      named.put(
          QUERY + i,
          "count %s (label_replace(%s,\"%s\",\"1\",\"pod\",\".+\"))"
              .formatted(
                  each.grouping().by(Stream.concat(WAY.stream(), labels.stream()).toList()),
                  series,
                  OF_POD));
      String histograms =
          each.nativeHistograms()
              .filter(any -> load.dialect().nativeHistograms())
              .map(load::withAllRequests)
              .distinct()
              .map(histogram -> each.grouping().aggregate("count", samples.apply(histogram)))
              .collect(Collectors.joining(" or "));
      if (!histograms.isEmpty()) {
        named.put(NATIVE + i, histograms);
      }
    }
    return new ListQuery<>(named, answer -> sightings(answer, used));
  }

  private List<List<Sighting>> sightings(
      PrometheusAnswer answer, Function<List<List<SampleSeries>>, Collection<Integer>> used) {
    List<List<PrometheusAnswer>> series = split(answer, QUERY);
    List<List<PrometheusAnswer>> histograms = split(answer, NATIVE);
    return IntStream.range(0, series.get(0).size())
        .mapToObj(member -> {
          List<List<SampleSeries>> own =
              series.stream().map(each -> each.get(member).series()).toList();
          return used.apply(own).stream()
              .map(i ->
                  new Sighting(
                      i,
                      ways(own.get(i)),
                      !load.dialect().nativeHistograms()
                          || !histograms.get(i).get(member).series().isEmpty(),
                      (long)
                          own.get(i).stream()
                              .flatMapToDouble(one -> Arrays.stream(one.epochSeconds()))
                              .min()
                              .orElse(0)))
              .toList();
        })
        .toList();
  }

  /** Returns for each candidate the answer of each load. */
  private List<List<PrometheusAnswer>> split(PrometheusAnswer answer, String prefix) {
    return IntStream.range(0, candidates.size())
        .mapToObj(i -> candidates.get(i).members().split(answer.with(answer.series(prefix + i))))
        .toList();
  }

  private static Collection<Integer> inPast(List<List<SampleSeries>> series, TimeGrid grid) {
    Set<Integer> used = new TreeSet<>();
    boolean[] taken = new boolean[grid.length()];
    for (int i = 0; i < series.size(); i++) {
      for (SampleSeries one : series.get(i)) {
        double[] counts = one.onto(grid);
        for (int point = 0; point < counts.length; point++) {
          if (counts[point] > 0 && !taken[point]) {
            taken[point] = true;
            used.add(i);
          }
        }
      }
    }
    return used;
  }

  /**
   * Series with another name in the label of the first candidate are those of another application.
   */
  private Collection<Integer> atPresent(List<List<SampleSeries>> series) {
    List<Integer> present =
        IntStream.range(0, series.size()).filter(i -> !series.get(i).isEmpty()).boxed().toList();
    List<Integer> used = new ArrayList<>();
    Set<List<String>> counted = new HashSet<>();
    for (int i : present) {
      int first = present.get(0);
      String label = candidates.get(first).nameLabel();
      List<List<String>> targets =
          series.get(i).stream()
              .filter(
                  one -> candidates.get(i).nameLabel().equals(label) || one.label(label).isEmpty())
              .map(one -> one.labels(ScrapeTargets.TARGET_LABELS))
              .toList();
      if ((i == first
              || addUp(
                  new Sighting(first, ways(series.get(first)), false, 0),
                  new Sighting(i, ways(series.get(i)), false, 0)))
          && counted.addAll(targets)) {
        used.add(i);
      }
    }
    return used;
  }

  private static Set<List<String>> ways(List<SampleSeries> series) {
    return series.stream().map(one -> one.labels(WAY)).collect(Collectors.toSet());
  }

  /**
   * Proxies that select an application otherwise, such as its callers and its sidecars, see the
   * same requests. Their arrivals are the same under all names.
   */
  private boolean addUp(Sighting one, Sighting other) {
    Convention first = candidates.get(one.candidate()).convention();
    Convention second = candidates.get(other.candidate()).convention();
    boolean atOnePlace =
        load.source().perReplica()
            || (first.naming().equals(second.naming())
                && first.requests().matchers().equals(second.requests().matchers())
                && first.endings().arrivals().counters().isEmpty());
    return atOnePlace
        && !load.source().isQueue()
        && !Collections.disjoint(one.ways(), other.ways());
  }

  /**
   * Returns the settings with only the used candidates. Without any, one shows as well as all that
   * the load is missing.
   */
  public SeriesSettings narrowed(Collection<Sighting> sightings) {
    List<Sighting> used =
        List.copyOf(
            sightings.stream()
                .collect(
                    Collectors.toMap(
                        Sighting::candidate, one -> one, (one, _) -> one, TreeMap::new))
                .values());
    LoadSource source = load.source();
    return load.settings()
        .with(
            used.isEmpty()
                ? new LoadSource(
                    source.name(),
                    source.perReplica(),
                    source.sees(),
                    List.of(load.candidates().get(0).convention()))
                : new LoadSource(
                    source.name(),
                    source.perReplica(),
                    source.sees(),
                    used.stream().map(each -> candidates.get(each.candidate()).asFound()).toList(),
                    used.stream().anyMatch(Sighting::nativeHistograms),
                    used.size() > 1 && used.stream().allMatch(each -> addUp(used.get(0), each))));
  }
}
