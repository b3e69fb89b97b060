package io.productify.optimizer.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DayTableTest {

  /** Four replicas at 08:04, when 705 requests/s need seven. */
  @ParameterizedTest
  @CsvSource({
    "xterm, 70, ' 4 ####!!! ', 70",
    "xterm, 69, too few, 60",
    "dumb, 200, too few, 60",
    "xterm, 0, too few, 60"
  })
  void barsNeedColoursAndWidth(String term, int width, String shown, int longest) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    DayTable table =
        new DayTable(
            new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8), Map.of("TERM", term), width),
            new Day(ZoneOffset.UTC, true));
    double[] replicas = new double[Day.STEPS];
    Arrays.fill(replicas, 4);

    table.head();
    table.row(17, replicas);
    table.summary(replicas, 95.07);

    String text = out.toString(StandardCharsets.UTF_8).replaceAll("\u001b\\[\\d+m", "");
    assertThat(text).contains(shown);
    assertThat(text.lines()).allMatch(line -> line.length() <= longest);
  }
}
