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

  /** That of the HPA which scales during the history. */
  static final double EARLIER_TARGET = 0.5;

  static final List<Double> HPA_TARGETS = List.of(0.7, EARLIER_TARGET);

  static Baselines of(World world, Played atMax) {
    TrueNeed need = TrueNeed.of(world);
    Played earlier = underAnHpa(world, EARLIER_TARGET);
    Judge.References references =
        new Judge.References(() -> need, () -> Judge.settledReplicas(world, earlier, atMax));
    return new Baselines(
        isHopeless(world),
        need.utilization(),
        HPA_TARGETS.stream()
            .map(target -> target == EARLIER_TARGET ? earlier : underAnHpa(world, target))
            .map(run -> new Judge(world, run, atMax, references))
            // An HPA reports no share of good requests.
            .map(
                judge -> Score.of(judge, EnumSet.complementOf(EnumSet.of(Property.NO_HIDDEN_HARM))))
            .toList());
  }

  static Played underAnHpa(World world, double target) {
    return Played.under(AssistedHpa.alone(target), world.scenario(), world.seconds());
  }

  Judge.References references(World world) {
    return new Judge.References(
        () -> new TrueNeed(world, neededUtilization),
        () -> hpas.get(HPA_TARGETS.indexOf(EARLIER_TARGET)).settled().replicas());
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
        .anyMatch(harm ->
            harm.stream()
                .filter(each -> each.second() >= harm.get(0).second() + Judge.HOUR_SECONDS)
                .anyMatch(each -> world.isSettled(each.second(), Judge.HOUR_SECONDS)));
  }
}
