package io.productify.optimizer.api.plan;

import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.load.source.LoadSources;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningParameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Checks that the settings of a request fit the kind of its load. The configuration is for all
 * applications, so it can supply a missing setting, but none of its values is a reason to refuse.
 */
record LoadSettings(LoadSources sources, Map<Parameter, Object> configured) {

  private static final List<Parameter> OF_REQUESTS =
      List.of(
          Parameter.LATENCY_MS,
          Parameter.LATENCY_PERCENT,
          Parameter.REFUSALS_ARE_OVERLOAD,
          Parameter.SEES_OVERLOAD,
          Parameter.VANISHED_LOAD_HOLD,
          Parameter.CPU_WITNESS,
          Parameter.CONCURRENCY_PER_REPLICA,
          Parameter.REPLICA_MATCHERS,
          Parameter.MAX_CPU_UTILIZATION,
          Parameter.TARGET_CPU_UTILIZATION);

  private static final List<Parameter> OF_WORKERS =
      List.of(Parameter.CONCURRENCY_PER_REPLICA, Parameter.REPLICA_MATCHERS);

  private static final List<Parameter> OF_CPU =
      List.of(Parameter.MAX_CPU_UTILIZATION, Parameter.TARGET_CPU_UTILIZATION);

  private static final List<Parameter> NOT_OF_CPU =
      List.of(
          Parameter.LATENCY_MS,
          Parameter.LATENCY_PERCENT,
          Parameter.REFUSALS_ARE_OVERLOAD,
          Parameter.SEES_OVERLOAD,
          Parameter.MAX_WAIT,
          Parameter.REQUESTS_PER_SECOND_PER_REPLICA,
          Parameter.CAPACITY_PER_REPLICA,
          Parameter.CONCURRENCY_PER_REPLICA,
          Parameter.REPLICA_MATCHERS,
          Parameter.LEARN_CAPACITY,
          Parameter.CPU_WITNESS,
          Parameter.TWO_STREAM);

  private static final List<Parameter> NOT_OF_MODELS =
      List.of(
          Parameter.REFUSALS_ARE_OVERLOAD,
          Parameter.SEES_OVERLOAD,
          Parameter.MAX_WAIT,
          Parameter.REQUESTS_PER_SECOND_PER_REPLICA,
          Parameter.CAPACITY_PER_REPLICA,
          Parameter.REPLICA_MATCHERS,
          Parameter.LEARN_CAPACITY,
          Parameter.CPU_WITNESS,
          Parameter.MAX_CPU_UTILIZATION,
          Parameter.TARGET_CPU_UTILIZATION,
          Parameter.TWO_STREAM);

  List<Violation> violations(PlanRequest request) {
    Map<Parameter, Object> typed = request.options().overrides();
    List<Violation> violations = new ArrayList<>();
    BiConsumer<Parameter, String> refuse =
        (parameter, why) -> violations.add(new Violation("overrides." + parameter.key(), why));
    BiConsumer<List<Parameter>, String> refuseTyped =
        (all, why) ->
            all.stream().filter(typed::containsKey).forEach(one -> refuse.accept(one, why));
    if (sources.firstTokenSeconds(request.target().identity().loadOrDefault()).isPresent()) {
      refuseTyped.accept(
          NOT_OF_MODELS,
          "has no effect on model servers, whose capacity is measured from their token time: remove it");
      Object level = typed.get(Parameter.SERVICE_LEVEL);
      if (level != null
          && (level.equals(0.0)
              || !level.equals(typed.getOrDefault(Parameter.LATENCY_PERCENT, level)))) {
        refuse.accept(
            Parameter.SERVICE_LEVEL,
            "is the same as latency_percent for model servers, and must be above 0: set only one of the two");
      }
      return violations;
    }
    if (typed.containsKey(Parameter.INTER_TOKEN_LATENCY_MS)) {
      refuse.accept(
          Parameter.INTER_TOKEN_LATENCY_MS, "needs model servers as the load, such as vllm:chat");
    }
    if (request.target().isCpu()) {
      refuseTyped.accept(
          NOT_OF_CPU,
          "has no effect on the load cpu, whose setting is max_cpu_utilization: remove it");
      if (Double.valueOf(0).equals(typed.get(Parameter.SERVICE_LEVEL))) {
        refuse.accept(
            Parameter.SERVICE_LEVEL, "must be above 0 for the load cpu; without it, it is 99.9");
      }
      return violations;
    }
    if (!sources.isQueue(request.target().identity().loadOrDefault())) {
      if (typed.containsKey(Parameter.MAX_WAIT)) {
        refuse.accept(
            Parameter.MAX_WAIT,
            "needs a queue as the load, such as rabbitmq:orders; for requests set latency_ms");
      }
      Stream.concat(OF_WORKERS.stream(), OF_CPU.stream())
          .filter(typed::containsKey)
          .forEach(parameter ->
              withoutMeasuring(parameter, request)
                  .or(() -> withoutCpu(request).filter(any -> OF_CPU.contains(parameter)))
                  .ifPresent(why -> refuse.accept(parameter, why)));
      return violations;
    }
    PlanningParameters parameters = new PlanningParameters(configured, typed);
    if (parameters.maxWaitSeconds().isEmpty()) {
      refuse.accept(
          Parameter.MAX_WAIT,
          "is required for a queue: set the time within which an item must be done, such as 2m");
    }
    if (parameters.serviceLevel() == 0) {
      refuse.accept(
          Parameter.SERVICE_LEVEL,
          "is required for a queue: set the percentage of the items that must be done in time, such as 99");
    }
    if (!parameters.learnsCapacity() && parameters.capacityPerReplica(1).isEmpty()) {
      refuse.accept(
          Parameter.LEARN_CAPACITY,
          "is false, so set requests_per_second_per_replica to the items that a worker finishes in a second");
    }
    if (parameters.twoStream()) {
      refuse.accept(Parameter.TWO_STREAM, "must be false for a queue, which is one stream");
    }
    refuseTyped.accept(OF_REQUESTS, "has no effect on a queue, whose SLO is max_wait: remove it");
    return violations;
  }

  /** Says why the capacity of a load of requests is not measured; empty if it is. */
  private Optional<String> withoutMeasuring(Parameter parameter, PlanRequest request) {
    Map<Parameter, Object> typed = request.options().overrides();
    NamedLoad load = request.target().identity().loadOrDefault();
    // The label passes on the target of an HPA, and cannot know what a user's source counts.
    boolean mayBeOfALabel =
        parameter == Parameter.TARGET_CPU_UTILIZATION
            && orchestrator(request) == Orchestrator.KUBERNETES
            && sources.named(load.source()).isPresent();
    if (!sources.mayCountErrors(load) && !mayBeOfALabel) {
      return Optional.of(
          "has no effect on a load that counts no errors: name one that does, such as traefik:shop, or remove it and set requests_per_second_per_replica");
    }
    if (new PlanningParameters(configured, typed).serviceLevel() == 0) {
      return Optional.of("has no effect without a service level: set service_level, such as 99.9");
    }
    return Optional.of("has no effect with learn_capacity = false: remove one of the two")
        .filter(why -> Boolean.FALSE.equals(typed.get(Parameter.LEARN_CAPACITY)));
  }

  /** Says why no CPU is read beside a load of requests; empty if it is. */
  private static Optional<String> withoutCpu(PlanRequest request) {
    if (Boolean.FALSE.equals(request.options().overrides().get(Parameter.CPU_WITNESS))) {
      return Optional.of("has no effect with cpu_witness = false: remove one of the two");
    }
    return Optional.of("has no effect unless the CPU of the replicas is found: set job and group")
        .filter(why -> request.target().cpuOn(orchestrator(request)).isEmpty());
  }

  private static Orchestrator orchestrator(PlanRequest request) {
    return Orchestrator.ofSource(request.check().source());
  }
}
