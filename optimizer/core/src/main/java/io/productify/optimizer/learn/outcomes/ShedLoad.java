package io.productify.optimizer.learn.outcomes;

import io.productify.optimizer.load.TimeGrid;
import java.util.List;
import java.util.stream.Stream;

/**
 * The requests that full replicas have refused in a window. The window is read without any
 * refusals, so these are added to it. Immutable.
 *
 * @param intervals the oldest first
 */
public record ShedLoad(List<Interval> intervals) {

  public static final ShedLoad NONE = new ShedLoad(List.of());

  /** An hour of plans. Headroom rules look no further back in the window. */
  private static final int MAX_INTERVALS = 240;

  /** Adds an interval with the refusals of full replicas. */
  public ShedLoad after(Interval newest, TimeGrid window) {
    List<Interval> all =
        Stream.concat(intervals.stream(), Stream.of(newest))
            .filter(
                each -> each.refused() > 0 && each.endEpochSecond() >= window.startEpochSecond())
            .toList();
    return new ShedLoad(
        List.copyOf(all.subList(Math.max(0, all.size() - MAX_INTERVALS), all.size())));
  }

  /** Returns the request rates of a window with these requests. */
  public double[] addedTo(double[] rates, TimeGrid grid) {
    double[] offered = intervals.isEmpty() ? rates : rates.clone();
    for (Interval each : intervals) {
      int last = Math.min(rates.length - 1, grid.nearestIndex(each.endEpochSecond()));
      for (int i = Math.max(0, grid.nearestIndex(each.endEpochSecond() - each.seconds()) + 1);
          i <= last;
          i++) {
        offered[i] = rates[i] + each.refused();
      }
    }
    return offered;
  }

  /** Returns the requests per second of the interval that ends at a time. */
  public double at(long epochSecond) {
    return intervals.stream()
        .filter(each -> each.endEpochSecond() == epochSecond)
        .mapToDouble(Interval::refused)
        .findAny()
        .orElse(0);
  }
}
