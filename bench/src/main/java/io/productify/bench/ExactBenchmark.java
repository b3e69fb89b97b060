package io.productify.bench;

import io.productify.optimizer.plan.demand.ReplicaProfile;
import io.productify.optimizer.plan.engine.CountEnvelope;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.PlanProblem.PlanTerms;
import io.productify.optimizer.plan.engine.PlanProblem.Workload;
import io.productify.optimizer.plan.engine.Prices;
import io.productify.optimizer.plan.engine.Ramp;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * A plan without a solver: one stream with counts 1 to 100 and 24 equally likely demands a step,
 * and two streams; default prices.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class ExactBenchmark {

  private static final int DEMANDS = 24;

  private final ExactEngine engine = new ExactEngine();

  /** One stream, without a budget and with one that binds. */
  @State(Scope.Benchmark)
  public static class OneStream {

    @Param({"41", "241"})
    int steps = 1;

    private PlanProblem free = problem(1);
    private PlanProblem budgeted = free;

    /** Makes the problem, and one whose budget is half way down to the least. */
    @Setup
    public void make() {
      free = problem(steps);
      long cheapest = Arrays.stream(new ExactEngine().plan(free).counts()).asLongStream().sum();
      long least = CountEnvelope.of(free).smallestSpend(free);
      budgeted = free.withBudget((cheapest + least) / 2);
    }
  }

  /** Without a budget. */
  @Benchmark
  public Plan plan(OneStream of) {
    return engine.plan(of.free);
  }

  /** With a budget that binds. */
  @Benchmark
  public Plan planWithinBudget(OneStream of) {
    return engine.plan(of.budgeted);
  }

  private static PlanProblem problem(int steps) {
    Random random = new Random(1);
    double[] demand = new double[steps];
    double[][] coverage = new double[steps][DEMANDS];
    for (int t = 0; t < steps; t++) {
      demand[t] = 25 + 20 * Math.sin(2 * Math.PI * t / 60);
      for (int k = 0; k < DEMANDS; k++) {
        coverage[t][k] = demand[t] * (0.7 + 0.6 * random.nextDouble());
      }
    }
    Prices prices =
        new Prices(new Prices.Shortfall(20, 200, 0.1), new Prices.Changes(0.5, 0.1), 20, 1);
    return new PlanProblem(
        new Fleet(50, 0, new Limits(1, 100), new Ramp(5, 2)),
        new Workload(demand, coverage, Optional.empty()),
        new ReplicaProfile(0.5, 1.125),
        new PlanTerms(prices, 1, OptionalLong.empty(), Duration.ofSeconds(1)));
  }
}
