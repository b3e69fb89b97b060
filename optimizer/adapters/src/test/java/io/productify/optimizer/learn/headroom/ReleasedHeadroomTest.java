package io.productify.optimizer.learn.headroom;

import static io.productify.optimizer.learn.headroom.HeadroomEstimatorTest.NOW;
import static io.productify.optimizer.learn.headroom.HeadroomEstimatorTest.NO_SLOTH;
import static io.productify.optimizer.learn.headroom.HeadroomEstimatorTest.STEP;
import static io.productify.optimizer.learn.headroom.HeadroomEstimatorTest.task;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.adapters.sql.ReleasedStore;
import io.productify.optimizer.learn.Checkpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class ReleasedHeadroomTest {

  private final HeadroomEstimator book = new HeadroomEstimator();

  /**
   * Release 0.1.0 wrote this checkpoint after 14 days with 500 requests a second from 06:00 to
   * 20:00, and one minute in which 20 of 30 were served.
   */
  @Test
  void aReleasedCheckpointKeepsItsBudgetAndItsLearnedRise() throws IOException, SQLException {
    String released =
        Files.readString(Path.of("src/test/resources/checkpoints/version-1.txt")).strip();
    book.restore(Checkpoint.read(ReleasedStore.migratedHeadroom(released)).part("headroom"));
    Headroom headroom =
        book.estimate(task(NOW + 6 * 3600 - 2 * STEP, 0, second -> 30, 3), NO_SLOTH);
    assertThat(headroom.slo().served()).isCloseTo(66.667, within(1e-3));
    assertThat(headroom.slo().learning()).isFalse();
    assertThat(headroom.requestsPerSecond()[2]).isGreaterThanOrEqualTo(500);
  }
}
