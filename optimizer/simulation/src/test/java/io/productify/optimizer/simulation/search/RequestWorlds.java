package io.productify.optimizer.simulation.search;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.Comparator;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Draws the noisy services behind a proxy. Half of them have a measured resource, and a quarter a
 * change that lasts.
 */
final class RequestWorlds {

  /** One seed in so many has a lasting change, and is played for two days. */
  private static final int LONG_RUNS = 50;

  private RequestWorlds() {}

  static World of(long seed) {
    World world =
        NoisyWorlds.of(
            World.of(
                seed,
                (scenario, profile, workers, knowsADay) ->
                    measure(seed, scenario, profile, workers),
                false));
    World.Draw draw = new World.Draw(new SplittableRandom(~seed));
    if (seed % LONG_RUNS == 0) {
      return withALastingChange(world, draw).forTwoDays();
    }
    return draw.of(true, false, false, false) ? withALastingChange(world, draw) : world;
  }

  /** The CPU limit is the true one, or twice as high as the workers can use. */
  private static void measure(long seed, Scenario scenario, ServiceProfile profile, int workers) {
    switch (new SplittableRandom(~seed).split().nextInt(8)) {
      case 0 -> profile.cpu(new CpuProfile().perWorker(1).size(workers, workers));
      case 1 -> profile.cpu(new CpuProfile().perWorker(0.5).size(workers, workers));
      case 2 -> {
        profile.exportsPoolSize(true);
        scenario.policy(Parameter.REPLICA_MATCHERS, "job=\"shop\"");
      }
      case 3 -> scenario.policy(Parameter.CONCURRENCY_PER_REPLICA, workers);
      default -> {}
    }
  }

  private static World withALastingChange(World world, World.Draw draw) {
    Event change =
        new Event(
            draw.of(Fault.RELEASE, Fault.SMALLER_POOL),
            draw.of(0.5, 0.7),
            draw.random().nextInt(World.FIRST_EVENT_SECOND, World.LATEST_BEGIN_SECOND),
            Event.LASTING);
    return world.with(
        Stream.concat(world.events().stream(), Stream.of(change))
            .sorted(Comparator.comparingLong(Event::second))
            .toList());
  }
}
