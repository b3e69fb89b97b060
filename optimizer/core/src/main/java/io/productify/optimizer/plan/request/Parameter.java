package io.productify.optimizer.plan.request;

import static io.productify.optimizer.plan.engine.policy.SettingType.flag;
import static io.productify.optimizer.plan.engine.policy.SettingType.number;
import static io.productify.optimizer.plan.engine.policy.SettingType.oneOf;
import static io.productify.optimizer.plan.engine.policy.SettingType.positive;
import static io.productify.optimizer.plan.engine.policy.SettingType.whole;
import static io.productify.optimizer.plan.engine.policy.SettingType.zeroOr;
import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.MILLIS;
import static java.time.temporal.ChronoUnit.SECONDS;

import io.productify.control.NearestName;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import io.productify.optimizer.plan.engine.policy.SettingType;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The planning parameters with their types, ranges and defaults. Requests, configuration and
 * explanation all use this table.
 */
public enum Parameter {
  /** Share of the requests that must be served, percent; 0 for no SLO. */
  SERVICE_LEVEL(zeroOr(1, 99.999).inPercent(), 0.0),
  /** Days over which the served share is measured. */
  SERVICE_LEVEL_WINDOW_DAYS(whole(1, 30).in(DAYS), 7),
  /** Cost units per demand unit of soft shortfall. */
  SLA_SOFT(number(0, 1e6), 20.0),
  /** Cost units per demand unit of hard shortfall. */
  SLA_HARD(number(0, 1e6), 200.0),
  /** Share of the covered demand that is priced as soft shortfall, 0 to 1. */
  SOFT_FRACTION(number(0, 1), 0.1),
  /** Cost units per replica started. */
  STARTUP_COST(number(0, 1e6), 0.5),
  /** Cost units per replica stopped. */
  SHUTDOWN_COST(number(0, 1e6), 0.1),
  /** Cost units per demand unit of backlog and step; defaults to {@code sla_soft}. */
  CARRY_COST(number(0, 1e6), null),
  /** Maximum number of replicas added in one step; by default half of the count, at least 5. */
  MAX_SCALE_UP(whole(0, 10_000), 5),
  /**
   * Maximum number of replicas removed in one step; by default a tenth of the count, at least 2.
   */
  MAX_SCALE_DOWN(whole(0, 10_000), 2),
  /**
   * Time from a scale-up until its replicas serve load; learned where errors are counted, and until
   * then 30 minutes for model servers.
   */
  STARTUP_DELAY(whole(0, 120).stepsOr(Duration.ofMinutes(30)), 1),
  /** Replicas that are kept on top of the plan: a count, or a percentage of it; none by default. */
  SPARE_REPLICAS(whole(0, 10_000).orPercentage(), null),
  /** Lowest and highest counts by time of day. */
  SCHEDULE(Schedule.TYPE, null),
  /** No count falls while this is true, or until the time that it names. */
  PAUSE_SCALE_DOWN(Pause.TYPE, null),
  /** No count rises while this is true, or until the time that it names. */
  PAUSE_SCALE_UP(Pause.TYPE, null),
  /** Minimum length of the plan, seconds. */
  PLAN_LOOKAHEAD_SECONDS(whole(0, 7200).in(SECONDS), 600),
  /** Whether the budget limits the spending rate, or the total cost of the horizon. */
  BUDGET_SCOPE(oneOf("rate", "horizon"), "rate"),
  /** Weight of a step's shortfall relative to the step before. */
  TIME_DISCOUNT(number(0.5, 1), 1.0),
  /** False plans for the mean forecast and ignores {@code risk}. */
  RISK_AWARE(flag(), true),
  /** Plan for the mean forecast, for its upper band, or for the expected cost over scenarios. */
  RISK(oneOf("mean", "band", "expected"), "expected"),
  /** Quantile of the forecast's upper band. */
  FORECAST_QUANTILE(number(0.5, 0.999), 0.9),
  /** Maximum cost of all replicas, cost units per hour; no budget by default. */
  COST_BUDGET_PER_HOUR(positive(1e12), null),
  /** Whether queue work is planned separately from interactive work. */
  TWO_STREAM(flag(), false),
  /**
   * Requests per second that one replica may be given. Where the capacity is learned, this limit is
   * approached in checked steps.
   */
  REQUESTS_PER_SECOND_PER_REPLICA(positive(1e9), null),
  /** Requests that one replica may work on at once: its workers, threads or connections. */
  CONCURRENCY_PER_REPLICA(whole(1, 1_000_000), null),
  /**
   * Label matchers that select the series of the replicas themselves, to read how busy their
   * workers are.
   */
  REPLICA_MATCHERS(
      SettingType.text("label matchers with commas, such as job=shop", Parameter::wrongMatchers),
      null),
  /**
   * Time within which most responses must come, milliseconds. It only lowers a learned capacity,
   * and sets one that is not learned.
   */
  LATENCY_MS(positive(1e6).in(MILLIS), null),
  /** Share of the responses that must come within {@code latency_ms}, percent; by default 95. */
  LATENCY_PERCENT(number(50, 99.999).inPercent(), null),
  /** For model servers, the mean time between two tokens that a plan does not exceed. */
  INTER_TOKEN_LATENCY_MS(positive(1e6).in(MILLIS), null),
  /** Time within which the items of a queue must be done, seconds. */
  MAX_WAIT(whole(1, 7200).in(SECONDS), null),
  /**
   * Percentage of its CPU request that a replica should not exceed, with the load cpu or beside
   * counted requests. Only for the load cpu is it learned by default.
   */
  MAX_CPU_UTILIZATION(number(1, 10_000).inPercent(), null),

  /**
   * The CPU target of the autoscaler that ran before, in percent of the request, with the load cpu
   * or beside counted requests. It is known to work, so a learned ceiling is never lower.
   */
  TARGET_CPU_UTILIZATION(number(1, 10_000).inPercent(), null),

  /** False leaves out the CPU of the replicas beside counted requests; by default it is read. */
  CPU_WITNESS(flag(), null),

  /**
   * False keeps the configured capacity and runs no scale-down tests, also where requests are
   * counted; by default the capacity is learned.
   */
  LEARN_CAPACITY(flag(), null),
  /**
   * Whether the counter of the load sees an overload, as a proxy does; by default its source tells.
   */
  SEES_OVERLOAD(flag(), null),
  /**
   * Whether refusals such as 429 come from full replicas, or never do; by default a scale-up test
   * finds out.
   */
  REFUSALS_ARE_OVERLOAD(flag(), null),
  /**
   * Time for which the usual count stays after the load has vanished, seconds; 0 follows the load.
   */
  VANISHED_LOAD_HOLD(whole(0, 86_400).in(SECONDS), 3600),
  /**
   * With a minimum of 0, the time without a request after which the last replica stops, seconds; by
   * default 15 minutes.
   */
  IDLE_TIME(whole(10, 7200).in(SECONDS), null),
  /** Capacity of one replica, demand units; by default computed from its allocation. */
  CAPACITY_PER_REPLICA(positive(1e9), null),
  /** Time limit of the solver, milliseconds. */
  MILP_TIME_LIMIT_MS(whole(10, 300_000).in(MILLIS), 1000);

  /** The plugin passes on no longer value. */
  private static final int LONGEST_MATCHERS = 256;

  private final SettingType type;
  private final Optional<Object> standard;

  Parameter(SettingType type, @Nullable Object standard) {
    this.type = type;
    this.standard = Optional.ofNullable(standard);
  }

  /** Returns the key in requests, configuration and explanation. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the default value, if there is one. */
  public Optional<Object> standard() {
    return standard;
  }

  /** Returns the parameter with a key. */
  public static Optional<Parameter> of(String key) {
    return Arrays.stream(values()).filter(parameter -> parameter.key().equals(key)).findFirst();
  }

  /** Returns the end of a message that proposes the nearest key of a parameter or policy field. */
  public static String hint(String typed) {
    return NearestName.hint(
        typed,
        Stream.concat(Arrays.stream(values()).map(Parameter::key), PolicyField.keys().stream())
            .toList());
  }

  /** Returns all keys, for a message. */
  public static String keys() {
    return Arrays.stream(values()).map(Parameter::key).collect(Collectors.joining(", "));
  }

  /**
   * Returns a value in the parameter's Java type: {@code Double}, {@code Integer}, {@code Boolean}
   * or {@code String}; for a startup delay with a unit, {@code Duration}. The value may be a text.
   *
   * @throws IllegalArgumentException if the value has another type or is out of range; the message
   *     states the legal values and the given one
   */
  public Object accept(Object value) {
    return type.parse(value).orElseThrow(() -> new IllegalArgumentException(type.mistake(value)));
  }

  /** Returns the legal values in words. */
  public String legal() {
    return type.legal();
  }

  /** Returns the legal values as keywords of a JSON Schema. */
  public Map<String, Object> schema() {
    return type.schema();
  }

  private static Optional<String> wrongMatchers(String text) {
    if (text.length() > LONGEST_MATCHERS) {
      return Optional.of("it has more than %d characters".formatted(LONGEST_MATCHERS));
    }
    try {
      return Optional.of("no matcher asks for a value, so it would select other applications too")
          .filter(why -> LabelMatcher.parseAll(text).stream().allMatch(each -> each.matches("")));
    } catch (IllegalArgumentException e) {
      return Optional.of("it " + e.getMessage());
    }
  }
}
