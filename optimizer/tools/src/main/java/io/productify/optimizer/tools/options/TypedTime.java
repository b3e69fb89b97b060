package io.productify.optimizer.tools.options;

import io.productify.control.Durations;
import io.productify.optimizer.plan.request.WeekTime;
import io.productify.optimizer.view.decisions.DecisionQuery;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;

/**
 * Converts times from the command line.
 *
 * @param now current time; a time of day without a date is the last one before it
 * @param zone time zone of times that have none
 */
public record TypedTime(Instant now, ZoneId zone) {

  private static final Duration AROUND = Duration.ofMinutes(2);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  /**
   * Returns a time zone.
   *
   * @throws IllegalArgumentException if the text is none; the message names the option
   */
  public static ZoneId zone(String option, String typed) {
    return WeekTime.zone(typed)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s must be a time zone such as UTC or Europe/Berlin, was %s"
                    .formatted(option, typed)));
  }

  /**
   * Returns a minute with the two minutes before it and after it.
   *
   * @throws IllegalArgumentException if the text is no time
   */
  public DecisionQuery.Span around(String text) {
    Instant at = moment("--at", text);
    return new DecisionQuery.Span(
        Optional.of(at.minus(AROUND)), Optional.of(at.plus(MINUTE).plus(AROUND)));
  }

  /**
   * Returns a range of time.
   *
   * @throws IllegalArgumentException if a text is no time, or the range is empty
   */
  public DecisionQuery.Span span(Optional<String> from, Optional<String> to) {
    Optional<Instant> begin = from.map(text -> moment("--from", text));
    Optional<Instant> end = to.map(text -> moment("--to", text));
    if (begin.isPresent() && end.isPresent() && !begin.get().isBefore(end.get())) {
      throw new IllegalArgumentException(
          "--from must be before --to, was %s with --to %s".formatted(begin.get(), end.get()));
    }
    return new DecisionQuery.Span(begin, end);
  }

  /**
   * Returns a time.
   *
   * @throws IllegalArgumentException if the text is none; the message names the option
   */
  public Instant moment(String option, String typed) {
    String text =
        typed
            .strip()
            .replaceFirst("^(\\d{4}-\\d\\d-\\d\\d)$", "$1T00:00")
            .replaceFirst("(?<=^\\d{4}-\\d\\d-\\d\\d) ", "T")
            .replaceFirst("^\\d:", "0$0");
    Optional<Duration> ago = Durations.parse(text.replaceFirst("^(now)?-| ago$", ""));
    if (ago.isPresent() || text.equals("now")) {
      return now.minus(ago.orElse(Duration.ZERO));
    }
    try {
      if (!text.contains("T")) {
        return lastTime(LocalTime.parse(text));
      }
      boolean zoned = text.endsWith("Z") || text.lastIndexOf('+') > 0 || text.lastIndexOf('-') > 7;
      return zoned
          ? OffsetDateTime.parse(text).toInstant()
          : LocalDateTime.parse(text).atZone(zone).toInstant();
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "%s must be a time such as 2026-01-01T14:03:00Z, 2026-01-01T14:03 or 14:03, or a duration before now such as 2h, was %s"
              .formatted(option, typed),
          e);
    }
  }

  /** Returns the last occurrence of a time of day: today, or else yesterday. */
  private Instant lastTime(LocalTime time) {
    ZonedDateTime today = now.atZone(zone).with(time);
    return (today.toInstant().isAfter(now) ? today.minusDays(1) : today).toInstant();
  }
}
