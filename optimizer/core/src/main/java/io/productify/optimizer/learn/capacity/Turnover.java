package io.productify.optimizer.learn.capacity;

/**
 * The replicas that have just started or stopped, and the harm that they may do.
 *
 * @param started their share of all replicas
 * @param rollingOut whether the caller replaces them all, so that any may be cold
 * @param rolloutSeconds for how long it has done so
 */
public record Turnover(double started, double stopped, boolean rollingOut, long rolloutSeconds) {

  /**
   * A longer rollout may be stuck or paused. This is the default progress deadline of Kubernetes.
   */
  private static final int PROGRESS_DEADLINE_SECONDS = 600;

  /** A stopped replica fails its requests for up to this time. */
  private static final double STOP_SECONDS = 15;

  public boolean mayBeCold() {
    return isReplacing() || started > 0;
  }

  private boolean isReplacing() {
    return rollingOut && rolloutSeconds < PROGRESS_DEADLINE_SECONDS;
  }

  /**
   * Returns a sample without the slowness of cold replicas, which more of them would not end. The
   * queue of a single one can raise the mean response time by any factor.
   */
  Sample excusingSlowness(Sample sample) {
    double cold = isReplacing() ? 1 : started;
    return sample.excusing(0, cold).withResponseSeconds(mayBeCold() ? 0 : sample.responseSeconds());
  }

  /** Returns a sample without any harm that these replicas may have done. */
  Sample excusing(Sample sample) {
    double dropped = stopped * Math.min(0.5, STOP_SECONDS / sample.seconds());
    return excusingSlowness(sample).excusing(started + dropped, dropped);
  }
}
