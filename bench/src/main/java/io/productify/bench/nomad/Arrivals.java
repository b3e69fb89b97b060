package io.productify.bench.nomad;

import java.time.Instant;
import java.util.Iterator;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The times at which a client sends its requests. */
final class Arrivals {
  private Arrivals() {}

  /** Draws a Poisson process, always from the same seed. */
  static Iterator<Instant> poisson(Instant from, Instant to, ToDoubleFunction<Instant> perSecond) {
    Random random = new Random(1);
    return Stream.iterate(
            from,
            due -> due.isBefore(to),
            due ->
                due.plusNanos(
                    (long) (1e9 * random.nextExponential() / perSecond.applyAsDouble(due))))
        .iterator();
  }
}
