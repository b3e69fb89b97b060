package io.productify.optimizer.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.productify.optimizer.plan.safety.Cause;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The reference pages agree with the code. */
class ConfigurationReferenceTest {

  private static final Path LABELS =
      Path.of("../../swarm/src/main/java/io/productify/swarm/labels/Labels.java");
  private static final TieredTable THREE_KEYS =
      new TieredTable(
          "keys",
          List.of("key"),
          new TreeMap<>(Map.of("a.x", List.of("A"), "a.y", List.of("B"), "new", List.of("$1"))));

  @Test
  void thePageOfTheKeysHasEveryKeyAsTheCodeDescribesIt() throws IOException {
    TieredTable keys = KeyTable.keys();

    assertThat(generated("configuration.md", keys)).contains(firstCells(keys));
  }

  @Test
  void thePageOfTheSettingsHasEverySetting() throws IOException {
    SettingTable settings = SettingTable.read();

    assertThat(generated("settings.md", KeyTable.keys(), settings.meanings()))
        .contains(firstCells(settings.meanings()));
  }

  @Test
  void pluginAndSwarmctlReadTheFieldsOfARequestByTheDocumentedNames() throws IOException {
    String plugin = Files.readString(SettingTable.PLUGIN_PARSER);
    String swarmctl = Files.readString(LABELS);
    List<SettingTable.Spelling> spellings =
        SettingTable.REQUEST_FIELDS.stream().map(SettingTable.Setting::spelling).toList();

    assertThat(spellings)
        .extracting(SettingTable.Spelling::policy)
        .filteredOn(key -> !key.isEmpty() && !key.equals("template"))
        .allSatisfy(key -> assertThat(plugin).contains("\"" + key + "\""));
    // The limits reach the optimizer as policy fields, so swarmctl does not name them.
    assertThat(spellings)
        .extracting(SettingTable.Spelling::label)
        .filteredOn(label -> !label.isEmpty() && !label.endsWith("_replicas"))
        .allSatisfy(label -> assertThat(swarmctl).contains("\"" + label + "\""));
  }

  @Test
  void aKeyWithoutATierAppearsInTheLastTableAndOldRowsGo() {
    String page = "<!-- keys: a.y a.* -->\n\n| old |\n\nText\n\n<!-- keys: * -->\n";

    assertThat(THREE_KEYS.writtenInto(page))
        .isEqualTo(
            """
            <!-- keys: a.y a.* -->

            | key |
            |---|
            | B |
            | A |

            Text

            <!-- keys: * -->

            | key |
            |---|
            | $1 |
            """);
  }

  @Test
  void aTierThatNamesNoKeyIsRefused() {
    assertThatIllegalStateException()
        .isThrownBy(() -> THREE_KEYS.writtenInto("<!-- keys: gone -->\n"))
        .withMessageContaining("gone selects none");
  }

  private static List<String> firstCells(TieredTable table) {
    return table.rows().values().stream().map(cells -> "| " + cells.get(0) + " |").toList();
  }

  /** Returns a page, which must have the current tables; {@code make docs} writes them first. */
  private static String generated(String name, TieredTable... tables) throws IOException {
    Path page = Path.of("../../docs/reference", name);
    String written = Files.readString(page);
    for (TieredTable table : tables) {
      written = table.writtenInto(written);
    }
    if (Boolean.getBoolean("docs.write")) {
      Files.writeString(page, written);
    }
    assertThat(Files.readString(page))
        .as("docs/reference/%s is written from the code by: make docs", name)
        .isEqualTo(written);
    return written;
  }

  @Test
  void thePageOfTheReasonsHasEveryCause() throws IOException {
    Path page = Path.of("../../docs/reference/reasons.md");
    String table =
        Arrays.stream(Cause.values())
            .map(cause -> "| `%s` | %s |\n".formatted(cause.example(), cause.meaning()))
            .collect(Collectors.joining("", "| after the count | meaning |\n|---|---|\n", "\n"));
    if (Boolean.getBoolean("docs.write")) {
      Files.writeString(
          page,
          Files.readString(page)
              .replaceFirst("(?s)\\| after the count .*?\n\n", Matcher.quoteReplacement(table)));
    }

    assertThat(page).as("run make docs").content(StandardCharsets.UTF_8).contains(table);
  }
}
