package io.productify.optimizer.plan.safety;

import io.productify.optimizer.learn.Checkpoint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * For each level of the load, the last count that served it well. Immutable.
 *
 * @param counts the newest last
 * @param period the good observations since the newest count
 */
record KnownGoodCounts(List<Count> counts, Period period) {

  static final KnownGoodCounts NONE = new KnownGoodCounts(List.of(), Period.NONE);

  /** Loads within this factor are one level, so that noise asks for no replica. */
  static final double SAME_LOAD = 1.1;

  /** A queue may need a minute to show that it grows, and its samples another one to come. */
  private static final int PROOF_SECONDS = 120;

  /** Enough levels for a peak of a hundred times the night's load. */
  private static final int MAX_LEVELS = 48;

  /** A weekly peak comes again within this time. */
  private static final int LIFETIME_SECONDS = 8 * 86_400;

  /** A count at a load, requests per second. */
  record Count(int replicas, double load, long epochSecond) {

    /** Returns this count, or for a lower level of the load its share. */
    int at(double otherLoad) {
      return (int) Math.ceil(replicas * Math.min(1, SAME_LOAD * otherLoad / load));
    }

    private double distance(double otherLoad) {
      return Math.max(load / otherLoad, otherLoad / load);
    }

    static Stream<Count> exchange(Checkpoint state, String name, Stream<Count> counts) {
      return state
          .rows(
              name,
              3,
              counts.map(
                  count -> new double[] {count.replicas, count.load, (double) count.epochSecond}))
          .map(row -> new Count((int) row[0], row[1], (long) row[2]));
    }
  }

  /** Good observations in a row, and their highest count. */
  record Period(int seconds, double requests, int replicas) {
    static final Period NONE = new Period(0, 0, 0);
  }

  KnownGoodCounts after(Observation seen, boolean servedWell) {
    if (servedWell && counts.isEmpty()) {
      // The first plan may scale down already, so the count that it finds needs no proof.
      return new KnownGoodCounts(
          List.of(new Count(seen.ordered(), seen.load(), seen.epochSecond())), Period.NONE);
    }
    Period longer =
        servedWell && seen.serving() > 0
            ? new Period(
                period.seconds + seen.seconds(),
                period.requests + seen.seconds() * seen.load(),
                Math.max(period.replicas, seen.serving()))
            : Period.NONE;
    List<Count> kept = new ArrayList<>(counts);
    kept.removeIf(count -> Math.abs(seen.epochSecond() - count.epochSecond) > LIFETIME_SECONDS);
    if (longer.seconds < PROOF_SECONDS) {
      return new KnownGoodCounts(List.copyOf(kept), longer);
    }
    Count proven = new Count(longer.replicas, longer.requests / longer.seconds, seen.epochSecond());
    kept.removeIf(count -> level(count.load) == level(proven.load));
    kept.add(proven);
    return new KnownGoodCounts(
        List.copyOf(kept.subList(Math.max(0, kept.size() - MAX_LEVELS), kept.size())), Period.NONE);
  }

  private static long level(double load) {
    return Math.round(Math.log(load) / Math.log(SAME_LOAD));
  }

  Optional<Count> newest() {
    return counts.stream().reduce((older, newer) -> newer);
  }

  private Optional<Count> nearest(double load) {
    return counts.stream()
        .filter(count -> count.distance(load) <= SAME_LOAD)
        .reduce((older, newer) -> newer)
        .or(() -> counts.stream().min(Comparator.comparingDouble(count -> count.distance(load))));
  }

  /**
   * Returns the last count that served such a load well, dated now. Without such a load the nearest
   * one counts, and a higher load gives no replica more than one has served.
   *
   * @param idleRate requests per second that any replica serves
   */
  Optional<Count> at(double load, double idleRate, long epochSecond) {
    return nearest(load)
        .map(near -> {
          if (load <= SAME_LOAD * near.load) {
            return new Count(near.at(load), load, epochSecond);
          }
          double rate =
              counts.stream()
                  .filter(count -> count.load <= near.load)
                  .mapToDouble(count -> count.load / count.replicas)
                  .reduce(idleRate, Math::max);
          int replicas = Math.max(near.replicas, (int) Math.ceil(load / rate));
          // It has never run, so it falls with the load without any tolerance.
          return new Count(replicas, SAME_LOAD * replicas * rate, epochSecond);
        });
  }

  KnownGoodCounts exchange(Checkpoint state) {
    return new KnownGoodCounts(
        Count.exchange(state, "known_good", counts.stream()).toList(), period);
  }
}
