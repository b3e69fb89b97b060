package io.productify.optimizer.forecast.trees;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/**
 * Fits boosted trees with the least absolute error (Friedman 2001, algorithm 3).
 *
 * <p>Each tree separates the rows that the trees before it predict too low from the other rows. A
 * leaf adds a share of the median error of its rows. As in LightGBM (Ke et al. 2017), splits come
 * from histograms, and the leaf with the largest gain is split first. For n rows of which p are too
 * low, the gain is the growth of the sum of {@code p^2 / n}.
 */
final class Booster {

  private static final double LEARNING_RATE = 0.15;
  private static final int FEWEST_ROWS = 20;
  private static final int BINS = 64;
  private static final int ROWS_FOR_BINS = 2048;

  /** A bin counts its rows in the lower 16 bits, and those predicted too low in the upper ones. */
  private static final int MOST_ROWS = 0xffff;

  private final int[][] columns;
  private final double[] targets;
  private final double[] predicted;

  /** The highest code in each bin except the last, {@code [feature][bin]}. */
  private final int[][] edges;

  /** For each row and feature, its place in a histogram. */
  private final char[] places;

  /** A leaf with its best split, and one bit for each split that has the leaf on its left. */
  private record Leaf(int[] rows, int place, int[] histogram, double gain, int leftOf) {}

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
    this.places = new char[targets.length * columns.length];
    byte[] binOfCode = new byte[1 << Short.SIZE];
    for (int feature = 0; feature < columns.length; feature++) {
      place(feature, binOfCode);
    }
  }

  /** Fits trees. The samples take turns, so that a tree costs only the time of one sample. */
  static Forest fit(List<Booster> samples, int trees) {
    Forest forest = Forest.empty(trees);
    for (int tree = 0; tree < trees; tree++) {
      Booster sample = samples.get(tree % samples.size());
      forest.add(sample.columns, Math.max(0, tree - samples.size()), tree, sample.predicted);
      sample.grow(forest, tree * Forest.LEAVES);
    }
    return forest;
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
      int highest = bin < edges[feature].length ? edges[feature][bin] : Short.MAX_VALUE;
      int until = highest + 1 - Short.MIN_VALUE;
      Arrays.fill(binOfCode, from, until, (byte) bin);
      from = until;
    }
    for (int row = 0; row < targets.length; row++) {
      int bin = binOfCode[columns[feature][row] - Short.MIN_VALUE];
      places[row * columns.length + feature] = (char) (feature * BINS + bin);
    }
  }

  /** Writes one tree into the forest, from its first place on. */
  private void grow(Forest forest, int first) {
    int[] all = IntStream.range(0, targets.length).toArray();
    List<Leaf> leaves = new ArrayList<>(List.of(leaf(all, histogram(all), 0)));
    for (int split = 0; split < Forest.LEAVES - 1; split++) {
      Leaf best = leaves.stream().max(Comparator.comparingDouble(Leaf::gain)).orElseThrow();
      if (best.gain() == 0) {
        break;
      }
      forest.features()[first + split] = (byte) (best.place() / BINS);
      forest.thresholds()[first + split] = (short) threshold(best);
      int at = leaves.indexOf(best);
      leaves.addAll(at, halves(leaves.remove(at), split));
    }
    for (int at = 0; at < leaves.size(); at++) {
      Leaf leaf = leaves.get(at);
      forest.values()[first + at] = Forest.code(LEARNING_RATE * medianError(leaf.rows()));
      for (int split = 0; split < leaves.size() - 1; split++) {
        forest.leftLeaves()[first + split] |= (char) (((leaf.leftOf() >> split) & 1) << at);
      }
    }
  }

  private int threshold(Leaf leaf) {
    return edges[leaf.place() / BINS][leaf.place() % BINS];
  }

  /** Splits a leaf. Only the smaller half is counted; the larger one has the rest. */
  private List<Leaf> halves(Leaf leaf, int split) {
    int[] column = columns[leaf.place() / BINS];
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
    int[] smaller = histogram(lefts < rights ? left : right);
    int[] larger = leaf.histogram();
    for (int place = 0; place < larger.length; place++) {
      larger[place] -= smaller[place];
    }
    return List.of(
        leaf(left, lefts < rights ? smaller : larger, leaf.leftOf() | (1 << split)),
        leaf(right, lefts < rights ? larger : smaller, leaf.leftOf()));
  }

  private int[] histogram(int[] rows) {
    int width = columns.length;
    int[] histogram = new int[width * BINS];
    for (int row : rows) {
      int count = targets[row] > predicted[row] ? 0x10001 : 1;
      for (int at = row * width, end = at + width; at < end; at++) {
        histogram[places[at]] += count;
      }
    }
    return histogram;
  }

  /** Finds the best split of some rows; its gain is 0 if there is none. */
  private Leaf leaf(int[] rows, int[] histogram, int leftOf) {
    int low = Arrays.stream(histogram, 0, BINS).sum() >>> 16;
    long all = rows.length;
    double best = 0;
    int place = 0;
    for (int feature = 0; feature < columns.length; feature++) {
      int counts = 0;
      for (int at = feature * BINS, end = at + edges[feature].length; at < end; at++) {
        counts += histogram[at];
        int left = counts & MOST_ROWS;
        double excess = (double) ((counts >>> 16) * all - (long) low * left);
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
