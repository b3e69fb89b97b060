package io.productify.optimizer.tools.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.simulation.service.PlayedTrace;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cheapest counts in hindsight, against every sequence of counts there is. */
class HindsightPlanTest {

  @ParameterizedTest(name = "counts {0} to {1}, seed {2}")
  @CsvSource({"0, 3, 1", "0, 3, 2", "1, 3, 3", "1, 3, 4"})
  void noSequenceOfCountsCostsLess(int min, int max, long seed) {
    Random random = new Random(seed);
    double[] load = new double[7];
    java.util.Arrays.setAll(load, i -> random.nextInt(4) == 0 ? 0 : 3.5 * random.nextDouble());
    PlayedTrace played = PlayedTraces.of(60, load, 1);
    Replay.Setup setup = LedgerTest.setup(new Limits(min, max), false);
    double found = new HindsightPlan(played, setup).row().orElseThrow().ledger().cost();
    double least = Double.POSITIVE_INFINITY;
    int choices = max - min + 1;
    for (int code = 0; code < Math.pow(choices, played.steps()); code++) {
      least = Math.min(least, cost(played, setup, digits(code, choices, played.steps())));
    }
    assertThat(found).isEqualTo(least, within(1e-9));
  }

  private static int[] digits(int code, int base, int length) {
    int[] digits = new int[length];
    int rest = code;
    for (int i = 0; i < length; i++) {
      digits[i] = rest % base;
      rest /= base;
    }
    return digits;
  }

  private static double cost(PlayedTrace played, Replay.Setup setup, int[] above) {
    Ledger ledger = new Ledger(played, setup);
    int before = setup.replicasAtStart(played);
    for (int i = 0; i < above.length; i++) {
      int count = setup.limits().min() + above[i];
      ledger.changed(count - before, 60L * i);
      ledger.served(played.first() + i, count, 1);
      before = count;
    }
    return ledger.cost();
  }
}
