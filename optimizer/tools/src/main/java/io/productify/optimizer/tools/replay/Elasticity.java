package io.productify.optimizer.tools.replay;

import io.productify.optimizer.simulation.service.PlayedTrace;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The match between replicas and load: the elasticity metrics of the SPEC Research Group, percent.
 * The best value of each is 0.
 *
 * <p>Steps without load are left out, also those whose load was not recorded. If none is left, all
 * values are {@code NaN}.
 *
 * @param underProvisioningAccuracy mean of the missing replicas, as a share of the needed ones
 * @param overProvisioningAccuracy mean of the surplus replicas, as a share of the needed ones
 * @param underProvisioningTimeshare share of the time with too few replicas
 * @param overProvisioningTimeshare share of the time with too many replicas
 * @param instability share of the time in which the replicas rose although the need did not, or the
 *     need fell and the replicas did not
 */
public record Elasticity(
    double underProvisioningAccuracy,
    double overProvisioningAccuracy,
    double underProvisioningTimeshare,
    double overProvisioningTimeshare,
    double instability) {

  /**
   * Compares the replicas with those that the load needed.
   *
   * @param replicas replicas at the end of each step that was played
   */
  static Elasticity of(PlayedTrace played, int[] replicas) {
    int[] steps =
        IntStream.range(0, replicas.length)
            .filter(i -> played.needed(played.first() + i) > 0)
            .toArray();
    int[] needed = IntStream.of(steps).map(i -> played.needed(played.first() + i)).toArray();
    int[] supplied = IntStream.of(steps).map(i -> replicas[i]).toArray();
    return new Elasticity(
        percent(steps, i -> Math.max(0.0, needed[i] - supplied[i]) / needed[i]),
        percent(steps, i -> Math.max(0.0, supplied[i] - needed[i]) / needed[i]),
        percent(steps, i -> needed[i] > supplied[i] ? 1 : 0),
        percent(steps, i -> supplied[i] > needed[i] ? 1 : 0),
        percent(steps, i -> Math.min(1, Math.max(0, change(supplied, i) - change(needed, i)))));
  }

  /** Returns the mean of an amount over all steps, as a percentage. */
  private static double percent(int[] steps, IntToDoubleFunction amount) {
    return 100 * IntStream.range(0, steps.length).mapToDouble(amount).average().orElse(Double.NaN);
  }

  /** Returns the direction of the change since the step before: 1, 0 or -1. */
  private static int change(int[] counts, int i) {
    return i == 0 ? 0 : Integer.signum(counts[i] - counts[i - 1]);
  }
}
