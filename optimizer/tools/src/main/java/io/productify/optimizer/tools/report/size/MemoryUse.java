package io.productify.optimizer.tools.report.size;

import io.productify.optimizer.load.fleet.Container;
import io.productify.optimizer.load.fleet.Container.Measure;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/**
 * The memory that a container needs: its peak with a margin, and room for a whole heap. The margins
 * are those that KRR and EKS publish.
 *
 * @param hours the length of its history
 * @param killedAtItsSize whether its size is also its limit
 */
public record MemoryUse(Container container, int hours, boolean killedAtItsSize) {

  public static final double MEBIBYTE = 1 << 20;

  private static final double MARGIN = 1.15;
  private static final double LEAST_MARGIN_BYTES = 32 * MEBIBYTE;
  private static final double HEAP_MARGIN = 1.25;
  private static final double LEAST_HEAP_MARGIN_BYTES = 256 * MEBIBYTE;

  private static final int DAY = 24;
  private static final int WEEK = 7 * DAY;

  /** So many hours of a week may be missing. */
  private static final int GAPS = 8;

  /** Memory leaks if it grows in this share of the steps. A daily wave grows in half of them. */
  private static final double GROWING_SHARE = 0.75;

  /** A peak of the last day that exceeds all earlier ones by this factor has not settled. */
  private static final double NEW_PEAK = 1.05;

  /** Returns the bytes to request. */
  public double bytes() {
    double present = container.now(Measure.MEMORY_REQUEST);
    double peak = container.highest(Measure.PEAK_BYTES);
    double heap = container.highest(Measure.HEAP_BYTES);
    double forHeap = heap > 0 ? Math.max(HEAP_MARGIN * heap, heap + LEAST_HEAP_MARGIN_BYTES) : 0;
    double needed =
        Math.max(Math.min(present, forHeap), Math.max(MARGIN * peak, peak + LEAST_MARGIN_BYTES));
    double rounded = MEBIBYTE * Size.roundedUp(needed / MEBIBYTE);
    // A size that has held the peak is not raised for a margin alone.
    if (!(present > 0 && peak > 0) || (rounded > present && peak <= present)) {
      return present;
    }
    double limit = killedAtItsSize ? Double.NaN : container.now(Measure.MEMORY_LIMIT);
    double wanted = whyItStays().isPresent() ? Math.max(present, rounded) : rounded;
    return limit > 0 ? Math.min(wanted, limit) : wanted;
  }

  /** Returns why its memory must not be lowered; empty if it may. */
  public Optional<String> whyItStays() {
    if (container.highest(Measure.KILLED) > 0) {
      return Optional.of("it was killed for lack of memory");
    }
    int first = IntStream.range(0, hours).filter(hour -> peak(hour) > 0).findFirst().orElse(hours);
    if (hours - first < WEEK || container.known(Measure.PEAK_BYTES).count() < WEEK - GAPS) {
      return Optional.of("less than a week of its use is known");
    }
    if (leaks()) {
      return Optional.of("its use keeps growing, as in a leak");
    }
    boolean plain =
        container.highest(Measure.PLAIN_RUNTIME) > 0
            && !(container.highest(Measure.HEAP_BYTES) > 0
                || container.highest(Measure.EVENT_LOOP) > 0);
    if (killedAtItsSize && !plain) {
      return Optional.of("it is a limit, and no series shows that its runtime sizes no heap by it");
    }
    return Optional.of("it is a limit, and no start is known")
        .filter(_ -> killedAtItsSize && !container.hasStarted());
  }

  /**
   * A leak that deploys end shows from hour to hour, and one beneath a daily wave from day to day.
   */
  private boolean leaks() {
    double earlier =
        IntStream.range(0, hours - DAY)
            .mapToDouble(this::peak)
            .filter(Double::isFinite)
            .max()
            .orElse(0);
    return grows(1, 2 * DAY)
        || grows(1, hours)
        || grows(DAY, hours)
        || IntStream.range(hours - DAY, hours).anyMatch(hour -> peak(hour) > NEW_PEAK * earlier);
  }

  /** Tells whether the newest hours grow steadily, and would use up half the margin in a week. */
  private boolean grows(int lag, int newest) {
    double[] changes =
        IntStream.range(hours - newest, hours)
            .mapToDouble(hour -> peak(hour) - peak(hour - lag))
            .filter(Double::isFinite)
            .toArray();
    return Arrays.stream(changes).filter(change -> change > 0).count()
            > GROWING_SHARE * changes.length
        && new Median().evaluate(changes) * WEEK / lag
            > (MARGIN - 1) / 2 * container.highest(Measure.PEAK_BYTES);
  }

  private double peak(int hour) {
    return container.at(Measure.PEAK_BYTES, hour);
  }
}
