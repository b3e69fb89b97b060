package io.productify.e2e.shipped;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that the documentation shows, run as a reader would run them. */
class DocumentedCommandsTest {

  private static final Parts PARTS = Parts.fromSystemProperties();

  private static Scene scene;
  private static OptimizerService optimizer;

  @BeforeAll
  static void start() {
    scene = new Scene(PARTS, "documented-commands");
    // On a busy machine a first answer may be late, and a late answer holds the count.
    optimizer = OptimizerService.start(scene, "secret", Map.of("OPTIMIZER_ONLY_TEST_DATA", "true"));
  }

  @AfterAll
  static void end() {
    scene.close();
  }

  /** Runs a shell block of a page and returns what it wrote. */
  private static String run(String page, String block) throws IOException {
    String script = "cd '%s'\n%s".formatted(PARTS.home(), shellBlock(page, block));
    ChildProcess shell =
        scene.start(
            block,
            List.of("bash", "-euo", "pipefail", "-c", script),
            Map.of(
                "OPTIMIZER_URL", optimizer.address(),
                "OPTIMIZER_DECISIONS_URL", optimizer.decisions(),
                // Long calculations are faster with all of the JVM's compilers.
                "OPTIMIZER_JAVA_OPTS", ""));
    assertThat(shell.awaitExit()).as(shell.log().tail(20)).hasValue(0);
    return shell.log().tail(40);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "docs/start.md, ask",
    "docs/reference/api.md, errors",
    "docs/reference/commands.md, decision-log"
  })
  void whatAReaderPastesDoesWhatThePageSays(String page, String block) throws IOException {
    run(page, block);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "docs/contributing/architecture.md, select-order, optimizer\\.sarimax-order=\\S+",
    "docs/reference/commands.md, backtest, (?m)^  in hindsight .*$"
  })
  void theResultIsTheOneThatThePageShows(String page, String block, String result)
      throws IOException {
    Matcher shown = Pattern.compile(result).matcher(Files.readString(PARTS.home().resolve(page)));
    assertThat(shown.find()).isTrue();
    assertThat(run(page, block)).contains(shown.group().strip());
  }

  private static ChildProcess optimizer(String arguments, Map<String, String> environment) {
    List<String> command =
        Stream.concat(Stream.of(PARTS.optimizer().toString()), Stream.of(arguments.split(" ")))
            .filter(word -> !word.isEmpty())
            .toList();
    return scene.start("command", command, environment);
  }

  /** The help of the other commands is in their own tests: CalibrateTest and SelectOrderTest. */
  @ParameterizedTest
  @CsvSource({
    "--help, 0, demo-exporter",
    "--help, 0, select-order",
    "--version, 0, productify-optimizer",
    "demo-exporter --help, 0, --peak-rps",
    "serve --help, 0, OPTIMIZER_PROMETHEUS_URL",
    "backtest --help, 0, --baseline",
    "calibrate --group web --app shop --prometheus http://127.0.0.1:1, 1, cannot be reached",
    "decisions --help, 0, --direction",
    "sevre, 2, sevre"
  })
  void theCommandLineExplainsItself(String arguments, int exitCode, String says) {
    ChildProcess command = optimizer(arguments, Map.of());
    assertThat(command.awaitExit()).hasValue(exitCode);
    assertThat(command.log().lines()).anyMatch(line -> line.contains(says));
  }

  /** One key of each part of the configuration; the optimizer's own tests have the others. */
  @ParameterizedTest(name = "{0}={1}")
  @CsvSource({
    "OPTIMIZER_ENGINE, oracle, optimizer.engine",
    "OPTIMIZER_MODE, dry-run, optimizer.mode must be serve or observe",
    "OPTIMIZER_PLAN_SLA_SOFT, -1, optimizer.plan.sla-soft",
    "OPTIMIZER_REQUEST_TIMEOUT_MS, 0, optimizer.request-timeout-ms",
    "OPTIMIZER_PROMETHEUS_URL, ftp://x, optimizer.prometheus-url",
    "OPTIMIZER_DECISIONS_PASSWORD, hush, optimizer.decisions.password needs",
    "OPTIMIZER_DECISIONS_RETENTION_DAYS, 0, optimizer.decisions.retention-days"
  })
  void aBadValueStopsTheStartWithTheNameOfItsKey(String variable, String value, String key) {
    ChildProcess stopped = optimizer("", Map.of(variable, value, "QUARKUS_HTTP_PORT", "0"));
    assertThat(stopped.awaitExit()).hasValue(1);
    assertThat(stopped.log().lines())
        .filteredOn(line -> line.startsWith("optimizer: cannot start: "))
        .singleElement()
        .asString()
        .contains(key);
    assertThat(stopped.log().lines()).noneMatch(line -> line.startsWith("\tat "));
  }

  private static String shellBlock(String page, String name) throws IOException {
    String text = Files.readString(PARTS.home().resolve(page));
    Matcher block = Pattern.compile("(?s)```sh\n# shell: " + name + "\n(.*?)```").matcher(text);
    assertThat(block.find()).as("%s has a shell block %s", page, name).isTrue();
    return block.group(1);
  }
}
