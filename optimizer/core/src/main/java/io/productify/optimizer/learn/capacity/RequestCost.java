package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import java.time.Duration;
import java.util.Optional;

/**
 * The CPU that a request took when the capacity was proven. While requests take more, the capacity
 * falls in proportion. The model of before is kept, and comes back with the old cost. Cheaper
 * requests prove nothing. Immutable.
 *
 * @param cpuSeconds 0 until CPU is known to follow the requests
 * @param factor the work of a request now, as a multiple of that
 * @param before the model of the old cost; empty while that holds
 */
public record RequestCost(
    double cpuSeconds, double factor, long sinceEpochSecond, Optional<LearnedReplica> before) {

  static final RequestCost NONE = new RequestCost(0, 1, 0, Optional.empty());

  /** Costs within this factor are the same. */
  private static final double SAME_COST = 1.1;

  /** A cost that has lasted so long is the usual one. */
  private static final long LASTING_SECONDS = Duration.ofDays(1).toSeconds();

  /**
   * The requests of the last minutes.
   *
   * @param cpuSeconds infinite if idle use hides it, so that only the response time bounds it
   * @param usualSeconds the CPU of a request in the last days
   */
  public record Reading(
      double cpuSeconds, double usualSeconds, double requests, double responseSeconds) {

    boolean isMeasured() {
      return Double.isFinite(cpuSeconds);
    }
  }

  /** A cost, and the model to go on with. */
  record Weighed(RequestCost cost, LearnedReplica model) {}

  /**
   * @param harmed whether requests suffer, so that those that get no work make the others look
   *     cheap
   */
  Weighed after(Optional<Reading> reading, LearnedReplica model, boolean harmed, long epochSecond) {
    boolean lasts = Math.abs(epochSecond - sinceEpochSecond) > LASTING_SECONDS;
    if (before.filter(old -> lasts || model.proven() > old.proven()).isPresent()) {
      return new Weighed(usual(factor * cpuSeconds), model);
    }
    if (reading.isEmpty() || !model.hasBegun()) {
      return new Weighed(this, model);
    }
    Reading now = reading.get();
    if (cpuSeconds == 0) {
      return new Weighed(usual(now.usualSeconds), model);
    }
    LearnedReplica old = before.map(kept -> kept.at(epochSecond)).orElse(model);
    double seen = factorOf(now, old);
    double tolerance = SAME_COST + Knee.SIGNIFICANT / Math.sqrt(now.requests);
    double added = (seen - 1) * cpuSeconds;
    long since = before.isPresent() ? sinceEpochSecond : epochSecond;
    RequestCost changed = new RequestCost(cpuSeconds, seen, since, Optional.of(old));
    if (now.isMeasured() && seen > tolerance * factor) {
      return new Weighed(changed, model.atMost(old, seen, added));
    }
    if (harmed || before.isEmpty()) {
      return new Weighed(this, model);
    }
    if (seen < SAME_COST) {
      return new Weighed(usual(cpuSeconds), old);
    }
    return SAME_COST * tolerance * seen < factor
        ? new Weighed(changed, old.atMost(old, seen, added))
        : new Weighed(this, model);
  }

  /**
   * CPU that a request uses also makes it longer. More than twice that time is the CPU of something
   * else, which would order the replicas that use more of it.
   */
  private double factorOf(Reading now, LearnedReplica old) {
    double longer = Math.max(0, now.responseSeconds - old.seconds());
    return Math.min(now.cpuSeconds, cpuSeconds + 2 * longer) / cpuSeconds;
  }

  /** Returns the cost after the proven rate has changed by a factor. */
  RequestCost proving(double rise, Optional<Reading> reading) {
    return before.isEmpty() && cpuSeconds > 0 && reading.filter(Reading::isMeasured).isPresent()
        ? usual(Math.max(reading.get().cpuSeconds, cpuSeconds / Math.max(1, rise)))
        : this;
  }

  private static RequestCost usual(double seconds) {
    return new RequestCost(seconds, 1, 0, Optional.empty());
  }

  /** Returns the CPU of a request that the present capacity holds for; 0 if it is not known. */
  public double presentSeconds() {
    return factor * cpuSeconds;
  }

  RequestCost exchange(Checkpoint state) {
    double saved = state.number("factor", factor);
    Optional<LearnedReplica> old =
        saved > 1
            ? Optional.of(before.orElse(LearnedReplica.NONE).exchange(state.part("before")))
            : Optional.empty();

    return new RequestCost(
        state.number("cpu_seconds", cpuSeconds),
        saved,
        state.whole("since", sinceEpochSecond),
        old.filter(LearnedReplica::hasBegun));
  }
}
