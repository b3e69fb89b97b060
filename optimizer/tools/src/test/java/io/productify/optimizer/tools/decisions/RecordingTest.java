package io.productify.optimizer.tools.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.recording.Recording;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.simulation.Run;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.tools.Outcome;
import io.productify.optimizer.wiring.EngineWiring;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordingTest {
  private static final Path KEPT = Path.of("src/test/resources/recordings");

  private static Outcome run(Object... arguments) {
    return Outcome.of(Stream.of(arguments).map(String::valueOf).toList());
  }

  private static String text(Path file) throws IOException {
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** The recording begins in the midst of the incident, so the state has to be whole. */
  private static RecordedRun recorded(String kind, Path folder, Event... further) {
    Run run = RecordedRun.withAnIncident(kind).with(further).start();
    run.play("8m");
    return RecordedRun.of(run, "12m", folder);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"requests", "queue", "cpu", "hybrid", "assist", "inside", "prices", "model"})
  @Tag("slow")
  void anIncidentReplaysWithTheSameCountsAndReasonsAlsoWithoutNames(
      String kind, @TempDir Path folder) throws IOException {
    RecordedRun live = recorded(kind, folder);
    Path named = live.write(folder.resolve("named.gz"), false, Optional.empty());
    Path anonymous = live.write(folder.resolve("anonymous.gz"), true, Optional.empty());
    Outcome one =
        run(
            "decisions",
            "replay",
            live.timeline().lastDecision().stamp().decisionId(),
            "--store",
            live.store().url());
    Files.delete(folder.resolve("decisions.db"));

    List<String> reasons = new ArrayList<>();
    Recording.open(named)
        .replay(EngineWiring.freshForBacktest(), played -> reasons.add(played.answer().reason()));

    assertThat(Set.copyOf(live.timeline().counts())).hasSizeGreaterThan(1);
    assertThat(reasons)
        .containsExactlyElementsOf(
            live.timeline().reasons().stream().filter(each -> !each.isEmpty()).toList());
    assertThat(run("decisions", "replay", anonymous).out())
        .endsWith("All %d decisions have the same counts and reasons.\n".formatted(reasons.size()));
    assertThat(text(anonymous)).doesNotContain("shop", "web");
    assertThat(one.out()).endsWith("The plan is the same.\n");
  }

  @Test
  void aCrashAFailoverAndALatePlanBeginNewSegments(@TempDir Path folder) throws IOException {
    Path file =
        recorded(
                "requests",
                folder,
                Fault.OPTIMIZER_CRASH.once().at("10m"),
                Fault.FAILOVER.once().at("12m"),
                Fault.SLOW_SOLVER.of(30).at("17m").lasting("1m"))
            .write(folder.resolve("a.gz"), false, Optional.empty());

    assertThat(
            text(file).lines().filter(line -> line.startsWith("{\"version\":3,\"state\"")).count())
        .isGreaterThanOrEqualTo(3);
    assertThat(run("decisions", "replay", file).out()).endsWith("the same counts and reasons.\n");
  }

  @Test
  void theCommandWritesAFileAlsoWithoutPrometheus(@TempDir Path folder) throws IOException {
    String store = recorded("requests", folder).store().url();
    Path file = folder.resolve("shop.gz");

    Outcome written =
        run(
            "record",
            "shop",
            "--store",
            store,
            "--prometheus",
            "http://127.0.0.1:1",
            "--out",
            file);

    assertThat(written.err()).contains("warning: Prometheus could not be read");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(run("decisions", "replay", file).code()).isZero();
    assertThat(run("backtest", "--trace", file).err()).contains("has no week to play");
    assertThat(run("record", "other", "--store", store).err()).contains("no decision of other");
  }

  static List<Path> kept() throws IOException {
    try (Stream<Path> files = Files.list(KEPT)) {
      return files.filter(file -> file.toString().endsWith(Recording.SUFFIX)).sorted().toList();
    }
  }

  /**
   * Each line of a file {@code NAME.expected} is the beginning of a line that the replay prints.
   */
  @ParameterizedTest
  @MethodSource("kept")
  void aKeptRecordingGivesItsExpectedDecisions(Path file) throws IOException {
    Outcome replay = run("decisions", "replay", "--all", file);

    assertThat(replay.err()).isEmpty();
    assertThat(Files.readAllLines(Path.of(file.toString().replace(Recording.SUFFIX, ".expected"))))
        .isNotEmpty()
        .allSatisfy(line -> assertThat(replay.out()).contains("\n" + line));
  }

  private static Outcome ofChanged(Path folder, UnaryOperator<String> change) throws IOException {
    return run(
        "decisions",
        "replay",
        Files.writeString(
            folder.resolve("changed.json"),
            change.apply(text(KEPT.resolve("requests" + Recording.SUFFIX)))));
  }

  @Test
  void anotherDecisionIsShownBesideTheRecordedOne(@TempDir Path folder) throws IOException {
    Outcome replay = ofChanged(folder, text -> text.replace("\"max\":20", "\"max\":3"));

    assertThat(replay.code()).isEqualTo(1);
    assertThat(replay.out())
        .contains("  recorded [", "  replayed [3")
        .containsPattern(", [1-9]\\d* have other counts");
  }

  @Test
  void theRetiredReadingsOfAnOlderFormatAreLeftOut(@TempDir Path folder) throws IOException {
    Outcome replay =
        ofChanged(
            folder,
            text ->
                text.replace("\"readings\":{", "\"readings\":{\"cpuPercent\":40.0,")
                    .replace("\"past\":{", "\"past\":{\"shown\":{\"seconds\":0.25},"));

    assertThat(replay.err()).isEmpty();
    assertThat(replay.out()).isEqualTo(ofChanged(folder, text -> text).out());
  }

  @Test
  void theStateOfAnotherVersionIsTakenFromItsDocument(@TempDir Path folder) throws IOException {
    assertThat(ofChanged(folder, text -> text.replace("\"recalled\":", "\"renamed\":")).out())
        .contains("began as after a restart")
        .doesNotContain("no plan");
  }

  @Test
  void aFileThatCannotBePlayedIsRefusedBeforeAnyDecision(@TempDir Path folder) throws IOException {
    byte[] whole = Files.readAllBytes(KEPT.resolve("requests" + Recording.SUFFIX));

    assertThat(
            Map.of(
                "is cut off",
                    run(
                        "decisions",
                        "replay",
                        Files.write(
                            folder.resolve("cut.gz"), Arrays.copyOf(whole, whole.length / 2))),
                "is cut off: copy it again",
                    ofChanged(
                        folder,
                        text -> text.substring(0, text.stripTrailing().lastIndexOf('\n') + 1)),
                "is no recording", ofChanged(folder, text -> "{\"status\":\"success\"}"),
                "is no recording: make one", ofChanged(folder, text -> ""),
                "has the format 99, and this optimizer reads up to",
                    ofChanged(folder, text -> text.replace("\"version\":1", "\"version\":99")),
                "has the format 98, and this optimizer reads up to",
                    ofChanged(
                        folder, text -> text.replace("{\"state\"", "{\"version\":98,\"state\"")),
                "is larger than any", ofChanged(folder, text -> text + " ".repeat(3 << 20)),
                "is damaged in line 2",
                    ofChanged(folder, text -> text.replace("REQUESTS", "MILES")),
                "cannot be read", run("decisions", "replay", folder.resolve("none.gz"))))
        .allSatisfy((cause, outcome) -> {
          assertThat(outcome.err()).contains(cause).hasLineCount(1);
          assertThat(outcome.out()).isEmpty();
          assertThat(outcome.code()).isEqualTo(1);
        });
  }

  /**
   * Ten hours of 100 requests/s on 4 replicas, in which a partner may fail once for five minutes.
   */
  private static UsageHistory hours(TimeGrid grid, Usage spiking, double factor) {
    int end = grid.length();
    UsageHistory calm =
        new UsageHistory(grid, Map.of())
            .with(Usage.REQUEST_RATE, step -> step < end - 600 ? Double.NaN : 100)
            .with(Usage.RUNNING, step -> 4)
            .with(Usage.RESPONSE_SECONDS, step -> 0.2)
            .with(Usage.FAILED_SHARE, step -> 0.0001);
    return calm.with(
        spiking, step -> calm.at(spiking, step) * ((end - step) / 5 == 10 ? factor : 1));
  }

  @ParameterizedTest
  @CsvSource({"RESPONSE_SECONDS, 1, 0", "RESPONSE_SECONDS, 10, 1", "FAILED_SHARE, 3000, 1"})
  @Tag("slow")
  void aBacktestCountsTheTrialsThatTheRecordedNoiseStarts(
      Usage spiking, double factor, int trials, @TempDir Path folder) throws IOException {
    Path file =
        RecordedRun.of(RecordedRun.withAnIncident("requests").start(), "1m", folder)
            .write(
                folder.resolve("a.gz"), false, Optional.of(grid -> hours(grid, spiking, factor)));

    Outcome backtest = run("backtest", "--trace", file, "--min", 4, "--replayed", 0.2);

    assertThat(backtest.err())
        .contains("--learn-capacity --max 20 --replica pool --service-level 99.9");
    assertThat(backtest.out()).contains("scale-up tests: %d with exact".formatted(trials));
  }
}
