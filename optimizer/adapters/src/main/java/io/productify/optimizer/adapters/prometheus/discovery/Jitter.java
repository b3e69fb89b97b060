package io.productify.optimizer.adapters.prometheus.discovery;

/**
 * Spreads the reads that come back now and then. Applications that began together would otherwise
 * make them together, again and again.
 */
public final class Jitter {

  /** A prime that scatters the hash codes of similar names. */
  private static final long SCATTER = 7919;

  private Jitter() {}

  /** Returns half to all of a period, always the same for an application. */
  public static int of(String app, int seconds) {
    return seconds - Math.floorMod(app.hashCode() * SCATTER, seconds / 2 + 1);
  }
}
