package io.productify.optimizer.simulation.search;

import io.productify.optimizer.simulation.AssistedHpa;
import io.productify.optimizer.simulation.search.Judge.Property;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalInt;

/**
 * The results of a world that do not depend on the optimizer.
 *
 * @param hopeless whether no count can rescue its clients
 * @param neededUtilization that of the {@link TrueNeed}
 * @param hpas the scores of HPAs at the {@link #HPA_TARGETS}
 */
record Baselines(boolean hopeless, double neededUtilization, List<Score> hpas) {

  static final List<Double> HPA_TARGETS = List.of(0.7, 0.5);

  static Baselines of(World world, Played atMax) {
    TrueNeed need = TrueNeed.of(world);
    return new Baselines(
        isHopeless(world),
        need.utilization(),
        HPA_TARGETS.stream()
            .map(
                target ->
                    Played.under(AssistedHpa.alone(target), world.scenario(), world.seconds()))
            .map(run -> new Judge(world, run, atMax, () -> need))
            // An HPA reports no share of good requests.
            .map(
                judge -> Score.of(judge, EnumSet.complementOf(EnumSet.of(Property.NO_HIDDEN_HARM))))
            .toList());
  }

  /**
   * An oracle takes over after the same history, and runs the highest count throughout. No
   * autoscaler can do better, so a world is hopeless if the oracle still harms its clients for a
   * whole hour without an event.
   */
  private static boolean isHopeless(World world) {
    Played oracle =
        Played.under(any -> OptionalInt.of(world.max()), world.scenario(), world.seconds());
    return oracle.harms().stream()
        .anyMatch(
            harm ->
                harm.stream()
                    .filter(each -> each.second() >= harm.get(0).second() + Judge.HOUR_SECONDS)
                    .anyMatch(each -> world.isSettled(each.second(), Judge.HOUR_SECONDS)));
  }
}
