package io.productify.optimizer.forecast.trees;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.math3.util.FastMath;

/**
 * A sum of regression trees, in four bytes a leaf.
 *
 * <p>The leaves of a tree are numbered from left to right. A row above the threshold of a split
 * cannot end in the leaves to the left of that split, and it ends in the first leaf that no split
 * excludes (Lucchese et al. 2015, QuickScorer). So the processor tests many rows at once, without
 * branches.
 *
 * @param nodes each {@link #leaf}, joined by a bitwise or with the {@link #split} between it and
 *     the next leaf. A leaf without a split ends its tree
 */
record Forest(int[] nodes) {

  /** The most leaves of a tree. */
  static final int LEAVES = 16;

  /** No {@link #code} is further from zero. */
  static final int LARGEST_CODE = (1 << 13) - 1;

  /**
   * From its lowest bit, a node has 8 bits of value, 4 of left leaves, 6 of feature, 14 of code.
   */
  private static final int LEFT_BIT = 8;

  private static final int FEATURE_BIT = 12;
  private static final int THRESHOLD_BIT = 18;
  private static final int MOST_FEATURES = 1 << (THRESHOLD_BIT - FEATURE_BIT);

  /** The upper half of the bits of the largest float whose code is 0. */
  private static final int ZERO = Float.floatToRawIntBits(0x1p-32f) >>> 16;

  private static final double LEAF_UNIT = 0.01;
  private static final double LEAF_STEP = 1.0 / 12;
  private static final double[] LEAF_VALUES =
      IntStream.range(0, 256)
          .mapToDouble(code -> LEAF_UNIT * FastMath.sinh((byte) code * LEAF_STEP))
          .toArray();

  /** Returns the trees of several forests as one. */
  static Forest sumOf(List<Forest> forests) {
    return new Forest(
        forests.stream().flatMapToInt(forest -> Arrays.stream(forest.nodes)).toArray());
  }

  /** Returns a leaf. Its value is rounded by about 4 %, and its size is at most 197. */
  static int leaf(double value) {
    long size = Math.round(FastMath.asinh(Math.abs(value) / LEAF_UNIT) / LEAF_STEP);
    return Byte.toUnsignedInt((byte) ((value < 0 ? -1 : 1) * Math.min(Byte.MAX_VALUE, size)));
  }

  /**
   * Returns a split.
   *
   * @param feature the column that it tests
   * @param threshold the highest {@link #code} on its left side
   * @param leftLeaves the number of leaves on that side, at least 1
   */
  static int split(int feature, short threshold, int leftLeaves) {
    if (feature >= MOST_FEATURES) {
      throw new IllegalArgumentException(
          "a feature must be below " + MOST_FEATURES + ", was " + feature);
    }
    return (threshold << THRESHOLD_BIT) | (feature << FEATURE_BIT) | (leftLeaves << LEFT_BIT);
  }

  /**
   * Rounds a number to 14 bits: by at most 0.4 % if its size is 1e-9 to 1e9. A larger number never
   * has a smaller code.
   */
  static short code(double value) {
    int bits = Float.floatToRawIntBits((float) value);
    int rounded = ((bits & Integer.MAX_VALUE) + 0x8000) >>> 16;
    int size = Math.max(0, Math.min(LARGEST_CODE, rounded - ZERO));
    int sign = bits >> 31;
    return (short) ((size ^ sign) - sign);
  }

  /**
   * Returns the prediction for each row.
   *
   * @param columns codes, {@code [feature][row]}
   */
  double[] predict(int[][] columns) {
    double[] sums = new double[columns[0].length];
    add(columns, sums);
    return sums;
  }

  /** Adds the prediction for each row to its sum. */
  void add(int[][] columns, double[] sums) {
    int[] excluded = new int[sums.length];
    double[] values = new double[LEAVES];
    int leaves = 0;
    for (int node : nodes) {
      values[leaves++] = LEAF_VALUES[Byte.toUnsignedInt((byte) node)];
      int left = (node >> LEFT_BIT) & (LEAVES - 1);
      if (left > 0) {
        int[] column = columns[(node >> FEATURE_BIT) & (MOST_FEATURES - 1)];
        exclude(column, node >> THRESHOLD_BIT, ((1 << left) - 1) << (leaves - left), excluded);
      } else {
        for (int row = 0; row < sums.length; row++) {
          sums[row] += values[Integer.numberOfTrailingZeros(~excluded[row])];
        }
        Arrays.fill(excluded, 0);
        leaves = 0;
      }
    }
  }

  private static void exclude(int[] column, int threshold, int leaves, int[] excluded) {
    for (int row = 0; row < excluded.length; row++) {
      excluded[row] |= ((threshold - column[row]) >> 31) & leaves;
    }
  }
}
