package io.productify.optimizer.simulation;

import io.productify.optimizer.simulation.service.ModelProfile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/**
 * KEDA on the running and waiting requests of model servers, whose threshold and minimum are tuned
 * in hindsight.
 *
 * @param openRequests the threshold for one replica
 */
public record TunedKeda(Timeline played, double openRequests, int minimum) {

  private static final double PROMISED_PERCENT = 99;
  private static final List<Integer> MINIMUMS = List.of(1, 4, 7, 10);
  private static final int BISECTIONS = 6;

  /**
   * Bisects for the highest threshold that keeps the promise, at each of some minimums. Returns the
   * cheapest of those, or else the one that comes closest.
   */
  public static TunedKeda of(Supplier<Scenario> scenario, String length) {
    return MINIMUMS.parallelStream()
        .flatMap(minimum -> tried(scenario, length, minimum).stream())
        .min(
            Comparator.comparingDouble(
                    (TunedKeda keda) -> -Math.min(PROMISED_PERCENT, keda.played.good()))
                .thenComparingDouble(keda -> keda.played.replicaHours()))
        .orElseThrow();
  }

  private static List<TunedKeda> tried(Supplier<Scenario> scenario, String length, int minimum) {
    List<TunedKeda> tried = new ArrayList<>();
    double share = 0.5;
    for (int i = 0; i < BISECTIONS; i++) {
      Scenario next = scenario.get().history("1h");
      Timeline played = next.limits(minimum, next.limits().max()).underAnHpa(share, length);
      tried.add(new TunedKeda(played, share * ModelProfile.USUAL_SLOTS, minimum));
      share += Math.scalb(played.good() < PROMISED_PERCENT ? -1.0 : 1.0, -2 - i);
    }
    return tried;
  }
}
