package io.productify.optimizer.validate;

import io.productify.control.NearestName;
import io.productify.control.PolicyReader.Policy;
import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.api.plan.OfflineReader;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.UnknownEngineException;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.plan.limits.EnginePolicy;
import io.productify.optimizer.plan.limits.PolicyResolver;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.Pause;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.StageTimer;
import io.productify.optimizer.wiring.EngineWiring;
import io.productify.optimizer.wiring.PolicyFile;
import io.productify.optimizer.wiring.PrometheusWiring;
import io.productify.optimizer.wiring.Wiring;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import jakarta.validation.Validation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Finds what the optimizer would refuse or ignore in the request of a policy.
 *
 * @param catalog the optimizer's policy file; empty if this command is not told of one
 */
record RequestRules(OfflineReader reader, Optional<PolicyCatalog> catalog) {
  /** The library greets with its version. The reference keeps the level. */
  private static final Logger VALIDATOR_LOG = Logger.getLogger("org.hibernate.validator");

  static RequestRules of(OptimizerConfig config) {
    VALIDATOR_LOG.setLevel(Level.WARNING);
    Wiring wiring = new Wiring(config);
    return new RequestRules(
        new OfflineReader(
            new RequestReader(Validation.buildDefaultValidatorFactory().getValidator()),
            PrometheusWiring.loadSources(config),
            wiring.settings(EngineWiring.registry(config, EngineWiring.freshForBacktest()))),
        config.policyFile().map(file -> PolicyFile.at(file).get()));
  }

  List<Finding> findings(Policy policy) {
    if (policy.request().isEmpty()) {
      return List.of();
    }
    OfflineReader.Reading reading = reader.read(policy.request().get());
    List<Violation> violations = new ArrayList<>(reading.violations());
    List<Finding> findings = new ArrayList<>();
    reading
        .request()
        .ifPresent(request -> {
          violations.addAll(mistypedPauses(request));
          try {
            findings.addAll(ofSettings(policy, request));
          } catch (UnknownEngineException e) {
            findings.add(
                Finding.error(
                    policy.subject(), e.getMessage() + NearestName.hint(e.engine(), e.known())));
          }
        });
    return Stream.concat(
            violations.stream().flatMap(violation -> worded(policy, violation).stream()),
            findings.stream())
        .toList();
  }

  private static Optional<Finding> worded(Policy policy, Violation violation) {
    String cause = violation.message().replaceFirst("^(is unknown.*), known are .*", "$1");
    String remedy = cause.equals("is unknown") ? ": see docs/reference/settings.md" : "";
    return Optional.of(policy.keyOf().apply(violation.field()))
        .filter(key -> !key.isEmpty())
        .map(key -> Finding.error(policy.subject(), key + " " + cause + remedy));
  }

  private static List<Violation> mistypedPauses(PlanRequest request) {
    return Stream.of(Parameter.PAUSE_SCALE_DOWN, Parameter.PAUSE_SCALE_UP)
        .filter(pause -> Pause.isMistyped(request.options().overrides().getOrDefault(pause, false)))
        .map(pause ->
            new Violation(
                "overrides." + pause.key(),
                "has an end that cannot be read, so the pause would never end: it must be "
                    + pause.legal()))
        .toList();
  }

  /** Runs the part of a plan that needs no metrics. At run time its warnings go to the log. */
  private List<Finding> ofSettings(Policy policy, PlanRequest request) {
    List<Finding> findings = new ArrayList<>();
    PolicyResolver policies =
        new PolicyResolver(
            () -> catalog.orElse(PolicyCatalog.EMPTY),
            warning -> {
              if (catalog.isPresent() || !warning.contains(PolicyCatalog.NO_SUCH_TEMPLATE)) {
                findings.add(
                    Finding.error(
                        policy.subject(), warning.replaceFirst("^(request of )?\\S+: ", "")));
              }
            });
    PlanningContext context =
        new EnginePolicy(policies)
            .applyTo(
                reader
                    .settings()
                    .context(
                        request,
                        new DecisionStamp("", Instant.EPOCH),
                        new StageTimer(() -> 0, 0, 1)));
    missingLimit(policy, context).ifPresent(findings::add);
    return findings;
  }

  /** Queues and model servers need no limit, because the optimizer measures theirs. */
  private Optional<Finding> missingLimit(Policy policy, PlanningContext context) {
    NamedLoad load = context.target().identity().loadOrDefault();
    if (!context.engine().needs().contains(Engine.Need.LOAD)
        || context.parameters().statesALimit()
        || reader.sources().isQueue(load)
        || reader.sources().firstTokenSeconds(load).isPresent()) {
      return Optional.empty();
    }
    Parameter rate = Parameter.REQUESTS_PER_SECOND_PER_REPLICA;
    Stream<Parameter> limits =
        load.isCpu()
            ? Stream.of(Parameter.MAX_CPU_UTILIZATION)
            : reader.sources().mayCountErrors(load)
                ? Stream.of(Parameter.CONCURRENCY_PER_REPLICA, Parameter.MAX_CPU_UTILIZATION, rate)
                : Stream.of(rate);
    List<String> keys =
        limits.map(limit -> policy.keyOf().apply("overrides." + limit.key())).toList();
    return Optional.of(
            Finding.warning(
                policy.subject(),
                "it states no limit of a replica, and so may save little: set "
                    + String.join(" or ", keys)))
        .filter(_ -> !keys.contains(""));
  }
}
