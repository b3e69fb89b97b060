package io.productify.optimizer.plan.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.adapters.documents.OldDocuments;
import io.productify.optimizer.adapters.sql.ReleasedStore;
import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.headroom.HeadroomEstimator;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Opens a document of version 2 that release 0.5.0 has written after its scale-down tests. */
class ReleasedDocumentTest {

  private static final String OBSERVED_RATE = "highest_rate|concurrency_limit|stretch|since";
  private static final String RETIRED =
      "capacity|limit\\..*|bottleneck\\.(confirmed|ruled_out)|probe\\.(enough|repeats|replicas)|histogram\\.steepness";

  /** The scores of headroom rules that no longer exist, and the fit of the use without load. */
  private static final String OF_REMOVED_ESTIMATES =
      "headroom\\.rule\\.(yesterday|three_days|last_week|two_weeks)_.*|resources\\.\\d+\\.fixed\\..*";

  private final String released =
      new String(ReleasedStore.bytes("65656c0d", "learned.txt"), StandardCharsets.UTF_8);

  private static String savedAgain(String document) {
    Checkpoint read = Checkpoint.read(OldDocuments.converted(document));
    HeadroomEstimator headroom = new HeadroomEstimator();
    headroom.restore(read.part("headroom"));
    Checkpoint written = new Checkpoint();
    headroom.save(written.part("headroom"));
    Learned.NONE.load(read).save(written);
    return written.text();
  }

  @Test
  void itOpensWhole() {
    String changed = "replica\\.(version|%s|%s) .*".formatted(OBSERVED_RATE, RETIRED);

    assertThat(savedAgain(released).lines())
        .containsAll(
            released
                .lines()
                .filter(line -> !line.matches(changed + "|" + OF_REMOVED_ESTIMATES))
                .toList());
  }

  /** A pod of the release has served 12.656 requests/s. */
  @Test
  void itsObservedRateIsLoweredOnce() {
    String once = savedAgain(released);

    assertThat(Checkpoint.read(once).number("replica.highest_rate", 0))
        .isCloseTo(0.8 * 12.656, within(0.001));
    assertThat(savedAgain(once)).isEqualTo(once);
  }
}
