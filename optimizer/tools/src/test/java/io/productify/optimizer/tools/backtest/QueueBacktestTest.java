package io.productify.optimizer.tools.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.tools.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueueBacktestTest {
  @TempDir private Path directory;

  private Outcome backtest(String options) throws IOException {
    Path trace =
        Files.writeString(
            directory.resolve("orders.csv"),
            IntStream.range(0, 200)
                .mapToObj(minute -> 60 * minute + ",100")
                .collect(Collectors.joining("\n", "timestamp_seconds,value\n", "\n")));
    return Outcome.of(
        List.of(("backtest --capacity 10 --trace " + trace + " " + options).split(" ", -1)));
  }

  @Test
  @Tag("slow")
  void anHourOfTheWorkOfTenWorkersIsDoneInTime() throws IOException {
    assertThat(backtest("--max-wait 2m").out().replaceAll(" +", " "))
        .contains("99.0 % of the items with a waiting time of at most 120 s", "peak backlog")
        .containsPattern("optimizer none 100.000 % kept 1[01]\\.")
        .containsPattern("length and rate .* kept");
  }

  @ParameterizedTest
  @CsvSource({
    "--max-wait 0, must be 1 s to 2 h",
    "--max-wait 2m --carried, --carried has no effect",
    "--set max_wait=2m, a queue is played with --max-wait"
  })
  void anOptionThatDoesNotFitIsRefused(String options, String message) throws IOException {
    assertThat(backtest(options).err()).contains(message);
  }
}
