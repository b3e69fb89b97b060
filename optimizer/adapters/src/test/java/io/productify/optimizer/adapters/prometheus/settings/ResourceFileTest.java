package io.productify.optimizer.adapters.prometheus.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceFileTest {
  private static final Path PAGE = Path.of("../../docs/reference/load-sources.md");

  @TempDir private Path directory;

  private List<ResourceSeries> read(String yaml) throws IOException {
    return ResourceFile.shippedAnd(Files.writeString(directory.resolve("resources.yml"), yaml));
  }

  @Test
  void theExampleOfTheManualComesFirstAndTurnsOffAShippedResource() throws IOException {
    List<ResourceSeries> all =
        read(Files.readString(PAGE).split("```yaml\n", -1)[3].split("```", -1)[0]);

    assertThat(all.get(0).name()).isEqualTo("database connections");
    assertThat(all.get(0).measure()).isEqualTo(ResourceSeries.Measure.BUSY_SECONDS);
    assertThat(all.stream().map(ResourceSeries::id)).contains("tomcat").doesNotContain("jetty");
  }

  @Test
  void theManualNamesEveryShippedSeries() throws IOException {
    assertThat(Files.readString(PAGE))
        .contains(
            ResourceFile.SHIPPED.stream()
                .flatMap(each -> Stream.concat(each.use().stream(), each.limit().gauges().stream()))
                .map(series -> "`" + series.metric() + "`")
                .toList());
  }

  @Test
  void anEntryReplacesTheShippedOneOfItsKey() throws IOException {
    assertThat(read("php-fpm: {name: children, busy: phpfpm_active_processes, limit: 40}"))
        .filteredOn(each -> each.id().equals("php-fpm"))
        .singleElement()
        .satisfies(own -> assertThat(own.limit().fixed()).hasValue(40));
    assertThat(read("")).isEqualTo(ResourceFile.SHIPPED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "a: {name: n};resource a: it must have exactly one of busy, busy_seconds and idle",
        "a: {name: n, busy: x, idle: y};exactly one of",
        "a: {busy: x};name must be at most 40 letters",
        "a: {name: n, busy: []};busy must name at least 1 series",
        "a: {name: n, busy: sum(x)};busy: must begin with the name of a metric",
        "a: {name: n, busy: x, limit: 0};limit: must be above 0",
        "a: {name: n, idle: x, limit: 8};idle needs a gauge as its limit",
        "a: {name: n, busy: x, pool_labels: [a-b]};pool_labels: must name a label",
        "a: {name: n, busy: x, holds_requests: 1};holds_requests must be true or false",
        "a: {name: n, busy: x, size: y};there is no key size",
        "A b: {name: n, busy: x};its key must be",
        "tomkat: false;those are tomcat, jetty",
        "[a;not valid YAML"
      })
  void aMistakeIsNamedWithItsPlace(String yaml, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(yaml))
        .withMessageStartingWith("optimizer.resources-file: ")
        .withMessageContaining(message);
  }

  @Test
  void aMissingFileIsNamed() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ResourceFile.shippedAnd(directory.resolve("none.yml")))
        .withMessageContainingAll("optimizer.resources-file cannot be read", "none.yml");
  }
}
