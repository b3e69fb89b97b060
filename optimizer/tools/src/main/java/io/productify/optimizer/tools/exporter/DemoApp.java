package io.productify.optimizer.tools.exporter;

import static io.productify.optimizer.tools.Tool.require;

import io.productify.optimizer.load.Series;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An imaginary application. Its load follows a daily shape or is held at a value, and its counters
 * add up the load. Thread-safe; time is an argument and never goes back.
 */
final class DemoApp {

  private static final int MOST_STRIDES = 3600;

  /**
   * State of the application for a scrape.
   *
   * @param samples value of every metric; of a counter the total since the start
   * @param replicas running allocations
   */
  record View(Map<Series.Metric, Double> samples, int replicas) {}

  private final String name;
  private final SyntheticLoad shape;
  private final double speed;
  private final Map<Series, Double> fixed = new EnumMap<>(Series.class);
  private final Map<Series.Metric, Double> counters = new HashMap<>();
  private double countedUntil;
  private int replicas;

  /**
   * Starts at second 0, which is midnight in the shape.
   *
   * @param speed seconds of the shape per second, above 0
   */
  DemoApp(String name, SyntheticLoad shape, double speed, int replicas) {
    this.name = name;
    this.shape = shape;
    this.speed = speed;
    this.replicas = replicas;
  }

  String name() {
    return name;
  }

  /**
   * Holds values of the load, or releases them with {@code shape=diurnal}.
   *
   * @param parameters those of {@code POST /load}, without {@code app}
   * @param second time since the start
   * @throws IllegalArgumentException if one is unknown or has an invalid value; then nothing
   *     changes
   */
  synchronized void change(Map<String, String> parameters, double second) {
    Map<Series, Double> held = new EnumMap<>(Series.class);
    parameters.forEach((key, value) -> {
      switch (key) {
        case "shape" -> require(value.equals("diurnal"), "shape must be diurnal, was " + value);
        case "replicas" ->
            require(
                value.matches("[0-9]{1,3}|1000"),
                "replicas must be a whole number from 0 to 1000, was " + value);
        default -> held.put(seriesOf(key), amount(key, value));
      }
    });
    count(second);
    if (parameters.containsKey("shape")) {
      fixed.clear();
    }
    fixed.putAll(held);
    replicas = Integer.parseInt(parameters.getOrDefault("replicas", String.valueOf(replicas)));
  }

  private static double amount(String name, String value) {
    double amount;
    try {
      amount = Double.parseDouble(value);
    } catch (NumberFormatException e) {
      amount = Double.NaN;
    }
    require(amount >= 0 && amount <= 1e9, name + " must be a number from 0 to 1e9, was " + value);
    return amount;
  }

  private static Series seriesOf(String parameter) {
    List<Series> all = Series.exported();
    List<String> known = all.stream().map(DemoApp::parameterOf).toList();
    require(
        known.contains(parameter),
        "unknown parameter %s; known are app, shape, replicas, %s"
            .formatted(parameter, String.join(", ", known)));
    return all.get(known.indexOf(parameter));
  }

  private static String parameterOf(Series series) {
    return switch (series) {
      case REQUEST_RATE -> "requests_per_second";
      case RESPONSE_TIME -> "response_time_seconds";
      case QUEUE_ARRIVAL_RATE -> "queue_arrivals_per_second";
      case QUEUE_PROCESSED_RATE -> "queue_processed_per_second";
      case QUEUE_WAITING -> "queue_waiting";
      case QUEUE_PROCESS_TIME -> "queue_process_time_seconds";
      case AUTHENTICATION_AWAITING_USERS -> "authentication_awaiting_users";
      case ACTIVATOR_PENDING_REQUESTS -> "activator_pending_requests";
      default -> throw new IllegalArgumentException(series + " is no default series");
    };
  }

  synchronized View view(double second) {
    count(second);
    Map<Series.Metric, Double> samples = new HashMap<>(counters);
    load(second).forEach((series, value) -> samples.putIfAbsent(series.metrics().get(0), value));
    return new View(samples, replicas);
  }

  /** Returns the state for {@code GET /load}. */
  synchronized Map<String, Object> state(double second) {
    Map<String, Object> state = new LinkedHashMap<>();
    state.put("app", name);
    state.put("replicas", replicas);
    load(second).forEach((series, value) -> state.put(parameterOf(series), value));
    state.put("fixed", fixed.keySet().stream().map(DemoApp::parameterOf).toList());
    return state;
  }

  private Map<Series, Double> load(double second) {
    Map<Series, Double> load = shape.at(second * speed);
    load.putAll(fixed);
    return load;
  }

  /** Adds up the load since the last call, in equal strides of a second at most. */
  private void count(double until) {
    double span = Math.max(0, until - countedUntil);
    int strides = (int) Math.min(MOST_STRIDES, Math.max(1, Math.ceil(span)));
    double stride = span / strides;
    for (int i = 0; i < strides; i++) {
      Map<Series, Double> load = load(countedUntil + (i + 0.5) * stride);
      Series.exported().stream().forEach(series -> add(series, load, stride));
    }
    countedUntil += span;
  }

  /** Seconds per event are the quotient of two counters: of seconds, and of events. */
  private void add(Series series, Map<Series, Double> load, double seconds) {
    double events =
        switch (series) {
          case RESPONSE_TIME -> load.getOrDefault(Series.REQUEST_RATE, 0.0) * seconds;
          case QUEUE_PROCESS_TIME -> load.getOrDefault(Series.QUEUE_PROCESSED_RATE, 0.0) * seconds;
          default -> seconds;
        };
    double value = load.getOrDefault(series, 0.0);
    for (Series.Metric metric : series.metrics()) {
      if (metric.counter()) {
        boolean first = metric.equals(series.metrics().get(0));
        counters.merge(metric, first ? value * events : events, Double::sum);
      }
    }
  }
}
