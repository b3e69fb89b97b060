package io.productify.optimizer.planning;

import io.productify.optimizer.engine.Fleet;
import io.productify.optimizer.engine.Plan;
import io.productify.optimizer.metrics.CurrentResponseTime;
import io.productify.optimizer.metrics.DataQuality;
import io.productify.optimizer.metrics.LastKnown;
import io.productify.optimizer.metrics.LatencyBaseline;
import io.productify.optimizer.metrics.MetricsWindow;
import io.productify.optimizer.metrics.ScaleUpAttempt;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.planning.PlanningContext.Horizon;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The response time of an application, compared with the usual one. Demand always follows the usual
 * one. The difference tells whether requests wait that no counter shows yet:
 *
 * <pre>
 *   answers        replicas                   cause               replicas wanted
 *   much faster    any                        requests fail       as many as the load needs
 *   much slower    few requests in progress   some slow requests  as many as the load needs
 *   much slower    idle by their processor    a slow dependency   no fewer than they use
 *   much slower    busy, or not known         overload            more, and again while that helps
 * </pre>
 *
 * <p>Replicas that helped stay for a day, as far as the load needs them.
 *
 * @param seconds response time now
 * @param usualSeconds usual response time
 * @param requestsPerSecond answered requests
 * @param replicas running replicas
 * @param capacity requests per second that one replica serves, as the user says; infinite if the
 *     user does not say it
 */
public record OverloadDetector(
    double seconds, double usualSeconds, double requestsPerSecond, int replicas, double capacity) {

  /** An overloaded replica always works on a request; half of that leaves room for errors. */
  private static final double FEWEST_IN_PROGRESS = 0.5;

  /** Replicas that use less of their processor are idle, percent. */
  private static final double IDLE_PERCENT = 50;

  /** So many replicas of an idle application stay that they use this much of it, percent. */
  private static final double KEPT_PERCENT = 40;

  /** Replicas that serve this share of their capacity are busy. */
  private static final double BUSY_SHARE = 0.9;

  /** Time in which more replicas must help, after their startup. */
  private static final int PATIENCE_SECONDS = 300;

  private static final double MILLIS_PER_SECOND = 1000;
  private static final MathContext TWO_DIGITS = new MathContext(2);

  /**
   * The conclusion from the response time.
   *
   * @param note remark for the operator; empty if the response time is as usual
   * @param atLeast fewest replicas; 0 if the load alone decides
   * @param quality saturated if more requests may be waiting than are answered
   */
  public record Finding(Optional<Plan.Note> note, int atLeast, DataQuality quality) {

    private static Finding planned(String text, int atLeast) {
      return new Finding(Optional.of(Plan.Note.responseTime(text)), atLeast, DataQuality.COMPLETE);
    }
  }

  /**
   * Compares the newest samples of a window with the usual response time.
   *
   * @param workPerRequest demand of one request per second at the usual response time
   */
  static OverloadDetector of(
      PlanningContext context, MetricsWindow window, double usualSeconds, double workPerRequest) {
    OptionalDouble capacity = context.parameters().capacityPerReplica(workPerRequest);
    return new OverloadDetector(
        CurrentResponseTime.of(window, usualSeconds),
        usualSeconds,
        window.level(Series.REQUEST_RATE).orElse(0.0),
        context.request().counts().current(),
        capacity.isPresent() ? capacity.getAsDouble() / workPerRequest : Double.POSITIVE_INFINITY);
  }

  private boolean slow() {
    return seconds > LatencyBaseline.FAR * usualSeconds;
  }

  private boolean fast() {
    return seconds < usualSeconds / LatencyBaseline.FAR;
  }

  /**
   * Tells whether requests may be waiting, so that the processor use of the replicas matters. By
   * Little's law, rate times response time is the number of requests in progress. Replicas that
   * were added because answers are slow do not count, since they share the same requests.
   */
  boolean mayWait(PlanningContext context, LastKnown lastKnown) {
    int before = last(context, lastKnown).map(ScaleUpAttempt::from).orElse(replicas);
    double inProgress = requestsPerSecond * seconds;
    return replicas > 0 && slow() && inProgress >= FEWEST_IN_PROGRESS * Math.min(replicas, before);
  }

  /**
   * Returns what follows if no requests wait. Replicas that have helped against slow answers stay.
   *
   * @param lastKnown has the last scale-up because answers were slow
   */
  Finding withoutWaiting(PlanningContext context, LastKnown lastKnown) {
    Optional<ScaleUpAttempt> last =
        last(context, lastKnown).map(attempt -> slow() ? attempt : attempt.eased(replicas));
    last.ifPresent(attempt -> remember(attempt, context, lastKnown));
    int kept = last.map(attempt -> attempt.kept(requestsPerSecond)).orElse(0);
    int atLeast = Math.min(kept, most(context.fleet()));
    return slow() || fast()
        ? Finding.planned(comparison() + ": planned with " + millis(usualSeconds), atLeast)
        : new Finding(Optional.empty(), atLeast, DataQuality.COMPLETE);
  }

  /**
   * Returns what follows if requests may be waiting.
   *
   * @param measured mean processor use of the replicas, percent; empty if it could not be read
   * @param lastKnown has the last scale-up because answers were slow, and gets the next one
   */
  Finding waiting(PlanningContext context, OptionalDouble measured, LastKnown lastKnown) {
    OptionalDouble percent =
        lastKnown.processorPercent(context.request().target(), measured, now(context));
    boolean full = requestsPerSecond >= BUSY_SHARE * capacity * replicas;
    boolean busy = percent.isPresent() && percent.getAsDouble() >= IDLE_PERCENT;
    Optional<ScaleUpAttempt> last = last(context, lastKnown);
    boolean open = last.filter(ScaleUpAttempt::isOpen).isPresent();
    if (percent.isPresent() && !busy && !full && !open) {
      return slowDependency(context, percent.getAsDouble(), lastKnown);
    }
    ScaleUpAttempt judged = attempt(context, last);
    ScaleUpAttempt attempt = open && judged.isIneffective() && !busy ? judged.givenBack() : judged;
    remember(attempt, context, lastKnown);
    Fleet fleet = context.fleet();
    int most = attempt.isIneffective() ? fleet.withPending() : most(fleet);
    Plan.Note note =
        attempt.isIneffective()
            ? Plan.Note.noRelief(comparison() + ", and more replicas did not help")
            : Plan.Note.responseTime(comparison() + ": more requests may be waiting");
    int atLeast = Math.min(attempt.wanted(requestsPerSecond), most);
    return new Finding(Optional.of(note), atLeast, DataQuality.SATURATED);
  }

  /** Keeps the replicas that the processor use needs, but none that were added in vain. */
  private Finding slowDependency(PlanningContext context, double percent, LastKnown lastKnown) {
    Optional<ScaleUpAttempt> last = last(context, lastKnown);
    last.ifPresent(attempt -> remember(attempt.stillSlow(now(context)), context, lastKnown));
    int used = (int) Math.ceil(replicas * percent / KEPT_PERCENT);
    int needed =
        last.map(
                attempt ->
                    attempt.isIneffective()
                        ? Math.min(used, attempt.to())
                        : Math.max(used, attempt.kept(requestsPerSecond)))
            .orElse(used);
    String cause = ", but replicas are idle: a dependency is slow, planned with ";
    return Finding.planned(
        comparison() + cause + millis(usualSeconds),
        Math.min(needed, context.fleet().withPending()));
  }

  /** Returns the scale-up to ask for. */
  private ScaleUpAttempt attempt(PlanningContext context, Optional<ScaleUpAttempt> last) {
    ScaleUpAttempt next =
        new ScaleUpAttempt(replicas, most(context.fleet()), requestsPerSecond, now(context));
    int settling = CurrentResponseTime.NEWEST_POINTS * context.horizon().stepSeconds();
    return last.map(attempt -> attempt.then(next, settling, patience(context))).orElse(next);
  }

  /** Returns the last scale-up because answers were slow, unless it is too old. */
  private static Optional<ScaleUpAttempt> last(PlanningContext context, LastKnown lastKnown) {
    return lastKnown
        .attempt(context.request().target())
        .filter(attempt -> attempt.matters(now(context), patience(context)));
  }

  /** Remembers a scale-up, unless the request is a dry run. */
  private static void remember(
      ScaleUpAttempt attempt, PlanningContext context, LastKnown lastKnown) {
    if (!context.request().options().dryRun()) {
      lastKnown.remember(context.request().target(), attempt);
    }
  }

  private static long now(PlanningContext context) {
    return context.stamp().now().getEpochSecond();
  }

  private static int patience(PlanningContext context) {
    Horizon horizon = context.horizon();
    int planSteps = horizon.firstStep() + horizon.answerSteps();
    return PATIENCE_SECONDS + planSteps * horizon.stepSeconds();
  }

  /** Returns the highest count that the ramp and the limits allow now. */
  private static int most(Fleet fleet) {
    int ramped = fleet.limits().clamp(fleet.running() + fleet.ramp().maxUp());
    return Math.max(fleet.withPending(), ramped);
  }

  private String comparison() {
    return "answers take %s instead of %s".formatted(millis(seconds), millis(usualSeconds));
  }

  private static String millis(double seconds) {
    BigDecimal millis = BigDecimal.valueOf(MILLIS_PER_SECOND * seconds).round(TWO_DIGITS);
    return millis.stripTrailingZeros().toPlainString() + " ms";
  }
}
