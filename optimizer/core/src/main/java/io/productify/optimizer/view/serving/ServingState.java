package io.productify.optimizer.view.serving;

import io.productify.optimizer.forecast.accuracy.ForecastQuality;
import io.productify.optimizer.forecast.accuracy.Regime;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ShadowPlan;
import io.productify.optimizer.plan.request.Pause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The state of one application that is served.
 *
 * @param target the application, and the task that was scaled last
 * @param regime its kind of load
 * @param quality the accuracy of its forecasts
 * @param answer the newest answer; empty if every request failed
 * @param load the newest answer of an engine that reads the load
 * @param failure the newest failed request
 * @param shadows the newest plan of each shadow engine, by engine name
 * @param view the last day and the plan; empty if every request failed
 * @param pause time between the last two requests; zero before the second
 * @param goodLastWeek the good requests of the last week in the store of metrics, percent; empty
 *     until the console has read it
 */
public record ServingState(
    ScalingTarget target,
    Regime regime,
    ForecastQuality quality,
    Optional<DecisionSummary> answer,
    Optional<DecisionSummary> load,
    Optional<DecisionSummary> failure,
    List<ShadowPlan> shadows,
    Optional<ApplicationView> view,
    Duration pause,
    OptionalDouble goodLastWeek) {

  /** Longest time after the end of a plan in which the next request must come. */
  static final int LONGEST_WAIT_SECONDS = 900;

  private static final int SHORTEST_WAIT_SECONDS = 120;
  private static final int MISSED_REQUESTS = 3;

  public ServingState {
    shadows = List.copyOf(shadows);
  }

  /** Returns the newest failure if no request was answered after it. */
  public Optional<DecisionSummary> openFailure() {
    return failure.filter(
        open -> answer.stream().allMatch(last -> open.stamp().now().isAfter(last.stamp().now())));
  }

  /** Returns the newest request, answered or not. */
  public DecisionSummary newest() {
    return openFailure().or(() -> answer).orElseThrow();
  }

  /** Returns the promised service level and its error budget; empty if prices decide. */
  public Optional<SloStatus> slo() {
    return load.flatMap(DecisionSummary::slo);
  }

  public boolean breaksItsPromise() {
    return slo().filter(slo -> slo.budgetLeft() < 0).isPresent() || missedLastWeek().isPresent();
  }

  /** Returns the good share of a last week below the SLO, until its own share covers the window. */
  public OptionalDouble missedLastWeek() {
    return slo()
            .filter(slo ->
                slo.coveredSeconds() < Duration.ofDays(slo.windowDays()).toSeconds()
                    && goodLastWeek.orElse(100) < slo.serviceLevel())
            .isPresent()
        ? goodLastWeek
        : OptionalDouble.empty();
  }

  /** Returns the time by which the next request must come. A slow caller gets more time. */
  public Instant requestDue() {
    long wait = Math.max(SHORTEST_WAIT_SECONDS, MISSED_REQUESTS * pause.toSeconds());
    return newest().validUntil().plusSeconds(Math.min(LONGEST_WAIT_SECONDS, wait));
  }

  private boolean isForgotten(Instant now) {
    return now.isAfter(requestDue());
  }

  /** Returns why the application needs an operator; empty if it does not. */
  public Optional<Condition> condition(Instant now) {
    if (isForgotten(now)) {
      return Optional.of(Condition.NOT_ASKED);
    }
    return newest()
        .error()
        .map(error ->
            switch (error) {
              case METRICS_UNAVAILABLE -> Condition.METRICS_MISSING;
              case VALIDATION_FAILED -> Condition.REFUSED;
              default -> Condition.NO_PLAN;
            })
        .or(() -> view.flatMap(ApplicationView::condition));
  }

  /** Returns forecast and plan; empty if the newest request failed or is old. */
  public Optional<PlanProjection> projection(Instant now) {
    return isForgotten(now) || openFailure().isPresent()
        ? Optional.empty()
        : view.map(ApplicationView::projection);
  }

  /** Returns the pause of the newest answer; empty if there was none, or if it has ended since. */
  public Optional<Pause> paused(Instant now) {
    return view.map(told -> told.projection().pause()).filter(known -> known.text(now).isPresent());
  }

  public boolean observes() {
    return newest().method().mode() == Decision.Mode.OBSERVE;
  }

  public boolean assists() {
    return !observes() && view.flatMap(told -> told.reported().assist()).isPresent();
  }

  /** Tells whether its plans set the count. */
  public boolean scales() {
    return !observes() && !assists();
  }

  /**
   * Returns the count that the plan leads to, or else recommends; the current one without a plan.
   */
  public int nextCount(Instant now) {
    int running = newest().counts().current();
    return projection(now)
        .map(plan -> scales() ? plan.replicas()[plan.decisiveStep(running)] : plan.recommended())
        .orElse(running);
  }

  public Status status(Instant now) {
    int running = newest().counts().current();
    int next = scales() ? nextCount(now) : running;
    Status moving = next > running ? Status.GROWING : Status.SHRINKING;
    Status resting = running == 0 ? Status.OFF : Status.STEADY;
    return condition(now).map(Condition::status).orElse(next == running ? resting : moving);
  }
}
