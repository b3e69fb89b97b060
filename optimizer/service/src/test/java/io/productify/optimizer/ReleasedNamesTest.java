package io.productify.optimizer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.optimizer.adapters.prometheus.settings.LoadSourceFile;
import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.wiring.config.ConfigKeys;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * What a release has offered is still there. The tests of the same name in the other modules, and
 * {@code ReleasedRoutesTest}, have the other names.
 */
class ReleasedNamesTest {

  private static List<String> released(String kind) throws IOException {
    List<String> names =
        Files.readAllLines(Path.of("../releases/names.txt")).stream()
            .filter(line -> line.startsWith(kind + " "))
            .map(line -> line.substring(kind.length() + 1))
            .toList();
    assertThat(names).as(kind).isNotEmpty();
    return names;
  }

  private static void assertKept(String kind, Set<String> present) throws IOException {
    assertThat(released(kind))
        .filteredOn(name -> !present.contains(name))
        .as("released, and now gone: " + kind)
        .isEmpty();
  }

  @Test
  void keys() throws IOException {
    Set<String> keys = new HashSet<>(ConfigKeys.all());
    keys.addAll(ConfigKeys.RETIRED.keySet());
    assertKept("key", keys);
  }

  @Test
  void planningParametersAndPolicyFields() throws IOException {
    Set<String> keys = new HashSet<>(PolicyField.keys());
    Stream.of(Parameter.values()).map(Parameter::key).forEach(keys::add);
    keys.add(PolicyCatalog.TEMPLATE);
    assertKept("override", keys);
  }

  @Test
  void loadSources() throws IOException {
    assertKept(
        "source",
        LoadSourceFile.SHIPPED.stream().map(LoadSource::name).collect(Collectors.toSet()));
  }

  @Test
  void commandsAndFlags() throws IOException {
    assertKept("flag optimizer", flags("", Main.commandLine()).collect(Collectors.toSet()));
  }

  private static Stream<String> flags(String words, CommandLine command) {
    return Stream.concat(
        command.getCommandSpec().optionsMap().keySet().stream().map(flag -> words + flag),
        command.getSubcommands().entrySet().stream()
            .flatMap(below -> flags(words + below.getKey() + " ", below.getValue())));
  }

  @Test
  void fieldsOfTheReport(@TempDir Path directory) throws IOException {
    String rows =
        IntStream.range(0, 120)
            .mapToObj(minute -> 60 * minute + "," + (100 + minute % 7))
            .collect(Collectors.joining("\n"));
    String trace = Files.writeString(directory.resolve("load.csv"), rows).toString();
    StringWriter report = new StringWriter();
    Main.commandLine()
        .setOut(new PrintWriter(report))
        .setErr(new PrintWriter(new StringWriter()))
        .execute("backtest", "--trace", trace, "--service-level", "99", "--json");
    assertKept(
        "report",
        paths("", new ObjectMapper().readTree(report.toString())).collect(Collectors.toSet()));
  }

  private static Stream<String> paths(String path, JsonNode node) {
    return node.isArray()
        ? node.valueStream().flatMap(element -> paths(path, element))
        : Stream.concat(
            Stream.of(path),
            node.propertyStream()
                .flatMap(field -> paths(path + "/" + field.getKey(), field.getValue())));
  }

  /**
   * Many metrics appear only after a fault, so their names are looked for in the sources: as text,
   * or as a constant of the gauges. Micrometer adds the unit and {@code _total}.
   */
  @Test
  void metrics() throws IOException {
    Set<String> words = new HashSet<>();
    for (String module :
        List.of("optimizer/adapters", "optimizer/service", "strategy-plugin", "swarm")) {
      try (Stream<Path> files = Files.walk(Path.of("../..", module, "src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String source = Files.readString(file);
          String prefixes =
              module.equals("swarm")
                  ? "swarmctl_"
                  : source.contains("\"pfy_optimizer_\" +")
                      ? "pfy_optimizer_"
                      : source.contains("\"pfy_\" +") ? "pfy_" : "";
          Pattern.compile("\"([a-z_]+)[\" ]|^ +([A-Z_]+)\\(", Pattern.MULTILINE)
              .matcher(source)
              .results()
              .map(found -> found.group(found.group(1) == null ? 2 : 1).toLowerCase(Locale.ROOT))
              .flatMap(word -> Stream.of(word, prefixes + word))
              .forEach(word -> words.addAll(List.of(word, word + "_total", word + "_seconds")));
        }
      }
    }
    assertKept("metric", words);
  }

  /** Stores have been made from them, and never run them again. Changes go into a new file. */
  @Test
  void migrationsAreAsTheyWereReleased() throws IOException, NoSuchAlgorithmException {
    for (String line : released("migration")) {
      String name = line.split(" ", 2)[0];
      byte[] sql = Files.readAllBytes(Path.of("../adapters/src/main/resources/decisions", name));
      String digest = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(sql));
      assertThat(name + " " + digest).as("a released migration is never edited").isEqualTo(line);
    }
  }
}
