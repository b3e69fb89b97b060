package io.productify.optimizer.tools.traces;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.DoubleSummaryStatistics;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the times of one file: numbers since the epoch, or dates with a time of day. */
final class TimeCells {

  /** The forms of a cell, the least convincing time first. */
  enum Kind {
    NONE,
    CLOCK,
    NUMBER,
    EPOCH,
    DATE
  }

  /** Begins the description of times that were read in the zone of the options. */
  static final String NO_ZONE = "no zone, taken as ";

  private static final String CLOCK =
      "(?<hour>\\d{1,2}):(?<minute>\\d\\d)(?::(?<second>\\d\\d(?:[.,]\\d++)?))? ?(?:(?<half>[ap])\\.?m\\b\\.?)?(?<zone>.*)";

  private static final Pattern CLOCK_ALONE = Pattern.compile("(?i)" + CLOCK);

  private static final Pattern WRITTEN =
      Pattern.compile("(?i)(?<date>.{6,40}?)(?:(?:T|_|,? +(?:@ |at )?)" + CLOCK + ")?");

  private static final Pattern BASIC_ISO =
      Pattern.compile("^(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)");

  /** The output of {@code date}: the year is last. */
  private static final Pattern UNIX_DATE =
      Pattern.compile("^(\\p{Alpha}{3} \\p{Alpha}{3} +\\d+) (\\d+:.*) (\\d{4})$");

  private static final Pattern NUMBER =
      Pattern.compile("[+-]?\\d++(?:[.,]\\d*+)?(?:[eE][+-]?\\d++)?");

  private static final Pattern COMPACT_DATE =
      Pattern.compile("(19|20)\\d\\d(0[1-9]|1[0-2])[0-3]\\d([0-2]\\d([0-5]\\d){0,2})?");

  private static final Pattern OFFSET =
      Pattern.compile("(?:Z|UTC?|GMT)? ?([+-]\\d{1,2}(?::?\\d\\d)?)?(?:(?<=\\d) ?[ (\\[].*)?");

  /** Only those that stand for one offset. */
  private static final Map<String, Integer> HOURS_OF_ZONES =
      Map.of("CET", 1, "CEST", 2, "EET", 2, "EEST", 3, "EST", -5, "EDT", -4, "PST", -8, "PDT", -7);

  /** A larger number is in milliseconds, microseconds or nanoseconds. */
  private static final double LARGEST_SECOND = 1e11;

  private static final double SMALLEST_EPOCH = 1e8;

  /** The years 2000 to 2099 as the day numbers of a spreadsheet. */
  private static final int FIRST_DAY_NUMBER = 36_526;

  private static final int LAST_DAY_NUMBER = 73_050;

  private final ZoneId zone;
  private final DateCells dates;
  private final double secondsPerUnit;
  private final DoubleSummaryStatistics numbers = new DoubleSummaryStatistics();
  private String firstNumber = "";
  private boolean allCompact = true;
  private boolean descending;
  private String zones = "seconds since the epoch";

  /**
   * @param header names the unit of numbers that are too small to count from the epoch
   */
  TimeCells(TraceOptions options, String header) {
    this.zone = options.zone();
    this.dates = new DateCells(options.dayFirst().orElse(true));
    String unit = header.toLowerCase(Locale.ROOT).replaceAll("[^a-z]+", " ").strip();
    this.secondsPerUnit =
        switch (unit.substring(unit.lastIndexOf(' ') + 1)) {
          case "ms", "millis", "milliseconds" -> 1e-3;
          case "min", "minute", "minutes" -> 60;
          case "h", "hour", "hours" -> 3600;
          default -> 1;
        };
  }

  static Kind kind(String cell) {
    if (NUMBER.matcher(cell).matches()) {
      return Math.abs(number(cell)) >= SMALLEST_EPOCH ? Kind.EPOCH : Kind.NUMBER;
    }
    if (CLOCK_ALONE.matcher(cell).matches()) {
      return Kind.CLOCK;
    }
    Matcher written = WRITTEN.matcher(usual(cell));
    return written.matches() && DateCells.isDate(written.group("date")) ? Kind.DATE : Kind.NONE;
  }

  private static double number(String cell) {
    return Double.parseDouble(cell.replace(',', '.'));
  }

  private static String usual(String cell) {
    String extended = BASIC_ISO.matcher(cell).replaceFirst("$1-$2-$3T$4:$5:$6");
    return UNIX_DATE.matcher(extended).replaceFirst("$1 $3 $2");
  }

  /**
   * Returns seconds since the epoch.
   *
   * @param before the last time of the same series; it tells which of two hours is meant when the
   *     clocks are set back
   */
  double read(String cell, int line, double before) {
    if (NUMBER.matcher(cell).matches()) {
      return fromNumber(cell, line);
    }
    Matcher written = WRITTEN.matcher(usual(cell));
    try {
      if (!written.matches()) {
        throw new DateTimeException(cell);
      }
      LocalDateTime day = dates.read(written.group("date"), line).atStartOfDay();
      if (written.group("hour") == null) {
        return inZone(day, before);
      }
      double second = written.group("second") == null ? 0 : number(written.group("second"));
      LocalDateTime time =
          day.plusHours(hour(written)).withMinute(Integer.parseInt(written.group("minute")));
      String own = written.group("zone").strip();
      return second + (own.isEmpty() ? inZone(time, before - second) : inOwnZone(time, own));
    } catch (DateTimeException e) {
      throw new Mistake(
          "the time must be like 2026-01-01T00:00:00Z, or seconds since the epoch, was %s",
          Mistake.quoted(cell));
    }
  }

  private static int hour(Matcher written) {
    int hour = Integer.parseInt(written.group("hour"));
    String half = written.group("half");
    if (hour > (half == null ? 24 : 12)) {
      throw new DateTimeException("no hour");
    }
    return half == null ? hour : hour % 12 + (half.equalsIgnoreCase("p") ? 12 : 0);
  }

  /** Returns the time at which the local clocks showed what UTC shows at a second. */
  double asLocal(double second, double before) {
    long whole = (long) Math.floor(second);
    double fraction = second - (double) whole;
    return fraction
        + inZone(LocalDateTime.ofEpochSecond(whole, 0, ZoneOffset.UTC), before - fraction);
  }

  private double inZone(LocalDateTime time, double before) {
    zones = NO_ZONE + (zone.normalized().equals(ZoneOffset.UTC) ? "UTC" : zone.getId());
    ZonedDateTime zoned = time.atZone(zone);
    long earlier = zoned.toEpochSecond();
    long later = zoned.withLaterOffsetAtOverlap().toEpochSecond();
    if (earlier == later) {
      descending = earlier == before ? descending : earlier < before;
      return (double) earlier;
    }
    return (double) ((descending ? later < before : earlier <= before) ? later : earlier);
  }

  private double inOwnZone(LocalDateTime time, String name) {
    zones = "with their own zone";
    Matcher offset = OFFSET.matcher(name.toUpperCase(Locale.ROOT));
    Integer hours = HOURS_OF_ZONES.get(name);
    ZoneId own =
        hours != null
            ? ZoneOffset.ofHours(hours)
            : !offset.matches()
                ? ZoneId.of(name)
                : ZoneOffset.of(
                    offset.group(1) == null
                        ? "Z"
                        : offset.group(1).replaceFirst("(?<=[+-])(?=\\d:)", "0"));
    return (double) time.atZone(own).toEpochSecond();
  }

  private double fromNumber(String cell, int line) {
    double number = number(cell);
    if (numbers.getCount() == 0) {
      firstNumber = "%s in line %d".formatted(cell, line);
    }
    numbers.accept(number);
    allCompact = allCompact && COMPACT_DATE.matcher(cell).matches();
    if (Math.abs(number) < LARGEST_SECOND) {
      return number * (secondsPerUnit < 1 || number < SMALLEST_EPOCH ? secondsPerUnit : 1);
    }
    double perSecond = 1e3;
    for (String unit : new String[] {"milliseconds", "microseconds", "nanoseconds"}) {
      if (Math.abs(number) < LARGEST_SECOND * perSecond) {
        zones = unit + " since the epoch";
        return number / perSecond;
      }
      perSecond *= 1e3;
    }
    throw new Mistake("%s is too large for a time", Mistake.quoted(cell));
  }

  /** Refuses numbers that are dates, and not seconds. */
  void requireEpoch() {
    if (numbers.getCount() < 2) {
      return;
    }
    String remedy = "write them as 2026-01-01 00:00:00, or as seconds since the epoch";
    if (allCompact) {
      throw new Mistake(
          "the times look like dates without separators (%s): %s", firstNumber, remedy);
    }
    if (numbers.getMin() >= FIRST_DAY_NUMBER
        && numbers.getMax() <= LAST_DAY_NUMBER
        && numbers.getMax() - numbers.getMin() < (double) numbers.getCount()) {
      throw new Mistake(
          "the times look like the day numbers of a spreadsheet (%s): %s", firstNumber, remedy);
    }
  }

  DateCells dates() {
    return dates;
  }

  /** Returns the unit or the zone of the times, for the summary. */
  String zones() {
    return zones;
  }
}
