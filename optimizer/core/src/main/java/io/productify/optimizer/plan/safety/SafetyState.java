package io.productify.optimizer.plan.safety;

import io.productify.optimizer.learn.trial.Contention;

/**
 * What the safety rules know of an application, whatever is learned of its capacity.
 *
 * @param memory not saved
 * @param utilization not saved
 * @param established the replicas that have run, and were still ordered at the last plan; not saved
 */
public record SafetyState(
    Rollback rollback,
    VanishedLoad vanished,
    Deaths deaths,
    MemoryByRate memory,
    Contention contention,
    UtilizationGuard utilization,
    int established) {
  public static final SafetyState NONE =
      new SafetyState(
          Rollback.NONE,
          VanishedLoad.NONE,
          Deaths.NONE,
          MemoryByRate.NONE,
          Contention.NONE,
          UtilizationGuard.NONE,
          0);

  public SafetyState with(Rollback next) {
    return new SafetyState(next, vanished, deaths, memory, contention, utilization, established);
  }

  public SafetyState with(VanishedLoad next) {
    return new SafetyState(rollback, next, deaths, memory, contention, utilization, established);
  }

  public SafetyState with(Deaths next, MemoryByRate read) {
    return new SafetyState(rollback, vanished, next, read, contention, utilization, established);
  }

  public SafetyState with(Contention next, int replicas) {
    return new SafetyState(rollback, vanished, deaths, memory, next, utilization, replicas);
  }

  public SafetyState with(UtilizationGuard next) {
    return new SafetyState(rollback, vanished, deaths, memory, contention, next, established);
  }

  /** Notes the lowest count of an answer. */
  public SafetyState answered(int replicas, long epochSecond) {
    return with(deaths.answered(replicas, epochSecond), memory);
  }
}
