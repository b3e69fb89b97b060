package io.productify.optimizer.tools.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.optimizer.testing.FreePorts;
import io.productify.optimizer.tools.Outcome;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command {@code report} without a store. */
class ReportTest {
  @TempDir private Path out;

  private Outcome report(String options) {
    return Outcome.of(List.of(("report --out " + out + " " + options).split(" ", -1)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --from 1d                         | --from must be 3 to 42 days
          --from 2001-01-01                 | --from must be 3 to 42 days
          --to 2999-01-01                   | --to must not be in the future
          --service-level NaN               | --service-level must be 50 to 99.999
          --min 1000000                     | --min must be 1 to 10000
          --core-price 0.03                 | give both --core-price and --memory-price
          --core-price=-1 --memory-price 0  | --core-price must be 0 to
          --queries-per-second 0            | --queries-per-second must be 0.01 to 1000
          --match shop                      | --match must be LOAD=WORKLOAD
          --match a=1 --match a=2           | repeats a
          --prometheus nowhere              | --prometheus must be http://
          --invented 3 --from 5d            | leave out --prometheus, --from and --to
          """)
  void aWrongOptionIsNamed(String options, String message) {
    Outcome outcome = report(options);
    assertThat(outcome.code()).isEqualTo(2);
    assertThat(outcome.err()).contains(message);
  }

  @ParameterizedTest
  @CsvSource({"37.6, 37", "-37.2, 38"})
  void aSentenceRoundsASavingDownAndACostUp(double saving, String text) {
    assertThat(ReportWords.unsigned(saving)).isEqualTo(text);
  }

  @Test
  void aFolderThatCannotBeWrittenIsRefusedBeforeAnyWork() throws IOException {
    out = Files.createFile(out.resolve("file"));
    assertThat(report("--invented 1").err()).contains("--out must be a folder").hasLineCount(1);
  }

  @Test
  void aDeadPrometheusIsNamedAndNothingIsWritten() {
    Outcome outcome = report("--prometheus http://127.0.0.1:" + FreePorts.next());
    assertThat(outcome.code()).isEqualTo(1);
    assertThat(outcome.err()).contains("Prometheus cannot be reached", "--prometheus");
    assertThat(out).isEmptyDirectory();
  }

  @Test
  @Tag("slow")
  void anInterruptedRunWritesWhatItHas() throws IOException, InterruptedException {
    Path log = out.resolve("log");
    Process run =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-XX:ActiveProcessorCount=1",
                "-cp",
                System.getProperty("java.class.path"),
                Outcome.class.getName(),
                "report",
                "--invented=1000",
                "--out=" + out)
            .redirectOutput(log.toFile())
            .start();
    try (BufferedReader progress = run.errorReader()) {
      assertThat(progress.lines().filter(line -> line.contains(": 1 of 1000: ")).findFirst())
          .isPresent();
      run.toHandle().destroy();
      run.waitFor();
    } finally {
      run.destroyForcibly();
    }

    for (Path written : List.of(log, out.resolve("fleet-report.html"))) {
      assertThat(written)
          .content()
          .contains("This run was interrupted after", "This fleet is invented", "invented/");
    }
    assertThat(
            new ObjectMapper().readTree(out.resolve("fleet-report.json").toFile()).get("services"))
        .hasSizeBetween(1, 999);
  }
}
