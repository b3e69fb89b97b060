package io.productify.optimizer.forecast.sarimax;

import java.util.Optional;

/**
 * Fits SARIMAX models by maximum likelihood.
 *
 * <p>Series and regressors are scaled ({@link ScaledSeries}), regression coefficients, constant and
 * variance are profiled out ({@link ProfileLikelihood}), and only the ARMA parameters are searched,
 * in a box that holds every model with its roots on or outside the unit circle ({@link
 * PolynomialBox}). The search climbs from the best of many starts, or from the parameters of an
 * earlier fit.
 *
 * <p>The prior variance of the search is {@value #SEARCH_PRIOR} times the innovation variance, so
 * that a fit does not depend on the units of the series. The reported likelihood has the absolute
 * prior variance {@link SarimaxModel#PRIOR_VARIANCE}, like statsmodels. The two disagree if the
 * innovations are about 1000 or larger, because the prior then pulls the level towards zero, or if
 * they are so small that rounding matters.
 *
 * <p>Immutable and thread-safe.
 */
public final class SarimaxFitter {

  private static final double SEARCH_PRIOR = 1e6;

  private static final int ALLOWANCE_FOR_EACH_DIMENSION = 150;
  private static final int LEAST_EVALUATIONS = 30;

  /** Constant part of the cost of a general filter step; measured, about 0.15 µs. */
  private static final int MULTIPLICATIONS_OF_A_STEP = 150;

  private final SarimaxOrder order;
  private final PolynomialBox box;
  private final MultiStart starts;

  private final double work;

  /** Creates a fitter for one order. */
  public SarimaxFitter(SarimaxOrder order) {
    this(order, Double.POSITIVE_INFINITY);
  }

  private SarimaxFitter(SarimaxOrder order, double work) {
    this.order = order;

    this.work = work;
    box = new PolynomialBox(order);
    starts = new MultiStart(order);
  }

  /**
   * Returns a fitter of the same order with a limit on the work of a search, because a season of
   * many steps makes each evaluation of the likelihood slow. A search that reaches the limit ends
   * without convergence.
   *
   * @param multiplications approximate limit. An evaluation takes the number of points times the
   *     square of the number of states, and {@value #MULTIPLICATIONS_OF_A_STEP} more for each point
   *     beyond the first order. At least {@value #LEAST_EVALUATIONS} evaluations are made.
   */
  public SarimaxFitter within(double multiplications) {
    return new SarimaxFitter(order, multiplications);
  }

  private BoxSearch.Allowance allowance(int dimension, int points) {
    int step = FirstOrderInnovations.covers(order) ? 0 : MULTIPLICATIONS_OF_A_STEP;
    double evaluation = (double) points * (step + order.states() * order.states());
    return new BoxSearch.Allowance(
        ALLOWANCE_FOR_EACH_DIMENSION * (dimension + 1),
        (long) Math.max(LEAST_EVALUATIONS, work / evaluation));
  }

  /**
   * Fits a series.
   *
   * @param y one value a period, {@code NaN} where missing
   * @param columns regressors, {@code [column][period]}, at least as long as y; empty for none
   * @return empty if the observations that the likelihood counts are fewer than the parameters
   * @throws IllegalArgumentException if a column is too short or not finite
   */
  public Optional<SarimaxFit> fit(double[] y, double[][] columns) {
    return new Attempt(y, columns).run(Optional.empty(), true);
  }

  /**
   * Fits a series as {@link #fit} does, but begins at the parameters of an earlier fit. They stay
   * if the search finds no better ones within its limit of work.
   *
   * @param everywhere whether to search far from them, too
   * @throws IllegalArgumentException if the parameters are of another order
   */
  public Optional<SarimaxFit> refit(
      double[] y, double[][] columns, SarimaxParameters known, boolean everywhere) {
    known.requireFor(order);
    return new Attempt(y, columns).run(Optional.of(box.pointOf(known)), everywhere);
  }

  /** The fit of one series. */
  private final class Attempt {

    private final double[] y;
    private final double[][] columns;
    private final ScaledSeries scaled;
    private final ProfileLikelihood profile;
    private int evaluations;
    private boolean converged = true;

    Attempt(double[] y, double[][] columns) {
      Regression.requireCovering(columns, y.length);
      this.y = y;
      this.columns = columns;
      scaled = ScaledSeries.of(order, y, columns);
      profile = new ProfileLikelihood(order, scaled.centred(), scaled.columns());
    }

    Optional<SarimaxFit> run(Optional<double[]> known, boolean everywhere) {
      if (profile.counted() < order.parameters(columns.length)) {
        return Optional.empty();
      }
      double[] point = search(known, everywhere);
      double value = profiledValue(point);
      if (value == Double.NEGATIVE_INFINITY) {
        return Optional.empty();
      }
      SarimaxParameters parameters = parameters(point);
      double expected = value - profile.counted() * Math.log(scaled.unit());

      return Optional.of(describe(new SarimaxModel(order, parameters), expected));
    }

    private double profiledValue(double[] point) {
      profile.regress(box.longAr(point), box.longMa(point), SEARCH_PRIOR);
      return profile.logLikelihood(profile.variance());
    }

    private double[] search(Optional<double[]> known, boolean everywhere) {
      int n = box.dimension();
      BoxSearch search = new BoxSearch(this::profiledValue, n, allowance(n, y.length));
      if (n == 0) {
        return new double[0];
      }
      known.ifPresent(search::evaluate);
      if (everywhere) {
        starts.climb(search, n);
      } else {
        search.climb(known.orElseThrow(), MultiStart.RADIUS / 4, MultiStart.PRECISION);
      }
      evaluations = search.evaluations();
      converged = search.converged();
      return search.best();
    }

    private SarimaxParameters parameters(double[] point) {
      double unit = scaled.unit();
      double[] beta = profile.beta();
      for (int j = 0; j < beta.length; j++) {
        beta[j] *= unit / scaled.columnUnits()[j];
      }
      return new SarimaxParameters(
          profile.constant() * unit,
          beta,
          box.ar(point),
          box.ma(point),
          box.seasonalAr(point),
          box.seasonalMa(point),
          Math.max(Double.MIN_NORMAL, profile.variance() * unit * unit));
    }

    private SarimaxFit describe(SarimaxModel model, double expected) {
      double prior = model.robustPrior();
      SarimaxState state = model.filter(y, columns, prior);
      double reported =
          prior == SarimaxModel.PRIOR_VARIANCE
              ? state.logLikelihood()
              : model.logLikelihood(y, columns);
      return new SarimaxFit(
          model,
          state,
          Double.isFinite(reported) ? reported : expected,
          profile.counted(),
          converged,
          evaluations);
    }
  }
}
