package io.productify.optimizer.forecast;

import io.productify.optimizer.load.TimeGrid;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The request rate of the last days or weeks on a coarse grid. Each point is the mean over the step
 * that ends there. Immutable: the same object means that no newer history was read.
 *
 * <p>Each rate is a {@link ShortFloat}, because the service may hold ten thousand histories.
 */
public final class LoadHistory {

  /** No history: it is switched off, missing, or not read yet. */
  public static final LoadHistory NONE = new LoadHistory(new TimeGrid(0, 1, 1), new double[0]);

  private final TimeGrid grid;
  private final char[] requestsPerSecond;

  /** The replicas that served a load of CPU; null for other loads. */
  private final @Nullable LoadHistory replicas;

  /** The last result of {@link #lessOfEachReplica}, so that it too stays the same object. */
  private volatile Map.@Nullable Entry<Double, LoadHistory> lessened;

  /**
   * Copies the rates.
   *
   * @param grid time of each rate
   * @param requestsPerSecond {@code NaN} where missing; as long as the grid, or empty for none
   */
  public LoadHistory(TimeGrid grid, double[] requestsPerSecond) {
    this(grid, requestsPerSecond, null);
  }

  private LoadHistory(TimeGrid grid, double[] requestsPerSecond, @Nullable LoadHistory replicas) {
    this.replicas = replicas;
    if (requestsPerSecond.length != 0 && requestsPerSecond.length != grid.length()) {
      throw new IllegalArgumentException(
          "a history must have none or one rate for each of "
              + grid.length()
              + " points, had "
              + requestsPerSecond.length);
    }
    this.grid = grid;
    this.requestsPerSecond = new char[requestsPerSecond.length];
    for (int i = 0; i < requestsPerSecond.length; i++) {
      float rate = (float) requestsPerSecond[i];
      this.requestsPerSecond[i] = ShortFloat.pack(Float.isFinite(rate) ? rate : Double.NaN);
    }
  }

  /** Returns the history from its first rate on; {@link #NONE} if all are missing. */
  public static LoadHistory fromFirstRate(TimeGrid grid, double[] requestsPerSecond) {
    int first = 0;
    while (first < requestsPerSecond.length && !Float.isFinite((float) requestsPerSecond[first])) {
      first++;
    }
    int length = requestsPerSecond.length - first;
    if (length == 0) {
      return NONE;
    }
    return new LoadHistory(
        new TimeGrid(grid.epochSecondAt(first), grid.stepSeconds(), length),
        Arrays.copyOfRange(requestsPerSecond, first, requestsPerSecond.length));
  }

  /** Returns this history with that of the replicas that served it. */
  public LoadHistory servedBy(LoadHistory counts) {
    return isEmpty() || counts.isEmpty()
        ? this
        : new LoadHistory(grid, requestsPerSecond(), counts);
  }

  /** Returns the replicas that served it; {@link #NONE} unless the load is CPU. */
  public LoadHistory replicas() {
    return replicas == null ? NONE : replicas;
  }

  /** Returns this history without an amount for each replica, and never below 0. */
  public LoadHistory lessOfEachReplica(double amount) {
    if (amount == 0 || isEmpty()) {
      return this;
    }
    Map.Entry<Double, LoadHistory> known = lessened;
    if (known == null || known.getKey() != amount) {
      double[] left = requestsPerSecond();
      Arrays.setAll(
          left, i -> Math.max(0, left[i] - amount * replicas().at(grid.epochSecondAt(i))));
      known = Map.entry(amount, new LoadHistory(grid, left));
      lessened = known;
    }
    return known.getValue();
  }

  /** Returns the value that is nearest to a time; {@code NaN} if there is none. */
  public double at(long epochSecond) {
    return rateAt(grid.nearestIndex(epochSecond));
  }

  /** Returns the time of each rate; meaningless if there is no history. */
  public TimeGrid grid() {
    return grid;
  }

  /** Returns a copy of the rates, requests per second, {@code NaN} where missing. */
  public double[] requestsPerSecond() {
    double[] rates = new double[requestsPerSecond.length];
    for (int i = 0; i < rates.length; i++) {
      rates[i] = rateAt(i);
    }
    return rates;
  }

  /** Returns one rate, requests per second; {@code NaN} if it is missing or outside the history. */
  public double rateAt(int index) {
    return index >= 0 && index < length()
        ? ShortFloat.unpack(requestsPerSecond[index])
        : Double.NaN;
  }

  /**
   * Returns the highest rate of the steps that touch a time span, requests per second; {@code NaN}
   * if none is known.
   */
  public double highest(long fromEpochSecond, long untilEpochSecond) {
    long step = grid.stepSeconds();
    long first = Math.floorDiv(fromEpochSecond - grid.startEpochSecond(), step) + 1;
    long last = -Math.floorDiv(grid.startEpochSecond() - untilEpochSecond, step);
    return ShortFloat.highest(requestsPerSecond, inside(first), inside(last + 1));
  }

  private int inside(long index) {
    return (int) Math.max(0, Math.min(length(), index));
  }

  /**
   * Returns by how much the load changes within a time, in the mean and as a share of the load.
   * Busy hours count more, as they do in an SLO. It is 0 with less than a day, in which a single
   * step would decide.
   */
  public double meanChangeWithin(int seconds) {
    int apart = Math.max(1, Math.round((float) seconds / stepSeconds()));
    double changes = 0;
    double load = 0;
    for (int i = apart; i < length(); i++) {
      double change = Math.abs(rateAt(i) - rateAt(i - apart));
      if (Double.isFinite(change)) {
        changes += change;
        load += rateAt(i);
      }
    }
    return load > 0 && (long) observations() * stepSeconds() >= Duration.ofDays(1).toSeconds()
        ? changes / load
        : 0;
  }

  /** Returns the seconds between two rates. */
  public int stepSeconds() {
    return grid.stepSeconds();
  }

  /** Returns the number of rates, missing ones included; 0 if there is no history. */
  public int length() {
    return requestsPerSecond.length;
  }

  /** Returns the number of rates that are not missing. */
  public int observations() {
    int count = 0;
    for (char rate : requestsPerSecond) {
      count += Double.isNaN(ShortFloat.unpack(rate)) ? 0 : 1;
    }
    return count;
  }

  public boolean isEmpty() {
    return requestsPerSecond.length == 0;
  }

  @Override
  public String toString() {
    return "LoadHistory[" + (isEmpty() ? "none" : grid) + "]";
  }
}
