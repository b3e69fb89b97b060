package io.productify.optimizer.forecast.sarimax;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.apache.commons.math3.random.HaltonSequenceGenerator;
import org.apache.commons.math3.util.MathArrays;

/**
 * Climbs from several starts in the box of {@link PolynomialBox}, because the likelihood of an ARMA
 * model has ridges where the roots of its parts nearly cancel, and narrow tops on the border.
 *
 * <p>Up to two dimensions the starts are a grid. Beyond, they are the Halton sequence (1960), which
 * is fixed, bent towards the border by a sine, since unit roots are common.
 */
final class MultiStart {

  static final double RADIUS = 0.2;
  static final double PRECISION = 1e-5;

  private static final double LINE_RADIUS = 0.5;
  private static final double ROUGH = 2e-2;
  private static final double APART = 0.4;

  /** First partial autocorrelation of an AR root that nearly cancels an MA root. */
  private static final double NEARLY_ONE = 0.975;

  private static final double[] SECOND_LAGS = {-0.7, 0, 0.6};

  /** Starts to climb from, by dimension. */
  private static final int[] CLIMBS = {1, 2, 2, 8, 12};

  private static final double[] LINE = {-0.9, -0.4, 0.4, 0.9};
  private static final int[] PRIMES = {2, 3, 5, 7, 11, 13, 17, 19, 23, 29, 31, 37};
  private static final int FOR_EACH_DIMENSION = 32;
  private static final double REACH = 0.97;

  private final SarimaxOrder order;

  MultiStart(SarimaxOrder order) {
    this.order = order;
  }

  /** Climbs roughly from the best starts, then precisely from the highest points reached. */
  void climb(BoxSearch search, int dimension) {
    List<BoxSearch.Top> tops = new ArrayList<>();
    for (double[] point : bestStarts(search, dimension)) {
      tops.add(climbRoughly(search, point));
    }
    if (dimension > 2) {
      for (double[] point : onBorders(search.best())) {
        tops.add(climbRoughly(search, point));
      }
    }
    for (double[] point : nearlyCancelling(dimension)) {
      search.climb(point, RADIUS, PRECISION);
    }
    tops.sort(Comparator.comparingDouble(BoxSearch.Top::value).reversed());
    int precise = Math.min(tops.size(), Math.max(1, dimension - 1));
    for (BoxSearch.Top top : tops.subList(0, precise)) {
      search.climb(top.point(), 2 * ROUGH, PRECISION);
    }
  }

  private static BoxSearch.Top climbRoughly(BoxSearch search, double[] point) {
    return point.length == 1
        ? search.climb(point, LINE_RADIUS, PRECISION)
        : search.climb(point, RADIUS, ROUGH);
  }

  /** A maximum on a border can be too narrow for a climb from inside to find it. */
  private static List<double[]> onBorders(double[] top) {
    List<double[]> points = new ArrayList<>();
    for (int i = 0; i < top.length; i++) {
      for (int border = -1; border <= 1; border += 2) {
        double[] point = top.clone();
        point[i] = border;
        points.add(point);
      }
    }
    return points;
  }

  /** A maximum with nearly equal unit roots in AR and MA is narrow and easily missed. */
  private List<double[]> nearlyCancelling(int dimension) {
    List<double[]> points = new ArrayList<>();
    if (order.p() > 1 && order.q() > 0) {
      for (double secondLag : SECOND_LAGS) {
        double[] point = new double[dimension];
        point[0] = NEARLY_ONE;
        point[1] = secondLag;
        point[order.p() + order.q() - 1] = 1;
        points.add(point);
      }
    }
    return points;
  }

  /** Returns the best starts with a minimum distance from each other. */
  private static List<double[]> bestStarts(BoxSearch search, int dimension) {
    List<BoxSearch.Top> seen = new ArrayList<>();
    for (double[] point : starts(dimension)) {
      seen.add(new BoxSearch.Top(point, search.evaluate(point)));
    }
    seen.sort(Comparator.comparingDouble(BoxSearch.Top::value).reversed());
    List<double[]> chosen = new ArrayList<>();
    for (BoxSearch.Top candidate : seen) {
      if (chosen.size() < CLIMBS[Math.min(dimension, CLIMBS.length - 1)]
          && chosen.stream()
              .allMatch(other -> MathArrays.distanceInf(candidate.point(), other) >= APART)) {
        chosen.add(candidate.point());
      }
    }
    return chosen;
  }

  private static List<double[]> starts(int dimension) {
    return switch (dimension) {
      case 1 -> Arrays.stream(LINE).mapToObj(x -> new double[] {x}).toList();
      case 2 -> grid();
      default -> halton(dimension);
    };
  }

  private static List<double[]> grid() {
    List<double[]> points = new ArrayList<>();
    for (double x : LINE) {
      for (double y : LINE) {
        points.add(new double[] {x, y});
      }
    }
    return points;
  }

  private static List<double[]> halton(int dimension) {
    List<double[]> points = new ArrayList<>();
    points.add(new double[dimension]);
    HaltonSequenceGenerator halton = new HaltonSequenceGenerator(PRIMES.length, PRIMES, null);
    for (int i = 1; i < FOR_EACH_DIMENSION * dimension; i++) {
      double[] even = halton.skipTo(i);
      double[] point = new double[dimension];
      Arrays.setAll(point, j -> Math.sin(Math.PI * REACH * (even[j % even.length] - 0.5)));
      points.add(point);
    }
    return points;
  }
}
