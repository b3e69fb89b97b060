package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.resource.Work;
import io.productify.optimizer.learn.trial.Cap;

/**
 * What one replica has served well, and what has been too much for it. Every kind of load keeps
 * this in its own unit, and takes its {@link AllowedLoad} from it. Immutable.
 */
public record TrackRecord(ProvenRate proven, Failures failures) {

  public static final TrackRecord NONE = new TrackRecord(ProvenRate.NONE, Failures.NONE);

  /**
   * Returns the load that a replica may be given.
   *
   * @param request the present work of one unit of load
   */
  public AllowedLoad allowed(AllowedLoad.Given given, Work request, long epochSecond) {
    AllowedLoad allowed =
        new AllowedLoad(
            proven.load().rateAt(request),
            proven.byATest(),
            given.stated(),
            given.assumed(),
            Math.min(given.ceiling(), cap().lifted(epochSecond)));
    return failures.limit().isKnown() ? allowed.afterAFailure() : allowed;
  }

  /** Returns the highest load that was served well, whatever its work was; 0 if none is known. */
  public double served() {
    return proven.load().rate();
  }

  public Cap cap() {
    return failures.cap();
  }

  public TrackRecord with(Cap other) {
    return new TrackRecord(proven, failures.with(other));
  }

  /**
   * Begins anew with the load that a history has shown.
   *
   * @param work that of this whole load
   */
  public TrackRecord recalling(double load, Work work, long epochSecond) {
    return new TrackRecord(
        new ProvenRate(new ReplicaLoad(load, work), proven.stretch(), epochSecond, false),
        failures);
  }

  public TrackRecord exchange(Checkpoint state) {
    return new TrackRecord(proven.exchange(state), failures.exchange(state));
  }
}
