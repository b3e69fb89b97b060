package io.productify.optimizer.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyFileTest {

  private static final String BOTH =
      """
      defaults:
        scale_up_cpu_avg: 65
      templates:
        web-standard:
          scale_up_cpu_avg: 60
        batch: {cooldown_after_up: 30}
      applications:
        web/shop: web-standard
        reports: batch
      """;

  @TempDir private Path directory;
  private final List<String> warnings = new ArrayList<>();

  private Path write(String text) throws IOException {
    return Files.writeString(directory.resolve("policies.yaml"), text);
  }

  private Map<PolicyField, Object> resolve(
      PolicyCatalog book, String app, Map<String, Object> overrides) {
    return book.resolve(
        ScalingTarget.of("web", app, ""), overrides, new Limits(1, 10), warnings::add);
  }

  private Optional<Object> cpu(PolicyCatalog book, String app) {
    return Optional.ofNullable(resolve(book, app, Map.of()).get(PolicyField.SCALE_UP_CPU_AVG));
  }

  @Test
  void anApplicationHasTheTemplateItIsGivenAndElseTheDefaults() throws IOException {
    PolicyCatalog book = PolicyFile.at(write(BOTH)).get();
    assertThat(cpu(book, "shop")).contains(60.0);
    assertThat(cpu(book, "other")).contains(65.0);
    assertThat(resolve(book, "reports", Map.of())).containsEntry(PolicyField.COOLDOWN_AFTER_UP, 30);
  }

  @Test
  void theRequestNamesAnotherTemplate() throws IOException {
    PolicyCatalog book = PolicyFile.at(write(BOTH)).get();
    Map<PolicyField, Object> resolved = resolve(book, "shop", Map.of("template", "batch"));
    assertThat(resolved).containsEntry(PolicyField.COOLDOWN_AFTER_UP, 30);
    assertThat(resolved).containsEntry(PolicyField.SCALE_UP_CPU_AVG, 65.0);
  }

  @Test
  void aTemplateThatDoesNotExistIsWarnedOfAndTheDefaultsHold() throws IOException {
    PolicyCatalog book = PolicyFile.at(write(BOTH)).get();
    Map<PolicyField, Object> resolved = resolve(book, "shop", Map.of("template", "none"));
    assertThat(resolved).containsEntry(PolicyField.SCALE_UP_CPU_AVG, 65.0);
    assertThat(warnings).hasSize(1);
  }

  @Test
  void aChangeIsReadAndABadOneIsNot() throws IOException {
    Supplier<PolicyCatalog> file = PolicyFile.at(write("defaults: {scale_up_cpu_avg: 65}"));
    write("defaults: {scale_up_cpu_avg: 6}");
    assertThat(cpu(file.get(), "shop")).contains(6.0);
    write("defaults: {scale_up_cpu_avg: [");
    assertThat(cpu(file.get(), "shop")).contains(6.0);
    write("defaults: {scale_up_cpu_avg: 50}");
    assertThat(cpu(file.get(), "shop")).contains(50.0);
  }

  @Test
  void noPartOfTheFileAndNoNewMistakeChangesALimit() throws IOException {
    String good = "defaults:\n  min_replicas: 3\napplications:\n  shop:\n    max_replicas: 12\n";
    ReloadedFiles<PolicyCatalog> file = (ReloadedFiles<PolicyCatalog>) PolicyFile.at(write(good));
    PolicyCatalog before = file.get();
    List<String> refused =
        new ArrayList<>(
            List.of(
                good.replace("12", "twelve"),
                good.replace("max_", "most_"),
                good.replace("12\n", "2")));
    IntStream.range(0, good.length() - 1).forEach(length -> refused.add(good.substring(0, length)));

    for (String text : refused) {
      write(text);
      assertThat(file.get()).as(text).isEqualTo(before);
      assertThat(file.isRefused()).as(text).isTrue();
    }

    write("defaults:\n  min_replicas: 3\n...\n");
    assertThat(file.isRefused()).isFalse();
    assertThat(file.get().applications()).isEmpty();
  }

  @Test
  void aFileThatIsGoneLeavesTheLastGoodOne() throws IOException {
    Path path = write(BOTH);
    Supplier<PolicyCatalog> file = PolicyFile.at(path);
    Files.delete(path);
    assertThat(cpu(file.get(), "shop")).contains(60.0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "default: {} | there is no section default; there are applications, defaults and templates",
        "defaults: 7 | defaults must hold keys with values",
        "templates: {web: 7} | template web must hold keys with values",
        "defaults: {pool: } | pool has no value",
        "'' | it is empty; for no policies, write defaults: {}",
        "- 7 | the file must hold keys with values"
      })
  void aFileThatMakesNoSenseStopsTheStartAndSaysWhy(String text, String why) throws IOException {
    Path path = write(text);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PolicyFile.at(path))
        .withMessage("optimizer.policy-file: " + why);
  }

  @Test
  void readsAFileAsPeopleWriteIt() throws IOException {
    String text =
        """
        \uFEFFdefaults: {node_datacenter: 1.10, node_class: no, enabled: no, cooldown_after_up: 2m}
        templates:
        #  web: {}
        applications:
          shop:
            max_replicas: 8
        """;
    assertThat(resolve(PolicyFile.at(write(text)).get(), "shop", Map.of()))
        .containsEntry(PolicyField.NODE_DATACENTER, "1.10")
        .containsEntry(PolicyField.NODE_CLASS, "no")
        .containsEntry(PolicyField.ENABLED, false)
        .containsEntry(PolicyField.COOLDOWN_AFTER_UP, 120)
        .containsEntry(PolicyField.MAX_REPLICAS, 8);
    assertThat(warnings).isEmpty();
  }

  @Test
  void mistakesAreKnownBeforeARequestMeetsThem() throws IOException {
    String text =
        "{defaults: {scale_up_cpu_avg: 0.7}, templates: {web: {max_replica: 3}}, applications: {shop: wep}}";
    assertThat(PolicyFile.at(write(text)).get().mistakes())
        .containsExactly(
            "application shop: there is no template wep (did you mean web?)",
            "defaults: scale_up_cpu_avg is in percent, so 0.7 is less than 1 %; for 70 % write 70",
            "template web: there is no field max_replica (did you mean max_replicas?)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "applications: {a: b}~applications: {} | line 2, column 1: found duplicate key applications",
        "defaults:~  pool: a~ enabled: true | line 3, column 2: the indentation does not fit"
      })
  void wrongYamlIsRefusedWithItsLine(String text, String why) throws IOException {
    Path path = write(text.replace('~', '\n'));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PolicyFile.at(path))
        .withMessageContaining(why);
  }

  @Test
  void aFileOfCommentsSaysNothing() throws IOException {
    assertThat(PolicyFile.at(write("# nothing yet\n")).get()).isEqualTo(PolicyCatalog.EMPTY);
  }
}
