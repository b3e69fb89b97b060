package io.productify.optimizer.view.baseline;

import io.productify.optimizer.plan.engine.policy.Limits;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * A measured load, replayed with reactive rules and with a fixed count.
 *
 * @param demand load of each step in replicas: 1 is the load that one replica serves. A step with
 *     {@code NaN} does not count
 * @param stepSeconds length of a step, seconds
 * @param limits lowest and highest count of a rule
 * @param startupSteps steps from starting a replica until it serves
 * @param loss the load that is not served
 */
public record Comparison(
    double[] demand, int stepSeconds, Limits limits, int startupSteps, Loss loss) {

  /** The share of a step's load that some replicas do not serve. */
  @FunctionalInterface
  public interface Loss {
    double share(int step, double replicas);
  }

  /** Creates a comparison of replicas that serve all load up to their capacity. */
  public Comparison(double[] demand, int stepSeconds, Limits limits, int startupSteps) {
    this(
        demand,
        stepSeconds,
        limits,
        startupSteps,
        (step, replicas) -> demand[step] > replicas ? 1 - replicas / demand[step] : 0);
  }

  /**
   * The reactive rules: {@code target-value} with a short and a long cooldown, and {@code hpa},
   * each at twelve target utilizations.
   */
  public static final List<NamedSettings> RULES =
      Stream.of("target-value:cooldown=60", "target-value:cooldown=300", "hpa")
          .flatMap(rule ->
              Stream.of(
                      "0.2", "0.3", "0.4", "0.5", "0.6", "0.7", "0.75", "0.8", "0.85", "0.9",
                      "0.95", "1")
                  .map(target -> NamedSettings.parse(rule + ":target=" + target)))
          .toList();

  /**
   * The result of one way to scale.
   *
   * @param name a rule as {@code optimizer backtest --baseline} takes it, or another name
   * @param replicas replicas that served in each step
   * @param replicaHours their sum over the steps that count
   * @param served share of the load that they had the capacity for, percent
   */
  public record Result(String name, double[] replicas, double replicaHours, double served) {}

  /** The replicas that ran for some hours, beside the best reactive rule and a fixed count. */
  public record Ways(double hours, Result actual, Result reactive, Result fixed) {}

  /** Returns the result of some counts, one for each step. */
  public Result of(String name, double[] replicas) {
    double replicaSteps = 0;
    double load = 0;
    double missed = 0;
    for (int step = 0; step < demand.length; step++) {
      if (!Double.isNaN(demand[step])) {
        replicaSteps += replicas[step];
        load += demand[step];
        missed += demand[step] * loss.share(step, replicas[step]);
      }
    }
    double served = load > 0 ? 100 * (1 - missed / load) : 100;
    return new Result(name, replicas, replicaSteps * stepSeconds / 3600, served);
  }

  /** Returns the result of the lowest allowed count that serves a share of the load, percent. */
  public Result fixedCount(double serviceLevel) {
    double[] replicas = new double[demand.length];
    Arrays.fill(replicas, limits.clamp(1));
    while (replicas[0] < limits.ceiling() && of("fixed", replicas).served() < serviceLevel) {
      Arrays.fill(replicas, replicas[0] + 1);
    }
    return of("fixed", replicas);
  }

  /** Returns the result of the allowed count that is nearest to the peak of the load. */
  public Result fixedCount() {
    double[] replicas = new double[demand.length];
    Arrays.fill(replicas, limits.clamp(Autoscaler.wholeReplicas(measured().max().orElse(0))));
    return of("fixed", replicas);
  }

  private DoubleStream measured() {
    return Arrays.stream(demand).filter(load -> !Double.isNaN(load));
  }

  /**
   * Returns the best reactive rule in hindsight: the cheapest one that served a share of the load.
   * If none did, returns the one that served most.
   *
   * @param serviceLevel the share, percent
   */
  public Result bestRule(double serviceLevel) {
    return RULES.stream()
        .map(this::play)
        .min(
            Comparator.comparingDouble((Result rule) -> -Math.min(serviceLevel, rule.served()))
                .thenComparingDouble(Result::replicaHours))
        .orElseThrow();
  }

  /** Plays one of the {@link #RULES}. It begins with the replicas that the first load needs. */
  public Result play(NamedSettings rule) {
    boolean kubernetes = rule.name().equals("hpa");
    Autoscaler autoscaler = kubernetes ? new PodAutoscaler(rule) : new TargetValue(rule);
    int first = limits.clamp(Autoscaler.wholeReplicas(measured().findFirst().orElse(0)));
    SimulatedReplicas fleet = new SimulatedReplicas(first, startupSteps * stepSeconds);
    int cooldown = rule.cooldown("cooldown", 0);
    long cooldownEnds = 0;
    double[] replicas = new double[demand.length];
    Arrays.fill(replicas, first);
    for (int step = 1; step < demand.length; step++) {
      long now = (long) step * stepSeconds;
      fleet.arrive(now);
      Snapshot seen =
          new Snapshot(now, fleet.ready(), demand[step - 1], fleet.asked(), 0, step - 1);
      int current = kubernetes ? fleet.asked() : fleet.ready();
      int count = limits.clamp(autoscaler.decide(seen).orElse(current));
      if (now >= cooldownEnds && count != current && fleet.ask(count, now) != 0) {
        cooldownEnds = now + cooldown;
      }
      replicas[step] = fleet.ready();
    }
    return of(rule.text(), replicas);
  }
}
