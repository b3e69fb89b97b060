package io.productify.optimizer.tools.traces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.simulation.service.Trace;
import io.productify.optimizer.testing.RandomCases;
import io.productify.optimizer.tools.traces.TraceFile.Reading;
import io.productify.optimizer.tools.traces.TraceOptions.Values;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What tools and spreadsheets export. In the texts, {@code ~} ends a line. */
class ExportsTest {

  /** 2026-01-01T00:00:00Z. */
  private static final long START = 1_767_225_600;

  static final TraceOptions NONE = options(List.of(), ZoneOffset.UTC, Optional.empty());

  private static Reading read(String text, TraceOptions options) {
    byte[] bytes = text.replace('~', '\n').getBytes(StandardCharsets.UTF_8);
    return TraceFile.read(new ByteArrayInputStream(bytes), "export", options);
  }

  private static TraceOptions options(List<String> columns, ZoneId zone, Optional<Values> values) {
    return new TraceOptions(
        OptionalInt.empty(), columns, zone, values, Optional.empty(), Optional.empty());
  }

  private static String rows(int count, IntFunction<String> row) {
    return IntStream.range(0, count).mapToObj(row).collect(Collectors.joining("~", "", "~"));
  }

  /** The day is above 12, so that the order of a date shows. */
  @Test
  @Tag("slow")
  void aRandomSeriesSavedInAnOrdinaryWayIsReadBackEqual() throws IOException {
    for (int seed = 0; seed < RandomCases.of(3000); seed++) {
      Random random = new Random(seed * 7919L);
      double scale = Math.pow(10, 1 + random.nextInt(7));
      double[] rates =
          random
              .doubles(20 + random.nextInt(40))
              .map(draw ->
                  draw < 0.05 ? Double.NaN : Math.rint(random.nextDouble() * scale * 100) / 100)
              .toArray();
      int step = new int[] {1, 15, 60, 300, 3600}[random.nextInt(5)];
      long start = START + 86_400L * (13 + random.nextInt(12)) + random.nextInt(86_400);
      Trace trace = new Trace(new TimeGrid(start, step, rates.length), rates);
      SavedTrace saved = new SavedTrace(trace, random);
      String text = saved.text();
      try {
        Reading read = TraceFile.read(new ByteArrayInputStream(saved.bytes(text)), "saved", NONE);
        assertThat(read.trace().grid()).as(text).isEqualTo(trace.grid());
        assertThat(read.trace().requestsPerSecond()).as(text).containsExactly(rates);
        assertThat(read.warnings()).as(text).isEmpty();
      } catch (IllegalArgumentException e) {
        throw new AssertionError("seed %d: %s%n%s".formatted(seed, e.getMessage(), text), e);
      }
    }
  }

  /** Each has 10, 30 and 20 requests/s in the first three minutes of 2026. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "sep=,~\"Time\",\"shop\"~2026-01-01 00:00:00,10~2026-01-01 00:01:00,30~2026-01-01 00:02:00,20",
        "Time,Minimum,Average,Maximum~1767225600,5,10,15~1767225660,20,30,40~1767225720,10,20,30",
        "year,month,day,Time,shop~2026,1,1,1767225600,10~2026,1,1,1767225660,30~2026,1,1,1767225720,20",
        "Time,requests,cpu,latency_ms~1767225600,10,1,80~1767225660,30,3,90~1767225720,20,2,85",
        "Time,status,requests~1767225600,200,9~1767225600,500,1~1767225660,200,30~1767225660,500,0~1767225720,200,18~1767225720,500,2",
        "Time,200,500~1767225600000,9,1~1767225660000,30,~1767225720000,18,2",
        "Time,errors,Total~1767225600000,1,10~1767225660000,1,30~1767225720000,1,20",
        "Series;Time;Value~a;1767225600;4~a;1767225660;10~a;1767225720;5~b;1767225600;6~b;1767225660;20~b;1767225720;15",
        "Id,m1~StatusCode,Complete~Messages,~Full label,AWS/ApplicationELB RequestCount~Label,RequestCount~2026/01/01 00:00:00,600~2026/01/01 00:01:00,1800~2026/01/01 00:02:00,1200",
        "query,group,time,value~sum:hits{*}.as_count(),,2026-01-01T00:00:00.000Z,600~sum:hits{*}.as_count(),,2026-01-01T00:01:00.000Z,1800~sum:hits{*}.as_count(),,2026-01-01T00:02:00.000Z,1200",
        "#datatype,string,long~,result,table,_start,_time,_value,_field~,,0,2025-12-01T00:00:00Z,2026-01-01T00:00:00Z,10,rps~,,0,2025-12-01T00:00:00Z,2026-01-01T00:01:00Z,30,rps~~,result,table,_start,_time,_value,_field~,,0,2025-12-01T00:00:00Z,2026-01-01T00:02:00Z,20,rps",
        "name,tags,time,mean~http,,1767225600000000000,10~http,,1767225660000000000,30~http,,1767225720000000000,20",
        ",timestamp,requests per minute~0,1767225600,600~1,1767225660,1800~2,1767225720,1200",
        "Report;;~Date;2025-12-30;~Date;Time;Load~;;req/s~01.01.2026;00:00;10,0~01.01.2026;00:01;30,0~01.01.2026;00:02;20,0~;;",
        "Thu Jan  1 01:00:00 CET 2026 10~Thu Jan  1 01:01:00 CET 2026 30~Thu Jan  1 01:02:00 CET 2026 20",
        "| time | load |~|---|---|~| 20260101T000000Z | 10 |~| 20260101T000100Z | 30 |~| 20260101T000200Z | 20 |",
        "{\"MetricDataResults\":[{\"Label\":\"RequestCount\",\"Timestamps\":[\"2026-01-01T00:02:00+00:00\",\"2026-01-01T00:01:00+00:00\",\"2026-01-01T00:00:00+00:00\"],\"Values\":[1200.0,1800.0,600.0]}]}",
        "{\"Label\":\"Count\",\"Datapoints\":[{\"Timestamp\":\"2026-01-01T00:01:00Z\",\"Sum\":1800},{\"Timestamp\":\"2026-01-01T00:00:00Z\",\"Sum\":600},{\"Timestamp\":\"2026-01-01T00:02:00Z\",\"Sum\":1200}]}",
        "{\"data\":{\"attributes\":{\"times\":[1767225600000,1767225660000,1767225720000],\"values\":[[4,10,5],[6,20,15]]}}}",
        "{\"results\":[{\"series\":[{\"name\":\"http\",\"columns\":[\"time\",\"mean\"],\"values\":[[\"2026-01-01T00:00:00Z\",10],[\"2026-01-01T00:01:00Z\",30],[\"2026-01-01T00:02:00Z\",20]]}]}]}",
        "[{\"schema\":{},\"data\":{\"values\":[[1767225600000,1767225660000,1767225720000],[10,30,20]]}}]",
        "{\"metric\":{\"i\":\"a\"},\"values\":[4,10,5],\"timestamps\":[1767225600000,1767225660000,1767225720000]}~{\"metric\":{\"i\":\"b\"},\"values\":[6,20,15],\"timestamps\":[1767225600000,1767225660000,1767225720000]}",
        "{i=\"a\"} =>~4 @[1767225600]~10 @[1767225660]~5 @[1767225720]~{i=\"b\"} =>~6 @[1767225600]~20 @[1767225660]~15 @[1767225720]"
      })
  void theSameLoadIsTheSameTrace(String text) {
    Reading read = read(text, NONE);
    assertThat(read.trace().grid()).isEqualTo(new TimeGrid(START, 60, 3));
    assertThat(read.trace().requestsPerSecond()).containsExactly(10, 30, 20);
    assertThat(read.warnings()).isEmpty();
  }

  @Test
  void oneLineSaysWhatWasTakenAndAColumnCanBeChosen() {
    String text = "Time,200,500~2026-01-01 00:00,90,3~2026-01-01 00:01,,3~2026-01-01 00:02,80,2";
    assertThat(read(text, NONE).summary())
        .isEqualTo(
            "read the sum of \"200\", \"500\" (--column chooses) as requests per second, by \"Time\""
                + " (no zone, taken as UTC): 3 steps of 60 s from 2026-01-01T00:00:00Z, 33.3 % missing");
    assertThat(read(text, NONE).trace().requestsPerSecond())
        .as("the errors alone are not the load")
        .containsExactly(93, Double.NaN, 82);
    TraceOptions errors = options(List.of("500"), ZoneOffset.UTC, Optional.empty());
    assertThat(read(text, errors).trace().requestsPerSecond()).containsExactly(3, 3, 2);
    assertThatThrownBy(() -> read(text.replace("500", "404"), errors))
        .hasMessage("export: --column 500 is not there; there are \"200\", \"404\"");
  }

  @Test
  void seriesThatTakeTurnsAreAddedIfTheyHaveNamesAndDoubtedIfNot() {
    IntFunction<String> row = i -> (START + 60L * (i / 2) + 7L * (i % 2)) + "," + (50 - i / 2);
    Reading named = read("time,value,instance~" + rows(40, i -> row.apply(i) + ",i" + i % 2), NONE);
    assertThat(named.trace().requestsPerSecond()).startsWith(100, 98).hasSize(20);
    assertThat(read("time,value~" + rows(40, row), NONE).warnings())
        .singleElement()
        .asString()
        .startsWith("most points are missing")
        .contains("line 3 is 7 s after line 2, and line 4 is 53 s after line 3");
  }

  @Test
  void aCounterIsDoubtedAndCanBeReadAsOne() {
    String text = "time,value~" + rows(40, i -> (START + 60L * i) + "," + 600 * (i % 35));
    assertThat(read(text, NONE).warnings())
        .singleElement()
        .asString()
        .startsWith("the values never fall from line 2 to line 41 except for resets");
    Reading rates = read(text, options(List.of(), ZoneOffset.UTC, Optional.of(Values.COUNTER)));
    assertThat(rates.trace().requestsPerSecond()).containsOnly(10, Double.NaN);
    assertThat(rates.trace().missing()).as("the reset and the end").isEqualTo(2);
  }

  @Test
  void theOtherNumbersDecideBetweenThousandsAndDecimals() {
    Reading thousands = read("0,1.005~60,998", NONE);
    assertThat(thousands.trace().requestsPerSecond()).containsExactly(1005, 998);
    assertThat(thousands.warnings())
        .containsExactly(
            "1.005 in line 1, beside 998 in line 2, is ambiguous, and is read as 1005;"
                + " --decimal-mark point reads it the other way");
    Reading told = read("0,1.005~60,998", NONE.with(Optional.of('.'), Optional.empty()));
    assertThat(told.trace().requestsPerSecond()).containsExactly(1.005, 998);
    assertThat(read("0,1.005~60,998~120,2.5", NONE).trace().requestsPerSecond()).startsWith(1.005);
    assertThat(read("0;1.005~60;998,5", NONE).trace().requestsPerSecond()).startsWith(1005);
  }

  @Test
  void theOtherDatesDecideBetweenDayAndMonth() {
    for (String next : List.of("02/02/2026", "01/03/2026")) {
      Trace trace = read("01/02/2026 23:00,1~" + next + " 00:00,2", NONE).trace();
      assertThat(trace.grid().stepSeconds()).isEqualTo(3600);
    }
    String oneDay = "01/02/2026 00:00,1~01/02/2026 01:00,2";
    assertThatThrownBy(() -> read(oneDay, NONE)).hasMessageContainingAll("line 1", "--date-order");
    Trace monthFirst = read(oneDay, NONE.with(Optional.empty(), Optional.of(false))).trace();
    assertThat(monthFirst.grid().startEpochSecond()).isEqualTo(START + 86_400);
  }

  @Test
  void theHourThatComesTwiceInAutumnNeedsTheZone() {
    String text =
        "2026-10-25 02:00,1~2026-10-25 02:30,2~2026-10-25 02:00,3~2026-10-25 02:30,4~2026-10-25 03:00,5";
    assertThatThrownBy(() -> read(text, NONE)).hasMessageContainingAll("line 3", "--zone");
    TraceOptions berlin = options(List.of(), ZoneId.of("Europe/Berlin"), Optional.empty());
    assertThat(read(text, berlin).trace().requestsPerSecond()).containsExactly(1, 2, 3, 4, 5);
  }

  @Test
  void totalsAndRepeatedRowsAreLeftOutWithAWord() {
    Reading read = read("time,value~0,1~60,2~60,2~120,3~Total,8", NONE);
    assertThat(read.trace().requestsPerSecond()).containsExactly(1, 2, 3);
    assertThat(read.warnings())
        .containsExactly(
            "line 6 is a total, and is left out",
            "line 4 has the time of line 3, and its value; such rows count once");
  }

  @Test
  void aFileBeyondTheLimitIsRefusedBeforeItIsParsed(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("large"), "no row\n".repeat(2000));
    assertThatThrownBy(() -> new TraceFile(file, "large", 120_000).read(NONE))
        .hasMessageStartingWith("large: has more than 1000 values, the limit with this heap");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Minimum,Maximum", "Sum,Average", "shop,cpu", "shop p50,shop p99"})
  void columnsThatDoNotAddUpNeedAChoice(String names) {
    String table = "Time," + names + "~" + rows(5, i -> (START + 60L * i) + ",1,2");

    assertThatThrownBy(() -> read(table, NONE))
        .hasMessageContaining("choose the load with --column");
  }

  @Test
  void aCopiedRowMakesNoSeriesOfAColumnOfMarks() {
    IntFunction<String> row =
        i -> "%d,%d,%d".formatted(START + 60L * i, 100 + i % 7, i % 13 == 3 ? 1 : 0);

    Reading reading = read("time,value,incident~" + rows(40, row) + row.apply(20), NONE);

    assertThat(reading.trace().missing()).isZero();
    assertThat(reading.warnings()).singleElement().asString().contains("count once");
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false"})
  void localTimesThatAreMarkedAsUtcAreReadWithTheirZone(boolean epoch, boolean descending) {
    ZoneId berlin = ZoneId.of("Europe/Berlin");
    Instant start = Instant.parse("2026-10-24T22:00:00Z");
    String text =
        "time,value~"
            + rows(
                12,
                row -> {
                  int i = descending ? 11 - row : row;
                  Instant marked =
                      start
                          .plusSeconds(1800L * i)
                          .atZone(berlin)
                          .toLocalDateTime()
                          .toInstant(ZoneOffset.UTC);
                  return (epoch ? "" + marked.getEpochSecond() : marked.toString())
                      + ","
                      + (20 - i);
                });
    assertThatThrownBy(() -> read(text, NONE)).hasMessageContaining("give --zone");
    assertThatThrownBy(
            () -> read(text, options(List.of(), ZoneId.of("Asia/Tokyo"), Optional.empty())))
        .hasMessageContaining("Asia/Tokyo does not explain");

    Reading reading = read(text, options(List.of(), berlin, Optional.empty()));

    assertThat(reading.trace().grid()).isEqualTo(new TimeGrid(start.getEpochSecond(), 1800, 12));
    assertThat(reading.trace().requestsPerSecond())
        .containsExactly(20, 19, 18, 17, 16, 15, 14, 13, 12, 11, 10, 9);
    assertThat(reading.warnings())
        .anyMatch(warning -> warning.contains("local times in Europe/Berlin"));
  }

  @Test
  void aZoneMovesNoTrueUtcAndIsNotIgnoredInSilence() {
    Reading reading =
        read(
            "time,value~" + rows(9, i -> Instant.ofEpochSecond(START + 60L * i) + "," + (9 - i)),
            options(List.of(), ZoneId.of("Europe/Berlin"), Optional.empty()));

    assertThat(reading.trace().grid().startEpochSecond()).isEqualTo(START);
    assertThat(reading.warnings()).anyMatch(warning -> warning.contains("--zone is not used"));
  }
}
