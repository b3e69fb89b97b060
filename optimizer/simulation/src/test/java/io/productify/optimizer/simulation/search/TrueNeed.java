package io.productify.optimizer.simulation.search;

import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.List;
import java.util.function.LongToIntFunction;

/**
 * The replicas that a world needs without its passing events. They follow the load and the lasting
 * changes ahead of time, but not their noise.
 *
 * @param utilization the highest that keeps the promise; 0 if only the highest count may
 */
record TrueNeed(World world, double utilization) {

  private static final List<Double> UTILIZATIONS =
      List.of(0.9, 0.8, 0.7, 0.6, 0.5, 0.4, 0.3, 0.2, 0.1);

  /** The share of the minutes that may be slow. */
  private static final double FEW_MINUTES = 0.01;

  /** Finds the utilization by playing the world. */
  static TrueNeed of(World eventful) {
    World world = eventful.with(eventful.events().stream().filter(Event::lasts).toList());
    Played atMax = Played.atMax(world, world.seconds());
    return UTILIZATIONS.stream()
        .map(utilization -> new TrueNeed(world, utilization))
        .filter(need ->
            keepsThePromise(
                new Harms(
                    world,
                    Played.on(need.counts(), world.scenario(), world.seconds()),
                    atMax,
                    world.scenario().latencySeconds())))
        .findFirst()
        .orElse(new TrueNeed(world, 0));
  }

  /** Returns the count by the second of the run. */
  LongToIntFunction counts() {
    Scenario scenario = world.scenario();
    int ahead = 2 * world.startupSeconds() + world.settlingSeconds();
    return second -> {
      double load =
          Math.max(world.load().applyAsDouble(second), world.load().applyAsDouble(second + ahead));
      double full =
          scenario.profile().noise().weighted(load)
              / throughput(scenario.profile(), second + ahead);
      return utilization > 0
          ? scenario.limits().clamp((int) Math.ceil(full / utilization))
          : world.max();
    };
  }

  /** Returns the requests per second of a saturated replica, after the lasting changes so far. */
  private double throughput(ServiceProfile profile, long second) {
    double workers = profile.throughput() * profile.workSeconds();
    return world.events().stream()
        .filter(event -> event.lasts() && event.second() <= second)
        .mapToDouble(event ->
            event.fault() == Fault.SMALLER_POOL
                ? Math.max(1, Math.round(event.amount() * Math.rint(workers))) / workers
                : event.amount())
        .reduce(profile.throughput(), (rate, share) -> rate * share);
  }

  static boolean keepsThePromise(Harms harms) {
    Played run = harms.run();
    return run.minutes().mapToDouble(harms::avoidable).sum()
            <= harms.world().allowedShare() * Played.sent(run.moments())
        && run.minutes().filter(harms::isSlow).count() <= FEW_MINUTES * run.minutes().count();
  }
}
