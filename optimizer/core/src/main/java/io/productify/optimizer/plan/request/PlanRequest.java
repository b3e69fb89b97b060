package io.productify.optimizer.plan.request;

import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.NodeSource.ClusterNode;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.plan.engine.policy.Limits;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A validated planning request.
 *
 * @param target the application and its task group
 * @param check the scaling check that sent the request
 * @param counts current and allowed replicas
 * @param options settings for this request only
 * @param reported facts that only the caller knows
 */
public record PlanRequest(
    ScalingTarget target, Check check, Counts counts, Options options, Reported reported) {

  /** Creates a request that reports nothing. */
  public PlanRequest(ScalingTarget target, Check check, Counts counts, Options options) {
    this(target, check, counts, options, new Reported(Optional.empty(), Optional.empty(), false));
  }

  /**
   * Facts from the orchestrator. They replace those in Prometheus.
   *
   * @param signals the signals of the replicas
   * @param allocation the size of a replica
   * @param countReset whether a deploy has lowered the count since the last answer
   * @param orderIntervalSeconds time from an order until the next one can take effect, at least 0
   * @param orderRefused whether the orchestrator starts no replica for the last scale-up
   * @param rollingOut whether the replicas are being replaced
   * @param nodes the nodes of the cluster
   * @param observed whether something else scales the application, so that no plan is followed
   * @param observation the caller's account of that time
   * @param assist present if the answer becomes the minimum of another autoscaler
   * @param blockedBy what keeps an order from taking effect, and what ends that
   */
  public record Reported(
      Optional<SignalReading> signals,
      Optional<Allocation> allocation,
      boolean countReset,
      int orderIntervalSeconds,
      boolean orderRefused,
      boolean rollingOut,
      Optional<List<ClusterNode>> nodes,
      boolean observed,
      Optional<Observation> observation,
      Optional<Assist> assist,
      Optional<String> blockedBy) {

    /** Creates the facts of a caller that follows its plans, without nodes. */
    public Reported(
        Optional<SignalReading> signals,
        Optional<Allocation> allocation,
        boolean countReset,
        int orderIntervalSeconds,
        boolean orderRefused) {
      this(
          signals,
          allocation,
          countReset,
          orderIntervalSeconds,
          orderRefused,
          false,
          Optional.empty(),
          false,
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }

    /** Creates the facts of an orchestrator that takes every order. */
    public Reported(
        Optional<SignalReading> signals, Optional<Allocation> allocation, boolean countReset) {
      this(signals, allocation, countReset, 0, false);
    }
  }

  /**
   * The cost of the replicas that ran and of the recommended ones, over the same time.
   *
   * @param since when the caller began to observe
   */
  public record Observation(Instant since, double replicaHours, double recommendedReplicaHours) {}

  /**
   * Replica counts.
   *
   * @param current running replicas, at least 0
   * @param pending requested replicas that do not run yet, at least 0
   * @param limits allowed counts
   */
  public record Counts(int current, int pending, Limits limits) {}

  /**
   * Options of a request.
   *
   * @param cacheSeconds length of the answer, 1 to 3600 seconds
   * @param engine name of the engine; empty for the configured one
   * @param overrides planning parameters for this request only
   * @param policy policy fields by key, as written in the request
   * @param dryRun whether the answer is only a preview, which is not recorded
   */
  public record Options(
      int cacheSeconds,
      Optional<String> engine,
      Map<Parameter, Object> overrides,
      Map<String, Object> policy,
      boolean dryRun) {

    public Options {
      overrides = Map.copyOf(overrides);
      policy = Map.copyOf(policy);
    }

    /** Creates options without policy fields and dry run. */
    public Options(int cacheSeconds, Optional<String> engine, Map<Parameter, Object> overrides) {
      this(cacheSeconds, engine, overrides, Map.of(), false);
    }
  }

  /** Returns the same request for an application that something else scales. */
  public PlanRequest asObserved() {
    Reported facts =
        new Reported(
            reported.signals,
            reported.allocation,
            reported.countReset,
            reported.orderIntervalSeconds,
            reported.orderRefused,
            reported.rollingOut,
            reported.nodes,
            true,
            reported.observation,
            reported.assist,
            reported.blockedBy);
    return new PlanRequest(target, check, counts, options, facts);
  }

  public PlanRequest withLimits(Limits limits) {
    return new PlanRequest(
        target, check, new Counts(counts.current, counts.pending, limits), options, reported);
  }

  PlanRequest withOverrides(Map<Parameter, Object> overrides) {
    Options other =
        new Options(
            options.cacheSeconds, options.engine, overrides, options.policy, options.dryRun);
    return new PlanRequest(target, check, counts, other, reported);
  }

  /** Returns the same request as a dry run. */
  public PlanRequest asDryRun() {
    Options dry =
        new Options(
            options.cacheSeconds(), options.engine(), options.overrides(), options.policy(), true);
    return new PlanRequest(target, check, counts, dry, reported);
  }

  /**
   * Returns the part that must be equal for two requests to share an answer. The name, source and
   * samples of the check do not matter, but its query does.
   */
  public PlanRequest withoutSamples() {
    PluginSamples query = new PluginSamples(check.samples().checkQuery(), List.of());
    return new PlanRequest(target, new Check("", "", query), counts, options, reported);
  }

  /**
   * A scaling check of the Nomad Autoscaler.
   *
   * @param name its name
   * @param source the APM it queries
   * @param samples the query and its current samples
   */
  public record Check(String name, String source, PluginSamples samples) {

    /** Returns the name and the source alone. */
    public Check withoutSamples() {
      return new Check(name, source, new PluginSamples("", List.of()));
    }

    /** Returns whether any sample is above 0. */
    public boolean demandPresent() {
      return samples.samples().stream()
          .anyMatch(sample -> Double.isFinite(sample.value()) && sample.value() > 0);
    }
  }
}
