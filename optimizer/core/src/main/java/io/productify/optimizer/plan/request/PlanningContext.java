package io.productify.optimizer.plan.request;

import io.productify.optimizer.learn.capacity.StartupTime;
import io.productify.optimizer.learn.outcomes.Intervals;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.EngineRegistry.EngineRoute;
import io.productify.optimizer.plan.engine.Fleet;
import java.time.Duration;
import java.time.Instant;

/**
 * A request with everything that the stages need: engine, parameters, horizon and time.
 *
 * @param route the name of the engine, and the rule that chose it
 * @param timer measures the stages
 */
public record PlanningContext(
    PlanRequest request,
    DecisionStamp stamp,
    Engine engine,
    EngineRoute route,
    PlanningParameters parameters,
    Horizon horizon,
    StageTimer timer) {

  /** Time to answer after the solver, which exceeds its limit by up to 80 ms. */
  private static final long ROOM_TO_ANSWER_MILLIS = 150;

  /**
   * Returns the target. Without a service level nothing judges its refusals, so they are load
   * unless the policy denies that.
   */
  public ScalingTarget target() {
    return parameters.serviceLevel() > 0 || !parameters.refusalsAreOverload().orElse(true)
        ? request.target().withRefusalsApart()
        : request.target();
  }

  public Instant now() {
    return stamp.now();
  }

  /** Returns the time of the request, and that for which its caller follows the answer. */
  public Intervals.Now time() {
    return new Intervals.Now(now().getEpochSecond(), horizon.answerSteps() * horizon.stepSeconds());
  }

  /**
   * Returns this context with a ramp that can remove some replicas in one step, unless it is set.
   */
  public PlanningContext removingAtOnce(int replicas) {
    return new PlanningContext(
        request, stamp, engine, route, parameters.removingAtOnce(replicas), horizon, timer);
  }

  /** Returns this context with a learned startup time, unless the policy gives one. */
  public PlanningContext withLearnedStartup(int seconds) {
    return withStartupOf(
        parameters.withLearnedStartup(Math.ceilDiv(seconds, horizon.stepSeconds())));
  }

  /** Returns this context with other parameters, and the horizon that their startup time needs. */
  private PlanningContext withStartupOf(PlanningParameters other) {
    Horizon needed = Horizon.of(request.options().cacheSeconds(), horizon.stepSeconds(), other);
    return new PlanningContext(request, stamp, engine, route, other, needed, timer);
  }

  /** Returns this context with the defaults of model servers, whose SLO has a limit in seconds. */
  public PlanningContext forFirstTokens(double seconds) {
    return withStartupOf(parameters.forFirstTokens(seconds).inStepsOf(horizon.stepSeconds()));
  }

  public PlanningContext asObserved() {
    return new PlanningContext(
        request.asObserved(), stamp, engine, route, parameters, horizon, timer);
  }

  /** Starts a stage. Ends the request if its time is up, because it has been answered already. */
  public void begin(Stage stage) {
    if (timer.remainingMillis() <= 0) {
      throw new LateException(timer.current());
    }
    timer.enter(stage);
  }

  /** Returns a count as far as one order may reach it: whole, unless the user has limited that. */
  public int inOneOrder(int replicas, Fleet fleet) {
    return Math.min(
        replicas, parameters.isScaleUpTyped() ? fleet.highestNext() : fleet.limits().ceiling());
  }

  /**
   * Returns the replicas that stay unless the plan removes some. Beside an assisted autoscaler
   * these are only those of the minimum.
   */
  public int standing(Fleet fleet) {
    return request.reported().assist().map(Assist::minimum).orElse(fleet.withPending());
  }

  public int startupSeconds() {
    return parameters.startupDelaySteps() * horizon.stepSeconds();
  }

  /** Returns the time that slow starts add to the learned startup time. */
  public int leadSeconds(StartupTime startup) {
    return parameters.isStartupTyped()
        ? 0
        : startup.leadSeconds(time().plannedSeconds() + request.reported().orderIntervalSeconds());
  }

  /** Returns the steps from an order until the next one can take effect. */
  public int orderSteps() {
    return Math.ceilDiv(request.reported().orderIntervalSeconds(), horizon.stepSeconds());
  }

  /** Returns the time limit of the solver, as far as the request has time left. */
  public Duration solverTimeLimit() {
    Duration bound =
        Duration.ofMillis(Math.max(1, timer.remainingMillis() - ROOM_TO_ANSWER_MILLIS));
    Duration limit = parameters.solverTimeLimit();
    return limit.compareTo(bound) < 0 ? limit : bound;
  }
}
