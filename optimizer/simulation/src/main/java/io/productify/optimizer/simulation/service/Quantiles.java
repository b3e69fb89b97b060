package io.productify.optimizer.simulation.service;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import org.apache.commons.math3.stat.StatUtils;

/**
 * A distribution with the mean 1, as a table. A draw from it is quick, and unlike the JDK's normal
 * and exponential draws it is the same in every version of Java.
 */
final class Quantiles {

  private static final int SIZE = 4096;

  /** The times between Poisson arrivals. */
  static final Quantiles GAPS = new Quantiles(share -> -StrictMath.log(1 - share));

  private final double[] values = new double[SIZE];

  /**
   * @param inverse the inverse of the distribution function, at any scale
   */
  Quantiles(DoubleUnaryOperator inverse) {
    Arrays.setAll(values, i -> inverse.applyAsDouble((i + 0.5) / SIZE));
    double mean = StatUtils.mean(values);
    Arrays.setAll(values, i -> values[i] / mean);
  }

  double draw(SplittableRandom random) {
    return values[random.nextInt(SIZE)];
  }
}
