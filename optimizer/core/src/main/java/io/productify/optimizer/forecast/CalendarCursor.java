package io.productify.optimizer.forecast;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;

/**
 * Reads a {@link LocalCalendar}. Keeps the last result for as long as it is valid, so that many
 * calls in sequence are fast. Not thread-safe.
 */
public final class CalendarCursor {

  private static final int SECONDS_PER_DAY = 86_400;

  private final LocalCalendar calendar;
  private final ZoneRules rules;

  private OffsetSpan current = new OffsetSpan(0, 0, ZoneOffset.UTC);

  /** The span that earlier days were last found in, so that {@link #current} can stay. */
  private OffsetSpan earlier = current;

  private Stretch stretch = new Stretch(0, 0, 0, 0, 1);

  /**
   * The time between two changes of the zone's UTC offset.
   *
   * @param from its first epoch second
   * @param until first epoch second after it
   * @param offset UTC offset in this time
   */
  private record OffsetSpan(long from, long until, ZoneOffset offset) {}

  /**
   * A time span in which UTC offset, date and events do not change.
   *
   * @param from its first epoch second
   * @param until first epoch second after it
   * @param midnight epoch second of midnight at its offset
   * @param monday epoch second of Monday midnight at its offset, for the weekday that the date is
   *     treated as
   * @param multiplier product of its events
   */
  private record Stretch(long from, long until, long midnight, long monday, double multiplier) {
    boolean holds(long epochSecond) {
      return from <= epochSecond && epochSecond < until;
    }
  }

  CalendarCursor(LocalCalendar calendar) {
    this.calendar = calendar;
    this.rules = calendar.zone().getRules();
  }

  /**
   * Returns the local wall-clock time, seconds since 00:00 on the clock, at least 0 and below
   * 86400. It jumps when daylight saving begins or ends.
   *
   * @param epochSecond UTC epoch second, also a negative one
   */
  public double secondOfDay(long epochSecond) {
    return epochSecond - at(epochSecond).midnight();
  }

  /**
   * Returns the local wall-clock time, seconds since Monday 00:00 on the clock, at least 0 and
   * below 604800; a date that is treated as another weekday has the times of that weekday.
   *
   * @param epochSecond UTC epoch second
   */
  public double secondOfWeek(long epochSecond) {
    return epochSecond - at(epochSecond).monday();
  }

  /** Returns the weekday that the local date is treated as, from 0 for Monday. */
  public int weekday(long epochSecond) {
    return (int) (secondOfWeek(epochSecond) / SECONDS_PER_DAY);
  }

  /**
   * Returns the expected load as a multiple of the usual one: the product of the multipliers of all
   * current events, 1 without events.
   *
   * @param epochSecond UTC epoch second
   */
  public double multiplier(long epochSecond) {
    return at(epochSecond).multiplier();
  }

  /**
   * Returns the UTC epoch second at which the local clock showed the same time some days earlier.
   *
   * <p>If the clock showed that time twice, the one at the current offset is returned, else the
   * first. If daylight saving skipped it, the result is one hour later on the clock: 03:30 for
   * 02:30.
   *
   * @param days at least 0
   */
  public long sameTimeDaysAgo(long epochSecond, int days) {
    if (days < 0) {
      throw new IllegalArgumentException("days must be at least 0, was " + days);
    }
    current = spanAt(epochSecond, current);
    long atSameOffset = epochSecond - (long) days * calendar.daySeconds();
    earlier = spanAt(atSameOffset, earlier);
    ZoneOffset now = current.offset();
    if (earlier.offset().equals(now)) {
      return atSameOffset;
    }
    LocalDateTime clock = LocalDateTime.ofEpochSecond(atSameOffset, 0, now);
    return ZonedDateTime.ofLocal(clock, calendar.zone(), now).toEpochSecond();
  }

  /** Returns the kept span if it holds a time, else the span that does. */
  private OffsetSpan spanAt(long epochSecond, OffsetSpan kept) {
    if (kept.from() <= epochSecond && epochSecond < kept.until()) {
      return kept;
    }
    Instant time = Instant.ofEpochSecond(epochSecond);
    ZoneOffsetTransition next = rules.nextTransition(time);
    // The JDK looks strictly before the given second, at which the offset may have changed.
    ZoneOffsetTransition last = rules.previousTransition(time.plusSeconds(1));
    return new OffsetSpan(
        last == null ? Long.MIN_VALUE : last.toEpochSecond(),
        next == null ? Long.MAX_VALUE : next.toEpochSecond(),
        rules.getOffset(time));
  }

  private Stretch at(long epochSecond) {
    if (!stretch.holds(epochSecond)) {
      stretch = find(epochSecond);
    }
    return stretch;
  }

  private Stretch find(long epochSecond) {
    current = spanAt(epochSecond, current);
    int offset = current.offset().getTotalSeconds();
    long day = Math.floorDiv(epochSecond + offset, (long) SECONDS_PER_DAY);
    long midnight = day * SECONDS_PER_DAY - offset;
    long monday = midnight - (long) daysSinceMonday(day) * SECONDS_PER_DAY;
    long from = Math.max(current.from(), midnight);
    long until = Math.min(current.until(), midnight + SECONDS_PER_DAY);
    double multiplier = 1;
    for (LocalCalendar.Event event : calendar.events()) {
      long start = event.start().toEpochSecond(current.offset());
      long end = event.end().toEpochSecond(current.offset());
      if (end <= epochSecond) {
        from = Math.max(from, end);
      } else if (start <= epochSecond) {
        from = Math.max(from, start);
        until = Math.min(until, end);
        multiplier *= event.multiplier();
      } else {
        until = Math.min(until, start);
      }
    }
    return new Stretch(from, until, midnight, monday, multiplier);
  }

  private int daysSinceMonday(long day) {
    LocalDate date = LocalDate.ofEpochDay(day);
    return calendar.likeWeekday().getOrDefault(date, date.getDayOfWeek()).getValue() - 1;
  }
}
