package io.productify.optimizer.tools.traces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.simulation.service.Trace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TraceFileTest {

  private static final String HEADER = "timestamp_seconds,value\n";

  @TempDir private Path directory;

  private Trace read(String text, OptionalInt step) throws IOException {
    TraceOptions options =
        new TraceOptions(
            step, List.of(), ZoneOffset.UTC, Optional.empty(), Optional.empty(), Optional.empty());
    return new TraceFile(file(text)).read(options).trace();
  }

  private Path file(String text) throws IOException {
    return Files.writeString(directory.resolve("trace.csv"), text);
  }

  @Test
  void rowsGoToTheNearestPointAndTheRestIsMissing() throws IOException {
    Trace trace = read(HEADER + "100,1\n161,2\n219,\n280,4\n399,5.5\n", OptionalInt.empty());
    assertThat(trace.grid().startEpochSecond()).isEqualTo(100);
    assertThat(trace.grid().stepSeconds()).as("median of 58, 61, 61, 119").isEqualTo(61);
    assertThat(trace.requestsPerSecond()).containsExactly(1, 2, Double.NaN, 4, Double.NaN, 5.5);
    assertThat(trace.missing()).isEqualTo(2);
  }

  @Test
  void aLongerStepIsTheMeanOfItsRows() throws IOException {
    Trace trace = read(HEADER + "0,1\n60,2\n120,4\n180,6\n240,8\n", OptionalInt.of(120));
    // Half a step is rounded up: 60 to the point at 120, 180 to that at 240.
    assertThat(trace.requestsPerSecond()).containsExactly(1, 3, 7);
  }

  @Test
  void fractionsByteOrderMarkSpacesAndCarriageReturnsAreRead() throws IOException {
    Trace trace =
        read(
            "\uFEFFtimestamp_seconds, value\r\n0.25, 1e2\r\n0.75,\r\n 2.2 ,NaN\r\n3.3,0\r\n",
            OptionalInt.of(1));
    assertThat(trace.requestsPerSecond()).containsExactly(100, Double.NaN, Double.NaN, 0);
  }

  @Test
  void theLastPointsKeepTheirTimes() throws IOException {
    Trace trace = read(HEADER + "0,1\n60,2\n120,3\n", OptionalInt.empty());
    assertThat(trace.last(2).grid().startEpochSecond()).isEqualTo(60);
    assertThat(trace.last(2).requestsPerSecond()).containsExactly(2, 3);
    assertThat(trace.last(9).requestsPerSecond()).containsExactly(1, 2, 3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "``                | the file is empty",
        "time,value;0,1    | a trace must have at least 2 rows, had 1",
        "timestamp_seconds;0;1 | has no rows with a time and a value",
        "H                 | has no rows with a time and a value",
        "H;0,;60,          | has no load: all values of \"value\" are missing",
        "H;0,1;;60,many    | line 4: the value must be a number or empty, was \"many\"",
        "H;0,1;60,#DIV/0!  | line 3: the value must be a number or empty",
        "H;0,1;60,-1       | line 3: the value must be finite and at least 0, was \"-1\"",
        "H;0,1;60,1e999    | line 3: the value must be finite and at least 0",
        "H;0,1.1 K req/s;60,1 | line 2: \"1.1 K req/s\" has a unit, and is probably rounded: export without formatting",
        "H;,2;0,1;60,1;120,1 | line 2: the time must be like 2026-01-01T00:00:00Z",
        "H;2026-02-28 00:00,1;2026-02-30 00:00,1 | line 3: the time must be like",
        "H;0,1;60,1;1e300,2 | line 4: \"1e300\" is too large for a time",
        "H;202601010000,1;202601010001,2 | the times look like dates without separators (202601010000 in line 2)",
        "H;46023.0,1;46023.000694,2 | the times look like the day numbers of a spreadsheet (46023.0 in line 2)",
        "H;0,1;60,2;60,3   | line 4 has the time of line 3, and another value",
        "H;0,1;90000,2     | rows are 90000 seconds apart, at most 86400 are a step",
        "H;0,1;1,1;2,1;1700000000,2 | line 2 and line 5 are 1700000001 points of 1 s apart",
        "H;0,1,5;60,2,3    | line 2: the row has 3 cells, and the table 2 columns",
        "H;0,1;60,2;120    | line 4: the row has 1 of 2 cells: the file may be cut off there",
        "H;0,1;60,2;120,\"3 | line 4: the row has 1 of 2 cells",
        "0,1,5;60,2,3      | has no header, and several columns of numbers",
        "{\"status\":\"error\",\"error\":\"no\"} | is an error response: \"no\"",
        "{\"data\":{\"resultType\":\"vector\"}} | is the response to an instant query",
        "{\"data\":{\"result\":[]}} | the JSON has no series",
        "{\"data\":{\"result\":[ | line 1, column 20: the JSON is invalid or cut off",
      })
  void aBadFileIsRefusedWithItsRow(String lines, String message) throws IOException {
    Path file = file(lines.replace("H", HEADER.trim()).replace(';', '\n'));
    assertThatThrownBy(() -> new TraceFile(file).read(ExportsTest.NONE))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(file + ": " + message);
  }

  /** The detector takes this text for Chinese, in which the space and two digits are one sign. */
  @Test
  void aWrongGuessOfTheEncodingNamesTheRemedy() throws IOException {
    StringBuilder text = new StringBuilder("Zeit;Gr\u00f6\u00dfe\n");
    for (int minute = 10; minute < 60; minute++) {
      text.append("2026-01-05 00:%d:00;1\u00a0200,0\n".formatted(minute));
    }
    Path file =
        Files.writeString(directory.resolve("trace.csv"), text, StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> new TraceFile(file).read(ExportsTest.NONE))
        .hasMessageEndingWith("it is not UTF-8: save it in that encoding");
  }

  @Test
  void whatIsNoTextFileIsRefused() throws IOException {
    Path missing = directory.resolve("missing.csv");
    assertThatThrownBy(() -> new TraceFile(missing).read(ExportsTest.NONE))
        .hasMessage(missing + ": there is no such file");
    assertThatThrownBy(() -> new TraceFile(directory).read(ExportsTest.NONE))
        .hasMessage(directory + ": is a directory");
    Path binary = directory.resolve("binary");
    Files.write(binary, new byte[100_000]);
    assertThatThrownBy(() -> new TraceFile(binary).read(ExportsTest.NONE))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(binary + ": ")
        .hasMessageNotContaining("\n");
    Path latin = directory.resolve("latin");
    Files.write(latin, (HEADER + "0,\u00e9\n").getBytes(StandardCharsets.ISO_8859_1));
    assertThatThrownBy(() -> new TraceFile(latin).read(ExportsTest.NONE))
        .hasMessage(latin + ": line 2: the value must be a number or empty, was \"\u00e9\"");
  }
}
