package io.productify.optimizer.plan.safety;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.outcomes.ServingReplicas;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.learn.trial.Allowance;
import io.productify.optimizer.learn.trial.ScaleUpTest;
import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.learn.trial.Trouble;
import io.productify.optimizer.learn.trial.Trouble.Course;
import io.productify.optimizer.load.Slowness;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The two rules that check a plan against what is measured now, whatever the load, the forecast and
 * the learner say. Immutable.
 *
 * <pre>
 * 1. No scale-down takes the rate, the CPU or the busy workers of a replica beyond what is allowed.
 * 2. Warm replicas above a ceiling get a {@link ScaleUpTest}: as many more as under an HPA, and
 *    twice as many if they are saturated, or if fewer have not helped.
 * </pre>
 *
 * <p>A use is the mean of the replicas that report one, and it is multiplied by the count of the
 * caller. So a replica that reports nothing, or only zeros, counts as the mean of the others.
 *
 * @param counts those that the caller has lately run; not saved
 * @param saturated whether the test is one against saturated replicas
 * @param calm the count before the present trouble, to which useless replicas return; not saved
 */
public record UtilizationGuard(
    ServingReplicas counts, ScaleUpTest test, boolean saturated, int calm) {

  public static final UtilizationGuard NONE =
      new UtilizationGuard(ServingReplicas.UNKNOWN, ScaleUpTest.NONE, true, 0);

  /** The default tolerance of an HPA. */
  private static final double TOLERANCE = 1.1;

  /** A replica that has run for this time serves, even if no series shows it. */
  private static final int SILENT_SECONDS = 240;

  /**
   * One resource of a warm replica, in cores or slots.
   *
   * @param replicas those whose work it surely shows; 0 if it is not measured
   * @param now the mean of the last minute at most
   * @param lasting the lowest use in that time
   * @param ceiling the use that no plan should exceed; infinite if none is known
   * @param limit the use at which it is full; infinite if none is known
   * @param share the used share of a limit behind which requests may wait unseen; else 0
   */
  public record Use(
      String name,
      int replicas,
      double now,
      double lasting,
      double ceiling,
      double limit,
      double share) {

    /** Returns a use of which only the share of its limit is known. */
    public static Use ofAShare(String name, int replicas, double share) {
      return new Use(
          name, replicas, 0, 0, Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY, share);
    }

    public boolean isSaturated() {
      return share >= Resource.FULL;
    }

    /** Returns it as a multiple of the use from which the second rule acts. */
    private double pressure() {
      return Math.max(
          share / Resource.FULL, lasting / Math.min(TOLERANCE * ceiling, Resource.FULL * limit));
    }

    /** Names its limit in a sentence. */
    public String limitName() {
      return name.equals(Resource.CPU) ? "CPU limit" : "limit of " + name;
    }
  }

  /** The state of the scale-up test against degraded requests. */
  public enum OtherTest {
    NONE,
    OPEN,
    /** More replicas have lately not helped. */
    INEFFECTIVE
  }

  /**
   * The measurements of one plan.
   *
   * @param work what more replicas should raise: the cores in use, or the good responses per second
   */
  public record Reading(long epochSecond, List<Use> uses, double work, OtherTest other) {

    public Use fullest() {
      return uses.stream()
          .max(Comparator.comparing(Use::isSaturated).thenComparingDouble(Use::pressure))
          .orElse(Use.ofAShare(Resource.CPU, 0, 0));
    }

    public Trial.Reading ofTheTest() {
      return new Trial.Reading(epochSecond, fullest().replicas, work, fullest().pressure());
    }
  }

  /**
   * A load, and what a replica may be given. An allowed value is infinite if it is not known.
   *
   * @param use by the name of a resource
   */
  public record Allowed(double load, double loadEach, ToDoubleFunction<String> use) {}

  /** Returns the replicas that have run for minutes; 0 until the counts of that time are known. */
  public int settledReplicas(int running, long epochSecond) {
    long since = epochSecond - SILENT_SECONDS;
    return counts.areKnownSince(since) ? Math.min(running, counts.since(since).fewest()) : 0;
  }

  /**
   * Takes the newest measurements.
   *
   * @param patienceSeconds the time in which new replicas must help
   */
  public UtilizationGuard after(Reading reading, Allowance allowed, int patienceSeconds) {
    ServingReplicas seen = counts.with(allowed.running(), reading.epochSecond, SILENT_SECONDS);
    Use use = reading.fullest();
    // A saturation does not wait for a test against a mere ceiling, or for its backoff.
    ScaleUpTest known = use.isSaturated() && !saturated ? ScaleUpTest.NONE : test;
    ScaleUpTest judged = judged(known, reading, allowed, patienceSeconds);
    if (judged.trial().result() == Trial.Result.INCONCLUSIVE) {
      ScaleUpTest larger = judged.begun(reading.ofTheTest(), ScaleUpTest.GROWTH * calm, allowed);
      return new UtilizationGuard(seen, larger, false, calm);
    }
    boolean alone = reading.other == OtherTest.NONE;
    ScaleUpTest next = judged;
    // Until the rates show all running replicas, these may be enough.
    if (use.replicas >= allowed.running() && use.isSaturated()) {
      next = judged.doubled(reading.ofTheTest(), allowed);
    } else if (use.replicas >= allowed.running() && use.pressure() > 1 && alone) {
      next =
          judged.begun(
              reading.ofTheTest(), replicas(use.replicas * use.lasting, use.ceiling), allowed);
    }
    boolean begins = !next.equals(judged);
    boolean quiet = begins || (use.pressure() <= 1 && !next.isOpen());
    return new UtilizationGuard(
        seen,
        next,
        use.isSaturated() || (saturated && !begins),
        (alone && quiet) || calm == 0 ? allowed.running() : calm);
  }

  private ScaleUpTest judged(
      ScaleUpTest known, Reading reading, Allowance allowed, int patienceSeconds) {
    Trial.Reading now = reading.ofTheTest();
    if (now.replicas() == 0) {
      return known.unlessOverdue(now.epochSecond(), patienceSeconds);
    }
    if (!known.isOpen()) {
      // A backoff ends with the trouble in which it began.
      return now.symptom() < Resource.FULL ? ScaleUpTest.NONE : known.with(Trial.NONE);
    }
    Trial trial = known.trial();
    // New replicas add to the work before they are known to serve.
    double work =
        now.replicas() <= trial.from() && allowed.running() > trial.from() ? 0 : now.throughput();
    boolean lost =
        now.symptom() >= 1 && now.replicas() >= trial.to() && trial.hasLostThroughput(now);
    return known.after(
        new Trouble(
            new Trial.Reading(now.epochSecond(), now.replicas(), work, now.symptom()),
            course(trial, now, allowed),
            lost ? Trouble.Loss.LIKELY : Trouble.Loss.NONE,
            0,
            patienceSeconds));
  }

  private Course course(Trial trial, Trial.Reading now, Allowance allowed) {
    if (Math.max(now.replicas(), allowed.running()) <= trial.from()
        && now.symptom() < Slowness.SAFE_UTILIZATION) {
      return Course.PASSED;
    }
    if (now.symptom() < 1) {
      return Course.FADING;
    }
    boolean few = Math.min(allowed.most(), ScaleUpTest.GROWTH * calm) > allowed.running();
    return few && !saturated ? Course.OVERTAKEN : Course.LASTING;
  }

  /** Saturated replicas that die leave more load to the others, so their round doubles again. */
  public UtilizationGuard afterADeath(Allowance allowed) {
    int to =
        Math.min(allowed.most(), ScaleUpTest.GROWTH * ScaleUpTest.GROWTH * test.trial().from());
    return againstSaturation().isOpen()
        ? new UtilizationGuard(counts, test.with(test.trial().raisedTo(to)), true, calm)
        : this;
  }

  /** Returns the test, unless it is one against a mere ceiling. */
  public ScaleUpTest againstSaturation() {
    return saturated ? test : ScaleUpTest.NONE;
  }

  /** Tells whether the replicas are saturated, and more of them may help. */
  public boolean hidesLoad(Reading reading) {
    return reading.fullest().isSaturated() && !test.isPaused(reading.epochSecond);
  }

  /**
   * Returns the floor of the first rule, after {@link #after}.
   *
   * @param standing the replicas that stay unless the plan removes some
   */
  public Floor againstRemovals(Reading reading, Allowed allowed, int standing) {
    boolean useless = reading.other == OtherTest.INEFFECTIVE || test.isPaused(reading.epochSecond);
    int lately = counts.since(reading.epochSecond - Trial.SETTLING_SECONDS).most();
    Floor highest = kept("load", replicas(allowed.load, allowed.loadEach), standing);
    for (Use use : reading.uses) {
      int needed =
          replicas(lately * use.now, Math.min(allowed.use.applyAsDouble(use.name), use.ceiling));
      Floor floor = kept(use.name, useless ? Math.min(calm, needed) : needed, standing);
      highest = floor.replicas() > highest.replicas() ? floor : highest;
    }
    return highest;
  }

  /** Whether the last replica may go is left to the rules for a minimum of 0. */
  private static Floor kept(String name, int needed, int standing) {
    return new Floor(
        needed > 1 ? Math.min(standing, needed) : 0,
        Cause.ABOVE_THE_ALLOWED_LOAD,
        Cause.ABOVE_THE_ALLOWED_LOAD.text(name));
  }

  /** Returns the floor of the second rule, after {@link #after}. */
  public Floor aboveTheCeiling(Reading reading, int standing) {
    return saturated
        ? new Floor(
            Math.max(hidesLoad(reading) ? standing : 0, test.replicas()),
            Cause.TRIAL,
            "the %s hides the true load".formatted(reading.fullest().limitName()))
        : new Floor(
            test.replicas(),
            Cause.ABOVE_THE_CEILING,
            Cause.ABOVE_THE_CEILING.text(reading.fullest().name));
  }

  private static int replicas(double total, double each) {
    return (int) Math.ceil((float) (total / each));
  }

  /** Saves the test, or returns the saved one with the counts that this instance has seen. */
  public UtilizationGuard exchange(Checkpoint state) {
    return new UtilizationGuard(
        counts,
        test.exchange(state.part("trial"), state.part("in_vain")),
        state.flag("saturated", saturated),
        calm);
  }
}
