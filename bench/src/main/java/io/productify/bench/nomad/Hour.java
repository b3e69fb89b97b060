package io.productify.bench.nomad;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;

/**
 * A load of about an hour.
 *
 * @param minutes its real length, to which the phases are scaled
 */
record Hour(Instant begin, int minutes, List<Phase> phases) {

  /** A part of it, in which the rate follows a straight line. */
  record Phase(
      String name, int fromMinute, int toMinute, double fromPerSecond, double toPerSecond) {}

  Hour {
    if (minutes < 1) {
      throw new IllegalArgumentException("minutes must be at least 1, was " + minutes);
    }
  }

  /** Draws the work of a request, whose mean is 290 ms. */
  static int millis(Random random) {
    int percentile = random.nextInt(100);
    return percentile < 70 ? 80 : percentile < 98 ? 550 : 4000;
  }

  Instant after(int realMinutes) {
    return begin.plusSeconds(60L * realMinutes);
  }

  Instant end() {
    return after(minutes);
  }

  Instant startOf(Phase phase) {
    return begin.plusSeconds(60L * minutes * phase.fromMinute() / last().toMinute());
  }

  Instant endOf(Phase phase) {
    return begin.plusSeconds(60L * minutes * phase.toMinute() / last().toMinute());
  }

  private Phase last() {
    return phases.getLast();
  }

  /** Returns the phase of a time, or the nearest one. */
  Phase phaseAt(Instant time) {
    return phases.stream().filter(phase -> !time.isAfter(endOf(phase))).findFirst().orElse(last());
  }

  double minuteOf(Instant time) {
    return Duration.between(begin, time).toMillis() / 60_000.0;
  }

  double requestsPerSecond(Instant time) {
    Phase phase = phaseAt(time);
    double passed =
        (minuteOf(time) * last().toMinute() / minutes - phase.fromMinute())
            / (phase.toMinute() - phase.fromMinute());
    return phase.fromPerSecond() + passed * (phase.toPerSecond() - phase.fromPerSecond());
  }
}
