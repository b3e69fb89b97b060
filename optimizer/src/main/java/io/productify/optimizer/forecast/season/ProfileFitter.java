package io.productify.optimizer.forecast.season;

import io.productify.optimizer.forecast.CalendarCursor;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.Scale;
import io.productify.optimizer.forecast.Vectors;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.apache.commons.math3.linear.Array2DRowRealMatrix;
import org.apache.commons.math3.linear.ArrayRealVector;
import org.apache.commons.math3.linear.CholeskyDecomposition;
import org.apache.commons.math3.linear.RealMatrix;
import org.apache.commons.math3.linear.RealVector;
import org.apache.commons.math3.util.KthSelector;

/**
 * Fits a {@link SeasonalProfile} to a history: a regression on daily and weekly harmonics of the
 * local time, with a ridge prior. Large errors get less weight, so that spikes hardly matter (Huber
 * 1964). AICc chooses the number of harmonics (Hurvich and Tsai 1989).
 *
 * <p>Daily harmonics need one day of samples and weekly ones four days, since a shorter history
 * cannot tell a cycle from a trend.
 */
public final class ProfileFitter {

  private static final double SECONDS_PER_DAY = 86_400;

  /** Days of samples that daily harmonics need. */
  private static final double DAYS_FOR_DAILY = 1;

  /** Days of samples that weekly harmonics need: they can hold two weekdays and a weekend. */
  private static final double DAYS_FOR_WEEKLY = 4;

  private static final int[] DAILY_CHOICES = {0, 1, 2, 3, 4, 6, 8};
  private static final int[] WEEKLY_CHOICES = {0, 1, 2, 3};

  /** Errors further out than this many robust standard deviations count less. */
  private static final double HUBER_DEVIATIONS = 2.5;

  private static final double MAD_TO_DEVIATION = 1.4826;
  private static final int REWEIGHTINGS = 2;

  /** Weight of the prior that a coefficient is zero, in samples. */
  private static final double RIDGE = 1;

  /** Errors around a profile are correlated for about this long. AICc counts them as one sample. */
  private static final double SECONDS_PER_INDEPENDENT_SAMPLE = 1800;

  private final Harmonics widest;

  /** The intercept and the harmonics, {@code [column][sample]}. */
  private final double[][] columns;

  private final double[] observed;
  private final double independentSamples;

  private ProfileFitter(
      Harmonics widest, double[][] columns, double[] observed, double independent) {
    this.widest = widest;
    this.columns = columns;
    this.observed = observed;
    this.independentSamples = independent;
  }

  /** Returns the profile; {@link SeasonalProfile#NONE} if the history shows none. */
  public static SeasonalProfile fit(LoadHistory history, LocalCalendar calendar, Scale scale) {
    double[] rates = history.requestsPerSecond();
    int samples = history.observations();
    double days = samples * (double) history.stepSeconds() / SECONDS_PER_DAY;
    if (days < DAYS_FOR_DAILY) {
      return SeasonalProfile.NONE;
    }
    Harmonics widest = new Harmonics(last(DAILY_CHOICES), days < DAYS_FOR_WEEKLY ? 0 : 3);
    double[] row = new double[widest.columns()];
    double[][] columns = new double[1 + row.length][samples];
    Arrays.fill(columns[0], 1);
    double[] observed = new double[samples];
    CalendarCursor cursor = calendar.cursor();
    int n = 0;
    for (int i = 0; i < rates.length; i++) {
      if (Double.isFinite(rates[i])) {
        long middle = history.grid().epochSecondAt(i) - history.stepSeconds() / 2;
        widest.fill(cursor, middle, row);
        for (int j = 0; j < row.length; j++) {
          columns[1 + j][n] = row[j];
        }
        observed[n++] = scale.of(rates[i]);
      }
    }
    double independent = days * SECONDS_PER_DAY / SECONDS_PER_INDEPENDENT_SAMPLE;
    return new ProfileFitter(widest, columns, observed, Math.min(independent, samples)).best();
  }

  private static int last(int[] choices) {
    return choices[choices.length - 1];
  }

  private SeasonalProfile best() {
    NormalEquations unweighted = equations(Vectors.products(columns), observed);
    NormalEquations equations = unweighted;
    for (int i = 0; i < REWEIGHTINGS; i++) {
      equations = reweighed(unweighted, equations.solve(widest));
    }
    double total = equations.variation();
    if (!(total > 0)) {
      return SeasonalProfile.NONE;
    }
    return choose(equations, total);
  }

  private SeasonalProfile choose(NormalEquations equations, double total) {
    SeasonalProfile best = SeasonalProfile.NONE;
    double lowest = criterion(1, 0);
    for (int daily : DAILY_CHOICES) {
      for (int weekly : WEEKLY_CHOICES) {
        if (weekly > widest.weekly() || daily + weekly == 0) {
          continue;
        }
        Harmonics harmonics = new Harmonics(daily, weekly);
        double[] solution = equations.solve(harmonics);
        double explained = equations.explained(harmonics, solution) / total;
        double criterion = criterion(1 - explained, harmonics.columns());
        if (criterion < lowest) {
          lowest = criterion;
          best =
              new SeasonalProfile(
                  harmonics,
                  Arrays.copyOfRange(solution, 1, solution.length),
                  Math.min(1, Math.max(0, explained)));
        }
      }
    }
    return best;
  }

  /** AICc of a Gaussian regression up to a constant; infinite where there are too few samples. */
  private double criterion(double unexplained, int columns) {
    int parameters = columns + 2;
    double spare = independentSamples - parameters - 1;
    return spare <= 0
        ? Double.POSITIVE_INFINITY
        : independentSamples * Math.log(Math.max(unexplained, 1e-12))
            + 2.0 * parameters
            + 2.0 * parameters * (parameters + 1) / spare;
  }

  /**
   * Lowers the weights of the samples with large errors. They are few, so only their part of the
   * products is computed again.
   */
  private NormalEquations reweighed(NormalEquations unweighted, double[] solution) {
    double[] errors = observed.clone();
    for (int a = 0; a < columns.length; a++) {
      Vectors.add(errors, -solution[a], columns[a]);
    }
    Arrays.setAll(errors, i -> Math.abs(errors[i]));
    double edge =
        HUBER_DEVIATIONS
            * MAD_TO_DEVIATION
            * new KthSelector().select(errors.clone(), null, errors.length / 2);
    int[] large =
        IntStream.range(0, errors.length).filter(i -> errors[i] > edge && edge > 0).toArray();
    double[] weighted = observed.clone();
    double[][] lost = new double[columns.length][large.length];
    for (int k = 0; k < large.length; k++) {
      double weight = edge / errors[large[k]];
      double root = Math.sqrt(1 - weight);
      weighted[large[k]] *= weight;
      for (int a = 0; a < columns.length; a++) {
        lost[a][k] = root * columns[a][large[k]];
      }
    }
    return equations(unweighted.gram().subtract(Vectors.products(lost)), weighted);
  }

  private NormalEquations equations(RealMatrix gram, double[] weighted) {
    double[] moments = new double[columns.length];
    Arrays.setAll(moments, a -> Vectors.dot(columns[a], weighted));
    return new NormalEquations(gram, moments, Vectors.dot(observed, weighted));
  }

  /**
   * The normal equations of a weighted regression with an intercept. A solution for fewer harmonics
   * uses a part of them.
   *
   * @param gram products of the columns, the intercept's first
   * @param moments products of the columns and the observations
   * @param square of the observations
   */
  private record NormalEquations(RealMatrix gram, double[] moments, double square) {

    /** Returns the intercept and the coefficients of some harmonics. */
    double[] solve(Harmonics harmonics) {
      int[] columns = columns(harmonics);
      RealMatrix matrix = new Array2DRowRealMatrix(columns.length, columns.length);
      RealVector right = new ArrayRealVector(columns.length);
      for (int a = 0; a < columns.length; a++) {
        right.setEntry(a, moments[columns[a]]);
        for (int b = 0; b < columns.length; b++) {
          matrix.setEntry(a, b, gram.getEntry(columns[a], columns[b]));
        }
        matrix.addToEntry(a, a, a == 0 ? 0 : RIDGE);
      }
      return new CholeskyDecomposition(matrix).getSolver().solve(right).toArray();
    }

    /** Returns the part of {@link #variation()} that a solution takes away. */
    double explained(Harmonics harmonics, double[] solution) {
      int[] columns = columns(harmonics);
      double fit = 0;
      for (int a = 0; a < columns.length; a++) {
        fit += 2 * solution[a] * moments[columns[a]];
        for (int b = 0; b < columns.length; b++) {
          fit -= solution[a] * gram.getEntry(columns[a], columns[b]) * solution[b];
        }
      }
      return fit - (square - variation());
    }

    /** Returns the weighted squared deviation of the observations from their mean. */
    double variation() {
      return square - moments[0] * moments[0] / gram.getEntry(0, 0);
    }

    private int[] columns(Harmonics harmonics) {
      int widestDaily = last(DAILY_CHOICES);
      int[] columns = new int[harmonics.columns() + 1];
      for (int i = 0; i < 2 * harmonics.daily(); i++) {
        columns[i + 1] = i + 1;
      }
      for (int i = 0; i < 2 * harmonics.weekly(); i++) {
        columns[2 * harmonics.daily() + i + 1] = 2 * widestDaily + i + 1;
      }
      return columns;
    }
  }
}
