package io.productify.optimizer.learn;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The learned state of an application as a text, in which each line has a name and its numbers.
 * Each part passes its values through this object: to save them, or to get the saved ones. A value
 * without a usable line stays as it is, so a version may add or drop names. A value that changes
 * its meaning needs a new name.
 */
public final class Checkpoint {

  private final Map<String, String> lines;
  private final boolean reading;
  private final String prefix;
  private final List<String> damaged;

  /** Creates a checkpoint to which the parts add their values. */
  public Checkpoint() {
    this(new LinkedHashMap<>(), false, "", new ArrayList<>());
  }

  private Checkpoint(
      Map<String, String> lines, boolean reading, String prefix, List<String> damaged) {
    this.lines = lines;
    this.reading = reading;
    this.prefix = prefix;
    this.damaged = damaged;
  }

  /** Returns a checkpoint from which the parts get their values. */
  public static Checkpoint read(String text) {
    Map<String, String> lines = new LinkedHashMap<>();
    text.lines()
        .map(line -> line.split(" ", 2))
        .forEach(line -> lines.put(line[0], line.length > 1 ? line[1] : ""));
    return new Checkpoint(lines, true, "", new ArrayList<>());
  }

  /** Returns the part whose names begin with a name and a dot. */
  public Checkpoint part(String name) {
    return new Checkpoint(lines, reading, prefix + name + ".", damaged);
  }

  public boolean has(String name) {
    return lines.containsKey(prefix + name);
  }

  /** Saves a number and returns it, or returns the saved one instead. */
  public double number(String name, double current) {
    double[] one = {current};
    all(name, one);
    return one[0];
  }

  /** Does the same for a whole number. */
  public long whole(String name, long current) {
    return (long) number(name, (double) current);
  }

  /** Does the same for a constant, by its name. */
  public <E extends Enum<E>> E choice(String name, E current) {
    Stream<E> candidates =
        reading
            ? Arrays.stream(current.getDeclaringClass().getEnumConstants())
            : Stream.of(current);
    return candidates
        .filter(each -> flag(name + "." + each.name().toLowerCase(Locale.ROOT), !reading))
        .findAny()
        .orElse(current);
  }

  /** Does the same for a flag. */
  public boolean flag(String name, boolean current) {
    return whole(name, current ? 1 : 0) == 1;
  }

  /** Does the same for each element, in place. */
  public void all(String name, double[] values) {
    System.arraycopy(
        list(name, values, length -> length == values.length), 0, values, 0, values.length);
  }

  /** Does the same for each element, in place. */
  public void all(String name, float[] values) {
    double[] wide = IntStream.range(0, values.length).mapToDouble(i -> values[i]).toArray();
    all(name, wide);
    for (int i = 0; i < values.length; i++) {
      values[i] = (float) wide[i];
    }
  }

  /** Does the same, but saves no line of zeros, and reads a missing one as zeros. */
  public void unlessZero(String name, float[] values) {
    if (reading) {
      Arrays.fill(values, 0);
    }
    if (reading || !Arrays.equals(values, new float[values.length])) {
      all(name, values);
    }
  }

  /** Does the same for any number of rows of one width. */
  public Stream<double[]> rows(String name, int width, Stream<double[]> current) {
    double[] all =
        list(
            name, current.flatMapToDouble(Arrays::stream).toArray(), length -> length % width == 0);
    return IntStream.range(0, all.length / width)
        .mapToObj(row -> Arrays.copyOfRange(all, row * width, (row + 1) * width));
  }

  private double[] list(String name, double[] current, IntPredicate legalLength) {
    if (!reading) {
      lines.put(
          prefix + name,
          Arrays.stream(current).mapToObj(Checkpoint::format).collect(Collectors.joining(" ")));
      return current;
    }
    String line = lines.get(prefix + name);
    if (line == null) {
      return current;
    }
    double[] saved =
        Arrays.stream(line.split(" ", -1))
            .filter(word -> !word.isEmpty())
            .mapToDouble(Checkpoint::parse)
            .toArray();
    if (legalLength.test(saved.length) && Arrays.stream(saved).allMatch(Double::isFinite)) {
      return saved;
    }
    damaged.add(prefix + name);
    return current;
  }

  private static double parse(String word) {
    try {
      return Double.parseDouble(word);
    } catch (NumberFormatException e) {
      return Double.NaN;
    }
  }

  /** Whole numbers are exact; the others keep seven digits, which is enough for sums of load. */
  private static String format(double value) {
    long whole = (long) value;
    return (double) whole == value ? Long.toString(whole) : Float.toString((float) value);
  }

  /** Returns the names whose saved lines could not be used. */
  public List<String> damaged() {
    return List.copyOf(damaged);
  }

  /** Returns the text to save. */
  public String text() {
    return lines.entrySet().stream()
        .map(line -> line.getKey() + " " + line.getValue() + "\n")
        .collect(Collectors.joining());
  }
}
