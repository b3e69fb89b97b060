package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.PrometheusClient;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.load.fleet.PodLoads;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.PodNames;
import io.productify.optimizer.load.source.Selector;
import io.vertx.mutiny.core.Vertx;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads how busy pods are, with one query. */
public final class PrometheusPodLoads implements PodLoads, AutoCloseable {

  private static final String POD = "pod";

  /** The pod as a whole and its pause container would count the same CPU again. */
  private static final Selector CPU =
      Selector.parse("container_cpu_usage_seconds_total{container!=\"\",container!=\"POD\"}");

  /** This holds two scrapes of cAdvisor at any usual interval. */
  private static final String CPU_RANGE = "[4m]";

  private final SeriesSettings settings;
  private final QueryApi client;

  /** Opens no connection yet. */
  public PrometheusPodLoads(Vertx vertx, PrometheusSettings settings) {
    this.settings = settings.series();
    this.client = new PrometheusClient(vertx, settings.endpoint(), () -> {});
  }

  @Override
  public CompletionStage<Map<String, Double>> of(String namespace, PodNames pods, Instant now) {
    Map<String, String> measures =
        measures(
            Stream.concat(
                    Stream.of(
                        new LabelMatcher("namespace", "=", namespace),
                        PromQl.matching(POD, pods.regex(PromQl::literal))),
                    settings.configured().stream().map(LabelMatcher::unlessAbsent))
                .toList());
    return client
        .instant(List.of("the load of each pod"), PromQl.together(measures), now)
        .invoke(PrometheusAnswer::requireWhole)
        .map(answer ->
            measures.keySet().stream()
                .map(name -> byPod(answer.series(name)))
                .filter(loads -> !loads.isEmpty())
                .findFirst()
                .orElse(Map.of()))
        .subscribeAsCompletionStage();
  }

  /** Returns the queries by their names. The first that has an answer counts. */
  private Map<String, String> measures(List<LabelMatcher> own) {
    Map<String, String> queries = new LinkedHashMap<>();
    settings.sources().all().stream()
        .flatMap(source -> source.conventions().stream())
        .flatMap(convention -> convention.model().stream())
        .forEach(model ->
            queries.put(
                "open requests " + queries.size(),
                "sum by (pod) (%s) + sum by (pod) (%s)"
                    .formatted(
                        PromQl.selector(model.running().where(own)),
                        PromQl.selector(model.waiting().where(own)))));
    queries.put(
        "cores", "sum by (pod) (rate(%s%s))".formatted(PromQl.selector(CPU.where(own)), CPU_RANGE));
    return queries;
  }

  private static Map<String, Double> byPod(List<SampleSeries> series) {
    return series.stream()
        .flatMap(one ->
            PrometheusAnswer.finite(List.of(one))
                .mapToObj(value -> Map.entry(one.label(POD), value)))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::max));
  }

  @Override
  public void close() {
    client.close();
  }
}
