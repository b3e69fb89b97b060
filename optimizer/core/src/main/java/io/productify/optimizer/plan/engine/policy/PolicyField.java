package io.productify.optimizer.plan.engine.policy;

import static io.productify.optimizer.plan.engine.policy.SettingType.flag;
import static io.productify.optimizer.plan.engine.policy.SettingType.label;
import static io.productify.optimizer.plan.engine.policy.SettingType.oneOf;
import static io.productify.optimizer.plan.engine.policy.SettingType.pairs;
import static io.productify.optimizer.plan.engine.policy.SettingType.positiveBelow;
import static io.productify.optimizer.plan.engine.policy.SettingType.whole;
import static java.time.temporal.ChronoUnit.MILLIS;
import static java.time.temporal.ChronoUnit.SECONDS;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The fields of an application's scaling policy, with their types and built-in defaults. */
public enum PolicyField {
  /** False switches scaling off: the count stays. */
  ENABLED(flag(), true),
  /** Lowest count; by default that of the request. */
  MIN_REPLICAS(whole(), null),
  /** Highest count; by default that of the request. */
  MAX_REPLICAS(whole(), null),
  /** Scale up above this mean CPU use, percent of the allocated CPU. */
  SCALE_UP_CPU_AVG(percent(), 70.0),
  /** Scale up when the busiest replica uses more CPU than this, percent. */
  SCALE_UP_CPU_MAX(percent(), 85.0),
  /** Memory percentages refer to the task's memory limit, or to the memory of the node. */
  MEMORY_BASIS(oneOf("limit", "node"), "limit"),
  /** Scale up above this mean memory use, percent. */
  SCALE_UP_MEM_AVG(percent(), 75.0),
  /** Scale up when one replica uses more memory than this, percent. */
  SCALE_UP_MEM_MAX(percent(), 85.0),
  /** Scale up above this share of throttled CPU periods, percent. */
  SCALE_UP_THROTTLE(percent(), 25.0),
  /** Scale up above this number of open connections; unused by default. */
  SCALE_UP_CONNECTIONS(amount(), null),
  /** Scale up above this rate, requests per second; unused by default. */
  SCALE_UP_REQUEST_RATE(amount(), null),
  /** Scale up above this mean response time, milliseconds. */
  SCALE_UP_RESPONSE_MS(amount().in(MILLIS), 500.0),
  /** Scale up when an allocation has waited for a node longer than this, seconds. */
  PENDING_STUCK_SECONDS(amount().in(SECONDS), 60.0),
  /**
   * Give up replicas that have waited for a node this long while the others idle, seconds; unused
   * by default.
   */
  PENDING_IDLE_SECONDS(amount().in(SECONDS), null),
  /** Time from ordering a node until it runs replicas, seconds. */
  NODE_STARTUP_SECONDS(whole(0, 7200).in(SECONDS), 300),
  /** Scale down only below this mean CPU use, percent of the allocated CPU. */
  SCALE_DOWN_CPU(percent(), 30.0),
  /** Scale down only below this mean memory use, percent. */
  SCALE_DOWN_MEM(percent(), 50.0),
  /** Scale down only below this number of open connections; unused by default. */
  SCALE_DOWN_CONNECTIONS(amount(), null),
  /** Scale down only below this mean response time, milliseconds; unused without traffic. */
  SCALE_DOWN_RESPONSE_MS(amount().in(MILLIS), 250.0),
  /** Most replicas removed at once. */
  SCALE_DOWN_MAX_STEP(whole(), 2),
  /** Seconds after its start in which a replica gives no signal. */
  WARM_UP_SECONDS(whole(0, 3600).in(SECONDS), 60),
  /** Seconds that the load must be high before a scale-up. */
  SCALE_UP_DURATION(whole().in(SECONDS), 30),
  /** Seconds that the load must be low before a scale-down. */
  SCALE_DOWN_DURATION(whole().in(SECONDS), 300),
  /** Cooldown after a scale-up, seconds. */
  COOLDOWN_AFTER_UP(whole().in(SECONDS), 120),
  /** Cooldown after a scale-down, seconds. */
  COOLDOWN_AFTER_DOWN(whole().in(SECONDS), 300),
  /** Seconds that a trigger is ignored after it scaled up; 0 never ignores it. */
  TRIGGER_COOLDOWN_SECONDS(whole().in(SECONDS), 180),
  /** The node pool in which the application runs. */
  POOL(label(), "default"),
  /** Percent of the eligible nodes that run a replica, 1 to 100. */
  NODE_PERCENTAGE(whole().inPercent(), null),
  /** Run no replica at all if the percentage gives fewer than this. */
  NODE_MIN_SERVERS(whole(), null),
  /** Most replicas, however many nodes there are. */
  NODE_MAX_SERVERS(whole(), null),
  /** A fixed count instead of a percentage of the nodes. */
  NODE_STATIC_SERVERS(whole(), null),
  /** Count only nodes of this class. */
  NODE_CLASS(label(), null),
  /** Count only nodes of this pool. */
  NODE_POOL(label(), null),
  /** Count only nodes of this datacenter. */
  NODE_DATACENTER(label(), null),
  /** Count only nodes with these meta entries: {@code key=value}, several with commas. */
  NODE_META(pairs(), null);

  private final SettingType type;
  private final Optional<Object> standard;

  PolicyField(SettingType type, @Nullable Object standard) {
    this.type = type;
    this.standard = Optional.ofNullable(standard);
  }

  /** Returns the key in requests and in the policy file. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the field with a key. */
  public static Optional<PolicyField> of(String key) {
    return Arrays.stream(values()).filter(field -> field.key().equals(key)).findFirst();
  }

  /** Returns the keys of all fields. */
  public static List<String> keys() {
    return Arrays.stream(values()).map(PolicyField::key).toList();
  }

  /** Tells whether a legal value is probably a fraction, although the field is in percent. */
  boolean looksLikeFraction(Object value) {
    return type.equals(SettingType.PERCENT) && value instanceof Double percent && percent < 1;
  }

  /** Returns the built-in default, if there is one. */
  public Optional<Object> standard() {
    return standard;
  }

  /** Returns a value in the field's Java type; empty if the value is not legal. */
  public Optional<Object> parse(Object value) {
    return type.parse(value);
  }

  /** Returns the legal values in words. */
  public String legal() {
    return type.legal();
  }

  /** Tells whether a text is a legal value in which a user can have named nothing. */
  public boolean isAnonymous(String text) {
    return parse(text)
        .filter(value -> value instanceof Number || value instanceof Boolean || type.isChoice())
        .isPresent();
  }

  private static SettingType percent() {
    return SettingType.PERCENT;
  }

  private static SettingType amount() {
    return positiveBelow(1_000_000_000);
  }
}
