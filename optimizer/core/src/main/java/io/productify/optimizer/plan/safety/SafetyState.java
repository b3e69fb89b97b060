package io.productify.optimizer.plan.safety;

/**
 * What the safety rules know of an application, whatever is learned of its capacity.
 *
 * @param memory not saved
 */
public record SafetyState(
    Rollback rollback, VanishedLoad vanished, Deaths deaths, MemoryByRate memory) {
  public static final SafetyState NONE =
      new SafetyState(Rollback.NONE, VanishedLoad.NONE, Deaths.NONE, MemoryByRate.NONE);

  public SafetyState with(Rollback next) {
    return new SafetyState(next, vanished, deaths, memory);
  }

  public SafetyState with(VanishedLoad next) {
    return new SafetyState(rollback, next, deaths, memory);
  }

  public SafetyState with(Deaths next, MemoryByRate read) {
    return new SafetyState(rollback, vanished, next, read);
  }

  /** Notes the lowest count of an answer. */
  public SafetyState answered(int replicas, long epochSecond) {
    return with(deaths.answered(replicas, epochSecond), memory);
  }
}
