package io.productify.optimizer.plan.request;

/**
 * The length of a plan, and the part of it that is answered.
 *
 * <pre>
 *   first  = max(1, startupDelay)
 *   answer = ceil(cacheSeconds / stepSeconds)
 *   steps  = first + max(answer, ceil(lookaheadSeconds / stepSeconds))
 * </pre>
 *
 * @param steps steps of the plan
 * @param firstStep first answered step: the first one in which a replica requested now can serve
 * @param answerSteps answered steps, at least 1
 * @param stepSeconds length of a step, seconds
 */
public record Horizon(int steps, int firstStep, int answerSteps, int stepSeconds) {

  /** Returns the horizon of a request. */
  public static Horizon of(int cacheSeconds, int stepSeconds, PlanningParameters parameters) {
    int first = Math.max(1, parameters.startupDelaySteps());
    int answer = Math.ceilDiv(cacheSeconds, stepSeconds);
    int lookahead = Math.ceilDiv(parameters.lookaheadSeconds(), stepSeconds);
    return new Horizon(first + Math.max(answer, lookahead), first, answer, stepSeconds);
  }

  /** Returns the length of the whole plan, hours. */
  public double hours() {
    return steps * (double) stepSeconds / 3600;
  }
}
