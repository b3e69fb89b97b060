package io.productify.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.productify.control.Platform.OrderTiming;
import io.productify.control.Stabilizer.Side;
import io.productify.control.Stabilizer.Stabilization;
import io.productify.control.Workload.Condition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Plays the table {@code follower-cases.txt}, whose head explains it. */
class FollowerTest {

  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");

  @TestFactory
  Stream<DynamicTest> cases() throws IOException {
    return Stream.of(
            Files.readString(Path.of("src/test/resources/follower-cases.txt")).split("\n= "))
        .skip(1)
        .map(text ->
            text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> Stream.of(line.split("\\|", -1)).map(String::strip).toList())
                .toList())
        .flatMap(FollowerTest::onEachPlatform);
  }

  private static Stream<DynamicTest> onEachPlatform(List<List<String>> rows) {
    List<String> head = rows.get(0);
    return words(head.get(1).replace("all", "nomad swarm kubernetes")).stream()
        .map(platform ->
            dynamicTest(
                head.get(0) + " on " + platform,
                () -> {
                  Loop loop = new Loop(platform, head.get(0), words(head.get(2)));
                  rows.subList(1, rows.size()).forEach(loop::play);
                }));
  }

  private static List<String> words(String text) {
    return List.of(text.split(" +", -1));
  }

  private static List<Integer> numbers(String text) {
    return Stream.of(text.split("[,/]", -1)).map(Integer::valueOf).toList();
  }

  /** The loop that every platform runs. */
  private static final class Loop {

    private final String platform;
    private final String name;
    private final Map<String, String> settings = new HashMap<>();
    private State state = State.NONE;

    Loop(String platform, String name, List<String> words) {
      this.platform = platform;
      this.name = name;
      set(words);
      if (settings.containsKey("resume")) {
        state = follower().resume(setting("resume", "0").get(0), true, Moment.of(START));
      }
    }

    private void set(List<String> words) {
      words.stream()
          .map(word -> word.split("=", 2))
          .filter(pair -> pair.length == 2)
          .forEach(pair -> settings.put(pair[0], pair[1]));
    }

    private List<Integer> setting(String key, String otherwise) {
      return numbers(settings.getOrDefault(key, otherwise));
    }

    private Side side(String key) {
      return new Side(setting(key, "0/0").get(0), Duration.ofSeconds(setting(key, "0/0").get(1)));
    }

    private Follower follower() {
      OrderTiming usual = OrderTiming.NOMAD;
      Duration grace = Duration.ofSeconds(setting("grace", "120").get(0));
      return new Follower(
          switch (platform) {
            case "nomad" ->
                Platform.nomad(
                    new OrderTiming(grace, usual.interval(), usual.refusedAfter()),
                    !settings.containsKey("restore"));
            case "swarm" -> Platform.swarm(false);
            default -> Platform.KUBERNETES;
          },
          Limits.of(setting("min", "0").get(0), setting("max", "0").get(0)),
          new Stabilization(side("up"), side("down")),
          "");
    }

    private Workload workload(List<String> words) {
      List<Integer> counts = numbers(words.get(0));
      Workload counted =
          platform.equals("nomad")
              ? Workload.running(counts.get(0))
              : Workload.setTo(counts.get(counts.size() - 1), counts.get(0));
      return counted
          .with(Condition.HAS_DEMAND, words.contains("demand"))
          .with(Condition.RESET_BY_DEPLOY, words.contains("deploy") && platform.equals("swarm"))
          .with(Condition.ROLLING_OUT, words.contains("rollout"))
          .with(Condition.PAUSED, words.contains("paused"));
    }

    private static Plan plan(List<String> words, int running) {
      String kind = words.get(0);
      boolean noChange = List.of("steady", "observe", "late").contains(kind);
      List<Integer> floors =
          words.contains("floors") ? numbers(words.get(words.size() - 1)) : List.of();
      return new Plan(
          noChange ? List.of(running) : numbers(words.get(1)),
          15,
          noChange,
          List.of("late", "fallback").contains(kind),
          Optional.of(new Floors(START, 3600, floors, kind.equals("rules")))
              .filter(any -> List.of("plan", "rules", "hold", "steady").contains(kind)),
          new Plan.Origin(kind, "the load"));
    }

    void play(List<String> row) {
      Moment now = Moment.of(START.plusSeconds(Long.parseLong(row.get(0))));
      List<String> seen = words(row.get(1));
      set(seen);
      Follower follower = follower();
      Workload workload = workload(seen);
      State observed = follower.observe(state, workload, now);
      State informed =
          switch (row.get(2)) {
            case "kept" -> observed;
            case "down" -> observed.withoutPlan();
            default -> observed.keeping(plan(words(row.get(2)), workload.running()), now);
          };
      Result result = follower.follow(informed, workload, "down", now);
      boolean taken =
          workload.replicas().isPresent()
              && result.count() != workload.current()
              && !seen.contains("dropped");
      state = taken ? follower.applied(result.next(), result.count(), now) : result.next();

      String where = name + " on " + platform + ": " + row + ": " + result.reason();
      int expected = row.get(3).equals("*") ? workload.current() : Integer.parseInt(row.get(3));
      assertThat(result.count()).as(where).isEqualTo(expected);
      assertThat(
              String.join(
                  " | ",
                  result.reason(),
                  observed.needsPlan(now) ? "asks" : "silent",
                  observed.orderRefused() ? "refused" : "accepted",
                  "pending " + observed.pending(workload.running())))
          .as(where)
          .contains(row.get(4));
    }
  }
}
