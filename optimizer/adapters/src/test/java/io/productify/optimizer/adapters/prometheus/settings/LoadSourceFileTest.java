package io.productify.optimizer.adapters.prometheus.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.adapters.prometheus.promql.CounterRates;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.adapters.prometheus.queries.LoadQueries;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.load.source.LoadSources;
import io.productify.optimizer.load.source.NamedLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadSourceFileTest {

  @TempDir private Path directory;

  private List<LoadSource> read(String yaml) throws IOException {
    return LoadSourceFile.shippedAnd(Files.writeString(directory.resolve("sources.yml"), yaml));
  }

  @Test
  void theExampleOfTheManualIsASourceAlsoAsWindowsSavesIt() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/load-sources.md"));
    String example = page.split("```yaml\n", -1)[1].split("```", -1)[0];
    LoadSources sources = new LoadSources(read("\uFEFF" + example.replace("\n", "\r\n")), true);
    Identity shop =
        new Identity("shop", "", "", Optional.of(new NamedLoad("apisix", "shop")), List.of());

    LoadQueries queries =
        LoadQueries.of(
            new SeriesSettings("app", List.of(), Map.of(), Map.of(), sources),
            List.of(ScalingTarget.of("", shop, "")),
            new CounterRates(Dialect.NEWEST, new RateSpans(15)));

    assertThat(queries.requestRate(30)).contains("rate(apisix_http_status{route=\"shop\"}[30s])");
    assertThat(queries.errorRate(30).orElseThrow()).contains("code=~\"5..\"");
    assertThat(queries.responseTime(30).orElseThrow())
        .contains("apisix_http_latency_sum", "/ 1000");
    assertThat(queries.blindSpots()).singleElement().asString().contains("404s");
    assertThat(sources.all()).containsAll(LoadSourceFile.SHIPPED);
  }

  @Test
  void onlyASourceThatSaysSoSeesAnOverload() throws IOException {
    assertThat(read("own: {conventions: [{name_labels: svc, requests: hits_total}]}"))
        .filteredOn(LoadSource::seesOverload)
        .map(LoadSource::name)
        .containsExactly(
            "traefik",
            "envoy",
            "envoy-gateway",
            "haproxy",
            "caddy",
            "nginx",
            "kong",
            "istio",
            "linkerd");
  }

  @Test
  void aSourceReplacesTheShippedOneOfItsName() throws IOException {
    assertThat(read("http: {conventions: [{name_labels: svc, requests: hits_total}]}"))
        .hasSameSizeAs(LoadSourceFile.SHIPPED)
        .filteredOn(source -> source.name().equals("http"))
        .singleElement()
        .matches(source -> source.conventions().get(0).requests().metric().equals("hits_total"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "a: {requests: x};source a: there is no key requests",
        "a: {conventions: []};at least 1 convention",
        "a: {sees: [all], conventions: [{name_labels: s, requests: x}]};sees: each entry must be waiting, refusals or abandonment",
        "a: {conventions: [{requests: x}]};name_labels",
        "a: {conventions: [{name_labels: s}]};requests: must begin with the name of a metric",
        "a: {conventions: [{name_labels: s, requests: x, histogram: h, unit: ms}]};seconds or milliseconds",
        "a: {conventions: [{name_labels: s, requests: x, histogram: h_bucket}]};without _bucket",
        "a: {conventions: [{name_labels: s, requests: x, histogram: h, gauge: g}]};either",
        "a: {conventions: [{name_labels: s, requests: x, errors: [{code=500}]}]};single quotes",
        "a: {conventions: [{name_labels: s, requests: x, refused: other_total}]};refused: each entry must be one matcher",
        "a: {conventions: [{name_labels: s, requests: x, name_pattern: route/.+}]};must hold NAME once",
        "a: {conventions: [{name_labels: s, requests: x, name_pattern: (NAME}]};name_pattern: Unclosed group",
        "a: {conventions: [{name_labels: s, requests: x, retries: r}]};need arrivals",
        "query: {conventions: [{name_labels: s, requests: x}]};its name",
        "{a: 1, a: 2};duplicate key",
        "[a;not valid YAML"
      })
  void aMistakeIsNamedWithItsPlace(String yaml, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(yaml))
        .withMessageStartingWith("optimizer.load-sources-file: ")
        .withMessageContaining(message);
  }

  @Test
  void theQueueOfTheManualIsASourceAndNeedsItsCounter() throws IOException {
    String example =
        Files.readString(Path.of("../../docs/reference/load-sources.md"))
            .split("```yaml\n", -1)[2]
            .split("```", -1)[0];

    assertThat(new LoadSources(read(example), true).isQueue(new NamedLoad("jobs", "mail")))
        .isTrue();
    assertThatThrownBy(() -> read(example.replaceAll(" *done:.*", "")))
        .hasMessageContaining("source jobs: a queue needs either counters in done, or one offset");
    assertThatThrownBy(
            () -> read(example.replace("outlives_workers: true", "active: jobs_running")))
        .hasMessageContaining("active and worker_labels need each other");
  }
}
