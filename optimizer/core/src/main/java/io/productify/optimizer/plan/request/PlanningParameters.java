package io.productify.optimizer.plan.request;

import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.plan.demand.DemandModel.Demand.Risk;
import io.productify.optimizer.plan.demand.ReplicaProfile;
import io.productify.optimizer.plan.engine.Prices;
import io.productify.optimizer.plan.engine.Ramp;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * The planning parameters of one request, each with its origin. A value in the request overrides
 * the configuration, which overrides the default.
 */
public final class PlanningParameters {

  /** The origin of a value. */
  public enum Origin {
    /** The built-in default. */
    DEFAULT,
    /** The service's configuration. */
    CONFIGURATION,
    /** The request's overrides. */
    REQUEST,
    /** The application's own measurements. */
    LEARNED
  }

  /**
   * A value with its origin.
   *
   * @param value in the parameter's type
   * @param origin its origin
   */
  public record InForce(Object value, Origin origin) {}

  /** Relative error of the arithmetic on a budget that is a whole number of replica-steps. */
  private static final double ROUNDING = 1e-14;

  private static final int LONGEST_STARTUP_STEPS = 120;

  /**
   * Until a start of a model server has been measured, the longest one is assumed. That costs some
   * minutes of the first new replicas, whereas a start that is assumed too short misses a whole
   * rise.
   */
  private static final Duration MODEL_STARTUP = Duration.ofMinutes(30);

  /** The largest ramp that can be typed. */
  private static final int NO_RAMP = 10_000;

  /** CPU has no prices that could decide, so it has this service level unless one is set. */
  private static final double CPU_SERVICE_LEVEL = 99.9;

  /** The share of first tokens that must be on time, unless the policy sets another. */
  private static final double FIRST_TOKEN_PERCENT = 99;

  private static final long FNV_OFFSET_BASIS = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  private final EnumMap<Parameter, InForce> values = new EnumMap<>(Parameter.class);

  /**
   * Combines the values, which {@link Parameter#accept} must have returned.
   *
   * @param configuration values from the configuration
   * @param request values from the request
   */
  public PlanningParameters(Map<Parameter, Object> configuration, Map<Parameter, Object> request) {
    for (Parameter parameter : Parameter.values()) {
      parameter.standard().ifPresent(value -> put(parameter, value, Origin.DEFAULT));
    }
    configuration.forEach((parameter, value) -> put(parameter, value, Origin.CONFIGURATION));
    request.forEach((parameter, value) -> put(parameter, value, Origin.REQUEST));
    for (Parameter pause : List.of(Parameter.PAUSE_SCALE_DOWN, Parameter.PAUSE_SCALE_UP)) {
      // Only false exempts an application from a pause of all, and no end that was left behind.
      Object own = request.getOrDefault(pause, false);
      Object ofAll = configuration.getOrDefault(pause, false);
      if (!own.equals(false) && Pause.end(ofAll).isAfter(Pause.end(own))) {
        put(pause, ofAll, Origin.CONFIGURATION);
      }
    }
    // Without a price of its own, backlog costs as much as soft shortfall.
    values.putIfAbsent(Parameter.CARRY_COST, values.get(Parameter.SLA_SOFT));
  }

  private PlanningParameters(PlanningParameters other) {
    values.putAll(other.values);
  }

  /** Returns these parameters with other prices of shortfall; the origins stay. */
  public PlanningParameters with(Prices prices) {
    PlanningParameters changed = new PlanningParameters(this);
    changed.replace(Parameter.SLA_SOFT, prices.shortfall().soft());
    changed.replace(Parameter.SLA_HARD, prices.shortfall().hard());
    changed.replace(Parameter.CARRY_COST, prices.carry());
    changed.replace(Parameter.TIME_DISCOUNT, prices.timeDiscount());
    return changed;
  }

  /**
   * Returns these parameters with a ramp that fits a number of replicas, unless it is set: a step
   * may add half of them and remove a tenth.
   */
  PlanningParameters forCount(int replicas) {
    PlanningParameters fitted = new PlanningParameters(this);
    fitted.raiseDefault(Parameter.MAX_SCALE_UP, replicas / 2);
    fitted.raiseDefault(Parameter.MAX_SCALE_DOWN, replicas / 10);
    return fitted;
  }

  /** Returns these parameters for a load that is CPU. */
  public PlanningParameters forCpu() {
    PlanningParameters promising = new PlanningParameters(this);
    if (serviceLevel() == 0) {
      promising.put(Parameter.SERVICE_LEVEL, CPU_SERVICE_LEVEL, Origin.DEFAULT);
    }
    return promising;
  }

  /**
   * Returns these parameters for model servers, whose one SLO is the time to the first token. The
   * objectives of the configuration are meant for ordinary requests, and do not count.
   *
   * @param seconds the limit, unless the policy sets one
   */
  public PlanningParameters forFirstTokens(double seconds) {
    InForce percent =
        requested(Parameter.LATENCY_PERCENT)
            .or(() -> requested(Parameter.SERVICE_LEVEL).filter(any -> serviceLevel() > 0))
            .orElse(new InForce(FIRST_TOKEN_PERCENT, Origin.DEFAULT));
    PlanningParameters timed = new PlanningParameters(this);
    timed.values.put(Parameter.SERVICE_LEVEL, percent);
    timed.values.put(Parameter.LATENCY_PERCENT, percent);
    timed.values.put(
        Parameter.LATENCY_MS,
        requested(Parameter.LATENCY_MS).orElse(new InForce(1000 * seconds, Origin.DEFAULT)));
    if (isDefault(Parameter.STARTUP_DELAY)) {
      timed.put(Parameter.STARTUP_DELAY, MODEL_STARTUP, Origin.DEFAULT);
    }
    return timed;
  }

  private Optional<InForce> requested(Parameter parameter) {
    return Optional.ofNullable(values.get(parameter)).filter(set -> set.origin() == Origin.REQUEST);
  }

  /** Returns these parameters with a learned startup delay, unless one is set. */
  PlanningParameters withLearnedStartup(int steps) {
    PlanningParameters learned = new PlanningParameters(this);
    if (!isStartupTyped()) {
      learned.put(Parameter.STARTUP_DELAY, Math.min(LONGEST_STARTUP_STEPS, steps), Origin.LEARNED);
    }
    return learned;
  }

  /** Tells whether the policy or the configuration gives the startup delay. */
  public boolean isStartupTyped() {
    return !isDefault(Parameter.STARTUP_DELAY) && !isStartupLearned();
  }

  /** Tells whether the startup delay is a learned one. */
  public boolean isStartupLearned() {
    return Objects.requireNonNull(values.get(Parameter.STARTUP_DELAY)).origin() == Origin.LEARNED;
  }

  /** Returns these parameters with the startup delay in whole steps, rounded up. */
  PlanningParameters inStepsOf(int stepSeconds) {
    InForce delay = values.get(Parameter.STARTUP_DELAY);
    if (delay == null || !(delay.value() instanceof Duration length)) {
      return this;
    }
    int steps = Math.ceilDiv((int) length.toMillis(), 1000 * stepSeconds);
    PlanningParameters rounded = new PlanningParameters(this);
    rounded.put(Parameter.STARTUP_DELAY, Math.min(LONGEST_STARTUP_STEPS, steps), delay.origin());
    return rounded;
  }

  /** Returns these parameters with a default ramp that removes at least some replicas in a step. */
  PlanningParameters removingAtOnce(int replicas) {
    PlanningParameters steeper = new PlanningParameters(this);
    steeper.raiseDefault(Parameter.MAX_SCALE_DOWN, replicas);
    return steeper;
  }

  private void raiseDefault(Parameter parameter, int value) {
    if (isDefault(parameter) && value > whole(parameter)) {
      put(parameter, value, Origin.DEFAULT);
    }
  }

  private boolean isDefault(Parameter parameter) {
    return Optional.ofNullable(values.get(parameter))
        .filter(set -> set.origin() == Origin.DEFAULT)
        .isPresent();
  }

  /** Returns the value of a parameter as it is set, which for the ramp is its least one. */
  private Object setting(Parameter parameter) {
    boolean ramp = parameter == Parameter.MAX_SCALE_UP || parameter == Parameter.MAX_SCALE_DOWN;
    return (ramp && isDefault(parameter) ? parameter.standard() : value(parameter)).orElseThrow();
  }

  /** Returns the replicas that one step may add at any count. */
  public int leastScaleUp() {
    return (Integer) setting(Parameter.MAX_SCALE_UP);
  }

  private void replace(Parameter parameter, double value) {
    values.computeIfPresent(parameter, (key, before) -> new InForce(value, before.origin()));
  }

  private void put(Parameter parameter, Object value, Origin origin) {
    values.put(parameter, new InForce(value, origin));
  }

  /**
   * Returns a short name for the values, whatever their origin: their 64-bit FNV-1a hash (Fowler,
   * Noll, Vo) in hexadecimal.
   */
  public String hash() {
    long hash = FNV_OFFSET_BASIS;
    for (Parameter parameter : values.keySet()) {
      String line = parameter.key() + "=" + setting(parameter) + "\n";
      for (int i = 0; i < line.length(); i++) {
        hash = (hash ^ line.charAt(i)) * FNV_PRIME;
      }
    }
    return String.format(Locale.ROOT, "%016x", hash);
  }

  /** Returns every value that is set, in the order of {@link Parameter}. */
  public Map<Parameter, InForce> inForce() {
    return new EnumMap<>(values);
  }

  /** Returns the directions in which scaling is paused. */
  public Pause pause() {
    return new Pause(
        Pause.end(value(Parameter.PAUSE_SCALE_DOWN).orElse(false)),
        Pause.end(value(Parameter.PAUSE_SCALE_UP).orElse(false)));
  }

  private Optional<Object> value(Parameter parameter) {
    return Optional.ofNullable(values.get(parameter)).map(InForce::value);
  }

  private double decimal(Parameter parameter) {
    return (Double) value(parameter).orElseThrow();
  }

  private OptionalDouble optionalDecimal(Parameter parameter) {
    return value(parameter)
        .map(value -> OptionalDouble.of((Double) value))
        .orElse(OptionalDouble.empty());
  }

  private int whole(Parameter parameter) {
    return (Integer) value(parameter).orElseThrow();
  }

  private boolean flag(Parameter parameter) {
    return (Boolean) value(parameter).orElseThrow();
  }

  private String choice(Parameter parameter) {
    return (String) value(parameter).orElseThrow();
  }

  /** Returns the promised share of the load, percent; 0 if prices decide. */
  public double serviceLevel() {
    return decimal(Parameter.SERVICE_LEVEL);
  }

  /** Returns the days over which the served share is measured. */
  public int serviceLevelWindowDays() {
    return whole(Parameter.SERVICE_LEVEL_WINDOW_DAYS);
  }

  /** Returns the prices of shortfall, changes and backlog. */
  public Prices prices() {
    return new Prices(
        new Prices.Shortfall(
            decimal(Parameter.SLA_SOFT),
            decimal(Parameter.SLA_HARD),
            decimal(Parameter.SOFT_FRACTION)),
        new Prices.Changes(decimal(Parameter.STARTUP_COST), decimal(Parameter.SHUTDOWN_COST)),
        decimal(Parameter.CARRY_COST),
        decimal(Parameter.TIME_DISCOUNT));
  }

  /** Tells whether the policy or the configuration limits a scale-up. */
  public boolean isScaleUpTyped() {
    return !isDefault(Parameter.MAX_SCALE_UP);
  }

  /** Returns the largest change of the count in a step. */
  public Ramp ramp() {
    return new Ramp(whole(Parameter.MAX_SCALE_UP), whole(Parameter.MAX_SCALE_DOWN));
  }

  /** Returns the startup delay, steps. */
  public int startupDelaySteps() {
    return whole(Parameter.STARTUP_DELAY);
  }

  /** Returns the minimum length of the plan, seconds. */
  public int lookaheadSeconds() {
    return whole(Parameter.PLAN_LOOKAHEAD_SECONDS);
  }

  /** Returns the part of the demand's distribution to plan for. */
  public Risk risk() {
    return flag(Parameter.RISK_AWARE)
        ? Risk.valueOf(choice(Parameter.RISK).toUpperCase(Locale.ROOT))
        : Risk.MEAN;
  }

  /** Returns the quantile of the upper band. */
  public double forecastQuantile() {
    return decimal(Parameter.FORECAST_QUANTILE);
  }

  /**
   * Returns the cost budget as the largest sum of counts over the horizon; empty without a budget,
   * and for replicas that cost nothing.
   *
   * <p>One replica for one step costs {@code costPerHour * stepSeconds / 3600}. With {@code
   * budget_scope = rate} the budget is an amount per hour, with {@code horizon} the amount for the
   * whole horizon.
   */
  public OptionalLong budgetReplicaSteps(ReplicaProfile replica, Horizon horizon) {
    OptionalDouble budget = optionalDecimal(Parameter.COST_BUDGET_PER_HOUR);
    if (budget.isEmpty() || replica.costPerHour() == 0) {
      return OptionalLong.empty();
    }
    boolean rate = choice(Parameter.BUDGET_SCOPE).equals("rate");
    double spend = budget.getAsDouble() * (rate ? horizon.hours() : 1);
    double costOfOneStep = replica.costPerHour() * horizon.stepSeconds() / 3600;
    return OptionalLong.of((long) Math.floor(spend / costOfOneStep * (1 + ROUNDING)));
  }

  /** Returns whether queue work is planned separately. */
  public boolean twoStream() {
    return flag(Parameter.TWO_STREAM);
  }

  /**
   * Returns the capacity of a replica, demand units; empty to compute it from its size.
   *
   * @param workPerRequest demand of one request per second, demand units
   */
  public OptionalDouble capacityPerReplica(double workPerRequest) {
    OptionalDouble requestsPerSecond = optionalDecimal(Parameter.REQUESTS_PER_SECOND_PER_REPLICA);
    return requestsPerSecond.isPresent()
        ? OptionalDouble.of(
            Math.max(Double.MIN_VALUE, requestsPerSecond.getAsDouble() * workPerRequest))
        : optionalDecimal(Parameter.CAPACITY_PER_REPLICA);
  }

  /** Returns the time within which a share of the answers must come; empty for any time. */
  public Optional<LatencyObjective> latency() {
    double percent =
        optionalDecimal(Parameter.LATENCY_PERCENT).orElse(LatencyObjective.DEFAULT_PERCENT);
    return value(Parameter.LATENCY_MS)
        .map(millis -> new LatencyObjective((Double) millis / 1000, percent));
  }

  /** Returns the longest mean time between two tokens; empty for any time. */
  public Optional<Double> interTokenSeconds() {
    return value(Parameter.INTER_TOKEN_LATENCY_MS).map(millis -> (Double) millis / 1000);
  }

  /** Returns the time within which the items of a queue must be done. */
  public Optional<Integer> maxWaitSeconds() {
    return value(Parameter.MAX_WAIT).map(Integer.class::cast);
  }

  /** Returns the requests that one replica works on at once, if the user states them. */
  public Optional<Integer> concurrencyPerReplica() {
    return value(Parameter.CONCURRENCY_PER_REPLICA).map(Integer.class::cast);
  }

  /** Returns the label matchers that select the series of the replicas, as they are written. */
  public Optional<String> replicaMatchers() {
    return value(Parameter.REPLICA_MATCHERS).map(String.class::cast);
  }

  /** Returns the share of its CPU request that a replica should not exceed, if it is typed. */
  public OptionalDouble maxCpuShare() {
    return share(Parameter.MAX_CPU_UTILIZATION);
  }

  /** Tells whether the limit of a replica is given, as a rate, a pool or a share of its CPU. */
  public boolean statesALimit() {
    return capacityPerReplica(1).isPresent()
        || concurrencyPerReplica().isPresent()
        || maxCpuShare().isPresent();
  }

  /** Returns the share at which an earlier autoscaler has aimed, if it is typed. */
  public OptionalDouble targetCpuShare() {
    return share(Parameter.TARGET_CPU_UTILIZATION);
  }

  private OptionalDouble share(Parameter inPercent) {
    return optionalDecimal(inPercent).stream().map(percent -> percent / 100).findAny();
  }

  /** Tells whether the counter of the load sees an overload; empty if its source must tell. */
  public Optional<Boolean> seesOverload() {
    return value(Parameter.SEES_OVERLOAD).map(Boolean.class::cast);
  }

  /** Tells whether CPU is read beside counted requests. */
  public boolean hasCpuWitness() {
    return (Boolean) value(Parameter.CPU_WITNESS).orElse(true);
  }

  /** Returns the ramp as far as it is typed, and else without a limit. */
  public Ramp typedRamp() {
    return new Ramp(
        isScaleUpTyped() ? ramp().maxUp() : NO_RAMP,
        isDefault(Parameter.MAX_SCALE_DOWN) ? NO_RAMP : ramp().maxDown());
  }

  /** Returns whether the capacity of a replica is learned where requests are counted. */
  public boolean learnsCapacity() {
    return (Boolean) value(Parameter.LEARN_CAPACITY).orElse(true);
  }

  /** Tells whether refused requests come from full replicas; empty if a trial must tell. */
  public Optional<Boolean> refusalsAreOverload() {
    return value(Parameter.REFUSALS_ARE_OVERLOAD).map(Boolean.class::cast);
  }

  public int vanishedLoadHoldSeconds() {
    return whole(Parameter.VANISHED_LOAD_HOLD);
  }

  /** Returns the time without a request after which the last replica stops, if it is stated. */
  public Optional<Integer> idleSeconds() {
    return value(Parameter.IDLE_TIME).map(Integer.class::cast);
  }

  public SpareReplicas spareReplicas() {
    return value(Parameter.SPARE_REPLICAS).map(SpareReplicas::of).orElse(SpareReplicas.NONE);
  }

  /** Returns the time limit of the solver. */
  public Duration solverTimeLimit() {
    return Duration.ofMillis(whole(Parameter.MILP_TIME_LIMIT_MS));
  }

  /** Returns the lowest and highest counts by time of day, as they are written. */
  public Optional<String> schedule() {
    return value(Parameter.SCHEDULE).map(String.class::cast);
  }
}
