package io.productify.optimizer.learn.cpu;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.capacity.TrackRecord;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.learn.trial.Cap;
import io.productify.optimizer.learn.trial.Trial;
import java.util.Objects;

/**
 * All that is known of the CPU of an application. Immutable.
 *
 * @param track in cores. Beside a full sidecar, a replica is full far below its own limit, and that
 *     sets the cap once more replicas have helped
 * @param triedCores those of a full replica at the beginning of the open scale-up test; else 0
 * @param idleCores the use of a replica without work, where CPU is the load
 * @param firstCount the replicas before the first plan that was followed; 0 until then
 */
public record LearnedCpu(TrackRecord track, double triedCores, double idleCores, int firstCount) {

  public static final LearnedCpu NONE = new LearnedCpu(TrackRecord.NONE, 0, 0, 0);

  /** Replicas that would be full this factor above or below the known cores have another limit. */
  private static final double OTHER_LIMIT = 1.1;

  /** Follows the scale-up test from its round in the last plan to that in this one. */
  public LearnedCpu after(CpuWindow cpu, Trial before, Trial round) {
    double cores = cpu.warmCores().orElse(0);
    double full = cpu.limitShare() > 0 ? cores / cpu.limitShare() : 0;
    boolean begins =
        round.isOpen() && round.before().epochSecond() != before.before().epochSecond();
    boolean judged =
        round.result() != Trial.Result.OPEN
            && round.result() != Trial.Result.PASSED
            && cpu.warmCores().isPresent();
    double known = confirmedCores();
    if (before.isOpen() && (begins || judged)) {
      known = begins || round.hasHelped() ? triedCores : 0;
    } else if (!before.isOpen() && known > 0 && 2 * cores > known) {
      known = Math.max(full / known, known / full) > OTHER_LIMIT ? full : known;
    }
    double cap = OTHER_LIMIT * known < cpu.limit() ? Resource.HIGHEST_UTILIZATION * known : 0;
    return new LearnedCpu(
        known == confirmedCores() && cap > 0 ? track : track.with(Cap.lasting(cap)),
        begins ? (cpu.isFull() ? full : 0) : triedCores,
        idleCores,
        firstCount);
  }

  private double confirmedCores() {
    return track.cap().rate() / Resource.HIGHEST_UTILIZATION;
  }

  /** Returns the cores at which a replica is full; infinite if they are not known. */
  public double fullCores(CpuWindow cpu) {
    return confirmedCores() > 0 ? Math.min(confirmedCores(), cpu.limit()) : cpu.limit();
  }

  public LearnedCpu with(TrackRecord other) {
    return new LearnedCpu(other, triedCores, idleCores, firstCount);
  }

  public LearnedCpu with(double idle, int first) {
    return new LearnedCpu(track, triedCores, idle, first);
  }

  /** Returns a number that changes whenever the state is worth saving again. */
  public int revision() {
    return Objects.hash(idleCores, track.served(), firstCount, track.cap());
  }

  public LearnedCpu exchange(Checkpoint state) {
    return new LearnedCpu(
        track.exchange(state),
        state.number("saturation.tried_cores", triedCores),
        state.number("idle_cores", idleCores),
        (int) state.whole("first_count", firstCount));
  }
}
