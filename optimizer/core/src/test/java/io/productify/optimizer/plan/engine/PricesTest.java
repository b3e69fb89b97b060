package io.productify.optimizer.plan.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.plan.demand.ReplicaProfile;
import org.junit.jupiter.api.Test;

/** A replica serves 0.5 demand units: at a price of 200 it saves 100. */
class PricesTest {

  private static Prices prices(double soft, double hard, double timeDiscount) {
    return new Prices(
        new Prices.Shortfall(soft, hard, 0.1), new Prices.Changes(0.5, 0.1), 20, timeDiscount);
  }

  private static ReplicaProfile costing(double cost) {
    return new ReplicaProfile(0.5, cost);
  }

  @Test
  void pricesRiseOnlyIfAReplicaCostsMoreThanItSaves() {
    Prices usual = prices(20, 200, 1);
    assertThat(usual.worthServing(costing(99.9))).isSameAs(usual);
    Prices raised = usual.worthServing(costing(100));
    assertThat(0.5 * raised.shortfall().hard()).isEqualTo(100 * 100.0, within(1e-6));
    assertThat(raised.shortfall().hard() / raised.shortfall().soft()).isEqualTo(10, within(1e-9));
    assertThat(raised.carry() / raised.shortfall().soft()).isEqualTo(1, within(1e-9));
    assertThat(raised.changes()).isEqualTo(usual.changes());
  }

  /** With a discount of 0.5, shortfall in the fourth step would have a weight of 1 / 8. */
  @Test
  void raisedPricesHaveNoTimeDiscount() {
    Prices halving = prices(20, 200, 0.5);
    assertThat(halving.worthServing(costing(100)).timeDiscount()).isEqualTo(1);
    assertThat(halving.worthServing(costing(99.9)).timeDiscount()).isEqualTo(0.5);
  }

  @Test
  void pricesStayFiniteWithATinyCapacity() {
    Prices softIsFree = prices(0, 200, 1);
    ReplicaProfile useless = new ReplicaProfile(Double.MIN_VALUE, 1);
    assertThat(softIsFree.worthServing(useless).shortfall().soft()).isZero();
    assertThat(softIsFree.worthServing(useless).shortfall().hard()).isFinite();
    assertThat(softIsFree.worthServingQueue(useless, 4).carry()).isFinite();
  }

  @Test
  void aPriceOfZeroStays() {
    Prices free = prices(0, 0, 1);
    assertThat(free.worthServing(costing(1))).isSameAs(free);
    Prices softIsFree = prices(0, 1, 1);
    assertThat(softIsFree.worthServing(costing(1)).shortfall().soft()).isZero();
  }

  /** 0.5 demand units that wait for 4 steps cost 0.5 * 4 * 20 = 40. */
  @Test
  void theCarryPriceRisesIfServingTheQueueCostsMore() {
    Prices usual = prices(20, 200, 1);
    assertThat(usual.worthServingQueue(costing(39.9), 4)).isSameAs(usual);
    Prices raised = usual.worthServingQueue(costing(40), 4);
    assertThat(0.5 * raised.carry() * 4).isEqualTo(100 * 40.0, within(1e-6));
    assertThat(raised.shortfall()).isEqualTo(usual.shortfall());
  }
}
