package io.productify.strategy.policy;

import io.productify.control.Follower;
import io.productify.control.Limits;
import io.productify.control.NearestName;
import io.productify.control.Platform;
import io.productify.control.Platform.OrderTiming;
import io.productify.control.Stabilizer.Side;
import io.productify.control.Stabilizer.Stabilization;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity.Application;
import io.productify.strategy.policy.StrategyConfig.Credential;
import io.productify.strategy.policy.StrategyConfig.Planning;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses a check's strategy block. The agent's configuration fills in a missing URL and token. */
public final class StrategyConfigParser {

  private static final String OVERRIDE = "override_";
  private static final double NEAR_MISS = 0.8;

  /** A startup delay of so many steps was probably meant in seconds. */
  private static final BigDecimal MANY_STEPS = BigDecimal.valueOf(30);

  private static final Duration MAX_GRACE = Duration.ofHours(1);
  private static final Duration MAX_ORDER_INTERVAL = Duration.ofHours(1);
  private static final Duration MAX_WINDOW = Duration.ofDays(1);
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.:-]{1,256}");
  private static final String NAME_RULE = "must be 1 to 256 of the characters A-Z a-z 0-9 _ . : -";
  private static final int MAX_LOAD_LENGTH = 512;
  private static final int MAX_MATCHERS_LENGTH = 1024;
  private static final int MAX_NOMAD_NAME_LENGTH = 256;
  private static final Pattern OVERRIDE_NAME = Pattern.compile("[a-z0-9_]{1,64}");

  private final AgentConfig agent;

  /** Creates a parser with the agent's configuration. */
  public StrategyConfigParser(AgentConfig agent) {
    this.agent = agent;
  }

  /** Returns the configuration, or throws an exception that names all mistakes. */
  public StrategyConfig parse(Map<String, String> values) throws InvalidConfigException {
    ConfigBlock block = new ConfigBlock(values);
    Optional<Application> application = application(block);
    Planning planning = planning(block);
    Optional<Follower> follower = follower(block, planning);
    int before = block.mistakes().size();
    Optional<URI> url = OptimizerKeys.url(block).or(agent::optimizerUrl);
    Optional<Credential> credential = OptimizerKeys.credential(block).or(agent::credential);
    if (block.mistakes().size() == before) {
      agent.optimizerMistake(block).ifPresent(block::mistake);
    }
    if (!block.mistakes().isEmpty()) {
      throw new InvalidConfigException("the check's strategy block", block.mistakes());
    }
    return new StrategyConfig(
        application.orElseThrow(),
        follower.orElseThrow(),
        planning,
        url.orElseThrow(),
        credential,
        warnings(block, planning, credential.isPresent()),
        block.unreadKeys().filter(key -> isMisspelled(key, values)).map(block::unknown).toList());
  }

  /** A plan without such a setting would be another one than its author wants. */
  private static boolean isMisspelled(String key, Map<String, String> values) {
    return Stream.concat(OverrideKeys.ALL.stream(), Stream.of("load_matchers"))
        .anyMatch(
            known -> !values.containsKey(known) && NearestName.similarity(key, known) >= NEAR_MISS);
  }

  private static Optional<Application> application(ConfigBlock block) {
    Optional<String> group = block.matching("group", NAME, NAME_RULE);
    Optional<String> task = block.matching("task", NAME, NAME_RULE);
    String nameKey = block.either("app", "metric_app_name");
    String name = block.matching(nameKey, NAME, NAME_RULE).orElse("");
    String load = block.line("load", MAX_LOAD_LENGTH).orElse("");
    String matchers = block.line("load_matchers", MAX_MATCHERS_LENGTH).orElse("");
    String namespace = block.line("namespace", MAX_NOMAD_NAME_LENGTH).orElse("");
    String job = block.line("job", MAX_NOMAD_NAME_LENGTH).orElse("");
    if (block.text(nameKey).isEmpty() && block.text("load").isEmpty()) {
      block.mistake(
          "load or metric_app_name is missing: name the load, such as load = \"traefik:shop@nomad\"");
    }
    if (name.isEmpty() && load.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Application(name, group.orElse(""), task.orElse(""), load, matchers, namespace, job));
  }

  private static Optional<Follower> follower(ConfigBlock block, Planning planning) {
    Optional<Limits> limits = limits(block);
    OrderTiming usual = OrderTiming.NOMAD;
    Duration grace =
        block.duration("startup_grace", Duration.ZERO, MAX_GRACE).orElse(usual.startupGrace());
    Stabilization stabilization = new Stabilization(side(block, "up"), side(block, "down"));
    Duration interval =
        block
            .duration("order_interval", Duration.ZERO, MAX_ORDER_INTERVAL)
            .orElse(usual.interval());
    Platform platform =
        Platform.nomad(
            new OrderTiming(grace, interval, usual.refusedAfter()),
            block.truth("restore_count").orElse(true));
    return limits.map(range -> new Follower(platform, range, stabilization, planning));
  }

  private static Side side(ConfigBlock block, String direction) {
    String key = "scale_" + direction;
    return new Side(
        block.wholeNumber(key + "_tolerance_percent", 0, 100).orElse(0),
        block.duration(key + "_stabilization", Duration.ZERO, MAX_WINDOW).orElse(Duration.ZERO));
  }

  private static Optional<Limits> limits(ConfigBlock block) {
    int before = block.mistakes().size();
    int min = block.wholeNumber("min", 0, Limits.MAX_COUNT).orElse(0);
    int max = block.wholeNumber("max", 0, Limits.MAX_COUNT).orElse(0);
    if (block.mistakes().size() > before) {
      return Optional.empty();
    }
    if (max > 0 && min > max) {
      block.reject("min", "must be at most max = \"" + max + "\"");
      return Optional.empty();
    }
    return Optional.of(Limits.of(min, max));
  }

  private static Planning planning(ConfigBlock block) {
    Optional<Duration> deadline =
        block.duration("run_deadline", Duration.ofMillis(100), Duration.ofMinutes(5));
    return new Planning(
        block
            .seconds(
                block.either("plan_interval", "cache_size"),
                Planning.MIN_CACHE_SECONDS,
                Planning.MAX_CACHE_SECONDS)
            .orElse(10),
        deadline.orElse(Duration.ofMillis(4500)),
        deadline.isEmpty(),
        block.matching("engine", NAME, NAME_RULE),
        overrides(block));
  }

  private static Map<String, Object> overrides(ConfigBlock block) {
    Map<String, Object> overrides = new TreeMap<>();
    for (String key : block.keysStarting(OVERRIDE)) {
      String name = key.substring(OVERRIDE.length());
      if (OVERRIDE_NAME.matcher(name).matches()) {
        override(block, key).ifPresent(value -> overrides.put(name, value));
      } else {
        block.reject(key, "must be named override_ and a parameter's name in a-z 0-9 _");
      }
    }
    for (String key : OverrideKeys.ALL) {
      Optional<Object> value = override(block, key);
      if (value.isPresent() && overrides.put(key, value.get()) != null) {
        block.reject(key, "must not be set together with " + OVERRIDE + key);
      }
    }
    return overrides;
  }

  private static Optional<Object> override(ConfigBlock block, String key) {
    Optional<String> value = block.text(key);
    if (value.isPresent() && value.get().length() > 256) {
      block.reject(key, "must be at most 256 characters");
      return Optional.empty();
    }
    return value.map(StrategyConfigParser::typed);
  }

  private static Object typed(String text) {
    if (text.equals("true") || text.equals("false")) {
      return Boolean.valueOf(text);
    }
    Optional<BigDecimal> number = GoValue.number(text);
    return number.isPresent() ? number.get() : text;
  }

  private static List<String> warnings(ConfigBlock block, Planning planning, boolean withToken) {
    List<String> warnings = new ArrayList<>(block.unreadKeys().map(block::unknown).toList());
    if (planning.overrides().get("startup_delay") instanceof BigDecimal steps
        && steps.compareTo(MANY_STEPS) >= 0) {
      warnings.add(
          "startup_delay = "
              + steps
              + " counts steps, by default of 15 s each; for seconds write \""
              + steps
              + "s\"");
    }
    List<String> missing =
        Stream.of("min", "max").filter(key -> block.text(key).isEmpty()).toList();
    // Beside a load the limits are optional: the agent applies those of the policy.
    if (!missing.isEmpty() && block.text("load").isEmpty()) {
      warnings.add(
          String.join(" and ", missing)
              + (missing.size() > 1 ? " are" : " is")
              + " not set: a policy in a job has the limits of its scaling block, but in a file a missing min is"
              + " 0 and a missing max means no limit");
    }
    if (!withToken) {
      warnings.add("no optimizer_token is set: the optimizer will refuse requests");
    }
    return warnings;
  }
}
