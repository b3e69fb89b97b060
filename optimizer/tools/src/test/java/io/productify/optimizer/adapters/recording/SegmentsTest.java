package io.productify.optimizer.adapters.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.productify.optimizer.adapters.sql.FrameTable;
import io.productify.optimizer.adapters.sql.SqlDecisionLog;
import io.productify.optimizer.load.MetricsSource.ResourceQuery;
import io.productify.optimizer.load.ResourceUse;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.tools.decisions.RecordedRun;
import io.productify.optimizer.wiring.EngineWiring;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The versions of segments in a store and in a file, and what version 2 has gained. */
class SegmentsTest {
  @TempDir private static Path folder;
  private static RecordedRun run;
  private static DecisionSummary last;
  private static List<byte[]> stored;

  @BeforeAll
  static void record() {
    run =
        RecordedRun.of(
            new Scenario()
                .load(second -> 30)
                .history("10m")
                .policy(Parameter.REPLICA_MATCHERS, "team=secret")
                .start(),
            "1m",
            folder);
    last = DecisionSummary.of(run.timeline().lastDecision());
    stored = new ArrayList<>();
    new FrameTable(run.store())
        .read(last.target(), last.stamp().now(), segment -> !stored.addAll(segment));
  }

  @ParameterizedTest
  @CsvSource({
    "memory_basis, node, node",
    "enabled, false, false",
    "scale_up_cpu_avg, 60%, 60%",
    "pool, secret, name1x",
    "node_meta, rack=secret, job=name1x"
  })
  void anAnonymousSettingIsStillLegal(String key, String value, String anonymous) {
    Frame frame =
        TreeReader.read(
            Objects.requireNonNull(Lines.read(Lines.uncompressed(stored.get(0))).get(Lines.FRAME)),
            Frame.class);

    assertThat(new Pseudonyms(List.of()).of("Options.policy." + key, value, frame))
        .isEqualTo(anonymous);
    assertThat(PolicyField.of(key).orElseThrow().parse(anonymous)).isPresent();
  }

  private static String text(byte[] compressed) {
    return new String(Lines.uncompressed(compressed), StandardCharsets.UTF_8);
  }

  /** Returns the stored segment with another beginning of its first line. */
  private static List<byte[]> beginningWith(String version) {
    String first = text(stored.get(0)).replace("{\"version\":3,", "{" + version);
    return Stream.concat(
            Stream.of(Lines.compressed(Stream.of(first.getBytes(StandardCharsets.UTF_8)))),
            stored.stream().skip(1))
        .toList();
  }

  private static FrameStore storeOf(List<List<byte[]>> newestFirst) {
    return (target, until, wantsMore) -> {
      for (List<byte[]> segment : newestFirst) {
        if (!wantsMore.test(segment)) {
          return;
        }
      }
    };
  }

  private static RecordingWriter.Written written(List<List<byte[]>> segments, boolean anonymous) {
    return new RecordingWriter(
            new SqlDecisionLog(run.store()),
            storeOf(segments),
            Optional.empty(),
            EngineWiring::freshForBacktest)
        .write(last, last.stamp().now(), anonymous);
  }

  private static List<Integer> versions(RecordingWriter.Written file) {
    return text(file.bytes())
        .lines()
        .map(line -> Lines.read(line.getBytes(StandardCharsets.UTF_8)))
        .filter(line -> line.containsKey("format") || line.containsKey(Lines.DOCUMENT))
        .map(Lines::version)
        .toList();
  }

  @Test
  void aFileKeepsTheVersionOfEachSegmentAndHasTheHighest() throws IOException {
    RecordingWriter.Written mixed = written(List.of(stored, beginningWith("")), false);
    List<Player.Played> played = new ArrayList<>();
    Recording.open(Files.write(folder.resolve("mixed.gz"), mixed.bytes()))
        .replay(EngineWiring.freshForBacktest(), played::add);

    assertThat(versions(mixed)).containsExactly(3, 1, 3);
    assertThat(versions(written(List.of(beginningWith("")), false))).containsExactly(1, 1);
    assertThat(played).hasSize(2 * stored.size()).allMatch(Player.Played::isSame);
  }

  @Test
  void aSegmentOfANewerReleaseIsLeftOutOfAFileAndNotReplayed() {
    List<byte[]> newer = beginningWith("\"version\":99,");
    RecordingWriter.Written file = written(List.of(newer, stored), false);

    assertThat(versions(file)).containsExactly(3, 3);
    assertThat(file.summary().remarks()).singleElement().asString().contains("has the format 99");
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> Player.upTo(last, storeOf(List.of(newer)), EngineWiring.freshForBacktest()))
        .withMessageContainingAll("has the format 99", "use the release that wrote it");
  }

  @Test
  void anAnonymousFileHasThePresentVersionAndNoMatchersOfReplicas() {
    RecordingWriter.Written file = written(List.of(beginningWith("")), true);

    assertThat(versions(file)).containsExactly(3, 3);
    assertThat(text(stored.get(0))).contains("team=secret");
    assertThat(text(file.bytes())).doesNotContain("secret").contains("\"job=name");
  }

  @Test
  void theResourcesThatWereReadComeBackInAReplay() {
    Map<String, Object> line =
        Lines.read(
            text(stored.get(0))
                .replace(
                    "\"resources\":[]",
                    "\"resources\":[{\"name\":\"threads\",\"limit\":\"NaN\",\"busy\":[\"NaN\",7.5],\"holdsRequests\":true}]")
                .getBytes(StandardCharsets.UTF_8));
    Frame frame = new Player(EngineWiring.freshForBacktest()).play(line).frame();
    TappedPorts tapped =
        new TappedPorts(
            new RecordedPorts(frame.settings(), frame.readings())
                .stages(
                    EngineWiring.freshForBacktest(), new ApplicationRegistry(1, StateStore.NONE)));

    tapped
        .readResources(
            new ResourceQuery(
                last.target(), Orchestrator.NOMAD, Optional.empty(), last.stamp().now()))
        .toCompletableFuture()
        .join();
    byte[] again =
        Lines.write(TreeWriter.PLAIN.write(tapped.readings(run.timeline().lastDecision())));

    assertThat(TreeReader.read(Lines.read(again), Frame.Readings.class).resources())
        .usingRecursiveComparison()
        .withComparatorForType(Double::compare, Double.class)
        .isEqualTo(
            List.of(new ResourceUse("threads", Double.NaN, new double[] {Double.NaN, 7.5}, true)));
  }
}
