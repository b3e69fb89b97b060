package io.productify.optimizer.forecast.sarimax;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Compares orders on one series: by their errors on its held-out part, and by information criteria
 * on the part that they are fitted on. Too slow for the request path.
 *
 * <p>Each order leaves as many first observations out of its likelihood as it has states. To make
 * the criteria comparable, all orders leave out as many as the order with the most states. Criteria
 * can still be compared only between orders with the same differences, because differences do not
 * count as parameters.
 */
public final class OrderSelection {

  private static final double[][] NO_REGRESSORS = {};

  /** Errors that round to the same multiple count as equal, and the criterion decides. */
  private static final double ERROR_RESOLUTION = 1e-2;

  /**
   * Largest number of states squared times points. Measured on seasons of 24, 48 and 96: a fit
   * takes 2 to 6 seconds for each 1e6.
   */
  private static final double MOST_WORK = 1e7;

  private final OrderTrial trial;
  private final LongSupplier nanoTime;

  /**
   * @param nanoTime monotonic clock that measures the time of a fit, nanoseconds
   */
  public OrderSelection(OrderTrial trial, LongSupplier nanoTime) {
    this.trial = trial;
    this.nanoTime = nanoTime;
  }

  /**
   * Returns a score for each order, the best first: the least held-out error at the longest
   * horizon, among those equal to two decimals the lower AICc; those that could not be fitted are
   * last.
   *
   * @param progress called after each order with the number of orders tried and their total
   */
  public List<OrderScore> compare(
      List<SarimaxOrder> candidates, BiConsumer<Integer, Integer> progress) {
    double[] scaled = trial.scaled();
    List<Attempt> attempts = new ArrayList<>();
    for (SarimaxOrder order : candidates) {
      attempts.add(attempt(order, Arrays.copyOf(scaled, trial.fitted())));
      progress.accept(attempts.size(), candidates.size());
    }
    int leftOut =
        attempts.stream()
            .filter(attempt -> attempt.fit.isPresent())
            .mapToInt(attempt -> attempt.order.states())
            .max()
            .orElse(0);
    return attempts.stream()
        .map(attempt -> score(attempt, scaled, leftOut))
        .sorted(BEST_FIRST)
        .toList();
  }

  private static final Comparator<OrderScore> BEST_FIRST =
      Comparator.comparingDouble(OrderSelection::shownError)
          .thenComparingDouble(score ->
              score.figures().map(f -> f.criteria().aicc()).orElse(Double.POSITIVE_INFINITY));

  private static double shownError(OrderScore score) {
    return score
        .figures()
        .map(figures -> Math.rint(figures.lastError() / ERROR_RESOLUTION))
        .orElse(Double.POSITIVE_INFINITY);
  }

  /** An order with its fit, or with the reason for having none. */
  private record Attempt(
      SarimaxOrder order, long fitNanos, Optional<SarimaxFit> fit, String reason) {}

  private Attempt attempt(SarimaxOrder order, double[] y) {
    double work = (double) order.states() * order.states() * y.length;
    if (work > MOST_WORK) {
      return new Attempt(order, 0, Optional.empty(), tooSlow(order, y.length));
    }
    long start = nanoTime.getAsLong();
    Optional<SarimaxFit> fit = new SarimaxFitter(order).fit(y, NO_REGRESSORS);
    long nanos = nanoTime.getAsLong() - start;
    String reason = fit.isPresent() ? "" : "too few values: " + needed(order);
    return new Attempt(order, nanos, fit, reason);
  }

  private static String tooSlow(SarimaxOrder order, int points) {
    int most = (int) (MOST_WORK / order.states() / order.states());
    return "too slow: %d states, fitted on at most %d points, had %d"
        .formatted(order.states(), most, points);
  }

  private static String needed(SarimaxOrder order) {
    return "the first %d are left out, and %d parameters are sought in the rest"
        .formatted(order.states(), order.parameters(0));
  }

  private OrderScore score(Attempt attempt, double[] scaled, int leftOut) {
    if (attempt.fit.isEmpty()) {
      return new OrderScore(attempt.order, attempt.fitNanos, Optional.empty(), attempt.reason);
    }
    SarimaxFit fit = attempt.fit.get();
    double[][] forecasts =
        new RollingForecast(fit.model(), trial.horizons())
            .means(scaled, NO_REGRESSORS, trial.fitted() - 1);
    OrderScore.Figures figures =
        new OrderScore.Figures(
            criteria(fit, scaled, leftOut), fit.converged(), trial.error(forecasts));
    boolean finite =
        Arrays.stream(figures.error()).allMatch(Double::isFinite)
            && Double.isFinite(figures.criteria().logLikelihood());
    return finite
        ? new OrderScore(attempt.order, attempt.fitNanos, Optional.of(figures), "")
        : new OrderScore(
            attempt.order, attempt.fitNanos, Optional.empty(), "its figures are not finite");
  }

  private InformationCriteria criteria(SarimaxFit fit, double[] scaled, int leftOut) {
    SarimaxModel model = fit.model();
    double prior = model.robustPrior();
    SarimaxState before = model.filter(Arrays.copyOf(scaled, leftOut), NO_REGRESSORS, prior);
    SarimaxState after =
        before.extend(Arrays.copyOfRange(scaled, leftOut, trial.fitted()), NO_REGRESSORS);
    return new InformationCriteria(
        after.logLikelihood() - before.logLikelihood(),
        fit.order().parameters(0),
        after.observed() - before.observed());
  }
}
