package io.productify.optimizer.forecast.trees;

import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.load.TimeGrid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.commons.math3.util.FastMath;

/**
 * The models that are fitted to weeks of load: boosted trees, and the usual day around the time of
 * the fit. All loads are square roots of rates. Immutable.
 *
 * <p>A linear model forecasts the change of the load, and the trees correct it. So both also work
 * at a level that they have never seen. One forest serves the next few steps, and one the later
 * steps. Both count each change in usual errors of its horizon.
 */
public final class TreeModel {

  /** The trees forecast at most so many steps. */
  public static final int LONGEST_HORIZON = 48;

  /** Seconds after which a model is no longer used. */
  public static final int LIFETIME_SECONDS = 12 * 3600;

  /**
   * With longer steps the features would span a day, and the usual day would tell a fit its
   * answers.
   */
  public static final int LONGEST_STEP_SECONDS = 900;

  /** Horizons with a linear model; those between them are interpolated. */
  private static final int[] HORIZONS = {1, 2, 4, 8, 16, 28, LONGEST_HORIZON};

  /**
   * The last step of the first forest. In one forest, the large errors of later steps would mislead
   * the first steps.
   */
  private static final int NEAR_STEPS = 8;

  private static final int NEAR_TREES = 50;
  private static final int FAR_TREES = 30;

  /** Each tree may test this share of the features, which is faster and follows noise less. */
  private static final double OFFERED_SHARE = 0.5;

  /** A short history gets fewer trees, which would otherwise learn its noise. */
  private static final int POINTS_FOR_A_TREE = 150;

  private static final int FEWEST_ROWS = 200;
  private static final int SAMPLES = 2;
  private static final int SAMPLE_ROWS = 20_000;
  private static final int LINEAR_ROWS = 10_000;

  private static final double IDLE_WEIGHT = 0.2;
  private static final double CALM_WEIGHT = 0.05;
  private static final double BURST_WEIGHT = 60;

  /** The window at the time of the fit. */
  private final TimeGrid fitted;

  private final DailyBaseline usual;
  private final List<LinearChange> linear;
  private final Forests forests;

  private record Forests(Forest near, Forest far) {}

  /** For each row: its features as codes, the linear forecast, and the usual error of that. */
  private record Inputs(int[][] columns, double[] starts, double[] units) {}

  private TreeModel(
      TimeGrid fitted, DailyBaseline usual, List<LinearChange> linear, Forests forests) {
    this.fitted = fitted;
    this.usual = usual;
    this.linear = List.copyOf(linear);
    this.forests = forests;
  }

  /**
   * Fits a model; empty if the history has too few samples.
   *
   * @param history days or weeks of load up to now, at the step of the window
   * @param windowPoints length of the windows that the model will get
   */
  public static Optional<TreeModel> fit(
      LoadWindow history, LocalCalendar calendar, int windowPoints) {
    TimeGrid grid = history.grid();
    int ahead = (LONGEST_HORIZON + Features.BROAD_POINTS) * grid.stepSeconds();
    DailyBaseline usual = DailyBaseline.of(history, calendar, LIFETIME_SECONDS + ahead);
    Features features = new Features(history, usual, calendar, windowPoints);
    double[] newer = newerAndHigher(features, grid.length());
    List<LinearChange> linear = new ArrayList<>();
    for (int horizon : HORIZONS) {
      Rows rows = Rows.drawn(newer, LINEAR_ROWS, horizon, draw -> horizon).knownIn(history);
      if (rows.origins().length < FEWEST_ROWS || !features.knowOtherDays()) {
        return Optional.empty();
      }
      linear.add(fitLinear(features, rows));
    }
    double[] weights = withBursts(newer, features, linear.get(0).error());
    Function<IntUnaryOperator, List<Booster>> samples =
        horizonOf ->
            IntStream.range(0, SAMPLES)
                .mapToObj(number -> Rows.drawn(weights, SAMPLE_ROWS, number, horizonOf))
                .map(rows -> rows.knownIn(history))
                .filter(rows -> rows.origins().length >= FEWEST_ROWS)
                .map(rows -> booster(features, linear, rows))
                .toList();
    int most = history.observations() / POINTS_FOR_A_TREE;
    Forests forests =
        new Forests(
            Booster.fit(
                samples.apply(horizons(1, NEAR_STEPS)),
                Math.min(most, NEAR_TREES),
                TreeModel::offered),
            Booster.fit(
                samples.apply(horizons(NEAR_STEPS + 1, LONGEST_HORIZON)),
                Math.min(most, FAR_TREES),
                TreeModel::offered));
    long windowStart = grid.epochSecondAt(grid.length() - windowPoints);
    TimeGrid window = new TimeGrid(windowStart, grid.stepSeconds(), windowPoints);
    return Optional.of(new TreeModel(window, usual.from(windowStart), linear, forests));
  }

  /**
   * Tells whether the model has the step of a window, and is neither too old nor from its future.
   */
  public boolean fits(TimeGrid window) {
    long age = window.endEpochSecond() - fitted.endEpochSecond();
    return window.stepSeconds() == fitted.stepSeconds()
        && age >= -window.stepSeconds()
        && age < LIFETIME_SECONDS;
  }

  /** Returns the usual root at each point, {@code NaN} where it is not known. */
  public double[] usual(TimeGrid points) {
    return usual.alike().on(points);
  }

  /** Returns the usual root at a time, {@code NaN} if it is not known. */
  public double usualAt(long epochSecond) {
    return usual.alike().at(epochSecond);
  }

  /** Returns how far earlier days were from {@link #usual}, {@code NaN} without two such days. */
  public double[] scatter(TimeGrid points) {
    return usual.scatter().on(points);
  }

  /**
   * Returns the forecast roots, {@code [horizon][origin]}; {@code NaN} beyond {@value
   * #LONGEST_HORIZON} steps.
   *
   * @param first origin; every later point of the window is one too
   * @param horizons steps, ascending
   */
  public double[][] forecasts(
      LoadWindow window, LocalCalendar calendar, int first, int[] horizons) {
    Features features = new Features(window, usual, calendar, fitted.length());
    int origins = window.length() - first;
    double[][] forecasts = new double[horizons.length][origins];
    int done = 0;
    for (int longest : new int[] {NEAR_STEPS, LONGEST_HORIZON}) {
      int[] some = Arrays.stream(horizons).skip(done).filter(steps -> steps <= longest).toArray();
      Inputs inputs = inputs(features, linear, Rows.every(first, origins, some));
      double[] changes =
          (longest == NEAR_STEPS ? forests.near() : forests.far()).predict(inputs.columns());
      for (int row = 0; row < changes.length; row++) {
        forecasts[done + row % some.length][row / some.length] =
            Math.max(0, inputs.starts()[row] + inputs.units()[row] * changes[row]);
      }
      done += some.length;
    }
    Arrays.stream(forecasts).skip(done).forEach(beyond -> Arrays.fill(beyond, Double.NaN));
    return forecasts;
  }

  /** Gives each draw a horizon; short ones are more frequent. */
  private static IntUnaryOperator horizons(int shortest, int longest) {
    double range = FastMath.log((longest + 1.0) / shortest);
    return draw -> (int) (shortest * FastMath.exp(range * (draw * Math.sqrt(2) % 1)));
  }

  /**
   * Returns the features that a tree may test: the horizon, and others that change from tree to
   * tree.
   */
  private static int[] offered(int tree) {
    return IntStream.rangeClosed(0, Features.COUNT)
        .filter(feature ->
            feature == Features.HORIZON
                || (tree + 1) * Math.sqrt(feature + Rows.GOLDEN_RATIO) * Features.COUNT % 1
                    < OFFERED_SHARE)
        .toArray();
  }

  /** Gives more weight to newer points, and to a higher load, whose errors are more requests. */
  private static double[] newerAndHigher(Features features, int points) {
    double least =
        Double.MIN_NORMAL
            + IDLE_WEIGHT * IntStream.range(0, points).mapToDouble(features::root).sum() / points;
    return IntStream.range(0, points)
        .mapToDouble(i -> Math.sqrt((i + 1) * (features.root(i) + least)))
        .toArray();
  }

  /** Gives more weight to the times at which the load moves, because most of the error is there. */
  private static double[] withBursts(double[] weights, Features features, double usualError) {
    return IntStream.range(0, weights.length)
        .mapToDouble(i ->
            weights[i] * (CALM_WEIGHT + Math.min(BURST_WEIGHT, features.movement(i) / usualError)))
        .toArray();
  }

  private static LinearChange fitLinear(Features features, Rows rows) {
    double[] changes = new double[rows.origins().length];
    double[][] columns = new double[Features.CHANGES][changes.length];
    double[] row = new double[Features.COUNT];
    for (int i = 0; i < changes.length; i++) {
      int origin = rows.origins()[i];
      features.fill(origin, rows.horizons()[i], row);
      changes[i] = features.root(origin + rows.horizons()[i]) - features.root(origin);
      for (int feature = 0; feature < columns.length; feature++) {
        columns[feature][i] = row[feature];
      }
    }
    return LinearChange.fit(columns, changes);
  }

  private static Booster booster(Features features, List<LinearChange> linear, Rows rows) {
    Inputs inputs = inputs(features, linear, rows);
    double[] targets = new double[rows.origins().length];
    for (int i = 0; i < targets.length; i++) {
      double actual = features.root(rows.origins()[i] + rows.horizons()[i]);
      targets[i] = (actual - inputs.starts()[i]) / inputs.units()[i];
    }
    return new Booster(inputs.columns(), targets);
  }

  private static Inputs inputs(Features features, List<LinearChange> linear, Rows rows) {
    int count = rows.origins().length;
    double[] row = new double[Features.COUNT + 1];
    Inputs inputs = new Inputs(new int[row.length][count], new double[count], new double[count]);
    for (int i = 0; i < count; i++) {
      int horizon = rows.horizons()[i];
      int next = 1;
      while (HORIZONS[next] < horizon) {
        next++;
      }
      double share = (double) (HORIZONS[next] - horizon) / (HORIZONS[next] - HORIZONS[next - 1]);
      LinearChange shorter = linear.get(next - 1);
      LinearChange longer = linear.get(next);
      features.fill(rows.origins()[i], horizon, row);
      double change = share * shorter.predict(row) + (1 - share) * longer.predict(row);
      inputs.starts()[i] = features.root(rows.origins()[i]) + change;
      inputs.units()[i] = share * shorter.error() + (1 - share) * longer.error();
      row[Features.COUNT] = change / inputs.units()[i];
      for (int feature = 0; feature < row.length; feature++) {
        inputs.columns()[feature][i] = Forest.code(row[feature]);
      }
    }
    return inputs;
  }
}
