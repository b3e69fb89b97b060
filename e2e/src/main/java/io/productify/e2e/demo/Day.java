package io.productify.e2e.demo;

import io.productify.e2e.goplugin.Evaluation;
import io.productify.optimizer.baseline.Comparison;
import io.productify.optimizer.engine.policy.Limits;
import io.productify.optimizer.metrics.simulated.DemoShop;
import io.productify.optimizer.metrics.simulated.ReplicaModel;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The day that the demo plays: the first one of the optimizer's recording {@code bookshop}. The
 * optimizer sees only the load before its clock; the whole day is read here to choose the reactive
 * rule in hindsight.
 *
 * @param load requests per second of each step
 */
record Day(double[] load) {

  static final String APP = "bookshop";
  static final LocalTime START = LocalTime.of(7, 30);
  static final Duration STEP = Duration.ofMinutes(2);
  static final int STEPS = 720;
  static final int FIRST_REPLICAS = 2;
  static final double SERVICE_LEVEL = 99.9;
  static final Limits LIMITS = new Limits(1, 20);

  private static final Map<String, String> EVENTS =
      Map.of(
          "08:04",
          "the shop has opened",
          "13:06",
          "a burst that nobody announced",
          "14:30",
          "a release that is 30 % slower",
          "16:10",
          "the database is down, requests fail at once",
          "20:10",
          "the shop has closed");

  /** Reads the recording, which has a header and a row for each minute. */
  static Day read() throws IOException {
    try (InputStream csv =
        Objects.requireNonNull(Comparison.class.getResourceAsStream("/recorded/" + APP + ".csv"))) {
      List<String> rows = new String(csv.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
      return new Day(
          IntStream.rangeClosed(1, STEPS)
              .mapToObj(step -> rows.get(step * STEP.toMinutesPart()))
              .mapToDouble(row -> Double.parseDouble(row.substring(0, row.indexOf(','))))
              .toArray());
    }
  }

  static LocalTime timeOf(int step) {
    return START.plus(STEP.multipliedBy(step));
  }

  static Optional<String> eventOf(int step) {
    return Optional.ofNullable(EVENTS.get(timeOf(step).toString()));
  }

  private static ReplicaModel replica(int step) {
    return DemoShop.replica((step + 1L) * STEP.toMinutes() - 1);
  }

  /**
   * Returns the share of a step's requests that some replicas fail, without those of the database.
   */
  double badShare(int step, double replicas) {
    return replica(step).at(load[step], replicas).badShare();
  }

  /** Returns the fewest replicas that keep the promise in a step. */
  int needed(int step) {
    return IntStream.iterate(1, count -> count + 1)
        .filter(count -> 100 * (1 - badShare(step, count)) >= SERVICE_LEVEL)
        .findFirst()
        .orElseThrow();
  }

  /**
   * Returns the day for rules that see how busy replicas are. A replica takes one step to start.
   */
  Comparison compared() {
    return new Comparison(
        IntStream.range(0, STEPS)
            .mapToDouble(step -> load[step] / replica(step).throughput())
            .toArray(),
        (int) STEP.toSeconds(),
        LIMITS,
        1,
        this::badShare);
  }

  /**
   * Returns the check that an agent sends at the beginning of a step. Each has another name: the
   * plugin keeps plans by the real clock, and would otherwise answer the whole day from its first
   * one.
   */
  Evaluation evaluation(int step) {
    Map<String, String> strategy =
        Map.of(
            "load",
            "http:" + APP,
            "group",
            "web",
            "min",
            Integer.toString(LIMITS.min()),
            "max",
            Integer.toString(LIMITS.max()),
            "service_level",
            Double.toString(SERVICE_LEVEL),
            "run_deadline",
            "60s");
    return new Evaluation("step-" + step, "vector(1)", strategy, 1);
  }
}
