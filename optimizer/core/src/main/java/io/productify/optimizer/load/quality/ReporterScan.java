package io.productify.optimizer.load.quality;

import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.DataQuality.Defect;
import io.productify.optimizer.load.Reporters;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.quality.LoadImputation.Count;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * One pass over a window, which compares the reporters of each point with the expected ones: as
 * many as there were before, but no more replicas than run. So a removed replica is not missing.
 *
 * <pre>
 *   reporters                      load
 *   as expected                    their sum
 *   lost, and the sum did not fall their sum, since the others have taken over
 *   lost, and the sum fell         their sum, and as much for each lost one; at most twice the sum
 *   new replicas without a rate    as before they came, if they can carry the difference
 *   removed replicas with a rate   as before they went, if they can explain the difference
 * </pre>
 *
 * <p>The load of a loss is never below the one before it.
 */
final class ReporterScan {

  private static final double MAX_FACTOR = 2;

  /** A load of this share of the one before has not fallen. */
  private static final double STEADY = 0.9;

  /** Time in which a new replica starts, is found and is scraped. */
  private static final int START_SECONDS = 300;

  /** Fewer reporters may be collectors, whose number equals that of the replicas by chance. */
  private static final int MIN_TO_PROVE_ONE_EACH = 3;

  /**
   * Time after which a loss is taken for a removal. A store without stale markers does not tell
   * that of a proxy.
   */
  private static final int PROXY_SECONDS = 600;

  private static final int LONG_SECONDS = 4 * 3600;

  /** The expected reporters after some points. A pass changes only its own copy. */
  static final class Expectation {
    private int running;
    private int expected;

    /** The replicas that share the load of a rate: also removed ones that never had a rate. */
    private int sharing;

    private long removedEpochSecond;
    private int measured;

    /** Lost reporters that still serve. */
    private int serving;

    /** Whether each replica was a reporter before the newest ones came. */
    private boolean oneEach;

    private long wholeEpochSecond;
    private long addedEpochSecond = Long.MIN_VALUE;

    /** The last load that lacked no reporter. */
    private double level;

    private Expectation copy() {
      Expectation copy = new Expectation();
      copy.running = running;
      copy.expected = expected;
      copy.sharing = sharing;
      copy.removedEpochSecond = removedEpochSecond;
      copy.measured = measured;
      copy.serving = serving;
      copy.oneEach = oneEach;
      copy.wholeEpochSecond = wholeEpochSecond;
      copy.addedEpochSecond = addedEpochSecond;
      copy.level = level;
      return copy;
    }
  }

  private final TimeGrid grid;
  private final double[] rates;
  private final Reporters reporters;
  private Expectation now = new Expectation();

  /** The newest point with a rate, and that rate as it was measured. */
  private int newest = -1;

  private double newestSum;

  /**
   * @param rates the sums, which the pass replaces by the whole load
   */
  ReporterScan(TimeGrid grid, double[] rates, Reporters reporters) {
    this.grid = grid;
    this.rates = rates;
    this.reporters = reporters;
  }

  /**
   * Runs the pass.
   *
   * @param before the result of the pass over the window before
   * @return the expectation after the first point; empty if the pass began later
   */
  Optional<Expectation> run(List<Count> counts, Optional<Expectation> before) {
    before.ifPresent(known -> now = known.copy());
    Optional<Expectation> first = Optional.empty();
    int next = 0;
    for (int i = before.isPresent() || reporters.proxies() ? 0 : begin(counts.get(0));
        i < rates.length;
        i++) {
      long at = grid.epochSecondAt(i);
      while (next + 1 < counts.size() && counts.get(next + 1).sinceEpochSecond() <= at) {
        next++;
      }
      recount(counts.get(next), at);
      forget(i);
      if (rates[i] >= 0) {
        newest = i;
        newestSum = rates[i];
        double sum = withoutRemoved(i, counts.get(Math.max(0, next - 1)), counts.get(next));
        rates[i] = load(i, sum, Math.max(1, reporters.counts()[i]));
      }
      first = i == 0 ? Optional.of(now.copy()) : first;
    }
    return first;
  }

  /**
   * Returns the point at which a pass without a memory begins: the last one before the first
   * request at which no replica was missing. Fewer reporters before it may have been fewer
   * replicas. Replicas that have never had a rate may just have been added, so then it begins early
   * enough to know the load before them.
   */
  private int begin(Count first) {
    int[] counts = reporters.counts();
    int point = Math.min(counts.length - 1, grid.nearestIndex(first.sinceEpochSecond()));
    if (point <= 0) {
      return 0;
    }
    int whole = Math.min(first.replicas(), Arrays.stream(counts, 0, point + 1).max().orElse(0));
    if (whole < first.replicas()) {
      now.addedEpochSecond = first.toldEpochSecond();
      int firstWhole = (int) Arrays.stream(counts).takeWhile(count -> count < whole).count();
      point = Math.max(firstWhole, point - reporters.memorySteps());
    }
    while (counts[point] < whole) {
      point--;
    }
    return point;
  }

  private void recount(Count count, long at) {
    int added = count.replicas() - now.running;
    if (added != 0 && !reporters.proxies()) {
      // Replicas that are added during a loss do not make up for those that are missing.
      boolean inLoss = now.measured < now.expected && now.expected == now.running;
      now.expected = Math.min(count.replicas(), now.expected + (inLoss ? added : 0));
      if (added > 0 && now.running > 0) {
        now.addedEpochSecond = count.toldEpochSecond();
      }
    }
    if (added < 0 && now.measured < now.sharing) {
      now.removedEpochSecond = at;
    }
    now.running = count.replicas();
    now.sharing =
        at < now.removedEpochSecond + memorySeconds()
            ? Math.max(now.sharing, now.running)
            : now.running;
  }

  /** A proxy that has ended is no longer expected. */
  private void forget(int point) {
    int ended =
        Math.min(reporters.ended()[point], Math.max(0, now.expected - reporters.counts()[point]));
    now.expected -= ended;
    now.measured = Math.min(now.measured, now.expected);
  }

  /**
   * A removed replica keeps its last rate for a while, although the others already count its
   * requests. That rise would bring it back.
   */
  private double withoutRemoved(int point, Count earlier, Count count) {
    int counted = Math.min(earlier.replicas(), reporters.counts()[point]);
    boolean twice =
        now.oneEach
            && counted > count.replicas()
            && grid.epochSecondAt(point) < count.toldEpochSecond() + memorySeconds();
    double sum = rates[point];
    return twice ? Math.max(Math.min(sum, now.level), sum * count.replicas() / counted) : sum;
  }

  private double load(int point, double sum, int measured) {
    long at = grid.epochSecondAt(point);
    boolean starting = isStarting(at, measured);
    if (!starting && now.oneEach && measured >= now.expected && measured != now.running) {
      // New replicas that have taken their share, and still have no rate, are lost.
      boolean lost =
          now.expected >= MIN_TO_PROVE_ONE_EACH
              && hasFallen(sum / now.level, measured, now.running);
      now.serving = lost ? now.running - measured : 0;
      now.expected = lost ? now.running : now.expected;
      now.oneEach = false;
    } else if (measured < now.expected) {
      // Replicas that are added during a loss may be lost from their start.
      boolean added = now.serving > 0 && at < now.addedEpochSecond + START_SECONDS;
      int lost =
          (added ? now.expected - now.serving : Math.min(now.measured, now.expected)) - measured;
      int known = measured + now.serving;
      double share = sum * known / measured / loadBeforeTheLoss(point);
      now.serving += hasFallen(share, known, known + lost) ? lost : 0;
    }
    now.measured = measured;
    now.serving = Math.max(0, Math.min(now.serving, now.expected - measured));
    if (measured < now.expected && !isForgotten(at, sum)) {
      return Math.max(now.level, sum * Math.min(MAX_FACTOR, factor()));
    }
    now.expected = reporters.proxies() ? measured : Math.min(measured, now.running);
    now.serving = 0;
    now.wholeEpochSecond = at;
    if (starting) {
      now.level = Math.max(now.level, sum);
      return now.oneEach ? Math.max(sum, Math.min(now.level, sum * now.sharing / measured)) : sum;
    }
    now.oneEach = !reporters.proxies() && measured >= now.running && isOneEach(measured);
    now.level = sum;
    return sum;
  }

  /** The series of removed replicas end a little later than they. */
  private boolean isOneEach(int measured) {
    return measured == now.running || now.oneEach;
  }

  private boolean isStarting(long at, int measured) {
    long seconds = Math.max(now.oneEach ? START_SECONDS : 0, memorySeconds() - grid.stepSeconds());
    return measured < now.sharing
        && (at < now.addedEpochSecond + seconds || (now.oneEach && now.sharing > now.running));
  }

  /** Tells whether a sum has lost at least half the share of the reporters that it lacks. */
  private static boolean hasFallen(double shareLeft, int measured, int all) {
    return measured < all && shareLeft < (1 + (double) measured / all) / 2;
  }

  /** A lost reporter keeps its last rate for a while, so the points just before may be too high. */
  private double loadBeforeTheLoss(int point) {
    int earlier = point - reporters.memorySteps();
    return earlier >= 0 && rates[earlier] >= 0 ? rates[earlier] : now.level;
  }

  /** Many programs export their counter only after a request, so an idle service has few. */
  private boolean isForgotten(long at, double sum) {
    long seconds = at - now.wholeEpochSecond;
    return now.serving > 0
        ? reporters.proxies() && seconds > LONG_SECONDS
        : sum == 0 || seconds > (reporters.proxies() ? PROXY_SECONDS : LONG_SECONDS);
  }

  private double factor() {
    return (double) (now.measured + now.serving) / now.measured;
  }

  private long memorySeconds() {
    return (long) reporters.memorySteps() * grid.stepSeconds();
  }

  /**
   * Returns the quality of the newest load. Samples that come late cause no doubt as long as a
   * whole point is recent.
   */
  DataQuality quality() {
    if (now.running == 0) {
      return DataQuality.COMPLETE;
    }
    if (rates.length - 1 - newest > reporters.memorySteps()) {
      return DataQuality.of(Defect.ESTIMATED, measured(0, Math.max(1, now.expected)));
    }
    long at = grid.epochSecondAt(newest);
    if (now.measured < now.expected && 2 * (at - now.wholeEpochSecond) > memorySeconds()) {
      Defect defect = factor() > MAX_FACTOR ? Defect.PARTIAL : Defect.ESTIMATED;
      return DataQuality.of(defect, measured(now.measured, now.expected));
    }
    return isStarting(at, now.measured) && newestSum < STEADY * now.level
        ? DataQuality.of(Defect.ESTIMATED, "new replicas may not be measured yet")
        : DataQuality.COMPLETE;
  }

  private String measured(int measured, int expected) {
    return "%d of %d %s are measured"
        .formatted(measured, expected, reporters.proxies() ? "proxies" : "replicas");
  }
}
