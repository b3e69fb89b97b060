package io.productify.bench.kubernetes;

import java.time.Duration;
import java.time.Instant;

/**
 * The load of {@code make bench NAME=hpa}: short days with a night, a sharp morning, a ramp to the
 * peak and an evening. The last day but one has a burst that nothing announces.
 *
 * @param begin start of the first day
 * @param count number of days
 */
public record Days(Instant begin, int count) {
  public static final Duration DAY = Duration.ofMinutes(4);

  /** Second of the day and requests per second; the load is a straight line between them. */
  private static final double[][] CORNERS = {
    {0, 12}, {60, 12}, {60, 42}, {120, 42}, {170, 60}, {200, 12}, {240, 12}
  };

  private static final int BURST_FROM_SECOND = 90;
  private static final int BURST_TO_SECOND = 120;
  private static final double BURST_REQUESTS_PER_SECOND = 33;

  public Days {
    if (count < 4) {
      throw new IllegalArgumentException("there must be at least 4 days, were " + count);
    }
  }

  /** Returns the start of a day; the first one is 1. */
  public Instant start(int day) {
    return begin.plus(DAY.multipliedBy(day - 1L));
  }

  public Instant end() {
    return start(count + 1);
  }

  public Instant burstStart() {
    return start(count - 1).plusSeconds(BURST_FROM_SECOND);
  }

  public Instant burstEnd() {
    return start(count - 1).plusSeconds(BURST_TO_SECOND);
  }

  public double requestsPerSecond(Instant time) {
    double second = Duration.between(begin, time).toMillis() % DAY.toMillis() / 1000.0;
    int next = 1;
    while (CORNERS[next][0] <= second) {
      next++;
    }
    double[] from = CORNERS[next - 1];
    double[] to = CORNERS[next];
    double usual = from[1] + (to[1] - from[1]) * (second - from[0]) / (to[0] - from[0]);
    boolean burst = !time.isBefore(burstStart()) && time.isBefore(burstEnd());
    return burst ? usual + BURST_REQUESTS_PER_SECOND : usual;
  }
}
