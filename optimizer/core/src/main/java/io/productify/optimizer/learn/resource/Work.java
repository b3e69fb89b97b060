package io.productify.optimizer.learn.resource;

import io.productify.optimizer.learn.Checkpoint;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.DoubleStream;

/**
 * The cost of one request to a replica, in each way in which it is measured. A measure is 0 if it
 * is not known. Multiplied by a rate, it is the load of a replica: its requests in progress, its
 * busy cores, its busy workers, and its rate for each core.
 *
 * @param responseSeconds the response time without waiting
 * @param cpuSeconds the time on a core
 * @param workerSeconds the time for which it holds a worker
 * @param perCore the inverse of the cores that the replica requests
 */
public record Work(
    double responseSeconds, double cpuSeconds, double workerSeconds, double perCore) {
  public static final Work UNKNOWN = new Work(0, 0, 0, 0);

  public Work withResponseSeconds(double seconds) {
    return new Work(seconds, cpuSeconds, workerSeconds, perCore);
  }

  public Work times(double factor) {
    return combined(this, (own, same) -> factor * own);
  }

  public Work max(Work other) {
    return combined(other, Math::max);
  }

  /** Takes the measures that it lacks from another. */
  public Work completedBy(Work other) {
    return combined(other, (own, its) -> own > 0 ? own : its);
  }

  /** Returns how often another fits into it by each measure that both have. */
  public DoubleStream ratios(Work other) {
    Work ratios = combined(other, (own, its) -> own > 0 && its > 0 ? own / its : 0);
    return DoubleStream.of(
            ratios.responseSeconds, ratios.cpuSeconds, ratios.workerSeconds, ratios.perCore)
        .filter(ratio -> ratio > 0);
  }

  private Work combined(Work other, DoubleBinaryOperator operator) {
    return new Work(
        operator.applyAsDouble(responseSeconds, other.responseSeconds),
        operator.applyAsDouble(cpuSeconds, other.cpuSeconds),
        operator.applyAsDouble(workerSeconds, other.workerSeconds),
        operator.applyAsDouble(perCore, other.perCore));
  }

  public Work exchange(Checkpoint state) {
    return new Work(
        state.number("concurrency_limit", responseSeconds),
        state.number("busy_cores", cpuSeconds),
        state.number("busy_workers", workerSeconds),
        state.number("per_core", perCore));
  }
}
