package io.productify.optimizer.learn.cpu;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.capacity.Backoff;
import io.productify.optimizer.learn.capacity.Trial;
import io.productify.optimizer.learn.resource.Resource;
import java.util.Optional;

/**
 * Answers replicas that are at the limit of their CPU or of another resource. The limit hides how
 * much they lack, so a {@link Trial} doubles the count, round after round. It stops when added
 * replicas add no work, as in a busy loop. Immutable.
 *
 * @param inVain the time for which the limit gets no further trial
 * @param triedCores the cores of a replica when the round began
 * @param fullCores those at which more replicas have helped last; 0 if none is known. Beside a full
 *     sidecar they are far below the limit of the whole replica
 */
public record Saturation(Trial trial, Backoff inVain, double triedCores, double fullCores) {

  public static final Saturation NONE = new Saturation(Trial.NONE, Backoff.NONE, 0, 0);

  private static final int GROWTH = 2;
  private static final int FIRST_HOLD_SECONDS = 3600;

  /** Replicas that would be full this factor above or below the known cores have another limit. */
  private static final double OTHER_LIMIT = 1.1;

  /**
   * The replicas beside their CPU.
   *
   * @param work what more replicas should raise: the cores in use, or the good answers per second
   * @param most the highest count that the limits allow
   * @param patienceSeconds time in which new replicas must help
   */
  public record Situation(double work, int running, int most, int patienceSeconds) {}

  /**
   * The newest use of a resource.
   *
   * @param replicas those whose work it surely shows; 0 if it is not measured
   * @param share of its limit
   * @param cores those of a warm replica; 0 for another resource than CPU
   */
  public record Look(String resource, long epochSecond, int replicas, double share, double cores) {

    public static Look of(CpuWindow cpu) {
      return new Look(
          Resource.CPU,
          cpu.grid().endEpochSecond(),
          cpu.warmCores().isEmpty() ? 0 : cpu.serving(),
          cpu.limitShare(),
          cpu.warmCores().orElse(0));
    }

    boolean isFull() {
      return share >= Resource.FULL;
    }

    /** Names its limit in a sentence. */
    public String limit() {
      return resource.equals(Resource.CPU) ? "CPU limit" : "limit of " + resource;
    }
  }

  /** Returns the state after the newest use. */
  public Saturation after(Look use, Situation now) {
    long at = use.epochSecond;
    if (use.replicas == 0) {
      return trial.isOpen() && trial.isOverdue(at, now.patienceSeconds) ? with(Trial.NONE) : this;
    }
    Trial.Reading reading = new Trial.Reading(at, use.replicas, now.work, use.share);
    Saturation judged = trial.isOpen() ? judged(use, reading, now) : unlearned(use);
    int to = Math.min(now.most, GROWTH * now.running);
    // Until the rates show all running replicas, these may be enough.
    boolean begins =
        use.isFull()
            && !judged.trial.isOpen()
            && !judged.inVain.holds(at)
            && use.replicas >= now.running
            && to > now.running;
    return begins
        ? new Saturation(
            new Trial(reading, to), judged.inVain, use.cores / use.share, judged.fullCores)
        : judged;
  }

  private Saturation judged(Look use, Trial.Reading reading, Situation now) {
    boolean passed =
        reading.replicas() <= trial.from()
            && now.running <= trial.from()
            && use.share < (1 + 1.0 / GROWTH) / 2;
    Trial next = passed ? Trial.NONE : trial.after(reading, 0, now.patienceSeconds);
    if (next.hasHelped()) {
      return new Saturation(next, Backoff.NONE, 0, triedCores);
    }
    return next.result() == Trial.Result.IN_VAIN && use.isFull()
        ? new Saturation(next, inVain.repeated(reading.epochSecond(), FIRST_HOLD_SECONDS), 0, 0)
        : with(next);
  }

  /** A verdict ends with the state in which it was found, and so does a known limit. */
  private Saturation unlearned(Look use) {
    double full = use.share > 0 ? use.cores / use.share : Double.POSITIVE_INFINITY;
    boolean other =
        fullCores > 0
            && 2 * use.cores > fullCores
            && Math.max(full / fullCores, fullCores / full) > OTHER_LIMIT;
    return new Saturation(
        Trial.NONE,
        use.share < Ceiling.LIMIT_SHARE ? Backoff.NONE : inVain,
        0,
        other ? (Double.isFinite(full) ? full : 0) : fullCores);
  }

  /** Full replicas that die leave the others fuller, so their round doubles once more at once. */
  public Saturation afterADeath(int most) {
    return trial.isOpen()
        ? with(trial.raisedTo(Math.min(most, GROWTH * GROWTH * trial.from())))
        : this;
  }

  private Saturation with(Trial next) {
    return new Saturation(next, inVain, triedCores, fullCores);
  }

  /** Returns the count that is tried; 0 without a trial. */
  public int replicas() {
    return trial.isOpen() ? trial.to() : 0;
  }

  /** Returns the cores at which a replica is full; infinite if that is not known. */
  public double limit(CpuWindow cpu) {
    return fullCores > 0 && OTHER_LIMIT * fullCores < cpu.limit() ? fullCores : cpu.limit();
  }

  /** Tells whether the replicas are full, and more of them may help. */
  public boolean hidesLoad(Look use) {
    return use.isFull() && !inVain.holds(use.epochSecond);
  }

  /** Says what is done about full replicas; empty if they are not. */
  public Optional<String> remark(Look use) {
    if (trial.isOpen()) {
      return Optional.of(
          "warm replicas have reached their %s: trying whether %d replicas help"
              .formatted(use.limit(), trial.to()));
    }
    return Optional.of(
            (hidesLoad(use)
                    ? "warm replicas are at their %s, which hides the true load"
                    : "a container is at its %s, and more replicas did not help")
                .formatted(use.limit()))
        .filter(any -> use.isFull());
  }

  public Saturation exchange(Checkpoint state) {
    return new Saturation(
        trial.exchange(state.part("trial")),
        inVain.exchange(state.part("in_vain")),
        state.number("tried_cores", triedCores),
        state.number("full_cores", fullCores));
  }
}
