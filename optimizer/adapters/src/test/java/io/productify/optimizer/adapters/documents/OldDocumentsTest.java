package io.productify.optimizer.adapters.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.plan.learning.Learned;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lines are in the form in which the releases have saved them. */
class OldDocumentsTest {

  private static final String SERVICE =
      """
      replica.first 900000
      replica.until 999000
      replica.unloaded 999000 120 60000 10 50 0 0 0.1
      replica.concurrency_limit 9
      replica.highest_rate 90
      replica.capacity 99
      """;

  /** Returns what the core saves after it has loaded a converted document. */
  private static Checkpoint opened(String document) {
    Checkpoint read = Checkpoint.read(OldDocuments.converted(document));
    Checkpoint written = new Checkpoint();
    Learned.NONE.load(read).save(written);
    assertThat(read.damaged()).isEmpty();
    assertThat(OldDocuments.converted(written.text())).isEqualTo(written.text());
    return Checkpoint.read(written.text());
  }

  @ParameterizedTest(name = "{1}: {0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          outcomes.refused.limiter.at 999000;outcomes.refused.limiter.refused.mean 300 | replica.verdict.limited | 300
          outcomes.refused.limiter.at 999000 | replica.verdict.hold_seconds | 86400
          replica.outage.since 998000;replica.outage.hold_seconds 3600 | replica.verdict.hold_seconds | 3600
          outcomes.refused.waiting 999000 30 800 8 8 0.1 800 0 0 200 | replica.shortage.to | 13
          outcomes.refused.waiting 999000 30 800 8 8 0.1 800 0 0 200 | replica.shortage.refused | 6000
          replica.former_rate 180 | replica.highest_rate | 180
          replica.former_rate 180 | replica.cap.rate | 90
          replica.version 2;replica.probe.since 998000 | replica.highest_rate | 72
          replica.version 2;replica.limit.rate 100 | replica.highest_rate | 72
          replica.version 2;replica.stretch 1.4 | replica.concurrency_limit | 7.2
          replica.version 2;replica.stretch 1 | replica.highest_rate | 90
          replica.version 2;pool.seconds 0.25;pool.peaks 16 4;pool.usual.rate 10;pool.usual.workers 2.5 | replica.highest_rate | 12
          replica.version 2;pool.seconds 0.25;pool.peaks 16 4;pool.usual.rate 14;pool.usual.workers 3.5 | replica.concurrency_limit | 3.5
          replica.version 2;pool.seconds 1000;pool.peaks 16 16000 | replica.highest_rate | 12.8
          replica.version 2;pool.seconds 0.25;pool.peaks 16 4;pool.bounded 1 | replica.failed.rate | 16
          replica.version 2;pool.seconds 0.25;pool.peaks 16 4;replica.baseline.at 999000 | replica.highest_rate | 90
          cpu.ceiling_cores 1.5;cpu.saturation.full_cores 0 | cpu.highest_rate | 1.5
          cpu.ceiling_cores 0;cpu.saturation.full_cores 0.6 | cpu.cap.rate | 0.54
          """)
  void aValueOfAnEarlierReleaseIsKept(String lines, String name, double value) {
    assertThat(opened(SERVICE + lines.replace(';', '\n')).number(name, Double.NaN))
        .isCloseTo(value, within(0.001));
  }

  @Test
  void theFirstStoresKeptOnlyACapacity() {
    assertThat(
            opened("replica.first 900000\nreplica.capacity 74").number("replica.highest_rate", 0))
        .isEqualTo(74);
  }

  @Test
  void theSumOfAQueuesUnknownTimeBecomesThatOfItsLastDay() {
    Checkpoint saved =
        opened(
            "replica.first 900\nworker.consumers 2\nworker.untold.seconds 90\nworker.untold.newest 2000");

    assertThat(saved.text().lines()).contains("worker.untold.days 90 2000");
  }
}
