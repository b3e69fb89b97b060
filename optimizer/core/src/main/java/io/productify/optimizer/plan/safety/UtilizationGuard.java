package io.productify.optimizer.plan.safety;

import io.productify.optimizer.learn.outcomes.ServingReplicas;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.learn.trial.Allowance;
import io.productify.optimizer.learn.trial.Backoff;
import io.productify.optimizer.learn.trial.ScaleUpTest;
import io.productify.optimizer.learn.trial.Trial;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The two rules that check a plan against what is measured now, whatever the load, the forecast and
 * the learner say. Immutable.
 *
 * <pre>
 * 1. No scale-down takes the rate, the CPU or the busy workers of a replica beyond what is allowed.
 * 2. Warm replicas above a ceiling get more replicas, as under an HPA. If their use does not fall,
 *    their count is doubled once. If that does not help either, the added ones go again.
 * </pre>
 *
 * <p>A use is the mean of the replicas that report one, and it is multiplied by the count of the
 * caller. So a replica that reports nothing, or only zeros, counts as the mean of the others.
 *
 * @param counts those that the caller has lately run
 * @param test the newest scale-up of the second rule
 * @param calm the count before the present trouble, to which useless replicas return
 */
public record UtilizationGuard(ServingReplicas counts, ScaleUpTest test, int calm) {
  public static final UtilizationGuard NONE =
      new UtilizationGuard(ServingReplicas.UNKNOWN, ScaleUpTest.NONE, 0);

  /** The default tolerance of an HPA. */
  private static final double TOLERANCE = 1.1;

  /** A use shows a new count within this time. */
  private static final int LAG_SECONDS = Trial.SETTLING_SECONDS;

  /** A replica that has run for this time serves, even if no series shows it. */
  private static final int SILENT_SECONDS = 240;

  /**
   * One resource of a warm replica, in cores or slots.
   *
   * @param now the mean of the last minute at most
   * @param lasting the lowest use in that time
   * @param allowed the use at the allowed load
   * @param ceiling the use that no plan should exceed; infinite if none is known
   * @param limit the use at which it is full; infinite if none is known
   */
  public record Use(
      String name, double now, double lasting, double allowed, double ceiling, double limit) {

    boolean isAboveTheCeiling() {
      return lasting > Math.min(TOLERANCE * ceiling, Resource.FULL * limit);
    }
  }

  /** The state of the other scale-up tests. */
  public enum Tests {
    NONE,
    OPEN,
    /** More replicas have lately not helped. */
    INEFFECTIVE
  }

  /**
   * The measurements of one plan.
   *
   * @param load that of all replicas
   * @param allowedLoad that which one of them may be given; infinite if it is not known
   */
  public record Reading(double load, double allowedLoad, List<Use> uses, Tests tests) {

    /** Returns those of replicas whose resources are not measured. */
    public static Reading of(double load, double allowedLoad) {
      return new Reading(load, allowedLoad, List.of(), Tests.NONE);
    }

    private Optional<Use> fullest() {
      return uses.stream()
          .filter(Use::isAboveTheCeiling)
          .max(Comparator.comparingDouble(use -> use.lasting / use.ceiling));
    }
  }

  /**
   * The replicas of one plan.
   *
   * @param standing those that stay unless the plan removes some
   */
  public record Situation(long epochSecond, int standing, Allowance allowed, int startupSeconds) {}

  /** Returns the replicas that have run for minutes; 0 until the counts of that time are known. */
  public int settledReplicas(int running, long epochSecond) {
    long since = epochSecond - SILENT_SECONDS;
    return counts.areKnownSince(since) ? Math.min(running, counts.since(since).fewest()) : 0;
  }

  /** Takes the newest measurements. */
  public UtilizationGuard after(Reading reading, Situation now) {
    ServingReplicas seen = counts.with(now.allowed.running(), now.epochSecond, SILENT_SECONDS);
    int settled = seen.since(now.epochSecond - LAG_SECONDS).fewest();
    Optional<Use> fullest = reading.fullest();
    if (fullest.isEmpty()) {
      boolean quiet = reading.tests == Tests.NONE || calm == 0;
      return new UtilizationGuard(seen, ScaleUpTest.NONE, quiet ? now.allowed.running() : calm);
    }
    int before = calm > 0 ? calm : now.allowed.running();
    if (reading.tests != Tests.NONE || test.isPaused(now.epochSecond) || settled == 0) {
      return new UtilizationGuard(seen, test.with(Trial.NONE), before);
    }
    Use use = fullest.get();
    Trial.Reading newest = new Trial.Reading(now.epochSecond, settled, reading.load, use.lasting);
    Trial judged = test.trial().after(newest, 0, LAG_SECONDS + now.startupSeconds);
    if (judged.isOpen()) {
      return new UtilizationGuard(seen, test.with(judged), before);
    }
    if (test.isOpen() && judged.result() == Trial.Result.IN_VAIN) {
      // A rising load may have hidden the effect of a few more replicas.
      int doubled = Math.min(now.allowed.most(), 2 * before);
      return new UtilizationGuard(
          seen,
          judged.to() < doubled
              ? test.with(new Trial(newest, doubled))
              : new ScaleUpTest(
                  judged, test.backoff().repeated(now.epochSecond, Backoff.FIRST_SECONDS)),
          before);
    }
    int wanted = Math.min(now.allowed.most(), replicas(settled * use.lasting, use.ceiling));
    return new UtilizationGuard(seen, test.with(new Trial(newest, wanted)), settled);
  }

  /** Returns the floor of the first rule, after {@link #after}. */
  public Floor againstRemovals(Reading reading, Situation now) {
    boolean useless = reading.tests == Tests.INEFFECTIVE || test.isPaused(now.epochSecond);
    int lately = counts.since(now.epochSecond - LAG_SECONDS).most();
    Floor highest = kept("load", replicas(reading.load, reading.allowedLoad), now.standing);
    for (Use use : reading.uses) {
      int needed = replicas(lately * use.now, Math.min(use.allowed, use.ceiling));
      Floor floor = kept(use.name, useless ? Math.min(calm, needed) : needed, now.standing);
      highest = floor.replicas() > highest.replicas() ? floor : highest;
    }
    return highest;
  }

  /** Whether the last replica may go is left to the rules for a minimum of 0. */
  private static Floor kept(String name, int needed, int standing) {
    return Floor.ofTheAllowedLoad(needed > 1 ? Math.min(standing, needed) : 0, name);
  }

  /** Returns the floor of the second rule, after {@link #after}; empty unless it adds replicas. */
  public Optional<Floor> aboveTheCeiling(Reading reading) {
    return reading
        .fullest()
        .filter(any -> test.isOpen())
        .map(use -> Floor.ofAHighUse(test.replicas(), use.name));
  }

  private static int replicas(double total, double each) {
    return (int) Math.ceil((float) (total / each));
  }
}
