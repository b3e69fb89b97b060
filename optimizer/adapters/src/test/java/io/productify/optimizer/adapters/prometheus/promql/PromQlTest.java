package io.productify.optimizer.adapters.prometheus.promql;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.prometheus.queries.DefaultSeriesQueries;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PromQlTest {

  private static DefaultSeriesQueries of(SeriesSettings settings, String app) {
    return DefaultSeriesQueries.of(
        settings,
        List.of(ScalingTarget.of("web", app, "")),
        new CounterRates(Dialect.NEWEST, new RateSpans(15)));
  }

  @Test
  void takesTheRateOfACounterOverTwoScrapes() {
    assertThat(of(SeriesSettings.defaults(), "shop").requestRate(30))
        .isEqualTo(
            "sum by (app) (max without (job,prometheus,prometheus_replica,replica) (rate(pfy_total_requests{app=~\"shop\"}[30s])))");
  }

  @Test
  void joinsQueriesWhoseSeriesNameTheirs() {
    Map<String, String> queries = new TreeMap<>(Map.of("a", "sum(one)", "b", "two"));
    assertThat(PromQl.together(queries))
        .isEqualTo(
            "label_replace(sum(one),\"series\",\"a\",\"\",\"\")"
                + " or label_replace(two,\"series\",\"b\",\"\",\"\")");
  }

  @Test
  void joinsOnlyAsManyQueriesAsTheStoresAccept() {
    Map<String, String> queries =
        new TreeMap<>(
            Map.of(
                "a",
                "x".repeat(8000),
                "b",
                "y".repeat(8000),
                "c",
                "\u00e4".repeat(4200),
                "d",
                "\u00f6".repeat(4200)));

    assertThat(PromQl.packed(queries))
        .extracting(text -> text.split(" or ", -1).length)
        .containsExactly(2, 1, 1);
  }

  @Test
  void takesAGaugeAsItIs() {
    assertThat(of(SeriesSettings.defaults(), "shop").of(Series.QUEUE_WAITING.metrics().get(0), 30))
        .isEqualTo(
            "sum by (app) (max without (job,prometheus,prometheus_replica,replica) (pfy_executor_queue_waiting{app=~\"shop\"}))");
  }

  @Test
  void asksForAnotherTeamsSeries() {
    SeriesSettings own =
        new SeriesSettings(
            "service",
            List.of("env=prod", "code!~5.."),
            Map.of("total-requests", "http_requests_total"),
            Map.of("shop", List.of("shop-v2", "shop", "web.shop")));
    assertThat(of(own, "shop").requestRate(120))
        .isEqualTo(
            "sum by (service) (max without (job,prometheus,prometheus_replica,replica) (rate(http_requests_total{service=~\"shop|shop-v2|web\\\\.shop\","
                + "env=\"prod\",code!~\"5..\"}[120s])))");
    assertThat(of(own, "other").requestRate(120)).contains("service=~\"other\"");
  }

  @ParameterizedTest
  @CsvSource({"web, 'task_group=\"web\",task=\"server\"'", "'', 'task=\"server\"'"})
  void selectsAllocationsByGroupWhereItIsKnown(String group, String matchers) {
    ScalingTarget target = new ScalingTarget(group, "shop", "server");
    assertThat(new NomadSeries(target).ofTask(MetricNames.ALLOCS_CPU_ALLOCATED))
        .isEqualTo("nomad_client_allocs_cpu_allocated{" + matchers + "}");
  }

  @Test
  void escapesWhatMeansSomethingInRe2() {
    // The characters that Go's regexp.QuoteMeta escapes: \.+*?()|[]{}^$
    assertThat(PromQl.literal("\\.+*?()|[]{}^$"))
        .isEqualTo("\\\\\\.\\+\\*\\?\\(\\)\\|\\[\\]\\{\\}\\^\\$");
    assertThat(PromQl.literal("a-b_c:d/e f")).isEqualTo("a-b_c:d/e f");
  }

  @Test
  void escapesWhatEndsAString() {
    assertThat(PromQl.quoted("a\"}\\\n\rb")).isEqualTo("\"a\\\"}\\\\\\n\\rb\"");
  }
}
