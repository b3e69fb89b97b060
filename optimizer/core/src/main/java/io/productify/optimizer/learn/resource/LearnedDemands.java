package io.productify.optimizer.learn.resource;

import io.productify.optimizer.learn.Checkpoint;
import java.util.List;
import java.util.stream.Stream;

/**
 * The estimates of all resources of an application. Immutable.
 *
 * @param batching only for model servers
 */
public record LearnedDemands(List<DemandEstimate> all, Batching batching) {
  public static final LearnedDemands NONE = new LearnedDemands(List.of(), Batching.UNKNOWN);

  /**
   * A resource that cannot be measured is waited for so long. Without series it is then forgotten.
   */
  private static final int MISSING_SECONDS = 900;

  /** Demands within this factor are not worth saving again. */
  private static final double SAME_DEMAND = 1.25;

  public LearnedDemands with(Batching next) {
    return new LearnedDemands(all, next);
  }

  public DemandEstimate of(String name) {
    return withKey(name.hashCode());
  }

  private DemandEstimate withKey(int key) {
    return all.stream()
        .filter(each -> each.key() == key)
        .findAny()
        .orElseGet(() -> DemandEstimate.unknown(key));
  }

  /** Returns the estimates of the resources that were just seen, and of those that were lately. */
  public LearnedDemands after(List<DemandEstimate> seen, long epochSecond) {
    Stream<DemandEstimate> missing =
        all.stream()
            .filter(known -> seen.stream().noneMatch(each -> each.key() == known.key()))
            .filter(known -> Math.abs(epochSecond - known.seenEpochSecond()) < MISSING_SECONDS);
    return new LearnedDemands(
        Stream.concat(seen.stream().map(each -> each.seenAt(epochSecond)), missing).toList(),
        batching);
  }

  /** Tells whether a resource that was measured is missing now. */
  public boolean areInDoubt(long epochSecond) {
    return all.stream()
        .anyMatch(each -> each.demand().isPresent() && each.seenEpochSecond() != epochSecond);
  }

  /** Tells whether a resource was full so lately that the count may still be a doubled one. */
  public boolean wereFullLately(long epochSecond) {
    return Math.abs(epochSecond - fullEpochSecond()) < MISSING_SECONDS;
  }

  /** Returns when a resource was last full; 0 if none has been. */
  public long fullEpochSecond() {
    return all.stream().mapToLong(DemandEstimate::fullEpochSecond).max().orElse(0);
  }

  /** Returns a number that changes whenever the state is worth saving again. */
  public int revision() {
    return all.stream()
            .map(each -> Math.round(Math.log(each.usualPerRequest()) / Math.log(SAME_DEMAND)))
            .toList()
            .hashCode()
        + batching.revision();
  }

  public LearnedDemands exchange(Checkpoint state) {
    return new LearnedDemands(
        state
            .rows("keys", 1, all.stream().map(each -> new double[] {each.key()}))
            .map(row -> withKey((int) row[0]).exchange(state.part(Long.toString((long) row[0]))))
            .toList(),
        batching.exchange(state.part("batching")));
  }
}
