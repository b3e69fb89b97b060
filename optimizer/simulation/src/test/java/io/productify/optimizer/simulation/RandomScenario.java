package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.FAILING_DEPENDENCY;
import static io.productify.optimizer.simulation.fault.Fault.FAILOVER;
import static io.productify.optimizer.simulation.fault.Fault.FREE_REQUESTS;
import static io.productify.optimizer.simulation.fault.Fault.FULL_CLUSTER;
import static io.productify.optimizer.simulation.fault.Fault.LATE_SCRAPES;
import static io.productify.optimizer.simulation.fault.Fault.OPTIMIZER_CRASH;
import static io.productify.optimizer.simulation.fault.Fault.PROMETHEUS_AWAY;
import static io.productify.optimizer.simulation.fault.Fault.RATE_LIMITED;
import static io.productify.optimizer.simulation.fault.Fault.REFUSED_ORDERS;
import static io.productify.optimizer.simulation.fault.Fault.RELEASE;
import static io.productify.optimizer.simulation.fault.Fault.REPLICA_CRASH;
import static io.productify.optimizer.simulation.fault.Fault.RESTART;
import static io.productify.optimizer.simulation.fault.Fault.SCAN;
import static io.productify.optimizer.simulation.fault.Fault.SLOW_DEPENDENCY;
import static io.productify.optimizer.simulation.fault.Fault.SLOW_SOLVER;
import static io.productify.optimizer.simulation.fault.Fault.STORE_AWAY;
import static io.productify.optimizer.simulation.fault.Fault.SURGE;

import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongToDoubleFunction;

/** A service, its load and its faults, all drawn from a seed. */
final class RandomScenario {

  /** They often share their cause with an outage of the store. */
  private static final Set<Fault> TAKEOVERS =
      Set.of(Fault.RESTART, Fault.OPTIMIZER_CRASH, Fault.FAILOVER);

  /** These change what clients get, and no part that the invariants are about. */
  private static final Set<Fault> ONLY_SEARCHED =
      Set.of(Fault.SMALLER_POOL, Fault.ROLLOUT, Fault.COSTLY_REQUESTS);

  final Scenario scenario;
  final Limits limits;

  /** The time from an order until its replicas are warm. */
  final int startupSeconds;

  private final SplittableRandom random;
  final double peak;
  final ServiceProfile service;

  /**
   * @param roomy whether {@code max} is far above the need
   */
  RandomScenario(long seed, boolean roomy) {
    random = new SplittableRandom(seed);
    peak = pick(20, 60, 120, 200);
    int workers = pick(1, 4, 10);
    int needed = pick(4, 8, 25);
    double work = Math.min(1, workers * 0.8 * needed / peak);
    int startup = pick(15, 60, 120);
    int warmUp = pick(0, 0, 60);
    service =
        new ServiceProfile()
            .workers(workers, work)
            .workVaries(pick(0.3, 0.6, 0.9))
            .queue(pick(10, 20, ServiceProfile.UNBOUNDED))
            .timeout(Math.max(3, 20 * work))
            .retries(pick(0, 0, 2))
            .alwaysFails(pick(0.0, 1e-4, 3e-3))
            .warmUp(warmUp)
            .dropsAtStop(pick(0, 0, 3))
            .sheds(seed % 3 == 0);
    LongToDoubleFunction shop = Scenario.shop(peak);
    int firstSecond = random.nextInt(86_400);
    startupSeconds = startup + warmUp;
    limits = new Limits(pick(1, 2, 4), roomy ? 400 : pick(needed, 2 * needed, 400));
    scenario =
        new Scenario()
            .seed(seed)
            .service(service)
            .startup(startup)
            .limits(limits.min(), limits.max())
            .load(
                random.nextBoolean()
                    ? second -> peak
                    : second -> shop.applyAsDouble(firstSecond + second))
            .history(pick("10m", "2h"))
            .proxies(pick(1, 2))
            .scrapes(pick(5, 15, 15, 30), random.nextInt(15));
  }

  /** Adds about six events an hour. Half of them come within minutes of the one before. */
  RandomScenario withFaults(int hours) {
    return withFaults(
        hours,
        Fault.ofAnyLoad().stream()
            .filter(kind -> !ONLY_SEARCHED.contains(kind))
            .toArray(Fault[]::new));
  }

  RandomScenario withFaults(int hours, Fault... kinds) {
    for (long second = 300; second < 3600L * hours; second += random.nextInt(pick(240, 2160))) {
      Fault fault = pick(kinds);
      int length = random.nextInt(pick(60, 300, 2400));
      scenario.with(new Event(fault, amount(fault), second, length));
      if (TAKEOVERS.contains(fault) && random.nextBoolean()) {
        scenario.with(new Event(Fault.STORE_AWAY, 1, second, length + random.nextLong(300)));
      }
    }
    return this;
  }

  private double amount(Fault fault) {
    return switch (fault) {
      case SURGE -> pick(0.0, 0.3, 1.8, 3.0);
      case RELEASE -> pick(0.5, 0.7, 1.4);
      case SMALLER_POOL,
          ROLLOUT,
          COSTLY_REQUESTS,
          BATCH,
          PURGE,
          LONG_ITEMS,
          HELD_ITEMS,
          HOT_PARTITION,
          LEFT_TOPIC,
          LONGER_PROMPTS ->
          throw new IllegalArgumentException(fault + " is only searched");
      case FAILING_DEPENDENCY -> pick(0.02, 0.5, 1.0);
      case SLOW_DEPENDENCY, SLOW_PROMETHEUS, SLOW_SOLVER -> pick(0.3, 0.7, 3.0);
      case SHARED_LIMIT -> peak * pick(0.3, 0.7);
      case FREE_REQUESTS, RATE_LIMITED, SCAN -> peak * pick(1, 6);
      case REPLICA_CRASH, LOST_SCRAPES -> pick(1, 2);
      case LATE_SCRAPES -> pick(8, 40, 200);
      case FULL_CLUSTER,
          REFUSED_ORDERS,
          PROMETHEUS_AWAY,
          STORE_AWAY,
          RESTART,
          OPTIMIZER_CRASH,
          FAILOVER ->
          1;
      case RESIZE -> random.nextDouble(0.5, 2);
      case CONTENTION -> random.nextInt(4, 15);
      case BUSY_LOOP -> random.nextDouble(2);
    };
  }

  /** Returns a time up to some hours, once the optimizer has seen ten minutes. */
  String someTime(int hours) {
    return random.nextInt(600, 3600 * hours) + "s";
  }

  @SafeVarargs
  private <T> T pick(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
