package io.productify.optimizer.forecast;

/** The inner loops of regressions on thousands of samples. */
public final class Vectors {
  private Vectors() {}

  /** Returns the scalar product. It keeps four sums, which the processor adds at the same time. */
  public static double dot(double[] left, double[] right) {
    double first = 0;
    double second = 0;
    double third = 0;
    double fourth = 0;
    int i = 0;
    for (; i < left.length - 3; i += 4) {
      first += left[i] * right[i];
      second += left[i + 1] * right[i + 1];
      third += left[i + 2] * right[i + 2];
      fourth += left[i + 3] * right[i + 3];
    }
    for (; i < left.length; i++) {
      first += left[i] * right[i];
    }
    return first + second + third + fourth;
  }

  /** Adds a multiple of some values to the sums. */
  public static void add(double[] sums, double factor, double[] values) {
    for (int i = 0; i < sums.length; i++) {
      sums[i] += factor * values[i];
    }
  }

  /** Writes the product of each value and its weight. */
  public static void multiply(double[] values, double[] weights, double[] products) {
    for (int i = 0; i < products.length; i++) {
      products[i] = values[i] * weights[i];
    }
  }
}
