package io.productify.optimizer.simulation.search;

import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.List;

/**
 * Finds the replicas that a world needs without its events, by playing it. They follow the load
 * ahead of time, but not its noise, at the highest utilization that keeps the promise.
 */
final class TrueNeed {

  private static final List<Double> UTILIZATIONS = List.of(0.9, 0.8, 0.7, 0.6, 0.5, 0.35);

  /** The share of the minutes that may be slow. */
  private static final double FEW_MINUTES = 0.01;

  private TrueNeed() {}

  static Played of(World eventful, long seconds) {
    World world = eventful.with(List.of());
    Played atMax = Played.on(any -> world.max(), world.scenario(), seconds);
    return UTILIZATIONS.stream()
        .map(utilization -> at(utilization, world, seconds))
        .filter(
            run -> keepsThePromise(new Harms(world, run, atMax, world.scenario().latencySeconds())))
        .findFirst()
        .orElse(atMax);
  }

  private static Played at(double utilization, World world, long seconds) {
    ServiceProfile profile = world.scenario().profile();
    int ahead = 2 * world.startupSeconds() + world.settlingSeconds();
    return Played.on(
        second -> {
          double load =
              Math.max(
                  world.load().applyAsDouble(second), world.load().applyAsDouble(second + ahead));
          return (int)
              Math.ceil(profile.noise().weighted(load) / profile.throughput() / utilization);
        },
        world.scenario(),
        seconds);
  }

  private static boolean keepsThePromise(Harms harms) {
    Played run = harms.run();
    return run.minutes().mapToDouble(harms::avoidable).sum()
            <= harms.world().allowedShare() * Played.sent(run.moments())
        && run.minutes().filter(harms::isSlow).count() <= FEW_MINUTES * run.minutes().count();
  }
}
