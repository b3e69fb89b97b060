package io.productify.optimizer.learn.cpu;

import io.productify.optimizer.learn.Checkpoint;
import java.util.Objects;

/**
 * All that is known of the CPU of an application.
 *
 * @param idleCores the use of a replica without work, where CPU is the load
 * @param ceilingCores the use that replicas have run at; 0 until a day is known
 * @param firstCount the replicas before the first plan that was followed; 0 until then
 */
public record LearnedCpu(double idleCores, double ceilingCores, int firstCount, CpuLimit limit) {

  public static final LearnedCpu NONE = new LearnedCpu(0, 0, 0, CpuLimit.NONE);

  /** Returns a number that changes whenever the state is worth saving again. */
  public int revision() {
    return Objects.hash(idleCores, ceilingCores, firstCount, limit.confirmed());
  }

  public LearnedCpu exchange(Checkpoint state) {
    return new LearnedCpu(
        state.number("idle_cores", idleCores),
        state.number("ceiling_cores", ceilingCores),
        (int) state.whole("first_count", firstCount),
        limit.exchange(state.part("saturation")));
  }
}
