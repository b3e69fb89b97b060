package io.productify.optimizer.plan.safety;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.trial.Backoff;
import io.productify.optimizer.learn.trial.Cap;
import io.productify.optimizer.load.Slowness;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The rule for replicas that go although nobody has ordered it. The others get their load, and may
 * die of it too. Immutable.
 *
 * <pre>
 * a replica goes                             consequence
 * soon after a scale-down                    the count of before comes back
 * at a rate that none has survived before    a cap below that rate, unless it was evicted
 * again, although the load on it is lower    the cause is not the load: both of these end
 * </pre>
 *
 * @param seen the running replicas of each recent minute, and of the last plan; not saved
 * @param ordered the lowest count of the last answers; not saved
 * @param survived the highest rate that replicas have had for a whole watch without a death
 * @param restored the count that has come back
 * @param suspected the cap that follows if the platform shows the newest death as a crash; else 0
 * @param unrelated holds while replicas die whatever their load is, as of their age
 */
public record Deaths(
    List<Count> seen,
    Count ordered,
    double survived,
    long diedEpochSecond,
    Count restored,
    Cap cap,
    double suspected,
    Backoff unrelated) {
  private static final Count NO_COUNT = new Count(0, 1, 0);

  public static final Deaths NONE =
      new Deaths(List.of(), NO_COUNT, 0, 0, NO_COUNT, Cap.NONE, 0, Backoff.NONE);

  /** Memory follows the load within this time. A restored count stays for as long. */
  private static final int WATCH_SECONDS = 600;

  /** An order takes effect within this time. After a longer pause, others may have scaled. */
  private static final int ORDER_SECONDS = 120;

  /** Deaths with a shorter gap may have one cause. */
  private static final int RECURRING_SECONDS = 3600;

  /** Loads within this factor are one level, so that noise asks for no replica. */
  private static final double SAME_LOAD = 1.1;

  /** A count at a load, requests per second. */
  record Count(int replicas, double load, long epochSecond) {

    /** Returns this count, or for a lower level of the load its share. */
    int at(double otherLoad) {
      return (int) Math.ceil(replicas * Math.min(1, SAME_LOAD * otherLoad / load));
    }
  }

  /**
   * The state of the replicas at one plan.
   *
   * @param asked those that run or start
   * @param min the lowest count of the limits. At it, the rate is no choice of a plan
   * @param restarted whether the platform has just restarted one in its place
   * @param mayHaveCrashed false if the platform has series of each replica, and they show no crash
   * @param excused whether somebody else may be stopping replicas, as in a rollout
   */
  public record Snapshot(
      long epochSecond,
      int running,
      int asked,
      int min,
      double load,
      boolean restarted,
      boolean mayHaveCrashed,
      boolean excused) {}

  /**
   * Takes the newest snapshot. The series of a crash come up to two minutes after the count shows
   * it.
   */
  public Deaths after(Snapshot now) {
    Deaths next = counted(now);
    long at = now.epochSecond;
    return next.suspected > 0 && now.mayHaveCrashed && at - next.diedEpochSecond <= ORDER_SECONDS
        ? next.with(next.restored, next.cap.lowered(next.suspected, at), 0, next.unrelated)
        : next;
  }

  private Deaths with(Count count, Cap limit, double suspicion, Backoff otherCause) {
    return new Deaths(
        seen, ordered, survived, diedEpochSecond, count, limit, suspicion, otherCause);
  }

  private Deaths observed(List<Count> counts, Count lowestOrder, double survivedRate) {
    return new Deaths(
        counts, lowestOrder, survivedRate, diedEpochSecond, restored, cap, suspected, unrelated);
  }

  private Deaths counted(Snapshot now) {
    long at = now.epochSecond;
    List<Count> recent =
        seen.stream()
            .filter(count -> count.epochSecond() <= at && at - count.epochSecond() <= WATCH_SECONDS)
            .toList();
    Count newest = new Count(now.running, now.load, at);
    Deaths next = observed(appended(recent, newest), ordered, survived);
    if (recent.isEmpty() || now.excused) {
      return next;
    }
    Count last = recent.getLast();
    boolean vanished =
        at - last.epochSecond() <= ORDER_SECONDS
            && now.running < Math.min(last.replicas(), Math.max(ordered.replicas(), now.asked));
    if (vanished || now.restarted) {
      // Replicas have about the same load, so many would die of it at once.
      boolean few = 3 * now.running > 2 * now.asked;
      return unrelated.holds(at) && few ? next.ofAnotherCause(at) : next.died(recent, at, now.min);
    }
    boolean watched =
        recent.size() < seen.size() && recent.size() > 1 && !isRecent(diedEpochSecond, at);
    double lasting = watched ? recent.stream().mapToDouble(Deaths::rate).min().orElse(0) : 0;
    return observed(next.seen, ordered, Math.max(survived, lasting));
  }

  private Deaths ofAnotherCause(long at) {
    return with(NO_COUNT, Cap.NONE, 0, new Backoff(at, RECURRING_SECONDS));
  }

  private static List<Count> appended(List<Count> counts, Count newest) {
    return Stream.concat(
            counts.stream()
                .filter(count ->
                    count.replicas() != newest.replicas()
                        || count.epochSecond() / 60 != newest.epochSecond() / 60),
            Stream.of(newest))
        .toList();
  }

  private static double rate(Count count) {
    return count.replicas() > 0 ? count.load() / count.replicas() : 0;
  }

  private static boolean isRecent(long epochSecond, long now) {
    return Math.abs(now - epochSecond) <= WATCH_SECONDS;
  }

  /** Only the first death of a cascade tells the rate. The counts after it are no scale-downs. */
  private Deaths died(List<Count> recent, long at, int min) {
    Count last = recent.getLast();
    List<Count> since =
        recent.stream()
            .filter(count -> count.epochSecond() > diedEpochSecond + ORDER_SECONDS)
            .toList();
    int before = since.stream().mapToInt(Count::replicas).max().orElse(0);
    double deadly = rate(last);
    boolean removed = before > last.replicas();
    boolean untried =
        !since.isEmpty()
            && deadly > SAME_LOAD * survived
            && (removed || (survived > 0 && last.replicas() > min));
    boolean settled =
        at - Math.max(restored.epochSecond(), cap.backoff().sinceEpochSecond())
            >= WATCH_SECONDS / 2;
    if (!since.isEmpty()
        && !removed
        && !untried
        && settled
        && at - diedEpochSecond < RECURRING_SECONDS) {
      return ofAnotherCause(at);
    }
    double safe = Math.max(survived, last.load() / Math.max(1, before));
    double limit =
        Math.max(survived, Math.min(Slowness.SAFE_UTILIZATION * deadly, (safe + deadly) / 2));
    // A second death at a rate that was survived is no chance, so that rate must be earned again.
    return new Deaths(
        seen,
        ordered,
        removed && !untried ? 0 : survived,
        at,
        removed && deadly > 0 ? new Count(before, last.load(), at) : restored,
        cap,
        untried ? limit : since.isEmpty() ? suspected : 0,
        Backoff.NONE);
  }

  /** Notes the lowest count of an answer. */
  public Deaths answered(int replicas, long epochSecond) {
    boolean open =
        ordered.replicas() < replicas
            && Math.abs(epochSecond - ordered.epochSecond()) < ORDER_SECONDS;
    return open ? this : observed(seen, new Count(replicas, 1, epochSecond), survived);
  }

  /** Returns the fewest replicas at a load; 0 if the plan decides. */
  public int floor(double load, long epochSecond) {
    return Math.max(
        isRecent(restored.epochSecond(), epochSecond) ? restored.at(load) : 0,
        (int) Math.ceil(load / cap.at(epochSecond)));
  }

  /** Returns a number that changes whenever the state is worth saving again. */
  public int revision() {
    return Objects.hash(restored, cap);
  }

  /** Saves the state, or returns the saved one with the counts that this instance has seen. */
  public Deaths exchange(Checkpoint state) {
    double[] count = {restored.replicas, restored.load, (double) restored.epochSecond};
    state.all("restored", count);
    return new Deaths(
        seen,
        ordered,
        state.number("survived", survived),
        state.whole("at", diedEpochSecond),
        new Count((int) count[0], count[1], (long) count[2]),
        cap.exchange(state.part("cap")),
        suspected,
        unrelated.exchange(state.part("unrelated")));
  }
}
