package io.productify.optimizer.pipeline;

import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.state.StateRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A service that has just started on the saved state of {@code web/shop}. */
public final class RestoredState {

  private RestoredState() {}

  /** Returns its first decision under a promise of 99.9 %, at noon on 1 January 2026. */
  public static Decision firstDecision(List<StateRecord> saved) {
    Committer committer = Pipelines.committer(Decision.Mode.SERVE, new RecordingListener());
    saved.forEach(committer.states()::restore);
    ExactEngine engine = new ExactEngine();
    Map<Parameter, Object> promise =
        Map.of(Parameter.SERVICE_LEVEL, 99.9, Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 20.0);
    return Pipelines.plan(
        Pipelines.pipeline(
            Pipelines.source(Pipelines.window(30)),
            Pipelines.deciders(List.of(engine), engine, committer),
            Runnable::run),
        Pipelines.request(
            2, new Limits(1, 20), new PlanRequest.Options(15, Optional.empty(), promise)));
  }
}
