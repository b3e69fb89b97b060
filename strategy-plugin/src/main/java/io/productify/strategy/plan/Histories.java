package io.productify.strategy.plan;

import io.productify.strategy.plan.Evaluation.Moment;
import io.productify.strategy.plan.Evaluation.Situation;
import io.productify.strategy.stabilizer.Stabilizer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The plugin's memory of its answers to each check. When it is full, it forgets the check that was
 * not used for the longest time.
 *
 * @param <K> key of a check
 */
public final class Histories<K> {

  private final int capacity;
  private final Map<K, History> histories = new LinkedHashMap<>(16, 0.75f, true);

  /** Creates a memory for at most {@code capacity} checks. */
  public Histories(int capacity) {
    if (capacity < 1) {
      throw new IllegalArgumentException("capacity must be at least 1 check, was " + capacity);
    }
    this.capacity = capacity;
  }

  /** Returns the history of a check, {@link History#NONE} for a new one. */
  public synchronized History of(K key) {
    return histories.getOrDefault(key, History.NONE);
  }

  /** Decides and remembers under one lock: evaluations of the same check come one by one. */
  public synchronized Answer decide(K key, Function<History, Decision> rule) {
    Decision decision = rule.apply(of(key));
    keep(key, decision.history());
    return decision.answer();
  }

  /** Changes the history of a check before an answer, and returns the one from before. */
  public synchronized History update(K key, UnaryOperator<History> change) {
    History before = of(key);
    keep(key, change.apply(before));
    return before;
  }

  private void keep(K key, History history) {
    if (history.equals(History.NONE)) {
      histories.remove(key);
    } else {
      histories.put(key, history);
    }
    if (histories.size() > capacity) {
      histories.remove(histories.keySet().iterator().next());
    }
  }

  /** Returns the number of checks that have a history. */
  public synchronized int size() {
    return histories.size();
  }

  /**
   * An answer, and the history that the next evaluation of the same check starts from.
   *
   * @param answer for the agent
   * @param history for the next evaluation
   */
  public record Decision(Answer answer, History history) {}

  /**
   * The history of one check.
   *
   * @param asked the last scale-up that may not be complete
   * @param stabilizer the stabilizer's memory; absent before the first plan
   * @param orders what became of the answers; absent before the first evaluation
   */
  public record History(
      Optional<Asked> asked, Optional<Stabilizer.State> stabilizer, Optional<Orders> orders) {

    /** The history of a new check. */
    public static final History NONE =
        new History(Optional.empty(), Optional.empty(), Optional.empty());

    /** Returns whether Nomad starts no replica for the last scale-up. */
    public boolean orderRefused() {
      return orders.filter(Orders::refused).isPresent();
    }

    /** Returns the count to restore, after a fall that no answer ordered. */
    public Optional<Integer> resetFrom() {
      return orders.flatMap(Orders::reset).map(Orders.Count::replicas);
    }
  }

  /**
   * A scale-up that is not complete: the plugin asked for more replicas than run. It is forgotten
   * when that many run, when the plugin answers a count that already runs, or after {@code
   * startup_grace}. The plugin does not learn whether the agent carried out an answer.
   *
   * @param count the last answered count, after the limits
   * @param sinceNanos first answer of a count at least this high, on the monotonic clock
   */
  public record Asked(int count, long sinceNanos) {

    /** Returns this scale-up, or nothing if it is complete or older than {@code grace}. */
    public Optional<Asked> standing(int running, Moment now, Duration grace) {
      boolean young = now.since(sinceNanos).compareTo(grace) < 0;
      return young && count > running ? Optional.of(this) : Optional.empty();
    }

    /** Returns the scale-up that is incomplete after an answer; {@code standing} was before it. */
    public static Optional<Asked> after(
        Optional<Asked> standing, int answered, Situation situation) {
      if (answered <= situation.running()) {
        return Optional.empty();
      }
      // A lower count was part of the higher one and started with it.
      long since =
          standing
              .filter(before -> answered <= before.count())
              .map(Asked::sinceNanos)
              .orElse(situation.now().nanos());
      return Optional.of(new Asked(answered, since));
    }

    /** Returns the number of replicas that were asked for and do not run yet. */
    public int pending(int running) {
      return Math.max(0, count - running);
    }
  }
}
