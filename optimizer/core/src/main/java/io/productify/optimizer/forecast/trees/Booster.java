package io.productify.optimizer.forecast.trees;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/**
 * Fits boosted trees that outliers hardly move (Friedman 2001, sections 4.2 and 4.4).
 *
 * <p>Each tree separates the rows by the errors of the trees before it, which are limited to -1 and
 * 1. A leaf adds a share of the median error of its rows. As in LightGBM (Ke et al. 2017), splits
 * come from histograms, and the leaf with the largest gain is split first. For n rows whose limited
 * errors add up to g, the gain is the growth of the sum of {@code g^2 / n}.
 *
 * <p>LightGBM itself needs native code, and its model takes 84 kB instead of 3.
 */
final class Booster {

  private static final double LEARNING_RATE = 0.15;
  private static final int FEWEST_ROWS = 20;
  private static final int BINS = 64;
  private static final int ROWS_FOR_BINS = 1024;

  /** A bin counts its rows in the lower 16 bits, and sums their errors in the upper ones. */
  private static final int MOST_ROWS = 0xffff;

  private static final double ERROR_UNITS = 1 << 20;

  /** The best split of pure noise gains about this much. */
  private static final double LEAST_GAIN = 6 * ERROR_UNITS * ERROR_UNITS;

  private final int[][] columns;
  private final double[] targets;
  private final double[] predicted;

  /** The highest code in each bin except the last, {@code [feature][bin]}. */
  private final int[][] edges;

  /** {@code [feature][row]}. */
  private final byte[][] bins;

  /** The summand of each row in a histogram of the growing tree. */
  private final long[] summands;

  /** The features that the growing tree may test. */
  private int[] offered = {};

  /** A leaf with its best split, and one bit for each split that has the leaf on its left. */
  private record Leaf(int[] rows, int place, long[] histogram, double gain, int leftOf) {}

  /**
   * Prepares one sample of rows.
   *
   * @param columns {@link Forest#code codes}, {@code [feature][row]}
   * @param targets one finite value a row
   */
  Booster(int[][] columns, double[] targets) {
    if (targets.length < 1 || targets.length > MOST_ROWS) {
      throw new IllegalArgumentException(
          "a sample must have 1 to " + MOST_ROWS + " rows, had " + targets.length);
    }
    this.columns = columns;
    this.targets = targets;
    this.predicted = new double[targets.length];
    this.edges = Arrays.stream(columns).map(Booster::edges).toArray(int[][]::new);
    this.bins = new byte[columns.length][targets.length];
    this.summands = new long[targets.length];
    byte[] binOfCode = new byte[2 * Forest.LARGEST_CODE + 1];
    for (int feature = 0; feature < columns.length; feature++) {
      place(feature, binOfCode);
    }
  }

  /**
   * Fits trees. The samples take turns, so that a tree costs only the time of one sample. Without a
   * sample the trees predict zero.
   *
   * @param featuresOf gives the features that a tree may test, at least one
   */
  static Forest fit(List<Booster> samples, int trees, IntFunction<int[]> featuresOf) {
    List<Forest> grown = new ArrayList<>();
    for (int tree = 0; tree < trees && !samples.isEmpty(); tree++) {
      Booster sample = samples.get(tree % samples.size());
      Forest.sumOf(grown.subList(Math.max(0, tree - samples.size()), tree))
          .add(sample.columns, sample.predicted);
      sample.offered = featuresOf.apply(tree);
      grown.add(sample.grow());
    }
    return Forest.sumOf(grown);
  }

  private static int[] edges(int[] column) {
    int[] some = new int[Math.min(column.length, ROWS_FOR_BINS)];
    Arrays.setAll(some, i -> column[i * column.length / some.length]);
    Arrays.sort(some);
    return IntStream.range(1, BINS).map(bin -> some[bin * some.length / BINS]).distinct().toArray();
  }

  private void place(int feature, byte[] binOfCode) {
    int from = 0;
    for (int bin = 0; bin <= edges[feature].length; bin++) {
      int highest = bin < edges[feature].length ? edges[feature][bin] : Forest.LARGEST_CODE;
      int until = highest + 1 + Forest.LARGEST_CODE;
      Arrays.fill(binOfCode, from, until, (byte) bin);
      from = until;
    }
    for (int row = 0; row < targets.length; row++) {
      bins[feature][row] = binOfCode[columns[feature][row] + Forest.LARGEST_CODE];
    }
  }

  /** Returns one more tree. */
  private Forest grow() {
    int[] all = new int[targets.length];
    for (int row = 0; row < all.length; row++) {
      all[row] = row;
      double error = Math.max(-1, Math.min(1, targets[row] - predicted[row]));
      summands[row] = ((long) (error * ERROR_UNITS) << Short.SIZE) + 1;
    }
    List<Leaf> leaves = new ArrayList<>(List.of(leaf(all, histogram(all), 0)));
    List<Leaf> parents = new ArrayList<>();
    while (leaves.size() < Forest.LEAVES) {
      Leaf best = leaves.stream().max(Comparator.comparingDouble(Leaf::gain)).orElseThrow();
      if (best.gain() <= LEAST_GAIN) {
        break;
      }
      int at = leaves.indexOf(best);
      leaves.addAll(at, halves(leaves.remove(at), parents.size()));
      parents.add(best);
    }
    return tree(leaves, parents);
  }

  /**
   * Encodes a tree.
   *
   * @param leaves from left to right
   * @param parents the leaves that were split, in the order of their splits
   */
  private Forest tree(List<Leaf> leaves, List<Leaf> parents) {
    int[] nodes = new int[leaves.size()];
    Arrays.setAll(nodes, at -> Forest.leaf(LEARNING_RATE * medianError(leaves.get(at).rows())));
    for (int split = 0; split < parents.size(); split++) {
      int bit = 1 << split;
      int[] left =
          IntStream.range(0, nodes.length)
              .filter(at -> (leaves.get(at).leftOf() & bit) != 0)
              .toArray();
      Leaf parent = parents.get(split);
      nodes[left[left.length - 1]] |= Forest.split(feature(parent), threshold(parent), left.length);
    }
    return new Forest(nodes);
  }

  private int feature(Leaf leaf) {
    return offered[leaf.place() / BINS];
  }

  private short threshold(Leaf leaf) {
    return (short) edges[feature(leaf)][leaf.place() % BINS];
  }

  /** Splits a leaf. Only the smaller half is counted; the larger one has the rest. */
  private List<Leaf> halves(Leaf leaf, int split) {
    int[] column = columns[feature(leaf)];
    int threshold = threshold(leaf);
    int[] left = leaf.rows();
    int[] right = new int[left.length];
    int lefts = 0;
    int rights = 0;
    for (int row : leaf.rows()) {
      int above = (threshold - column[row]) >>> 31;
      left[lefts] = row;
      right[rights] = row;
      lefts += 1 - above;
      rights += above;
    }
    left = Arrays.copyOf(left, lefts);
    right = Arrays.copyOf(right, rights);
    long[] smaller = histogram(lefts < rights ? left : right);
    long[] larger = leaf.histogram();
    for (int place = 0; place < larger.length; place++) {
      larger[place] -= smaller[place];
    }
    return List.of(
        leaf(left, lefts < rights ? smaller : larger, leaf.leftOf() | (1 << split)),
        leaf(right, lefts < rights ? larger : smaller, leaf.leftOf()));
  }

  /**
   * Counts two features in each pass. Neighbouring rows often share a bin, and each addition to it
   * waits for the one before.
   */
  private long[] histogram(int[] rows) {
    long[] histogram = new long[(offered.length + 1) * BINS];
    for (int k = 0; k < offered.length; k += 2) {
      byte[] first = bins[offered[k]];
      byte[] second = bins[offered[(k + 1) % offered.length]];
      for (int row : rows) {
        long summand = summands[row];
        histogram[k * BINS + first[row]] += summand;
        histogram[(k + 1) * BINS + second[row]] += summand;
      }
    }
    return histogram;
  }

  /** Finds the best split of some rows; its gain is 0 if there is none. */
  private Leaf leaf(int[] rows, long[] histogram, int leftOf) {
    long sum = Arrays.stream(histogram, 0, BINS).sum() >> Short.SIZE;
    long all = rows.length;
    double best = 0;
    int place = 0;
    for (int k = 0; k < offered.length; k++) {
      long sums = 0;
      for (int at = k * BINS, end = at + edges[offered[k]].length; at < end; at++) {
        sums += histogram[at];
        long left = sums & MOST_ROWS;
        double excess = (double) ((sums >> Short.SIZE) * all - sum * left);
        double sizes = (double) (left * (all - left) * all);
        if (excess * excess > best * sizes && Math.min(left, all - left) >= FEWEST_ROWS) {
          best = excess * excess / sizes;
          place = at;
        }
      }
    }
    return new Leaf(rows, place, histogram, best, leftOf);
  }

  private double medianError(int[] rows) {
    double[] errors = new double[rows.length];
    for (int i = 0; i < errors.length; i++) {
      errors[i] = targets[rows[i]] - predicted[rows[i]];
    }
    return new Median().evaluate(errors);
  }
}
