package io.productify.optimizer.adapters.prometheus.discovery;

import java.time.Instant;

/** The time at which something was read of an application, and for how long it holds. */
public record Expiry(long readEpochSecond, int seconds) {

  /** A finding is read again within this time. */
  private static final int USUAL_SECONDS = 600;

  /** One that is in doubt is read again after this time. */
  private static final int SHORT_SECONDS = 60;

  /** A prime that scatters the hash codes of similar names. */
  private static final long SCATTER = 7919;

  public static final Expiry PAST = new Expiry(0, 0);

  /**
   * Returns half to all of a period, always the same for an application. Those that began together
   * would otherwise repeat their reads together.
   */
  public static int jittered(String app, int seconds) {
    return seconds - Math.floorMod(app.hashCode() * SCATTER, seconds / 2 + 1);
  }

  public static Expiry usual(String app, Instant now) {
    return new Expiry(now.getEpochSecond(), jittered(app, USUAL_SECONDS));
  }

  /**
   * Returns one that ends at the same time for all applications, so that they can share a query.
   */
  public static Expiry atNextMultiple(int seconds, long epochSecond) {
    return new Expiry(epochSecond, seconds - Math.floorMod(epochSecond, seconds));
  }

  public Expiry soon() {
    return new Expiry(readEpochSecond, Math.min(seconds, SHORT_SECONDS));
  }

  public Expiry atOnce() {
    return new Expiry(readEpochSecond, 0);
  }

  public boolean isPast(Instant now) {
    return ageSeconds(now) >= seconds;
  }

  /** Tells whether it is worth reading again with others that are due. */
  boolean isNear(Instant now) {
    return 2 * ageSeconds(now) >= seconds;
  }

  long ageSeconds(Instant now) {
    return Math.abs(now.getEpochSecond() - readEpochSecond);
  }
}
