package io.productify.optimizer.plan.request;

import io.productify.optimizer.plan.engine.policy.SettingType;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/**
 * The directions in which an operator has paused scaling.
 *
 * @param downUntil the end of the pause of scale-downs; {@link Instant#MAX} if it has none
 * @param upUntil the same for scale-ups
 */
public record Pause(Instant downUntil, Instant upUntil) {

  /** An operator who mistypes an end still means a pause, and only one of that direction. */
  private static final String UNREADABLE = "unreadable";

  private static final Instant UNREADABLE_END = Instant.MAX.minusSeconds(1);

  static final SettingType TYPE = SettingType.flag().orEndTime(UNREADABLE);

  private static final DateTimeFormatter END =
      DateTimeFormatter.ofPattern("' until 'uuuu-MM-dd HH:mm' UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /** Returns the end that a value of {@link #TYPE} stands for. */
  static Instant end(Object value) {
    if (value instanceof String time) {
      return time.equals(UNREADABLE) ? UNREADABLE_END : Instant.parse(time);
    }
    return value.equals(true) ? Instant.MAX : Instant.MIN;
  }

  /** Tells whether a value of a pause's parameter was given with an end that cannot be read. */
  public static boolean isMistyped(Object value) {
    return value.equals(UNREADABLE);
  }

  public boolean stopsScaleDowns(Instant now) {
    return now.isBefore(downUntil);
  }

  public boolean stopsScaleUps(Instant now) {
    return now.isBefore(upUntil);
  }

  /** Returns the count that may follow another one at a time. */
  public int allowed(int before, int wanted, Instant now) {
    boolean stopped = wanted < before ? stopsScaleDowns(now) : stopsScaleUps(now);
    return stopped ? before : wanted;
  }

  /** Returns what is paused at a time, for an operator. */
  public Optional<String> text(Instant now) {
    if (stopsScaleDowns(now) && stopsScaleUps(now)) {
      return Optional.of(
          "scaling is paused" + until(downUntil.isBefore(upUntil) ? downUntil : upUntil));
    }
    if (stopsScaleDowns(now)) {
      return Optional.of("scale-down is paused" + until(downUntil));
    }
    return stopsScaleUps(now)
        ? Optional.of("scale-up is paused" + until(upUntil))
        : Optional.empty();
  }

  static String until(Instant end) {
    if (end.equals(UNREADABLE_END)) {
      return ", and its end is mistyped: write 2026-01-05T08:00:00Z";
    }
    return end.equals(Instant.MAX) ? "" : END.format(end);
  }
}
