package io.productify.optimizer.api.plan;

import static io.productify.optimizer.api.input.RequestReader.text;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.databind.JsonNode;
import io.productify.optimizer.api.guard.ApiException;
import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.NodeSource.ClusterNode;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.source.LoadSources;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import io.productify.optimizer.plan.request.Assist;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.view.Excerpt;
import jakarta.validation.Valid;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /optimize} as sent. The annotations describe the fields; {@link
 * RequestReader} checks them, and {@link #toPlanRequest} checks the rest.
 */
// A field that must not be null can be null until it is checked.
@SuppressWarnings("MultipleNullnessAnnotations")
public record OptimizeRequest(
    @Schema(description = "The scaling check that sends the request.")
        @NotNull(message = REQUIRED)
        @Valid
        @Nullable Check check,
    @Schema(description = "Replicas that run now.")
        @NotNull(message = REQUIRED)
        @Min(value = 0, message = COUNT)
        @Max(value = 100_000, message = COUNT)
        @Nullable Long currentReplicas,
    @Schema(description = "Requested replicas that do not run yet.")
        @Min(value = 0, message = COUNT)
        @Max(value = 100_000, message = COUNT)
        @Nullable Long pendingReplicas,
    @Schema(description = "Lowest count. It must not exceed max_replicas.")
        @NotNull(message = REQUIRED)
        @Min(value = 0, message = COUNT)
        @Max(value = 100_000, message = COUNT)
        @Nullable Long minReplicas,
    @Schema(description = "Highest count. 0 means no limit.")
        @NotNull(message = REQUIRED)
        @Min(value = 0, message = COUNT)
        @Max(value = 100_000, message = COUNT)
        @Nullable Long maxReplicas,
    @Schema(description = "Samples of the query of the check.")
        @Size(max = 100_000, message = "must hold at most 100000 samples")
        @Nullable List<@Nullable Sample> metrics,
    @Schema(
            description =
                "Seconds that the plan must cover. 10 if it is missing. Also read as plan_interval_seconds.")
        @JsonAlias("plan_interval_seconds")
        @Min(value = 1, message = CACHE)
        @Max(value = 3600, message = CACHE)
        @Nullable Long cacheSize,
    @Size(max = 100, message = "must hold at most 100 parameters")
        @Nullable Map<String, JsonNode> overrides,
    @Schema(
            description = "The engine that plans. The optimizer chooses if it is missing.",
            enumeration = {
              "exact",
              "hold",
              "hybrid",
              "milp",
              "node-share",
              "proportional",
              "reactive"
            })
        @Nullable String engine,
    @Schema(description = "Signals that the caller has measured.") @Nullable SignalsBody signals,
    @Schema(description = "Size of one replica, if Prometheus does not know it.") @Valid
        @Nullable AllocationBody allocation,
    @Schema(
            description =
                "True if a deploy has lowered the count. The last count is then restored at once.")
        @Nullable Boolean countReset,
    @Schema(
            description =
                "Seconds from a scaling request until the next one can take effect. A changed count covers"
                    + " this time. 0 if it is missing.")
        @Min(value = 0, message = INTERVAL)
        @Max(value = 3600, message = INTERVAL)
        @Nullable Long orderIntervalSeconds,
    @Schema(description = "True while no replica starts for the last scale-up.")
        @Nullable Boolean orderRefused,
    @Schema(
            description =
                "What keeps a scaling request from taking effect, and what ends that. The reason repeats it.")
        @Size(max = 256, message = LENGTH_256)
        @Pattern(regexp = NO_CONTROL, message = "must hold no control characters")
        @Nullable String blockedBy,
    @Schema(
            description =
                "True while new replicas replace the old ones. Their slowness then buys no replica, and no scale-down test runs.")
        @Nullable Boolean rollingOut,
    @Schema(
            description =
                "The nodes by name, for the engine node-share. Nomad's are read if it is missing.")
        @Size(max = 10_000, message = "must hold at most 10000 nodes")
        @Nullable Map<String, @Nullable NodeReport> nodes,
    @Schema(
            description =
                "True if something else scales the application: observe mode for this request.")
        @Nullable Boolean observe,
    @Schema(description = "The caller's account of observe mode, for the console.") @Valid
        @Nullable ObservationBody observation,
    @Schema(
            description =
                "Present if the count becomes the minimum of another autoscaler. It then has no replica that only this one keeps.")
        @Valid
        @Nullable AssistBody assist,
    @Schema(
            description =
                "A mistake that the caller has found in the policy. The request is refused, and the mistake is shown with its job.")
        @Size(max = 1000, message = "must be at most 1000 characters")
        @Nullable String mistake,
    @Schema(
            description = "The bearer token, for callers that cannot send a header.",
            deprecated = true)
        @Nullable String token) {

  private static final int DEFAULT_CACHE_SECONDS = 10;
  private static final int LONGEST_OVERRIDE = 256;
  private static final String REQUIRED = "is required";
  private static final String COUNT = "must be 0 to 100000, was ${validatedValue}";
  private static final String CPUS = "must be 0.001 to 10000";
  private static final String BYTES = "must be 0 to 2^50";
  private static final String INTERVAL = "must be 0 to 3600 seconds, was ${validatedValue}";
  private static final String CACHE = "must be 1 to 3600 seconds, was ${validatedValue}";
  private static final String NAME = "^[A-Za-z0-9_.:@-]*$";
  private static final String NAME_RULE = "may hold letters, digits and _ . : @ - only";
  private static final String LENGTH_256 = RequestReader.LENGTH_256;

  // The patterns are also in the OpenAPI document, so they must be valid in JavaScript.
  private static final String NO_CONTROL = "^[^\\u0000-\\u001f\\u007f-\\u009f\\u2028\\u2029]*$";

  /**
   * The scaling check of the Nomad Autoscaler.
   *
   * @param name its name
   * @param source the APM that it queries
   * @param group Nomad task group; empty if unknown
   * @param metricAppName name of the application, also read as {@code app}; without {@code load} it
   *     is required, and is the value of the application label in the default series
   * @param task Nomad task; named like the application if empty
   * @param query its query
   * @param load {@code SOURCE:NAME}, or {@code query} for the result of its query
   * @param loadMatchers conditions on the labels of the load, separated by commas
   * @param namespace Nomad namespace
   * @param job Nomad job
   * @param policyId ID of the scaling policy in which Nomad has this check. With it the application
   *     keeps its key through edits
   * @param nomadNamespace namespace of that policy
   * @param nomadJob ID of its job
   * @param nomadGroup its task group
   */
  public record Check(
      @NotNull(message = REQUIRED)
          @Size(min = 1, max = 256, message = "must be 1 to 256 characters")
          @Pattern(regexp = NO_CONTROL, message = "must hold no control characters")
          @Nullable String name,
      @NotNull(message = REQUIRED)
          @Size(max = 256, message = LENGTH_256)
          @Pattern(regexp = NO_CONTROL, message = "must hold no control characters")
          @Nullable String source,
      @Size(max = 256, message = LENGTH_256) @Pattern(regexp = NAME, message = NAME_RULE)
          @Nullable String group,
      @Size(max = 256, message = "must be 1 to 256 characters")
          @Pattern(regexp = NAME, message = NAME_RULE)
          @JsonAlias("app")
          @Nullable String metricAppName,
      @Size(max = 256, message = LENGTH_256) @Pattern(regexp = NAME, message = NAME_RULE)
          @Nullable String task,
      @Size(max = 4096, message = "must be at most 4096 characters") @Nullable String query,
      @Size(max = 512, message = "must be at most 512 characters")
          @Pattern(regexp = NO_CONTROL, message = "must hold no control characters")
          @Nullable String load,
      @Size(max = 1024, message = "must be at most 1024 characters")
          @Pattern(regexp = NO_CONTROL, message = "must hold no control characters")
          @Nullable String loadMatchers,
      @Size(max = 256, message = LENGTH_256)
          @Pattern(regexp = NO_CONTROL, message = "must hold no control characters")
          @Nullable String namespace,
      @Size(max = 256, message = LENGTH_256)
          @Pattern(regexp = NO_CONTROL, message = "must hold no control characters")
          @Nullable String job,
      @Size(max = 256, message = LENGTH_256)
          @Pattern(regexp = NO_CONTROL, message = "must hold no control characters")
          @Nullable String policyId,
      @Size(max = 256, message = LENGTH_256)
          @Pattern(regexp = NO_CONTROL, message = "must hold no control characters")
          @Nullable String nomadNamespace,
      @Size(max = 256, message = LENGTH_256)
          @Pattern(regexp = NO_CONTROL, message = "must hold no control characters")
          @Nullable String nomadJob,
      @Size(max = 256, message = LENGTH_256)
          @Pattern(regexp = NO_CONTROL, message = "must hold no control characters")
          @Nullable String nomadGroup) {}

  /**
   * One sample of the query of the check.
   *
   * @param timestamp RFC 3339
   * @param value ignored if it is null or not finite
   */
  public record Sample(@Nullable String timestamp, @Nullable Double value) {}

  /** The size of one replica. One CPU counts as 1000 MHz. */
  public record AllocationBody(
      @NotNull(message = REQUIRED)
          @DecimalMin(value = "0.001", message = CPUS)
          @DecimalMax(value = "10000", message = CPUS)
          @Nullable Double cpus,
      @Min(value = 0, message = BYTES) @Max(value = 1L << 50, message = BYTES)
          @Nullable Long memoryBytes) {

    public static AllocationBody of(Allocation size) {
      return new AllocationBody(size.cpuMhz() / 1000, (long) size.memoryBytes());
    }

    Allocation size() {
      return new Allocation(
          1000 * Objects.requireNonNull(cpus), memoryBytes == null ? 0 : memoryBytes.doubleValue());
    }
  }

  /**
   * Returns the planning request.
   *
   * @param violations those of the annotated fields; this method adds all others
   * @throws ApiException if there is any violation
   */
  PlanRequest toPlanRequest(List<Violation> violations, LoadSources sources) {
    if (!text(mistake).isEmpty()) {
      violations.addFirst(new Violation("mistake", Excerpt.of(text(mistake), 1000)));
    }
    Optional<ScalingTarget> target =
        Optional.ofNullable(check)
            .flatMap(sent -> new IdentityReader(sent, violations).read(sources));
    addLimitViolation(violations);
    Optional<SignalReading> measured =
        Optional.ofNullable(signals).map(sent -> sent.reading(violations));
    Optional<PlanRequest.Observation> account =
        Optional.ofNullable(observation).flatMap(sent -> sent.read(violations));
    Optional<Assist> assisted = Optional.ofNullable(assist).flatMap(sent -> sent.read(violations));
    Map<Parameter, Object> parameters = Map.of();
    List<PluginSamples.Sample> samples = List.of();
    // A body with too many entries is refused for their number alone.
    if (violations.stream().noneMatch(OptimizeRequest::isTooMany)) {
      parameters = parameters(violations);
      samples = samples(violations);
    }
    // With a named load and a promise, the count of the request tells the rate of one replica.
    if (check != null
        && allocation == null
        && parameters.containsKey(Parameter.LATENCY_MS)
        && !(check.load() != null && parameters.containsKey(Parameter.SERVICE_LEVEL))) {
      new IdentityReader(check, violations).requireReplicas("overrides.latency_ms");
    }
    ApiException.requireNone(violations);
    Check asking = Objects.requireNonNull(check);
    return new PlanRequest(
        target.orElseThrow(),
        new PlanRequest.Check(
            Objects.requireNonNull(asking.name),
            Objects.requireNonNull(asking.source),
            new PluginSamples(text(asking.query), samples)),
        counts(),
        new PlanRequest.Options(
            orElse(cacheSize, DEFAULT_CACHE_SECONDS),
            Optional.ofNullable(engine),
            parameters,
            policyFields(),
            false),
        new PlanRequest.Reported(
            measured,
            Optional.ofNullable(allocation).map(AllocationBody::size),
            Boolean.TRUE.equals(countReset),
            orElse(orderIntervalSeconds, 0),
            Boolean.TRUE.equals(orderRefused),
            Boolean.TRUE.equals(rollingOut),
            clusterNodes(),
            Boolean.TRUE.equals(observe),
            account,
            assisted,
            Optional.ofNullable(blockedBy).filter(text -> !text.isBlank())));
  }

  /** An empty list is missing data, not a cluster without nodes. */
  private Optional<List<ClusterNode>> clusterNodes() {
    List<ClusterNode> known = new ArrayList<>();
    if (nodes != null) {
      nodes.forEach(
          (name, node) -> Optional.ofNullable(node).ifPresent(sent -> known.add(sent.node(name))));
    }
    return known.isEmpty() ? Optional.empty() : Optional.of(known);
  }

  private static boolean isTooMany(Violation violation) {
    return violation.field().equals("metrics") || violation.field().equals("overrides");
  }

  private void addLimitViolation(List<Violation> violations) {
    if (minReplicas != null
        && maxReplicas != null
        && maxReplicas > 0
        && minReplicas > maxReplicas) {
      violations.add(
          new Violation(
              "min_replicas",
              "must not exceed max_replicas (0 = no limit), was %d with max_replicas %d"
                  .formatted(minReplicas, maxReplicas)));
    }
  }

  private PlanRequest.Counts counts() {
    return new PlanRequest.Counts(
        Math.toIntExact(Objects.requireNonNull(currentReplicas)),
        orElse(pendingReplicas, 0),
        new Limits(
            Math.toIntExact(Objects.requireNonNull(minReplicas)),
            Math.toIntExact(Objects.requireNonNull(maxReplicas))));
  }

  private Map<Parameter, Object> parameters(List<Violation> violations) {
    Map<Parameter, Object> parameters = new EnumMap<>(Parameter.class);
    overridesOrNone()
        .forEach((key, value) -> {
          Optional<Parameter> parameter = Parameter.of(key);
          try {
            parameter.ifPresent(known -> parameters.put(known, known.accept(plain(value))));
          } catch (IllegalArgumentException e) {
            violations.add(new Violation("overrides." + key, String.valueOf(e.getMessage())));
          }
          if (parameter.isEmpty() && !isPolicyField(key)) {
            violations.add(
                new Violation(
                    "overrides." + Excerpt.of(key),
                    "is unknown%s, known are %s".formatted(Parameter.hint(key), Parameter.keys())));
          }
        });
    return parameters;
  }

  /** Returns the policy fields unchecked: the policy ignores invalid values. */
  private Map<String, Object> policyFields() {
    return overridesOrNone().entrySet().stream()
        .filter(field -> isPolicyField(field.getKey()))
        .collect(Collectors.toMap(Map.Entry::getKey, field -> plain(field.getValue())));
  }

  private Map<String, JsonNode> overridesOrNone() {
    return overrides == null ? Map.of() : overrides;
  }

  private static boolean isPolicyField(String key) {
    return key.equals(PolicyCatalog.TEMPLATE) || PolicyField.of(key).isPresent();
  }

  private static Object plain(JsonNode value) {
    if (value.isNumber()) {
      return value.numberValue();
    }
    String text = value.isContainerNode() ? value.toString() : value.asText();
    return value.isBoolean() ? (Object) value.booleanValue() : Excerpt.of(text, LONGEST_OVERRIDE);
  }

  private List<PluginSamples.Sample> samples(List<Violation> violations) {
    List<PluginSamples.Sample> samples = new ArrayList<>();
    List<@Nullable Sample> sent = metrics == null ? List.of() : metrics;
    for (int i = 0; i < sent.size(); i++) {
      Sample sample = sent.get(i);
      if (sample == null || sample.value == null || !Double.isFinite(sample.value)) {
        continue;
      }
      double value = sample.value;
      RequestReader.time("metrics[" + i + "].timestamp", text(sample.timestamp), violations)
          .ifPresent(time -> samples.add(new PluginSamples.Sample(time.getEpochSecond(), value)));
    }
    return samples;
  }

  private static int orElse(@Nullable Long value, int absent) {
    return value == null ? absent : Math.toIntExact(value);
  }

  /** Leaves out the token, which must not get into the log. */
  @Override
  public String toString() {
    return "OptimizeRequest[check=" + check + "]";
  }
}
