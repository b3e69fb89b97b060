package io.productify.optimizer.learn.headroom;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.LatencyObjective;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.commons.math3.stat.StatUtils;

/**
 * The load of the last 30 days, and the part of it that was not served, in slots of six hours.
 * Where outcomes are counted, that part is the failed requests. Not thread-safe.
 */
final class ErrorBudget {

  private static final int SLOT_SECONDS = 6 * 3600;
  private static final int SLOTS_PER_DAY = 4;
  private static final int SLOTS = 30 * SLOTS_PER_DAY;

  private final float[] load = new float[SLOTS];
  private final float[] unserved = new float[SLOTS];

  /** The part of the unserved requests that more headroom would have served. */
  private final float[] avoidable = new float[SLOTS];

  /** Only counted outcomes have slow and lost requests, and losses after a scale-down test. */
  private final float[] slow = new float[SLOTS];

  private final float[] lost = new float[SLOTS];
  private final float[] afterTests = new float[SLOTS];

  private long newest = Long.MIN_VALUE;
  private long newPeakSlot = Long.MIN_VALUE;

  /**
   * The times of the first and of the newest step; unknown in a state that was saved without them.
   */
  private long firstEpochSecond = Long.MIN_VALUE;

  private long lastEpochSecond = Long.MIN_VALUE;
  private double allRequests;
  private double allMissed;
  private double allAfterTests;

  private List<float[]> columns() {
    return List.of(load, unserved, avoidable, slow, lost, afterTests);
  }

  ErrorBudget copy() {
    ErrorBudget copy = new ErrorBudget();
    for (int i = 0; i < columns().size(); i++) {
      System.arraycopy(columns().get(i), 0, copy.columns().get(i), 0, SLOTS);
    }
    copy.newest = newest;
    copy.newPeakSlot = newPeakSlot;
    copy.firstEpochSecond = firstEpochSecond;
    copy.lastEpochSecond = lastEpochSecond;
    copy.allRequests = allRequests;
    copy.allMissed = allMissed;
    copy.allAfterTests = allAfterTests;
    return copy;
  }

  /**
   * Adds a step.
   *
   * @param requests requests of the step
   * @param missed requests for which no replica had capacity
   * @param atFault the part of them that an allowed count could have served
   */
  void add(long epochSecond, double requests, double missed, double atFault) {
    long slot = Math.floorDiv(epochSecond, SLOT_SECONDS);
    if (newest == Long.MIN_VALUE) {
      newest = slot;
      firstEpochSecond = epochSecond;
    }
    lastEpochSecond = Math.max(lastEpochSecond, epochSecond);
    for (long next = Math.max(newest + 1, slot - SLOTS + 1); next <= slot; next++) {
      for (float[] column : columns()) {
        column[index(next)] = 0;
      }
    }
    newest = Math.max(newest, slot);
    allRequests += requests;
    allMissed += missed;
    load[index(newest)] += (float) requests;
    unserved[index(newest)] += (float) missed;
    avoidable[index(newest)] += (float) atFault;
  }

  /**
   * Adds counted requests.
   *
   * @param speed days of the budget in one day of the clock
   * @param peak highest load of the last two weeks, with the newest one
   */
  void book(Booking booking, int speed, double peak) {
    Booking.Requests requests = booking.requests();
    long begin = booking.epochSecond() * speed;
    add(begin, requests.all(), requests.failed(), booking.avoidable());
    addCounted(requests.slow(), requests.lost());
    // The retries after a failed test look like a new peak.
    if (booking.afterScaleDownTest() > 0) {
      afterTests[index(newest)] += (float) booking.afterScaleDownTest();
      allAfterTests += booking.afterScaleDownTest();
    } else if (requests.lost() > 0 && (float) booking.load() >= peak) {
      missedNewPeak();
    }
    booking.backfill().ifPresent(earlier -> backfill(begin - earlier.ageSeconds(), earlier));
  }

  /** Adds to the last step its slow requests, and those that were bad for lack of replicas. */
  void addCounted(double slowRequests, double lostRequests) {
    slow[index(newest)] += (float) slowRequests;
    lost[index(newest)] += (float) lostRequests;
  }

  /**
   * Adds requests from before the last counted step. The counts of this instance leave them out.
   */
  private void backfill(long epochSecond, Booking.Requests requests) {
    long slot = Math.min(newest, Math.floorDiv(epochSecond, SLOT_SECONDS));
    if (slot > newest - SLOTS) {
      load[index(slot)] += (float) requests.all();
      unserved[index(slot)] += (float) requests.failed();
      slow[index(slot)] += (float) requests.slow();
    }
  }

  /**
   * Returns a number that changes when the avoidable misses, or the losses after scale-down tests,
   * have grown by a tenth: Prometheus cannot tell them later.
   */
  long revision() {
    return Math.round(10 * Math.log1p(avoidable[index(newest)]))
        + Math.round(10 * Math.log1p(afterTests[index(newest)]));
  }

  /**
   * Saves the slots, or takes over the saved ones. The counts of all requests stay, because they
   * belong to this instance.
   */
  void exchange(Checkpoint state) {
    newest = state.whole("newest", newest);
    newPeakSlot = state.whole("new_peak_slot", newPeakSlot);
    firstEpochSecond = state.whole("first", firstEpochSecond);
    lastEpochSecond = state.whole("last", lastEpochSecond);
    state.all("load", load);
    state.all("unserved", unserved);
    state.all("avoidable", avoidable);
    float[] counted = Arrays.copyOf(slow, 2 * SLOTS);
    System.arraycopy(lost, 0, counted, SLOTS, SLOTS);
    state.unlessZero("slow_and_lost", counted);
    System.arraycopy(counted, 0, slow, 0, SLOTS);
    System.arraycopy(counted, SLOTS, lost, 0, SLOTS);
    state.unlessZero("lost_after_scale_down_tests", afterTests);
  }

  /** Returns a column in the slots of the last days, the oldest first. */
  private double[] window(float[] column, int days) {
    double[] window = new double[newest == Long.MIN_VALUE ? 0 : days * SLOTS_PER_DAY];
    Arrays.setAll(window, slot -> column[index(newest + 1 - window.length + slot)]);
    return window;
  }

  private double sum(float[] column, int days) {
    return StatUtils.sum(window(column, days));
  }

  /** Returns the share of the last days whose slots have a load. */
  private double knownShare(int days) {
    return Arrays.stream(window(load, days)).filter(slot -> slot > 0).count()
        / (double) (days * SLOTS_PER_DAY);
  }

  /**
   * Tells whether replicas were lacking for less than the budget of a whole window, at the load so
   * far.
   */
  boolean hasSomeLeft(double serviceLevel, int windowDays) {
    return sum(lost, windowDays) * knownShare(windowDays)
        <= sum(load, windowDays) * (1 - serviceLevel / 100);
  }

  /** Returns the requests of each slot of a window, the oldest first, and the avoidable misses. */
  LossMargin losses(int windowDays) {
    return new LossMargin(
        window(load, windowDays),
        window(avoidable, windowDays),
        sum(lost, windowDays),
        SLOTS_PER_DAY);
  }

  /** Returns a promise with the figures that only counted outcomes have. */
  SloStatus withCounted(SloStatus slo, Optional<LatencyObjective> latency) {
    double requests = Math.max(Double.MIN_NORMAL, slo.windowRequests());
    double slowShare = sum(slow, slo.windowDays()) / requests;
    double lostShare = Math.min(1, sum(lost, slo.windowDays()) / requests);
    double tested = Math.min(lostShare, sum(afterTests, slo.windowDays()) / requests);
    return slo.measuredAs(
            new SloStatus.Counted(100 * lostShare, 100 * tested, latency, 100 * (1 - slowShare)))
        .withBudgetAtMost(
            latency.map(objective -> 1 - slowShare / (1 - objective.percent() / 100)).orElse(1.0));
  }

  /** Notes that the newest step missed a load above all earlier ones. */
  void missedNewPeak() {
    newPeakSlot = newest;
  }

  /**
   * Tells whether a load above all earlier ones has spent most of a budget. That is judged by the
   * requests which were lost for lack of replicas in its slot, other than after scale-down tests.
   */
  boolean isSpentByANewPeak(SloStatus slo) {
    if (slo.budgetLeft() > 0 || newPeakSlot + (long) slo.windowDays() * SLOTS_PER_DAY <= newest) {
      return false;
    }
    int at = index(newPeakSlot);
    double atThePeak = slo.measured().isPresent() ? lost[at] - afterTests[at] : unserved[at];
    double spent = (1 - slo.budgetLeft()) * (1 - slo.serviceLevel() / 100) * slo.windowRequests();
    return 2 * atThePeak > Math.max(spent, sum(lost, slo.windowDays()));
  }

  private int index(long slot) {
    return (int) Math.floorMod(slot, (long) SLOTS);
  }

  /**
   * Returns the share of the error budget that was used for want of headroom, 0 for none, 1 for all
   * of it. The days that are not known yet count as if they had used their part.
   *
   * @param serviceLevel percent
   */
  double used(double serviceLevel, int windowDays) {
    double requests = sum(load, windowDays);
    double missed = sum(avoidable, windowDays);
    double share = knownShare(windowDays);
    return requests > 0 ? 1 - share + share * missed / requests / (1 - serviceLevel / 100) : 1;
  }

  /**
   * Returns the promise with what was kept of it.
   *
   * @param serviceLevel percent
   * @param learning whether less than two days of load are known
   */
  SloStatus slo(double serviceLevel, int windowDays, boolean learning) {
    double requests = sum(load, windowDays);
    double missed = sum(unserved, windowDays);
    double share = requests > 0 ? missed / requests : 0;
    return new SloStatus(
        serviceLevel,
        windowDays,
        100 * (1 - share),
        1 - share / (1 - serviceLevel / 100),
        learning,
        allRequests,
        allMissed,
        allAfterTests,
        requests,
        coveredSeconds(windowDays),
        Optional.empty());
  }

  /** Returns the time from the first load within a window to the newest step. */
  private double coveredSeconds(int windowDays) {
    double covered = 0;
    for (int back = 0;
        back < windowDays * SLOTS_PER_DAY && lastEpochSecond != Long.MIN_VALUE;
        back++) {
      if (load[index(newest - back)] > 0) {
        covered =
            (double) lastEpochSecond - Math.max(firstEpochSecond, (newest - back) * SLOT_SECONDS);
      }
    }
    // The oldest slot leaves a full window at once.
    double whole = (double) windowDays * SLOTS_PER_DAY * SLOT_SECONDS;
    return covered >= whole - SLOT_SECONDS ? whole : Math.max(0, covered);
  }

  /**
   * Returns the unserved share of each day (UTC) up to a moment; {@code NaN} for a day without
   * load.
   */
  double[] unservedByDay(int days, long epochSecond) {
    double[] shares = new double[days];
    long today = Math.floorDiv(epochSecond, SLOT_SECONDS * SLOTS_PER_DAY);
    for (int day = 0; day < days; day++) {
      long first = (today + 1 - days + day) * SLOTS_PER_DAY;
      double requests = 0;
      double missed = 0;
      for (long slot = first; slot < first + SLOTS_PER_DAY && slot <= newest; slot++) {
        requests += load[index(slot)];
        missed += unserved[index(slot)];
      }
      shares[day] = missed / requests;
    }
    return shares;
  }
}
