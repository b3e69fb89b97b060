package io.productify.optimizer.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.forecast.LocalCalendar.Event;
import io.productify.optimizer.load.TimeGrid;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An office in Berlin: 96 requests/s from 08:00 to 18:00 on workdays, and else 8. */
class DailyPatternTest {

  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final LocalCalendar PLAIN = LocalCalendar.in(BERLIN);

  private static double office(LocalDateTime time) {
    boolean open = time.getDayOfWeek().getValue() < 6 && time.getHour() >= 8 && time.getHour() < 18;
    return open ? 96 : 8;
  }

  /** Returns the peak of half an hour, by the days until the midnight before it. */
  private static double peak(
      String time, int days, LocalCalendar calendar, ToDoubleFunction<LocalDateTime> load) {
    LocalDateTime from = LocalDateTime.parse(time);
    TimeGrid grid =
        TimeGrid.endingAt(from.toLocalDate().atStartOfDay(BERLIN).toInstant(), 300, days * 288);
    double[] rates =
        IntStream.range(0, grid.length())
            .mapToObj(i -> Instant.ofEpochSecond(grid.epochSecondAt(i) - 1))
            .mapToDouble(at -> load.applyAsDouble(LocalDateTime.ofInstant(at, BERLIN)))
            .toArray();
    return new DailyPattern(new ForecastTask.Past(new LoadHistory(grid, rates), calendar))
        .peak(from.atZone(BERLIN).toEpochSecond(), 1800);
  }

  @ParameterizedTest(name = "{3}")
  @CsvSource({
    "2026-01-20T07:30, 14, 8, before the opening",
    "2026-01-20T07:31, 14, 96, a span that reaches it",
    "2026-01-19T09:00, 14, 96, a Monday is not like the Sunday",
    "2026-01-24T09:00, 14, 8, a Saturday is not like the Friday",
    "2026-01-19T09:00, 8, 96, of two days the higher one",
    "2026-01-20T09:00, 1, 96, one day is enough",
    "2026-03-30T08:00, 14, 96, the opening after the clocks went forward",
    "2026-03-30T18:00, 14, 8, and the closing"
  })
  void itFollowsTheDayAndTheWeek(String time, int days, double peak, String name) {
    assertThat(peak(time, days, PLAIN, DailyPatternTest::office)).as(name).isEqualTo(peak);
  }

  @ParameterizedTest
  @CsvSource({"1000000", "0", "NaN"})
  void oneOddDayChangesNothing(double yesterday) {
    assertThat(
            peak(
                "2026-01-20T09:00",
                14,
                PLAIN,
                at -> at.getDayOfMonth() == 19 ? yesterday : office(at)))
        .isEqualTo(96);
  }

  @Test
  void aHolidayIsLikeItsWeekdayInTheCalendar() {
    LocalCalendar holiday =
        new LocalCalendar(
            BERLIN, Map.of(LocalDate.parse("2026-01-20"), DayOfWeek.SUNDAY), List.of());

    assertThat(peak("2026-01-20T09:00", 14, holiday, DailyPatternTest::office)).isEqualTo(8);
  }

  @Test
  void anEventIsTakenOutOfThePastAndPutIntoTheFuture() {
    LocalDateTime monday = LocalDateTime.parse("2026-01-19T00:00");
    LocalCalendar sales =
        new LocalCalendar(
            BERLIN,
            Map.of(),
            List.of(
                new Event(monday, monday.plusDays(1), 2),
                new Event(monday.plusDays(1), monday.plusDays(2), 3)));

    assertThat(peak("2026-01-20T09:00", 1, sales, at -> 2 * office(at))).isEqualTo(3 * 96);
  }

  @Test
  void withoutAHistoryNothingIsExpected() {
    assertThat(new DailyPattern(ForecastTask.Past.NONE).peak(0, 1800)).isZero();
  }
}
