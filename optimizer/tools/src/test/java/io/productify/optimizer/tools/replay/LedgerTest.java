package io.productify.optimizer.tools.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Steps of a minute; a replica costs 1 a step, a missing one 20, of a tenth of the demand 10. */
class LedgerTest {

  static Replay.Setup setup(Limits limits, boolean carried) {
    Map<Parameter, Object> prices =
        Map.of(
            Parameter.SLA_SOFT,
            10.0,
            Parameter.SLA_HARD,
            20.0,
            Parameter.SOFT_FRACTION,
            0.1,
            Parameter.STARTUP_COST,
            0.5,
            Parameter.SHUTDOWN_COST,
            0.1,
            Parameter.CARRY_COST,
            3.0);
    return new Replay.Setup(
        60, 0, limits, carried, Replays.ENGINES, prices, 75, Service.IDEAL, Replay.Model.DEFAULT);
  }

  private static Ledger ledger(boolean carried, double... load) {
    double[] all = new double[load.length + 1];
    System.arraycopy(load, 0, all, 1, load.length);
    return new Ledger(PlayedTraces.of(60, all, 1), setup(Replays.LIMITS, carried));
  }

  @Test
  void pricesReplicasShortfallAndChanges() {
    Ledger ledger = ledger(false, 4, 4);
    ledger.changed(2, 0);
    ledger.served(1, 5, 1);
    ledger.changed(-3, 60);
    ledger.served(2, 2, 1);
    assertThat(ledger.costOfReplicas()).isEqualTo(7);
    // 2 of 4 are missing: 0.4 in the cheap tier at 10, 1.6 at 20.
    assertThat(ledger.costOfShortfall()).isEqualTo(36, within(1e-12));
    assertThat(ledger.costOfChanges()).isEqualTo(2 * 0.5 + 3 * 0.1, within(1e-12));
    assertThat(ledger.cost()).isEqualTo(7 + 36 + 1.3, within(1e-12));
  }

  @Test
  void countsWhatWasServedAndWhatWasNot() {
    Ledger ledger = ledger(false, 4, 3, 2);
    ledger.served(1, 3, 1);
    ledger.served(2, 3, 1);
    ledger.served(3, 3, 1);
    assertThat(ledger.replicaHours()).isEqualTo(9 / 60.0, within(1e-12));

    assertThat(ledger.unservedShare()).isEqualTo(1 / 9.0, within(1e-12));
    assertThat(ledger.lackingSeconds()).isEqualTo(60);
    assertThat(ledger.largestDeficit()).isEqualTo(1);
    assertThat(ledger.meanUtilization()).isEqualTo(8 / 9.0, within(1e-12));
    assertThat(ledger.replicas()).containsExactly(3, 3, 3);
    assertThat(ledger.deficit()).containsExactly(1, 0, 0);
  }

  @Test
  void runningNothingWhileThereIsLoadHasAPriceOfItsOwn() {
    Ledger ledger = ledger(false, 1, 0);
    ledger.served(1, 0, 1);
    ledger.served(2, 0, 1);
    assertThat(ledger.costOfShortfall()).isEqualTo(0.1 * 10 + 0.9 * 20 + 20, within(1e-12));
  }

  @Test
  void carriedWorkIsServedLaterAndPricedWhileItWaits() {
    Ledger ledger = ledger(true, 5, 1, 1);
    ledger.served(1, 3, 1);
    assertThat(ledger.waiting()).isEqualTo(2);
    ledger.served(2, 2, 1);
    assertThat(ledger.waiting()).isEqualTo(1);
    ledger.served(3, 3, 1);
    assertThat(ledger.waiting()).isZero();
    assertThat(ledger.unservedShare()).isZero();
    assertThat(ledger.costOfShortfall()).isEqualTo(3 * 2 + 3 * 1, within(1e-12));
  }

  @Test
  void aLoadThatWasNotRecordedIsNeitherServedNorMissed() {
    Ledger ledger = ledger(false, Double.NaN, 2);
    ledger.served(1, 1, 1);
    ledger.served(2, 2, 1);
    assertThat(ledger.unservedShare()).isZero();
    assertThat(ledger.costOfShortfall()).isZero();
    assertThat(ledger.costOfReplicas()).as("its replicas cost all the same").isEqualTo(3);
    assertThat(ledger.meanUtilization()).isEqualTo(1);
  }

  @Test
  void partsOfAStepCountAsMuchAsTheyLast() {
    Ledger ledger = ledger(false, 4);
    ledger.served(1, 2, 0.5);
    ledger.served(1, 4, 0.5);
    assertThat(ledger.replicaHours()).isEqualTo(3 / 60.0, within(1e-12));
    assertThat(ledger.lackingSeconds()).isEqualTo(30);
    assertThat(ledger.largestDeficit()).isEqualTo(2);
    assertThat(ledger.deficit()).containsExactly(1);
    assertThat(ledger.costOfShortfall()).isEqualTo((0.4 * 10 + 1.6 * 20) / 2, within(1e-12));
  }

  @Test
  void aChangeThatIsUndoneWithinFiveMinutesIsAReversal() {
    Ledger ledger = ledger(false, 1);
    ledger.changed(1, 0);
    ledger.changed(-1, 300);
    ledger.changed(-1, 310);
    ledger.changed(2, 611);
    ledger.changed(0, 612);
    assertThat(ledger.changes()).isEqualTo(4);
    assertThat(ledger.reversals()).as("second 300, and not 611").isEqualTo(1);
    assertThat(ledger.replicasStarted()).isEqualTo(3);
    assertThat(ledger.replicasStopped()).isEqualTo(2);
  }
}
