package io.productify.kubernetes.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.kubernetes.app.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The options, metrics, resource fields and chart values of a release are still there. */
class ReleasedNamesTest {

  private static final Path CHART = Path.of("../deploy/kubernetes/chart");

  /** The only construct of Helm in the definition of the resource. */
  private static final Pattern RANGE =
      Pattern.compile("(?s)\\s*\\{\\{- range list (.*?) }}(.*?)\\s*\\{\\{- end }}");

  private static void assertKept(String kind, Stream<String> present) throws IOException {
    List<String> released =
        Files.readAllLines(Path.of("../optimizer/releases/names.txt")).stream()
            .filter(line -> line.startsWith(kind + " "))
            .map(line -> line.substring(kind.length() + 1))
            .toList();
    assertThat(released).as(kind).isNotEmpty().isSubsetOf(present.toList());
  }

  @Test
  void flags() throws IOException {
    assertKept(
        "flag productify-controller",
        new CommandLine(new Main()).getCommandSpec().optionsMap().keySet().stream());
  }

  @Test
  void metrics() throws IOException {
    assertKept(
        "controller-metric",
        new Counters().text(0, 0).lines().map(line -> line.split("[ {]", 2)[0]));
  }

  @Test
  void valuesOfTheChart() throws IOException {
    assertKept("chart", fields("", new JsonMapper().readTree(CHART.resolve("values.schema.json"))));
  }

  @Test
  void fieldsOfTheResource() throws IOException {
    String yaml =
        RANGE
            .matcher(Files.readString(CHART.resolve("templates/crd.yaml")))
            .replaceAll(ReleasedNamesTest::unrolled);
    assertKept(
        "resource",
        new YAMLMapper()
            .readTree(yaml)
            .at("/spec/versions")
            .valueStream()
            .flatMap(version ->
                fields(
                    version.path("name").asString() + " ", version.at("/schema/openAPIV3Schema"))));
  }

  private static String unrolled(MatchResult range) {
    return Stream.of(range.group(1).split(" "))
        .map(item -> Matcher.quoteReplacement(range.group(2).replace("{{ . }}", item)))
        .collect(Collectors.joining());
  }

  private static Stream<String> fields(String path, JsonNode schema) {
    return schema.has("items")
        ? fields(path, schema.path("items"))
        : Stream.concat(
            Stream.of(path),
            schema
                .path("properties")
                .propertyStream()
                .flatMap(field -> fields(path + "/" + field.getKey(), field.getValue())));
  }
}
