package io.productify.optimizer.simulation.search;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Draws the noisy services behind a proxy. Half of them have a measured resource, half state a
 * limit, and a quarter have a change that lasts.
 */
final class RequestWorlds {

  /** One seed in so many has a lasting change, and is played for two days. */
  private static final int LONG_RUNS = 50;

  /**
   * Plans fill the workers up to about this share, so their number is a limit only from here on.
   */
  private static final double FULL_WORKERS = 0.8;

  private static final BaselineCache LIMITS =
      BaselineCache.in(Path.of("target/search/requests/limits"));

  private enum Resource {
    TRUE_CPU_LIMIT,
    /** It is twice as high as the workers can use. */
    HIGH_CPU_LIMIT,
    EXPORTED_POOL,
    STATED_POOL,
    NONE;

    static Resource of(long seed) {
      return switch (new SplittableRandom(~seed).split().nextInt(8)) {
        case 0 -> TRUE_CPU_LIMIT;
        case 1 -> HIGH_CPU_LIMIT;
        case 2 -> EXPORTED_POOL;
        case 3 -> STATED_POOL;
        default -> NONE;
      };
    }
  }

  private RequestWorlds() {}

  static World of(long seed) {
    World world = withoutALimit(seed);
    OptionalDouble multiple = statedMultiple(seed);
    return multiple.isEmpty()
        ? world
        : world.changed(scenario ->
            state(
                scenario,
                Resource.of(seed),
                LIMITS.limit(seed, () -> TrueLimit.of(withoutALimit(seed))),
                multiple.getAsDouble()));
  }

  static boolean statesTooMuch(long seed) {
    return statedMultiple(seed).orElse(1) > 1;
  }

  /**
   * Returns the stated limit as a multiple of the true one; empty if none is stated. A stated pool
   * is an eighth of the seeds, and three in seven of the others make that a half.
   */
  static OptionalDouble statedMultiple(long seed) {
    SplittableRandom random = new SplittableRandom(~seed).split().split();
    if (random.nextInt(7) >= 3 && Resource.of(seed) != Resource.STATED_POOL) {
      return OptionalDouble.empty();
    }
    return OptionalDouble.of(random.nextInt(5) == 0 ? random.nextDouble(1.5, 2.5) : 1);
  }

  /** Replicas with CPU state that, those with a known pool its size, and all others a rate. */
  private static Scenario state(
      Scenario scenario, Resource resource, TrueLimit limit, double multiple) {
    ServiceProfile profile = scenario.profile();
    if (profile.cpu().isPresent()) {
      return scenario.policy(
          Parameter.MAX_CPU_UTILIZATION,
          100 * multiple * limit.utilization() * coresPerWorker(resource));
    }
    if (resource != Resource.NONE) {
      double workers = profile.throughput() * profile.workSeconds();
      scenario.policy(
          Parameter.CONCURRENCY_PER_REPLICA, (int) Math.round(multiple * Math.rint(workers)));
    }
    return resource != Resource.NONE && limit.utilization() >= FULL_WORKERS
        ? scenario
        : scenario.policy(
            Parameter.REQUESTS_PER_SECOND_PER_REPLICA, multiple * limit.requestsPerSecond());
  }

  private static double coresPerWorker(Resource resource) {
    return resource == Resource.TRUE_CPU_LIMIT ? 1 : 0.5;
  }

  private static World withoutALimit(long seed) {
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

  private static void measure(long seed, Scenario scenario, ServiceProfile profile, int workers) {
    Resource resource = Resource.of(seed);
    switch (resource) {
      case TRUE_CPU_LIMIT, HIGH_CPU_LIMIT ->
          profile.cpu(new CpuProfile().perWorker(coresPerWorker(resource)).size(workers, workers));
      case EXPORTED_POOL -> {
        profile.exportsPoolSize(true);
        scenario.policy(Parameter.REPLICA_MATCHERS, "job=\"shop\"");
      }
      case STATED_POOL, NONE -> {}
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
