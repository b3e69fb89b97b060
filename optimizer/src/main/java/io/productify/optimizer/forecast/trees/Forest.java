package io.productify.optimizer.forecast.trees;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.apache.commons.math3.util.FastMath;

/**
 * A sum of regression trees, in five bytes a leaf.
 *
 * <p>The leaves of a tree are numbered from left to right. A row above the threshold of a split
 * cannot end in the leaves to the left of that split, and it ends in the first leaf that no split
 * excludes (Lucchese et al. 2015, QuickScorer). So the processor tests many rows at once, without
 * branches. Each tree has {@value #LEAVES} places in every array; an unused split excludes nothing.
 *
 * @param features column that each split tests
 * @param thresholds of each split, as a {@link #code}
 * @param leftLeaves of each split: the first one in the lower four bits, their number in the upper
 *     ones
 * @param values of each leaf, as a {@link #leafCode}
 */
record Forest(byte[] features, short[] thresholds, byte[] leftLeaves, byte[] values) {

  static final int LEAVES = 16;

  private static final double LEAF_UNIT = 0.01;
  private static final double LEAF_STEP = 1.0 / 12;
  private static final double[] LEAF_VALUES =
      IntStream.range(0, 256)
          .mapToDouble(code -> LEAF_UNIT * FastMath.sinh((byte) code * LEAF_STEP))
          .toArray();

  /** Returns trees that predict zero, for {@link Booster} to fill. */
  static Forest empty(int trees) {
    int places = trees * LEAVES;
    return new Forest(new byte[places], new short[places], new byte[places], new byte[places]);
  }

  /**
   * Rounds the value of a leaf by about 4 %, up to a size of 197. The next trees correct the rest.
   */
  static byte leafCode(double value) {
    long size = Math.round(FastMath.asinh(Math.abs(value) / LEAF_UNIT) / LEAF_STEP);
    return (byte) ((value < 0 ? -1 : 1) * Math.min(Byte.MAX_VALUE, size));
  }

  /** Adds a leaf to the left side of a split; the leaves come in their order. */
  void addLeft(int split, int leaf) {
    leftLeaves[split] = (byte) (LEAVES + (leftLeaves[split] == 0 ? leaf : leftLeaves[split]));
  }

  /** Rounds a number by at most 0.4 % to 16 bits. A larger number never has a smaller code. */
  static short code(double value) {
    int bits = Float.floatToRawIntBits((float) value);
    int size = ((bits & Integer.MAX_VALUE) + 0x8000) >>> 16;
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
    add(columns, 0, values.length / LEAVES, sums);
    return sums;
  }

  /** Adds the predictions of some trees to the sum of each row. */
  void add(int[][] columns, int fromTree, int untilTree, double[] sums) {
    int[] excluded = new int[sums.length];
    double[] leaves = new double[LEAVES];
    for (int tree = fromTree; tree < untilTree; tree++) {
      Arrays.fill(excluded, 0);
      for (int leaf = 0; leaf < LEAVES; leaf++) {
        int at = tree * LEAVES + leaf;
        leaves[leaf] = LEAF_VALUES[Byte.toUnsignedInt(values[at])];
        int left = Byte.toUnsignedInt(leftLeaves[at]);
        if (left != 0) {
          int bits = ((1 << (left / LEAVES)) - 1) << (left % LEAVES);
          exclude(columns[features[at]], thresholds[at], bits, excluded);
        }
      }
      for (int row = 0; row < sums.length; row++) {
        sums[row] += leaves[Integer.numberOfTrailingZeros(~excluded[row])];
      }
    }
  }

  private static void exclude(int[] column, int threshold, int leaves, int[] excluded) {
    for (int row = 0; row < excluded.length; row++) {
      excluded[row] |= ((threshold - column[row]) >> 31) & leaves;
    }
  }
}
