package io.productify.optimizer.tools.backtest;

import static io.productify.optimizer.tools.Tool.require;

import io.productify.control.Durations;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ReplicaKind;
import io.productify.optimizer.tools.replay.Service;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/** Options of {@code backtest}: the simulated replicas, and what happens to them. */
final class ServiceOptions {

  private static final Pattern PERCENT = Pattern.compile("(\\d+(?:\\.\\d+)?)%");

  private static final double DEFAULT_SPEED = 0.7;
  private static final double DEFAULT_FAILING = 0.5;

  @Option(
      names = "--replica",
      paramLabel = "KIND",
      description =
          "ideal, or a replica that queues: pool, single or shedding. --capacity is then its throughput when it is saturated.")
  private String kind = ReplicaKind.IDEAL.label();

  @Option(
      names = "--learn-capacity",
      arity = "0..1",
      fallbackValue = "",
      paramLabel = "SHARE",
      description =
          "Engines are not told the capacity. A replica gets what replicas have served, which is at first this share of the throughput if one is given.")
  private @Nullable String guess;

  @Option(
      names = "--release",
      showDefaultValue = Visibility.NEVER,
      paramLabel = "WHEN[:SPEED]",
      description =
          "From then on a replica has this share of its throughput, by default 0.7. WHEN is a part of the replay, as 55%%, or a time since its start, as 36h. May be repeated.")
  private List<String> releases = List.of();

  @Option(
      names = "--dependency-failure",
      showDefaultValue = Visibility.NEVER,
      paramLabel = "WHEN[:LENGTH[:SHARE]]",
      description =
          "A dependency fails this share of the requests; by default 30m and 0.5. May be repeated.")
  private List<String> failures = List.of();

  /**
   * Returns the service of a replay.
   *
   * @param seconds length of the replay
   * @throws IllegalArgumentException if an option is wrong; the message names it
   */
  Service service(long seconds, Optional<LatencyObjective> latency) {
    ReplicaKind replicas =
        Arrays.stream(ReplicaKind.values())
            .filter(each -> each.label().equalsIgnoreCase(kind.strip()))
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "--replica must be ideal, pool, single or shedding, was " + kind));
    List<Event> events = new ArrayList<>();
    releases.forEach(text -> events.add(release(parts("--release", text, 2), seconds)));
    failures.forEach(text -> events.add(failure(parts("--dependency-failure", text, 3), seconds)));
    return new Service(
        replicas,
        latency.stream().mapToDouble(LatencyObjective::seconds).findAny(),
        events,
        guess != null,
        guess == null || guess.isEmpty()
            ? OptionalDouble.empty()
            : OptionalDouble.of(share("--learn-capacity", guess, 100)),
        false);
  }

  private static List<String> parts(String option, String text, int most) {
    List<String> parts = List.of(text.strip().split(":", -1));
    require(
        parts.size() <= most,
        "%s has at most %d parts between colons, was %s".formatted(option, most, text));
    return parts;
  }

  private static Event release(List<String> parts, long seconds) {
    return new Event(
        Fault.RELEASE,
        parts.size() > 1 ? share("the speed of --release", parts.get(1), 100) : DEFAULT_SPEED,
        when("--release", parts.get(0), seconds),
        Event.LASTING);
  }

  private static Event failure(List<String> parts, long seconds) {
    String option = "--dependency-failure";
    return new Event(
        Fault.FAILING_DEPENDENCY,
        parts.size() > 2 ? share("the share of " + option, parts.get(2), 1) : DEFAULT_FAILING,
        when(option, parts.get(0), seconds),
        duration(
            "the length of " + option + " must be a time such as 30m",
            parts.size() > 1 ? parts.get(1) : "30m"));
  }

  private static long when(String option, String text, long seconds) {
    Matcher percent = PERCENT.matcher(text);
    long second =
        percent.matches()
            ? (long) (Double.parseDouble(percent.group(1)) / 100 * seconds)
            : duration(option + " must begin with a part such as 55% or a time such as 36h", text);
    require(
        second < seconds,
        "%s at %s comes after the end of the replay: choose an earlier time"
            .formatted(option, text));
    return second;
  }

  private static long duration(String rule, String text) {
    return Durations.parse(text)
        .orElseThrow(() -> new IllegalArgumentException(rule + ", was " + text))
        .toSeconds();
  }

  private static double share(String name, String text, int most) {
    Matcher percent = PERCENT.matcher(text);
    double share =
        percent.matches()
            ? Double.parseDouble(percent.group(1)) / 100
            : text.matches("\\d*\\.?\\d+") ? Double.parseDouble(text) : 0;
    require(
        share > 0 && share <= most,
        "%s must be above 0 and at most %d, as 0.7 or 70%%, was %s".formatted(name, most, text));
    return share;
  }
}
