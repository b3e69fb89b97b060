package io.productify.optimizer.tools.traces;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.util.Arrays;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the dates of one file. {@code 01/02/2026} alone can be in January or in February, so it
 * notes what the other dates say about their order.
 */
final class DateCells {

  private static final Pattern YEAR_FIRST =
      Pattern.compile("(\\d{4})[-/.](\\d{1,2})[-/.](\\d{1,2})");

  private static final Pattern YEAR_LAST =
      Pattern.compile("(\\d{1,2})([-/.])(\\d{1,2})\\2(\\d{4}|\\d\\d)");

  private static final Pattern NAMED =
      Pattern.compile(
          "(?i)(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? )?(?:(\\d{1,2})\\.?[- ]([a-z]{3,9})\\.?|([a-z]{3,9})\\.? +(\\d{1,2})(?:st|nd|rd|th)?),?[- ](\\d{4}|\\d\\d)");

  private final boolean dayFirst;
  private final LongSummaryStatistics daysIfDayFirst = new LongSummaryStatistics();
  private final LongSummaryStatistics daysIfMonthFirst = new LongSummaryStatistics();
  private String ambiguous = "";
  private boolean dotted;
  private boolean showsDayFirst;
  private boolean showsMonthFirst;

  /** Reads an ambiguous date in this order. */
  DateCells(boolean dayFirst) {
    this.dayFirst = dayFirst;
  }

  static boolean isDate(String text) {
    return YEAR_FIRST.matcher(text).matches()
        || YEAR_LAST.matcher(text).matches()
        || NAMED.matcher(text).matches();
  }

  /**
   * @throws DateTimeException if the text is no date
   */
  LocalDate read(String text, int line) {
    Matcher parts = YEAR_FIRST.matcher(text);
    if (parts.matches()) {
      return LocalDate.of(number(parts, 1), number(parts, 2), number(parts, 3));
    }
    if (parts.usePattern(NAMED).matches()) {
      boolean dayLeads = parts.group(1) != null;
      return LocalDate.of(
          year(number(parts, 5)),
          month(parts.group(dayLeads ? 2 : 3)),
          number(parts, dayLeads ? 1 : 4));
    }
    if (!parts.usePattern(YEAR_LAST).matches()) {
      throw new DateTimeException(text);
    }
    dotted = parts.group(2).equals(".");
    int year = year(number(parts, 4));
    int first = number(parts, 1);
    int second = number(parts, 3);
    showsDayFirst |= first > 12;
    showsMonthFirst |= second > 12;
    if (first > 12 || second > 12) {
      return LocalDate.of(year, Math.min(first, second), Math.max(first, second));
    }
    if (first != second && ambiguous.isEmpty()) {
      ambiguous = "%s in line %d".formatted(text, line);
    }
    daysIfDayFirst.accept(LocalDate.of(year, second, first).toEpochDay());
    daysIfMonthFirst.accept(LocalDate.of(year, first, second).toEpochDay());
    return dayFirst ? LocalDate.of(year, second, first) : LocalDate.of(year, first, second);
  }

  private static int number(Matcher parts, int group) {
    return Integer.parseInt(parts.group(group));
  }

  private static int year(int digits) {
    return digits < 100 ? 2000 + digits : digits;
  }

  private static Month month(String name) {
    return Arrays.stream(Month.values())
        .filter(month -> month.name().startsWith(name.toUpperCase(Locale.ROOT)))
        .findFirst()
        .orElseThrow(() -> new DateTimeException(name));
  }

  /**
   * Returns whether the day is first: by a day above 12, else by points, else by the order in which
   * the dates lie closer together. Empty if it makes no difference.
   */
  Optional<Boolean> isDayFirst() {
    if (ambiguous.isEmpty()) {
      return Optional.empty();
    }
    if (showsDayFirst != showsMonthFirst) {
      return Optional.of(showsDayFirst);
    }
    long closer = span(daysIfMonthFirst) - span(daysIfDayFirst);
    if (showsDayFirst || (closer == 0 && !dotted)) {
      throw new Mistake(
          "%s can begin with the day or with the month: give --date-order dmy or mdy", ambiguous);
    }
    return Optional.of(dotted || closer > 0);
  }

  private static long span(LongSummaryStatistics days) {
    return days.getMax() - days.getMin();
  }
}
