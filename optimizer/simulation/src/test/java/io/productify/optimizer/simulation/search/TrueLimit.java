package io.productify.optimizer.simulation.search;

import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.service.NoiseProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import io.productify.optimizer.simulation.service.Variation;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;

/**
 * The highest load at which a replica keeps the promise, as a load test finds it. The test has the
 * queue, the balancing, the routes and the varying work of its world, a steady rate, and no event.
 *
 * @param utilization the share of a full replica, at most 0.9
 * @param requestsPerSecond those of one replica, with all routes
 */
record TrueLimit(double utilization, double requestsPerSecond) {

  /** Utilizations are tried in twentieths. */
  private static final double STEP = 0.05;

  private static final int MOST_STEPS = 18;
  private static final double USUAL_UTILIZATION = 0.7;

  /** A later replica may be slower or get more than those of the test, and must stay below this. */
  private static final double NEARLY_FULL = 0.95;

  /**
   * Tests the counts of the lowest and the highest load: few replicas get their requests in bursts,
   * and many have a slowest one. It changes the profile, so no other run may use this world.
   */
  static TrueLimit of(World world) {
    Scenario scenario = world.scenario();
    ServiceProfile profile = scenario.profile();
    DoubleSummaryStatistics load =
        LongStream.range(0, world.seconds() / 60)
            .mapToDouble(
                minute -> profile.noise().weighted(world.load().applyAsDouble(60 * minute)))
            .summaryStatistics();
    List<TrueLimit> limits =
        DoubleStream.of(load.getMin(), load.getMax())
            .mapToInt(rate -> (int) Math.ceil(rate / profile.throughput() / USUAL_UTILIZATION))
            .map(scenario.limits()::clamp)
            .distinct()
            .mapToObj(replicas -> on(replicas, world))
            .toList();
    return new TrueLimit(
        limits.stream().mapToDouble(TrueLimit::utilization).min().orElseThrow(),
        limits.stream().mapToDouble(TrueLimit::requestsPerSecond).min().orElseThrow());
  }

  /** Bisects the utilizations. A service that fails at each of them gets the lowest. */
  private static TrueLimit on(int replicas, World world) {
    // Nearly idle replicas show what no count prevents.
    Played unloaded = played(world, 8 * replicas, replicas * USUAL_UTILIZATION);
    int holds = 1;
    ServiceProfile profile = world.scenario().profile();
    int fails = Math.min(MOST_STEPS, (int) (NEARLY_FULL / profile.mostUneven() / STEP)) + 1;
    while (fails - holds > 1) {
      int tried = (holds + fails) / 2;
      Played run = played(world, replicas, replicas * tried * STEP);
      if (TrueNeed.keepsThePromise(
          new Harms(world.with(List.of()), run, unloaded, world.scenario().latencySeconds()))) {
        holds = tried;
      } else {
        fails = tried;
      }
    }
    double load = load(profile, replicas * holds * STEP);
    return new TrueLimit(holds * STEP, profile.noise().requests(load) / replicas);
  }

  private static Played played(World world, int replicas, double busyReplicas) {
    Scenario scenario = world.service().get().limits(replicas, replicas);
    double load = load(scenario.profile(), busyReplicas);
    scenario.load(second -> load);
    scenario.profile().noise().with(NoiseProfile.Of.LOAD, Variation.NONE);
    return Played.on(second -> replicas, scenario, Math.min(86_400, world.seconds()));
  }

  /** Returns the load that, with its routes, keeps some replicas busy. */
  private static double load(ServiceProfile profile, double busyReplicas) {
    double routes = profile.noise().weighted(0);
    return Math.max(0, busyReplicas * profile.throughput() - routes)
        / (profile.noise().weighted(1) - routes);
  }
}
