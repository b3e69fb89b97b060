package io.productify.optimizer.learn.cpu;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.learn.trial.Allowance;
import io.productify.optimizer.learn.trial.Backoff;
import io.productify.optimizer.learn.trial.ScaleUpTest;
import io.productify.optimizer.learn.trial.Trial;
import java.util.Optional;

/**
 * Scales up replicas that are at the limit of their CPU or of another resource. A {@link
 * ScaleUpTest} runs until added replicas add no work, as in a busy loop. Immutable.
 *
 * @param triedCores the cores of a replica when the round began
 * @param fullCores those at which more replicas have helped last; 0 if none is known. Beside a full
 *     sidecar they are far below the limit of the whole replica
 */
public record Saturation(ScaleUpTest test, double triedCores, double fullCores) {

  public static final Saturation NONE = new Saturation(ScaleUpTest.NONE, 0, 0);

  /** Below this share of the limit, a saturation has passed before the new replicas came. */
  private static final double PASSED_SHARE = 0.75;

  /** Replicas that would be full this factor above or below the known cores have another limit. */
  private static final double OTHER_LIMIT = 1.1;

  /**
   * The replicas beside their CPU.
   *
   * @param work what more replicas should raise: the cores in use, or the good answers per second
   * @param patienceSeconds time in which new replicas must help
   */
  public record Situation(double work, Allowance allowed, int patienceSeconds) {}

  /**
   * The newest use of a resource.
   *
   * @param replicas those whose work it surely shows; 0 if it is not measured
   * @param share of its limit
   * @param cores those of a warm replica; 0 for another resource than CPU
   */
  public record Snapshot(
      String resource, long epochSecond, int replicas, double share, double cores) {

    public static Snapshot of(CpuWindow cpu) {
      return new Snapshot(
          Resource.CPU,
          cpu.grid().endEpochSecond(),
          cpu.warmCores().isEmpty() ? 0 : cpu.serving(),
          cpu.limitShare(),
          cpu.warmCores().orElse(0));
    }

    /** Returns it with the replicas that have long run, although some of them report nothing. */
    public Snapshot withAtLeast(int settled) {
      return new Snapshot(
          resource, epochSecond, replicas > 0 ? Math.max(replicas, settled) : 0, share, cores);
    }

    /** Returns it as a reading of some work. */
    public Trial.Reading reading(double work) {
      return new Trial.Reading(epochSecond, replicas, work, share);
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
  public Saturation after(Snapshot use, Situation now) {
    if (use.replicas == 0) {
      boolean overdue =
          test.isOpen() && test.trial().isOverdue(use.epochSecond, now.patienceSeconds);
      return overdue ? with(test.with(Trial.NONE)) : this;
    }
    Saturation judged = test.isOpen() ? judged(use, now) : unlearned(use);
    // Until the rates show all running replicas, these may be enough.
    ScaleUpTest next =
        use.isFull() && use.replicas >= now.allowed.running()
            ? judged.test.begun(use.reading(now.work), now.allowed)
            : judged.test;
    return next.equals(judged.test)
        ? judged
        : new Saturation(next, use.cores / use.share, judged.fullCores);
  }

  /** Cold replicas may be full and slow, so only the end of a round shows that it made it worse. */
  private Saturation judged(Snapshot use, Situation now) {
    Trial trial = test.trial();
    boolean passed =
        Math.max(use.replicas, now.allowed.running()) <= trial.from() && use.share < PASSED_SHARE;
    // New replicas add to the work before they are known to serve.
    boolean early = use.replicas <= trial.from() && now.allowed.running() > trial.from();
    Trial.Reading reading = use.reading(early ? 0 : now.work);
    Trial next = passed ? Trial.NONE : trial.after(reading, 0, now.patienceSeconds);
    if (next.hasHelped()) {
      return new Saturation(test.with(next).resumed(), 0, triedCores);
    }
    if (next.result() != Trial.Result.IN_VAIN || !use.isFull()) {
      return with(test.with(next));
    }
    Trial ended = next.unlessWorse(reading);
    Backoff backoff =
        ended.madeItWorse()
            ? test.backoff()
            : test.backoff().repeated(use.epochSecond, Backoff.FIRST_SECONDS);
    return new Saturation(new ScaleUpTest(ended, backoff), 0, 0);
  }

  /** A backoff ends with the saturation in which it began, and a known limit with its size. */
  private Saturation unlearned(Snapshot use) {
    double full = use.share > 0 ? use.cores / use.share : Double.POSITIVE_INFINITY;
    boolean other =
        fullCores > 0
            && 2 * use.cores > fullCores
            && Math.max(full / fullCores, fullCores / full) > OTHER_LIMIT;
    return new Saturation(
        use.share < Ceiling.LIMIT_SHARE ? ScaleUpTest.NONE : test.with(Trial.NONE),
        0,
        other ? (Double.isFinite(full) ? full : 0) : fullCores);
  }

  public Saturation with(ScaleUpTest next) {
    return new Saturation(next, triedCores, fullCores);
  }

  /** Returns the cores at which a replica is full; infinite if that is not known. */
  public double limit(CpuWindow cpu) {
    return fullCores > 0 && OTHER_LIMIT * fullCores < cpu.limit() ? fullCores : cpu.limit();
  }

  /** Tells whether the replicas are full, and more of them may help. */
  public boolean hidesLoad(Snapshot use) {
    return use.isFull() && !test.isPaused(use.epochSecond);
  }

  /** Says what is done about full replicas; empty if they are not. */
  public Optional<String> remark(Snapshot use) {
    if (test.isOpen()) {
      return Optional.of(
          "warm replicas have reached their %s: trying whether %d replicas help"
              .formatted(use.limit(), test.replicas()));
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
        test.exchange(state),
        state.number("tried_cores", triedCores),
        state.number("full_cores", fullCores));
  }
}
