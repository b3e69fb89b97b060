package io.productify.optimizer.simulation;

import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ReplicaKind;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongToDoubleFunction;

/**
 * A service that is drawn from a seed, with two weeks of history. Half of them run a fixed count,
 * at which the usual peak takes 35 to 110 % of the throughput; the others an HPA with a target of
 * 40 to 80 %.
 *
 * @param cores those that all replicas use, by the second of the scenario
 * @param gibibytes those that a replica uses
 */
public record InventedService(
    Scenario scenario, Workload.Spec spec, LongToDoubleFunction cores, double gibibytes) {

  public static final int HISTORY_DAYS = 14;

  private static final int DAY_SECONDS = 86_400;
  private static final int MAX_REPLICAS = 200;

  public static InventedService of(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    ReplicaKind kind =
        List.of(ReplicaKind.POOL, ReplicaKind.SHEDDING, ReplicaKind.SINGLE).get(random.nextInt(3));
    ServiceProfile profile = new ServiceProfile().workers(1, 1 / random.nextDouble(20, 200));
    double peakReplicas = 3 * StrictMath.pow(10, random.nextDouble());
    boolean fixed = random.nextBoolean();
    int min = fixed ? 2 : random.nextInt(2, 5);
    int startupSeconds = 60 * random.nextInt(1, 4);
    LongToDoubleFunction load = load(peakReplicas * profile.throughput(), random);
    Scenario scenario =
        new Scenario()
            .coarse(kind)
            .onKubernetes()
            .service(profile)
            .history(HISTORY_DAYS + "d")
            .limits(min, MAX_REPLICAS)
            .startup(startupSeconds)
            .load(load);
    if (random.nextInt(4) == 0) {
      scenario.with(
          new Event(
              Fault.FAILING_DEPENDENCY,
              0.5,
              -random.nextLong(3600, HISTORY_DAYS * DAY_SECONDS),
              1200));
    }
    double cores = 0.25 * (1 << random.nextInt(4));
    if (fixed) {
      scenario.earlierCount((int) Math.ceil(peakReplicas / random.nextDouble(0.35, 1.1)));
    } else {
      scenario.earlierUtilization(random.nextDouble(0.4, 0.8));
    }
    double coresOfARequest = cores * random.nextDouble(0.3, 1) / profile.throughput();
    return new InventedService(
        scenario,
        new Workload.Spec(
            fixed ? Double.NaN : min, Double.NaN, cores, cores, 2 * cores, startupSeconds),
        second -> coresOfARequest * load.applyAsDouble(second),
        2 * cores * random.nextDouble(0.3, 0.9));
  }

  /**
   * A shop or a daily wave, with quieter weekends, a level that wanders over days, and the noise of
   * each minute.
   */
  private static LongToDoubleFunction load(double peak, SplittableRandom random) {
    double depth = random.nextDouble(0.3, 0.9);
    LongToDoubleFunction day =
        random.nextInt(3) == 0
            ? Scenario.shop(1)
            : second -> 1 - depth * (1 + wave(second + 3 * 3600, 1)) / 2;
    double weekend = random.nextDouble(0.5, 1);
    double wanderingDays = random.nextDouble(3, 30);
    double noise = random.nextDouble(0.01, 0.05);
    long seed = random.nextLong();
    return second -> {
      double weekday = (double) Math.floorMod(second, 7L * DAY_SECONDS) / DAY_SECONDS;
      double resting = Math.max(0, Math.min(1, 4 * (1 - Math.abs(weekday - 6))));
      return peak
          * day.applyAsDouble(second)
          * (1 - (1 - weekend) * resting)
          * (1 + 0.05 * wave(second, wanderingDays))
          * (1 + noise * new SplittableRandom(seed + second).nextGaussian());
    };
  }

  private static double wave(long second, double days) {
    return StrictMath.sin(2 * Math.PI * (double) second / (days * DAY_SECONDS));
  }
}
