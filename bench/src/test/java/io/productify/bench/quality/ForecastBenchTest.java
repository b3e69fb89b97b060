package io.productify.bench.quality;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForecastBenchTest {

  /**
   * The errors of LightGBM are made up: beside an error of 1, the ratio is the optimizer's error.
   */
  @Test
  void printsASyntheticTraceBesideLightGbm(@TempDir Path directory) throws Exception {
    Random noise = new Random(1);
    StringBuilder trace = new StringBuilder("timestamp_seconds,value\n");
    for (int time = 0; time < 54 * 3600; time += 300) {
      trace.append(time + "," + ((time % 86_400 < 60_000 ? 100 : 500) + noise.nextInt(20)) + "\n");
    }
    Files.writeString(directory.resolve("shop_300s.csv"), trace);
    Path errors =
        Files.writeString(directory.resolve("errors.csv"), "trace,mase_4,mase_20\nshop,1,2\n");
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream before = System.out;
    System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      ForecastBench.main(new String[] {directory.toString(), "--lightgbm=" + errors});
    } finally {
      System.setOut(before);
    }
    assertThat(printed.toString(StandardCharsets.UTF_8))
        .containsPattern("boosted trees +\\| +\\d")
        .containsPattern("shop +\\| +([\\d.]+) \\| +1.000 \\| +\\1 \\|");
  }
}
