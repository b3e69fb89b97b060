package io.productify.optimizer.learn.cpu;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.trial.Trial;

/**
 * The cores at which a replica is full. Beside a full sidecar they are far below the limit of the
 * whole replica, and count once more replicas have helped. Immutable.
 *
 * @param tried those at the beginning of the open scale-up test; 0 unless its CPU was full
 * @param confirmed those at which more replicas have helped last; 0 if none are known
 */
public record CpuLimit(double tried, double confirmed) {

  static final CpuLimit NONE = new CpuLimit(0, 0);

  /** Replicas that would be full this factor above or below the known cores have another limit. */
  private static final double OTHER_LIMIT = 1.1;

  /** Follows the scale-up test from its round in the last plan to that in this one. */
  public CpuLimit after(CpuWindow cpu, Trial before, Trial round) {
    double cores = cpu.warmCores().orElse(0);
    double full = cpu.limitShare() > 0 ? cores / cpu.limitShare() : 0;
    boolean begins =
        round.isOpen() && round.before().epochSecond() != before.before().epochSecond();
    double known = confirmed;
    boolean judged =
        round.result() != Trial.Result.OPEN
            && round.result() != Trial.Result.PASSED
            && cpu.warmCores().isPresent();
    if (before.isOpen() && (begins || judged)) {
      known = begins || round.hasHelped() ? tried : 0;
    } else if (!before.isOpen() && confirmed > 0 && 2 * cores > confirmed) {
      known = Math.max(full / confirmed, confirmed / full) > OTHER_LIMIT ? full : confirmed;
    }
    return new CpuLimit(begins ? (cpu.isFull() ? full : 0) : tried, known);
  }

  /** Returns the cores; infinite if they are not known. */
  public double cores(CpuWindow cpu) {
    return confirmed > 0 && OTHER_LIMIT * confirmed < cpu.limit() ? confirmed : cpu.limit();
  }

  CpuLimit exchange(Checkpoint state) {
    return new CpuLimit(state.number("tried_cores", tried), state.number("full_cores", confirmed));
  }
}
