package io.productify.e2e.shipped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Packs a release and installs it on a clean Debian, with the commands of docs/nomad.md. It needs
 * root, and a build with {@code -Pbundle,sbom}.
 */
@Tag("sbom")
@Tag("release")
class ReleaseTest {
  private static final Parts PARTS = Parts.fromSystemProperties();
  private static final Path HOME = PARTS.home();
  private static final Pattern BLOCK = Pattern.compile("(?s)```sh\n# shell: (\\S+)\n(.*?)```");
  private static final String ANSWER = "answer: ";

  private static Scene scene;

  @BeforeAll
  static void pack() throws IOException {
    scene = new Scene(PARTS, "release");
    run(0, release());
    BLOCK
        .matcher(Files.readString(HOME.resolve("docs/nomad.md")))
        .results()
        .forEach(block -> scene.write("page/" + block.group(1), block.group(2)));
    for (Path file :
        List.of(
            PARTS.agent(),
            HOME.resolve("docs/contract/optimize-request.json"),
            HOME.resolve("e2e/src/test/resources/release/install.sh"))) {
      Files.copy(file, scene.directory().resolve(file.getFileName()));
    }
  }

  @AfterAll
  static void end() {
    scene.close();
  }

  private static List<String> release() {
    return script("release", scene.path("release"));
  }

  private static List<String> run(int exitCode, List<String> command) {
    ChildProcess process = scene.start("command", command, Map.of());
    assertThat(process.awaitExit()).as(process.log().tail(70)).hasValue(exitCode);
    return process.log().lines();
  }

  /** The lines of install.sh check the units, the plugin and the removal. */
  @ParameterizedTest
  @ValueSource(strings = {"packages", "archives"})
  void theInstalledServicesWorkOnADebianWithoutJava(String form) throws IOException {
    scene.write(form, "form=" + form + "\nsource ./install.sh\n");
    List<String> lines =
        run(
            0,
            List.of(
                HOME.resolve("e2e/clean-debian").toString(), scene.directory().toString(), form));

    String line = lines.stream().filter(text -> text.startsWith(ANSWER)).findFirst().orElseThrow();
    JsonNode answer = new ObjectMapper().readTree(line.substring(ANSWER.length()));
    assertThat(answer.path("engine").asText()).as(line).isEqualTo("milp");
    assertThat(answer.path("fallback").asText()).as(line).isEqualTo("false");

    // The optimizer names the version of its package.
    assertThat(lines)
        .filteredOn(text -> text.matches("productify-optimizer [0-9.]+"))
        .singleElement()
        .satisfies(named ->
            assertThat(
                    scene.path(
                        "release/"
                            + named.replace(' ', '_')
                            + "_"
                            + System.getProperty("os.arch").replace("aarch64", "arm64")
                            + ".deb"))
                .exists());
  }

  private static List<String> script(String name, Object... arguments) {
    return Stream.concat(Stream.of(HOME.resolve("deploy/" + name)), Stream.of(arguments))
        .map(Object::toString)
        .toList();
  }

  private static List<String> shell(String folder, String line) {
    return run(0, List.of("bash", "-ec", "cd \"$0\"; " + line, scene.path(folder).toString()));
  }

  @Test
  void theDownloadsHaveChecksumsLibrariesAndAChartThatNamesItsImages() {
    String prefix = "registry.example.org/team";

    List<String> notes =
        run(0, script("collect", scene.path("downloads"), prefix, scene.path("release")));

    assertThat(notes).anyMatch(line -> line.contains("oci://" + prefix + "/charts/productify"));
    assertThat(notes)
        .anyMatch(line -> line.startsWith("### "))
        .noneMatch(line -> line.startsWith("## "));
    // Four programs have an archive, a package and two lists each, and there is one chart.
    assertThat(shell("downloads", "sha256sum --check SHA256SUMS")).hasSize(17);
    assertThat(shell("downloads", "grep -l CycloneDX *.bom.json")).hasSize(4);
    assertThat(shell("downloads", "tar -xzOf *.tgz productify/values.yaml"))
        .contains("  prefix: " + prefix);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "registry.example.org", "registry.example.org/Team", "a/b#c"})
  void aPrefixThatNoRegistryTakesIsRefused(String prefix) {
    assertThat(run(1, script("collect", scene.path("refused"), prefix, scene.path("release"))))
        .singleElement()
        .asString()
        .contains("a registry and a path in lower case");
    assertThat(scene.path("refused")).doesNotExist();
  }

  @Test
  void aReleaseDoesNotOverwriteAnother() {
    assertThat(run(1, release())).singleElement().asString().contains("is not empty");
  }
}
