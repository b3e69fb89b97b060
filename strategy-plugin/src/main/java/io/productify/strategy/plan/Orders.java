package io.productify.strategy.plan;

import io.productify.strategy.plan.Evaluation.Moment;
import io.productify.strategy.plan.Evaluation.Situation;
import io.productify.strategy.plan.Histories.Asked;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The outcome of a check's orders. The agent tells the plugin only how many replicas run, so
 * refusals and resets are concluded from this count.
 *
 * @param running replicas that ran at the last evaluation
 * @param seenNanos time of the last evaluation, on the monotonic clock
 * @param changedNanos when the running count was last seen to change; absent if never
 * @param lowered the lowest scale-down that may still take effect, and when it was last answered
 * @param reset the count from before a fall that no answer ordered, until it runs again
 * @param refused whether Nomad starts no replica for the last scale-up
 */
public record Orders(
    int running,
    long seenNanos,
    OptionalLong changedNanos,
    Optional<Count> lowered,
    Optional<Count> reset,
    boolean refused) {

  /** Nomad's default progress_deadline, after which a deployment that hangs fails. */
  private static final Duration LONGEST_DEPLOYMENT = Duration.ofMinutes(10);

  /** No replica is expected to run sooner after its order. */
  private static final Duration SHORTEST_START = Duration.ofSeconds(4);

  /** A scale-up without any effect for this long is refused, whatever came before it. */
  private static final Duration LONG_START = Duration.ofSeconds(30);

  /**
   * The settings of a check.
   *
   * @param interval time from an order until the next one can take effect, at least 0
   * @param restoresCount whether a fall that no answer ordered is undone
   */
  public record Pace(Duration interval, boolean restoresCount) {

    /** A deployment of half a minute, and ten seconds until the next evaluation. */
    public static final Pace NOMAD = new Pace(Duration.ofSeconds(40), true);

    public Pace {
      if (interval.isNegative()) {
        throw new IllegalArgumentException("interval must be at least 0 s, was " + interval);
      }
    }
  }

  /**
   * A count at a time.
   *
   * @param replicas the count
   * @param nanos the time, on the monotonic clock
   */
  public record Count(int replicas, long nanos) {

    private boolean isRecent(Moment now) {
      return now.since(nanos).compareTo(LONGEST_DEPLOYMENT) < 0;
    }
  }

  /** Returns the state at the first evaluation of a check. */
  static Orders first(Situation situation) {
    return new Orders(
        situation.running(),
        situation.now().nanos(),
        OptionalLong.empty(),
        Optional.empty(),
        Optional.empty(),
        false);
  }

  /** Returns the state at the next evaluation; {@code asked} is the incomplete scale-up. */
  Orders seen(Situation situation, Optional<Asked> asked, Pace pace) {
    Moment now = situation.now();
    int count = situation.running();
    if (!new Count(running, seenNanos).isRecent(now)) {
      return first(situation);
    }
    Optional<Count> open = reset.filter(from -> from.replicas() > count && from.isRecent(now));
    return new Orders(
        count,
        now.nanos(),
        count == running ? changedNanos : OptionalLong.of(now.nanos()),
        lowered.filter(to -> to.replicas() < count && to.isRecent(now)),
        pace.restoresCount() ? open.or(() -> fall(count, now)) : Optional.empty(),
        count == running && asked.filter(order -> hasNoEffect(order, now, pace)).isPresent());
  }

  /** A rolling update or a crash takes one replica at a time, and Nomad replaces it by itself. */
  private Optional<Count> fall(int count, Moment now) {
    int expected = Math.min(running, lowered.map(Count::replicas).orElse(running));
    boolean large = expected - count >= 2 || (expected == 2 && count == 1);
    return large ? Optional.of(new Count(expected, now.nanos())) : Optional.empty();
  }

  /** Every change of the count starts a deployment, so an order soon after one is refused early. */
  private boolean hasNoEffect(Asked order, Moment now, Pace pace) {
    Duration waited = now.since(order.sinceNanos());
    Duration unchanged = changedNanos.isPresent() ? now.since(changedNanos.getAsLong()) : waited;
    boolean inDeployment =
        changedNanos.isPresent()
            && unchanged.compareTo(waited) >= 0
            && unchanged.minus(waited).compareTo(pace.interval()) < 0;
    Duration patience = inDeployment ? SHORTEST_START : LONG_START;
    return refused || (waited.compareTo(patience) >= 0 && unchanged.compareTo(patience) >= 0);
  }

  /** Returns the state after an answer. */
  Orders answered(int count, Moment now) {
    int lowest = Math.min(count, lowered.map(Count::replicas).orElse(count));
    return new Orders(
        running,
        seenNanos,
        changedNanos,
        count < running ? Optional.of(new Count(lowest, now.nanos())) : lowered,
        reset
            .filter(from -> count > running)
            .map(from -> new Count(Math.min(count, from.replicas()), from.nanos())),
        refused && count > running);
  }
}
