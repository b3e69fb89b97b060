package io.productify.optimizer.plan.reason;

import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.load.source.Orchestrator;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * The limit that a policy without one could state. The reason, the console, {@code doctor} and
 * {@code report} all print its sentence. A stated limit is trusted, so none is advised without what
 * must be true for it.
 *
 * @param key and value of the line to add
 * @param load that of one replica at this limit
 * @param condition what must be true, which no series shows
 */
public record LimitAdvice(String key, String value, double load, String condition) {

  /** The advised share of the CPU request. */
  public static final double CPU_SHARE = Resource.USUAL_TARGET;

  /** The usual room above a load, for estimates that have no planned headroom. */
  public static final double HEADROOM = 1.25;

  /** Where nothing shows a limit, a load test is asked for this multiple of the served rate. */
  private static final double TO_TEST = 1.5;

  /** A smaller share of the replicas is within the error of the estimate. */
  private static final double LEAST_SAVING = 0.05;

  /**
   * Advises a ceiling of CPU. The workers that it needs follow the square-root staffing rule.
   *
   * @param load that of a replica at {@link #CPU_SHARE}
   * @param responseSeconds 0 if it is not known, or if the load is CPU
   */
  public static LimitAdvice ofCpu(double load, double responseSeconds) {
    double inProgress = load * responseSeconds;
    long workers = (long) Math.ceil(inProgress + Math.sqrt(inProgress));
    return new LimitAdvice(
        "max_cpu_utilization",
        Long.toString(Math.round(100 * CPU_SHARE)),
        load,
        "nothing else, such as a pool of workers or connections, is full below that CPU"
            + (workers > 1 ? " (about %d requests at once)".formatted(workers) : ""));
  }

  /** States a share of the CPU request that replicas have run at, rounded down. */
  public static LimitAdvice ofCpuShare(double share, double load) {
    return new LimitAdvice(
        "max_cpu_utilization", Long.toString((long) Math.max(1, 100 * share)), load, "");
  }

  /** Advises the size of an exported pool of workers. */
  public static LimitAdvice ofPool(Resource pool) {
    long size = Math.max(1, (long) pool.limit());
    return new LimitAdvice(
        "concurrency_per_replica",
        Long.toString(size),
        pool.rateAt(pool.target()),
        "nothing else, such as the CPU or a pool of connections, is full before all %s are busy"
            .formatted(pool.name()));
  }

  /** Advises a rate above 0, rounded down to two digits. */
  public static LimitAdvice ofRate(double requestsPerSecond) {
    BigDecimal rate =
        BigDecimal.valueOf(requestsPerSecond).round(new MathContext(2, RoundingMode.DOWN));
    return new LimitAdvice(
        "requests_per_second_per_replica",
        rate.stripTrailingZeros().toPlainString(),
        rate.doubleValue(),
        "a load test confirms that one replica serves that rate well");
  }

  /** Advises a rate for a replica of which only a served rate is known. */
  public static LimitAdvice beyond(double servedRequestsPerSecond) {
    return ofRate(TO_TEST * servedRequestsPerSecond);
  }

  /** Returns the replicas that serve a load at this limit. */
  public int replicas(double wholeLoad) {
    return (int) Math.ceil(wholeLoad / load - 1e-9);
  }

  public String line(Orchestrator orchestrator) {
    return orchestrator.number(key, value);
  }

  /**
   * Returns the advice; empty if it would save next to nothing.
   *
   * @param without the replicas, or their hours, without a limit
   * @param with the same with this one
   */
  public Optional<String> sentence(Orchestrator orchestrator, double without, double with) {
    double saving = 1 - with / without;
    return saving >= LEAST_SAVING
        ? Optional.of(
            "the line %s would save about %d %% of the replicas, but add it only if %s"
                .formatted(line(orchestrator), Math.round(100 * saving), condition))
        : Optional.empty();
  }
}
