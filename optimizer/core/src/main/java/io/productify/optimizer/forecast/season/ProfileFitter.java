package io.productify.optimizer.forecast.season;

import io.productify.optimizer.forecast.CalendarCursor;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.Scale;
import io.productify.optimizer.forecast.Vectors;
import java.util.Arrays;
import org.apache.commons.math3.linear.Array2DRowRealMatrix;
import org.apache.commons.math3.linear.ArrayRealVector;
import org.apache.commons.math3.linear.CholeskyDecomposition;
import org.apache.commons.math3.linear.RealMatrix;
import org.apache.commons.math3.linear.RealVector;
import org.apache.commons.math3.util.KthSelector;
import org.apache.commons.math3.util.MathArrays;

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

  /**
   * The intercept and the daily harmonics, {@code [column][slot]}. A slot is a time of day, such as
   * 09:00 to 09:05.
   */
  private final double[][] daily;

  /** The weekly harmonics and, last, the load on the scale, {@code [column][sample]}. */
  private final double[][] sampled;

  private final int[] slots;
  private final double independentSamples;

  private ProfileFitter(LoadHistory history, CalendarCursor cursor, Scale scale, double days) {
    int step = history.stepSeconds();
    widest = new Harmonics(last(DAILY_CHOICES), days < DAYS_FOR_WEEKLY ? 0 : last(WEEKLY_CHOICES));
    Harmonics ofDay = new Harmonics(widest.daily(), 0);
    Harmonics ofWeek = new Harmonics(0, widest.weekly());
    slots = new int[history.observations()];
    independentSamples =
        Math.min(days * SECONDS_PER_DAY / SECONDS_PER_INDEPENDENT_SAMPLE, slots.length);
    daily = new double[1 + ofDay.columns()][(int) Math.ceil(SECONDS_PER_DAY / step)];
    sampled = new double[ofWeek.columns() + 1][slots.length];
    double[] row = new double[widest.columns()];
    for (int i = 0, n = 0; i < history.length(); i++) {
      if (Double.isFinite(history.rateAt(i))) {
        long middle = history.grid().epochSecondAt(i) - step / 2;
        slots[n] = (int) (cursor.secondOfDay(middle) / step);
        if (daily[0][slots[n]] == 0) {
          ofDay.fill(cursor, middle, row);
          for (int a = 0; a < daily.length; a++) {
            daily[a][slots[n]] = a == 0 ? 1 : row[a - 1];
          }
        }
        ofWeek.fill(cursor, middle, row);
        row[ofWeek.columns()] = scale.of(history.rateAt(i));
        for (int a = 0; a < sampled.length; a++) {
          sampled[a][n] = row[a];
        }
        n++;
      }
    }
  }

  /** Returns the profile; {@link SeasonalProfile#NONE} if the history shows none. */
  public static SeasonalProfile fit(LoadHistory history, LocalCalendar calendar, Scale scale) {
    double days = history.observations() * (double) history.stepSeconds() / SECONDS_PER_DAY;
    return days < DAYS_FOR_DAILY
        ? SeasonalProfile.NONE
        : new ProfileFitter(history, calendar.cursor(), scale, days).best();
  }

  private static int last(int[] choices) {
    return choices[choices.length - 1];
  }

  private SeasonalProfile best() {
    double[] weights = new double[slots.length];
    Arrays.fill(weights, 1);
    NormalEquations equations = equations(weights);
    for (int i = 0; i < REWEIGHTINGS && reweigh(equations.solve(widest), weights); i++) {
      equations = equations(weights);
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
   * Lowers the weights of the samples with large errors, and tells whether a weight has changed.
   */
  private boolean reweigh(double[] solution, double[] weights) {
    double[] day = new double[daily[0].length];
    for (int a = 0; a < daily.length; a++) {
      Vectors.add(day, solution[a], daily[a]);
    }
    double[] errors = sampled[sampled.length - 1].clone();
    for (int a = 0; a < sampled.length - 1; a++) {
      Vectors.add(errors, -solution[daily.length + a], sampled[a]);
    }
    for (int i = 0; i < errors.length; i++) {
      errors[i] = Math.abs(errors[i] - day[slots[i]]);
    }
    double edge =
        HUBER_DEVIATIONS
            * MAD_TO_DEVIATION
            * new KthSelector().select(errors.clone(), null, errors.length / 2);
    boolean changed = false;
    for (int i = 0; i < weights.length; i++) {
      double weight = errors[i] > edge && edge > 0 ? edge / errors[i] : 1;
      changed |= weight != weights[i];
      weights[i] = weight;
    }
    return changed;
  }

  /**
   * A product with a daily column needs only the sum of each slot, which saves most of the work.
   */
  private NormalEquations equations(double[] weights) {
    int last = daily.length + sampled.length - 1;
    double[][] products = new double[last + 1][last + 1];
    double[] ofSlots = bySlot(weights);
    double[] weighted = new double[weights.length];
    for (int a = 0; a <= last; a++) {
      if (a >= daily.length) {
        Vectors.multiply(sampled[a - daily.length], weights, weighted);
      }
      double[] sums =
          a < daily.length ? MathArrays.ebeMultiply(daily[a], ofSlots) : bySlot(weighted);
      for (int b = 0; b <= a; b++) {
        products[a][b] =
            b < daily.length
                ? Vectors.dot(sums, daily[b])
                : Vectors.dot(weighted, sampled[b - daily.length]);
        products[b][a] = products[a][b];
      }
    }
    return new NormalEquations(products, products[last], products[last][last]);
  }

  private double[] bySlot(double[] values) {
    double[] sums = new double[daily[0].length];
    for (int i = 0; i < values.length; i++) {
      sums[slots[i]] += values[i];
    }
    return sums;
  }

  /**
   * The normal equations of a weighted regression with an intercept. A solution for fewer harmonics
   * uses a part of them.
   *
   * @param gram products of the columns, the intercept's first
   * @param moments products of the columns and the observations
   * @param square of the observations
   */
  private record NormalEquations(double[][] gram, double[] moments, double square) {

    /** Returns the intercept and the coefficients of some harmonics. */
    double[] solve(Harmonics harmonics) {
      int[] columns = columns(harmonics);
      RealMatrix matrix = new Array2DRowRealMatrix(columns.length, columns.length);
      RealVector right = new ArrayRealVector(columns.length);
      for (int a = 0; a < columns.length; a++) {
        right.setEntry(a, moments[columns[a]]);
        for (int b = 0; b < columns.length; b++) {
          matrix.setEntry(a, b, gram[columns[a]][columns[b]]);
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
          fit -= solution[a] * gram[columns[a]][columns[b]] * solution[b];
        }
      }
      return fit - (square - variation());
    }

    /** Returns the weighted squared deviation of the observations from their mean. */
    double variation() {
      return square - moments[0] * moments[0] / gram[0][0];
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
