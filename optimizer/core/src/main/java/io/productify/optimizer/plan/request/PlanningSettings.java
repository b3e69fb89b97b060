package io.productify.optimizer.plan.request;

import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.EngineRegistry.EngineRoute;
import java.util.Map;

/**
 * The settings that all requests share.
 *
 * @param engines all engines
 * @param configured planning parameters from the configuration
 * @param stepSeconds length of a step, seconds
 */
public record PlanningSettings(
    EngineRegistry engines, Map<Parameter, Object> configured, int stepSeconds) {

  /**
   * Chooses the engine and the parameters of a request.
   *
   * @throws io.productify.optimizer.plan.engine.UnknownEngineException if there is no such engine
   */
  public PlanningContext context(PlanRequest request, DecisionStamp stamp, StageTimer timer) {
    EngineRoute route = engines.route(request.options().engine(), request.target());
    PlanningParameters given = new PlanningParameters(configured, request.options().overrides());
    PlanningParameters parameters =
        (request.target().isCpu() ? given.forCpu() : given)
            .inStepsOf(stepSeconds)
            .forCount(request.counts().limits().clamp(request.counts().current()));
    Horizon horizon = Horizon.of(request.options().cacheSeconds(), stepSeconds, parameters);
    return new PlanningContext(
        request, stamp, engines.named(route.engine()), route, parameters, horizon, timer);
  }
}
