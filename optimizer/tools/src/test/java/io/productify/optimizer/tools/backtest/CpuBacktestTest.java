package io.productify.optimizer.tools.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.tools.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CpuBacktestTest {

  @TempDir private Path directory;

  private Outcome backtest(String options) throws IOException {
    Path trace =
        Files.writeString(
            directory.resolve("cores.csv"),
            IntStream.range(0, 200)
                .mapToObj(minute -> 60 * minute + ",9.5")
                .collect(Collectors.joining("\n", "timestamp_seconds,value\n", "\n")));
    return Outcome.of(List.of(("backtest --trace " + trace + " " + options).split(" ", -1)));
  }

  /** With the first ninth of headroom, an hour of 9.5 cores takes 7 replicas of 1.6. */
  @Test
  void aReplicaServesItsRequestUpToTheCeiling() throws IOException {
    assertThat(backtest("--cpu-request 2 --set max_cpu_utilization=80").out().replaceAll(" +", " "))
        .contains("one replica serves 1.6000 cores at its ceiling")
        .containsPattern("exact:service_level=99.9 (7\\.0|6\\.9) 0.000 %")
        .doesNotContain("requests/s");
  }

  @ParameterizedTest
  @CsvSource({
    "--cpu-request 0, must be above 0 cores",
    "--cpu-request 2 --capacity 1, --capacity has no effect",
    "--set max_cpu_utilization=80, needs --cpu-request"
  })
  void anOptionThatDoesNotFitIsRefused(String options, String message) throws IOException {
    assertThat(backtest(options).err()).contains(message);
  }
}
