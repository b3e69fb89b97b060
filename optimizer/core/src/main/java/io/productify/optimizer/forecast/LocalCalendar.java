package io.productify.optimizer.forecast;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;

/**
 * The calendar of an application's users: their time zone, their holidays, and events with an
 * unusual load or a lowest replica count. All times are local, because the load follows the local
 * clock when daylight saving begins or ends. Read it with a {@link #cursor}.
 *
 * @param zone time zone of the users
 * @param likeWeekday dates that are treated as another weekday, for example a holiday as a Sunday
 * @param events times with an unusual load or a lowest replica count
 * @param daySeconds length of a day; below 86400 only in demos and tests
 */
public record LocalCalendar(
    ZoneId zone, Map<LocalDate, DayOfWeek> likeWeekday, List<Event> events, int daySeconds) {

  /** Length of a real day. */
  public static final int DAY_SECONDS = 86_400;

  public static final int HOUR_SECONDS = 3600;
  public static final int MINUTE_SECONDS = 60;

  private static final int SHORTEST_DAY_SECONDS = 20;

  /** No daylight saving, no holidays, no events. */
  public static final LocalCalendar UTC = in(ZoneOffset.UTC);

  /**
   * A span of local time with an unusual load or a lowest replica count.
   *
   * <p>An hour that daylight saving skips is not part of it; an hour that is repeated is part of it
   * twice.
   *
   * @param start local time at which it begins
   * @param end local time at which it ends, after the start
   * @param multiplier expected load as a multiple of the usual one, above 0, at most 1000
   * @param leastReplicas lowest count for the whole time, at most 100,000; 0 for none
   */
  public record Event(
      LocalDateTime start, LocalDateTime end, double multiplier, int leastReplicas) {

    private static final double LARGEST = 1000;
    private static final int MOST_REPLICAS = 100_000;

    /** Creates an event without a lowest count. */
    public Event(LocalDateTime start, LocalDateTime end, double multiplier) {
      this(start, end, multiplier, 0);
    }

    public Event {
      if (!end.isAfter(start)) {
        throw new IllegalArgumentException(
            "an event must end after its start " + start + ", ended " + end);
      }
      if (!(multiplier > 0 && multiplier <= LARGEST)) {
        throw new IllegalArgumentException(
            "the multiplier of an event must be above 0 and at most 1000, was " + multiplier);
      }
      if (leastReplicas < 0 || leastReplicas > MOST_REPLICAS) {
        throw new IllegalArgumentException(
            "the lowest count of an event must be 0 to 100000, was " + leastReplicas);
      }
    }
  }

  /** Creates a calendar with real days. */
  public LocalCalendar(ZoneId zone, Map<LocalDate, DayOfWeek> likeWeekday, List<Event> events) {
    this(zone, likeWeekday, events, DAY_SECONDS);
  }

  public LocalCalendar {
    if (daySeconds < SHORTEST_DAY_SECONDS || DAY_SECONDS % daySeconds != 0) {
      throw new IllegalArgumentException(
          "optimizer.day-seconds must be at least 20 and divide 86400, was " + daySeconds);
    }
    likeWeekday = Map.copyOf(likeWeekday);
    events = List.copyOf(events);
  }

  /** Returns a calendar without holidays and events. */
  public static LocalCalendar in(ZoneId zone) {
    return new LocalCalendar(zone, Map.of(), List.of());
  }

  /** Returns the number of days of this calendar that pass in a real day. */
  public int speed() {
    return DAY_SECONDS / daySeconds;
  }

  /** Returns a reader of this calendar. */
  public CalendarCursor cursor() {
    return new CalendarCursor(this);
  }
}
