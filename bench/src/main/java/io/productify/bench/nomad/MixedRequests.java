package io.productify.bench.nomad;

import io.productify.e2e.stand.Client;
import java.time.Duration;
import java.util.Random;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * The requests of {@link ServersBench}: a mix whose times drift together, as with a shared
 * database.
 */
final class MixedRequests {

  static final Client.Patience PATIENCE = new Client.Patience(Duration.ofSeconds(10), 0);
  static final Duration STREAM = Duration.ofSeconds(30);

  /** The steady requests per second for each worker of one replica. They keep 2.1 replicas busy. */
  static final double PER_WORKER = 7.25;

  private static final double SLOW_WAVE = 0.12;
  private static final double FAST_WAVE = 0.05;
  static final double SLOWEST = 1 + SLOW_WAVE + FAST_WAVE;

  private MixedRequests() {}

  /** Returns the multiple of its usual time that the dependency takes. */
  static double drift(double minute) {
    return 1
        + SLOW_WAVE * Math.sin(2 * Math.PI * minute / 17)
        + FAST_WAVE * Math.sin(2 * Math.PI * minute / 4.3);
  }

  /** Draws queries, always from the same seed. One in 200 of those for Node opens a stream. */
  static Supplier<String> queries(Server server, DoubleSupplier drift) {
    Random random = new Random(2);
    return () ->
        server == Server.NODE && random.nextInt(200) == 0
            ? "?events=" + STREAM.toSeconds()
            : "?millis=" + Math.round(drift.getAsDouble() * Hour.millis(random));
  }
}
