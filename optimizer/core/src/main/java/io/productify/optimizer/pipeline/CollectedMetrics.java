package io.productify.optimizer.pipeline;

import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.learning.Learned;
import io.productify.optimizer.plan.learning.Lesson;
import io.productify.optimizer.plan.request.Assist;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.state.ApplicationState;
import io.productify.optimizer.state.Measurements;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Everything that was read for a request.
 *
 * @param state the state of the application before it
 * @param load empty if the engine does not use it, or plans without it
 * @param measurements the measurements of the state, after this load
 * @param loadError the error to answer if the load is missing and no replica is added without it
 * @param quality of the inputs beside the load
 * @param startupSeconds empty if none is learned
 */
record CollectedMetrics(
    ApplicationState state,
    Optional<CollectedLoad> load,
    Optional<Measurements> measurements,
    SignalCollector.Collected cluster,
    Optional<MetricsUnavailableException> loadError,
    DataQuality quality,
    OptionalInt startupSeconds) {

  /** Returns a context with the startup time that was learned, and the delay of an assisted HPA. */
  private PlanningContext learned(PlanningContext context, int leadSeconds) {
    int delay = context.request().reported().assist().isPresent() ? Assist.SYNC_PERIOD_SECONDS : 0;
    return startupSeconds.isPresent()
        ? context.withLearnedStartup(startupSeconds.getAsInt() + delay + leadSeconds)
        : context;
  }

  /**
   * Returns the context of a plan, which allows for slow starts. A count that was doubled for a
   * full resource may be halved in one step, because the ramp's steps come faster than any new
   * measurement.
   */
  PlanningContext learned(PlanningContext context) {
    Learned known = state.learned();
    boolean doubled =
        known.cpu().saturation().test().isOpen()
            || known.demands().wereFullLately(context.now().getEpochSecond());
    PlanningContext timed = learned(context, context.leadSeconds(known.startup()));
    return doubled ? timed.removingAtOnce(context.request().counts().current() / 2) : timed;
  }

  /**
   * The stage {@code learn}, which judges replicas by their usual start. Without a load it has no
   * result.
   */
  Optional<Lesson> learn(PlanningContext context, Fleet fleet) {
    context.begin(Stage.LEARN);
    // A queue is sized within this stage.
    PlanningContext usual =
        context.parameters().maxWaitSeconds().isPresent() ? context : learned(context, 0);
    return load.map(read -> read.evidence().learn(usual, fleet, read.load()));
  }
}
