package io.productify.optimizer.headroom;

import java.util.Arrays;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * The state of one application, as a line of numbers that survives a restart. Each part passes its
 * numbers through this object in the same order: to save them, or to get the saved ones.
 */
public final class Checkpoint {

  /** To be raised when the rules, or the order or meaning of the numbers, change. */
  private static final int VERSION = 1;

  private static final String BEGIN = VERSION + " " + HeadroomRule.ALL.size() + " ";

  /** Empty while a state is written. */
  private final double[] saved;

  private final StringJoiner written;
  private int passed;

  /** Creates a state to which the parts add their numbers. */
  Checkpoint() {
    this(BEGIN);
  }

  /** Creates such a state of another kind, whose line has its own beginning. */
  public Checkpoint(String begin) {
    this(begin, new double[0]);
  }

  private Checkpoint(String begin, double[] saved) {
    this.saved = saved;
    this.written = new StringJoiner(" ", begin, "");
  }

  /**
   * Reads a saved state; empty if another version or other rules made it, or if it is damaged.
   *
   * @param size how many numbers all parts pass
   */
  static Optional<Checkpoint> read(String text, int size) {
    return read(BEGIN, text, size);
  }

  /** Reads a saved state of another kind. */
  public static Optional<Checkpoint> read(String begin, String text, int size) {
    if (!text.startsWith(begin)) {
      return Optional.empty();
    }
    String[] numbers = text.substring(begin.length()).split(" ", -1);
    if (numbers.length != size) {
      return Optional.empty();
    }
    try {
      double[] saved = Arrays.stream(numbers).mapToDouble(Double::parseDouble).toArray();
      return Arrays.stream(saved).allMatch(Double::isFinite)
          ? Optional.of(new Checkpoint(begin, saved))
          : Optional.empty();
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  /** Returns the first saved number without passing it. */
  long first() {
    return (long) saved[0];
  }

  /** Saves a number and returns it, or returns the saved one instead. */
  public double number(double current) {
    int index = passed++;
    if (saved.length > 0) {
      return saved[index];
    }
    written.add(text(current));
    return current;
  }

  /** Tells whether an optional last part follows: the saved one, or else the current one. */
  boolean hasMore(boolean current) {
    return saved.length > 0 ? passed < saved.length : current;
  }

  /** Does the same as {@link #number} for a whole number. */
  public long whole(long current) {
    return (long) number((double) current);
  }

  /** Does the same for each element, in place. */
  public void all(double[] values) {
    for (int i = 0; i < values.length; i++) {
      values[i] = number(values[i]);
    }
  }

  /** Does the same for each element, in place. */
  public void all(float[] values) {
    for (int i = 0; i < values.length; i++) {
      values[i] = (float) number(values[i]);
    }
  }

  /** Whole numbers are exact; the others keep seven digits, which is enough for sums of load. */
  private static String text(double value) {
    long whole = (long) value;
    return (double) whole == value ? Long.toString(whole) : Float.toString((float) value);
  }

  /** Returns how many numbers were passed. */
  public int size() {
    return passed;
  }

  /** Returns the line to save. */
  public String text() {
    return written.toString();
  }
}
