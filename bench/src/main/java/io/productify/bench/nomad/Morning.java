package io.productify.bench.nomad;

import io.productify.e2e.stand.JobFile;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.Iterator;
import java.util.function.LongToDoubleFunction;

/**
 * The minutes from 07:52 to 08:17 of the simulation's shop, which opens at 08:00, for a real job
 * and for its scenario.
 *
 * @param burst factor on the load from 08:08 to 08:11, which no earlier day had
 */
record Morning(double burst) {
  static final Duration LENGTH = Duration.ofMinutes(25);
  static final Duration TIMEOUT = Duration.ofSeconds(5);
  static final int MIN = 2;
  static final int MAX = 24;

  /** With its placement and Traefik's health check, it serves after the simulation's minute. */
  static final JobFile.Replica REPLICA =
      new JobFile.Replica(20, Duration.ofSeconds(55), Duration.ofSeconds(10), 20);

  private static final LocalTime BEGIN = LocalTime.of(7, 52);
  private static final int BURST_FROM_SECOND = 16 * 60;
  private static final int BURST_TO_SECOND = 19 * 60;
  private static final LongToDoubleFunction SHOP = Scenario.shop(80);

  static LocalTime clock(int minute) {
    return BEGIN.plusMinutes(minute);
  }

  private double requestsPerSecond(long second) {
    return SHOP.applyAsDouble(BEGIN.toSecondOfDay() + second)
        * (second >= BURST_FROM_SECOND && second < BURST_TO_SECOND ? burst : 1);
  }

  /** Returns a scenario whose replicas are those of the stand's service. */
  Scenario scenario() {
    return new Scenario()
        .load(this::requestsPerSecond)
        .limits(MIN, MAX)
        .service(
            new ServiceProfile()
                .workers(2, 0.2)
                .workVaries(0.4)
                .queue(REPLICA.queue())
                .alwaysFails(0)
                .timeout((double) TIMEOUT.toSeconds()));
  }

  /** Draws the arrivals of a Poisson process, from a time before the beginning. */
  Iterator<Instant> arrivals(Instant from, Instant begin) {
    return Arrivals.poisson(
        from,
        begin.plus(LENGTH),
        due -> requestsPerSecond(Duration.between(begin, due).toSeconds()));
  }
}
