package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.promql.NomadSeries;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsSource.ResourceQuery;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.Orchestrator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One way to select the series that the replicas of an application export themselves.
 *
 * @param pods the target of the CPU of a Kubernetes workload; empty if matchers select the series
 */
public record OwnSeries(Optional<ScalingTarget> pods, List<LabelMatcher> matchers) {

  /**
   * Returns the ways of an application, in the order in which they are tried. The matchers of a
   * policy are the only one.
   *
   * @param load the queries of its load; empty until its convention is found
   */
  public static List<OwnSeries> of(
      ResourceQuery query, Optional<SourceQueries> load, SeriesSettings settings) {
    Identity identity = query.target().identity();
    if (query.matchers().isPresent()) {
      return List.of(typed(query.matchers().get(), identity, settings));
    }
    Stream<OwnSeries> counting =
        load
            .filter(queries -> queries.source().perReplica() && !queries.source().seesOverload())
            .stream()
            .flatMap(queries -> queries.candidates().stream())
            .map(series -> ofLoad(series.matchers()));
    Stream<OwnSeries> ofPods =
        query.target().cpuOn(Orchestrator.KUBERNETES).stream()
            .filter(any -> query.orchestrator() == Orchestrator.KUBERNETES)
            .filter(any -> !identity.namespace().isEmpty())
            .map(workload -> new OwnSeries(Optional.of(workload), List.of()));
    return Stream.concat(counting, ofPods).distinct().toList();
  }

  /** Returns the series of all applications. */
  public static OwnSeries ofAll(SeriesSettings settings) {
    return narrowed(List.of(), settings.configured());
  }

  /** Namespace and cluster of the application narrow them, unless they name their own. */
  private static OwnSeries typed(String text, Identity identity, SeriesSettings settings) {
    List<LabelMatcher> typed = LabelMatcher.parseAll(text);
    List<LabelMatcher> scope = new ArrayList<>(settings.configured());
    identity.matchers().stream().filter(each -> each.label().equals("cluster")).forEach(scope::add);
    if (!identity.namespace().isEmpty()) {
      scope.add(new LabelMatcher(NomadSeries.NAMESPACE, "=", identity.namespace()));
    }
    scope.removeIf(each -> typed.stream().anyMatch(own -> own.label().equals(each.label())));
    return narrowed(typed, scope);
  }

  private static OwnSeries ofLoad(List<LabelMatcher> matchers) {
    return narrowed(matchers.subList(0, 1), matchers.subList(1, matchers.size()));
  }

  /** A further condition may be one on requests, whose label these series lack. */
  private static OwnSeries narrowed(List<LabelMatcher> names, List<LabelMatcher> further) {
    return new OwnSeries(
        Optional.empty(),
        Stream.concat(
                names.stream(),
                further.stream()
                    .filter(each -> each.isNegative() || each.operator().startsWith("="))
                    .map(each -> each.matches("") ? each : each.unlessAbsent()))
            .toList());
  }

  /** Returns a text that is equal for two of them only if they select the same series. */
  public String key() {
    return pods.map(ScalingTarget::app).orElseGet(() -> "{" + LabelMatcher.text(matchers) + "}");
  }

  /**
   * Returns all that the queries of two applications must share to be joined. They may differ only
   * in equalities, so that each has one series in the answer.
   */
  public Object kind(SeriesSettings settings) {
    if (pods.isEmpty()) {
      return matchers.stream()
          .map(each -> each.operator().equals("=") ? each.label() : each.toString())
          .toList();
    }
    CpuSeries series = new CpuSeries(settings, List.of(pods.get()));
    return series.members().isPresent()
        ? List.of(series.kind(), pods.get().identity().matchers())
        : key();
  }
}
