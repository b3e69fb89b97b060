package io.productify.optimizer.learn.queue;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.trial.Backoff;
import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.load.Slowness;
import java.util.List;
import java.util.Objects;

/**
 * The items that one worker of a queue finishes in a second. Workers with a backlog show it.
 * Without one they show only a lower bound, which then rises step by step, so that the plan tries
 * fewer of them. Not thread-safe; each request works on a copy.
 *
 * <p>Each scale-up under a backlog is a {@link Trial}. If it is in vain, something else sets the
 * pace, and what the workers finish tells nothing of them.
 */
public final class WorkerCapacity {

  /** With fewer items, chance moves a rate by over a fifth. */
  public static final int MIN_ITEMS = 25;

  /**
   * A lower bound may exceed the proven rate by this factor: enough to try half of the workers,
   * with their headroom.
   */
  private static final int REACH = 3;

  /** Each window without a backlog raises a lower bound by this factor. */
  private static final double RISE = 1.1;

  /** The rate of a worker varies by this share without a cause. */
  private static final double NOISE = 0.1;

  /** An order is a trial if the count before it was at most this share of the new one. */
  private static final double CLEARLY_FEWER = 0.8;

  /** A window with few items teaches after this time at the latest. */
  private static final int LONGEST_WINDOW_SECONDS = 600;

  /** The time of an item falls at once, and may double in this time. */
  private static final int ITEM_DOUBLING_SECONDS = 1200;

  /** The capacity of a backlog holds for this time at first. */
  private static final int FIRST_HOLD_SECONDS = 600;

  /** After this time, workers that did not help are tried again. */
  public static final int IN_VAIN_SECONDS = 600;

  private double capacity;
  private double proven;

  /** The rate that workers had proven when they last kept up, or a higher one since. */
  private double usual;

  /**
   * The highest rate that workers have proven. It is tried again at any error budget, until a lower
   * one has been confirmed for about two days.
   */
  private double best;

  /** The shortest time that items have lately taken. */
  private double itemSeconds;

  /** While it holds, the capacity is that of a backlog. */
  private Backoff measured = Backoff.NONE;

  private WorkerBaseline baseline = WorkerBaseline.NONE;
  private Trial trial = Trial.NONE;
  private Work window = Work.NONE;

  /** Whether the workers were full in each step of the window; else they were in none. */
  private boolean full;

  /** Whether no item was in the line at the last verdict, which then says nothing of one. */
  private boolean wereAllHeld;

  /** The last window, unless workers have kept up since. */
  private Work behind = Work.NONE;

  /**
   * The items that have waited throughout some time.
   *
   * @param backlog the fewest that were not done, without those that a commit explains
   * @param ready the fewest that no worker had got; {@code NaN} if no series tells them
   * @param overflows whether some were dropped meanwhile
   * @param nearlyLate whether the oldest has used most of the promise
   */
  public record Waiting(double backlog, double ready, boolean overflows, boolean nearlyLate) {}

  /**
   * The work of some seconds.
   *
   * @param workerSeconds the sum of the workers over that time
   * @param backlogSeconds the sum of the backlog over that time
   */
  public record Work(
      int seconds, double done, double workerSeconds, double backlogSeconds, Waiting waiting) {
    private static final Work NONE = new Work(0, 0, 0, 0, new Waiting(0, 0, false, false));

    private Work plus(Work next) {
      return new Work(
          seconds + next.seconds,
          done + next.done,
          workerSeconds + next.workerSeconds,
          backlogSeconds + next.backlogSeconds,
          next.waiting);
    }

    private double unseen() {
      return Math.max(workers(), done / 4);
    }

    private boolean hasALine() {
      return waiting.ready() > unseen();
    }

    private double throughput() {
      return done / seconds;
    }

    private double workers() {
      return workerSeconds / seconds;
    }

    private double rate() {
      return done / workerSeconds;
    }

    /** Returns the mean time of an item from its arrival until it is done, by Little's law. */
    private double responseSeconds() {
      return backlogSeconds / Math.max(1, done);
    }

    private Trial.Reading reading(long epochSecond) {
      return new Trial.Reading(epochSecond, (int) Math.round(workers()), throughput(), 1);
    }
  }

  /**
   * The circumstances of a step.
   *
   * @param ordered the workers that run or start
   * @param counted whether the number of workers is known well enough for a rate
   * @param mayProbe whether fewer workers may be tried
   * @param hasBudget whether error budget is left for a rate that is not proven
   */
  public record Situation(
      long epochSecond,
      int ordered,
      boolean counted,
      boolean mayProbe,
      boolean hasBudget,
      int maxWaitSeconds,
      int patienceSeconds) {}

  public WorkerCapacity copy() {
    WorkerCapacity copy = new WorkerCapacity();
    copy.capacity = capacity;
    copy.proven = proven;
    copy.usual = usual;
    copy.best = best;
    copy.baseline = baseline;
    copy.wereAllHeld = wereAllHeld;
    copy.itemSeconds = itemSeconds;
    copy.measured = measured;
    copy.trial = trial;
    copy.window = window;
    copy.full = full;
    copy.behind = behind;
    return copy;
  }

  /**
   * Saves what was learned, or returns the saved state. An application without a queue has none.
   */
  public WorkerCapacity exchange(Checkpoint state) {
    if (capacity == 0 && !state.has("capacity")) {
      return this;
    }
    WorkerCapacity next = copy();
    next.capacity = state.number("capacity", capacity);
    next.proven = state.number("proven", proven);
    next.usual = state.number("usual", usual);
    next.best = state.number("best", best);
    next.baseline = baseline.exchange(state.part("baseline"));
    next.itemSeconds = state.number("item_seconds", itemSeconds);
    next.measured = measured.exchange(state.part("measured"));
    next.trial = trial.exchange(state.part("trial"));
    return next;
  }

  /** Returns a number that changes whenever the state is worth saving again. */
  public int revision() {
    return Objects.hash(Math.round(Math.log(capacity) / NOISE), measured, trial.isIneffective());
  }

  /**
   * Begins, unless it has, with a rate that workers reach, and with room for the headroom.
   *
   * @param responseSeconds the shortest time that items have lately taken; infinity if none is done
   */
  public void begin(double rate, double responseSeconds, int maxWaitSeconds) {
    if (!(capacity > 0) && rate > 0) {
      proven = rate;
      capacity = rate / Slowness.SAFE_UTILIZATION;
      usual = rate;
    }
    if (itemSeconds == 0 && Double.isFinite(responseSeconds)) {
      itemSeconds = Math.min(maxWaitSeconds / Slowness.FACTOR, responseSeconds);
    }
  }

  /** Takes over a rate that the history proves, unless a backlog has shown the present one. */
  public void recall(double rate) {
    if (measured.equals(Backoff.NONE)) {
      proven = Math.max(proven, rate);
      usual = Math.max(usual, rate);
      capacity = Math.max(capacity, rate);
    }
  }

  /** Learns from one step with at least one worker. */
  public void observe(Work step, Situation now) {
    boolean busy = areFull(step);
    // A pause that no item's time explains tells nothing of the work after it.
    boolean resumes =
        window.done() == 0
            && step.done() >= MIN_ITEMS
            && window.seconds() > Slowness.FACTOR * itemSeconds;
    boolean rescaled =
        busy
            && window.seconds() > 0
            && Math.abs(step.workers() / window.workers() - 1) > 1 - CLEARLY_FEWER;
    window = busy == full && !resumes && !rescaled ? window.plus(step) : step;
    full = busy;
    if (!busy && now.counted() && step.done() >= MIN_ITEMS && !isMeasured(now.epochSecond())) {
      capacity = Math.max(capacity, Slowness.SAFE_UTILIZATION * step.rate());
    }
    if (!busy) {
      behind = Work.NONE;
      trial = Trial.NONE;
      for (Work seen : List.of(step, window)) {
        capacity =
            Math.max(
                capacity,
                baseline.rateAt(seen.responseSeconds(), seen.backlogSeconds() / step.seconds()));
      }
    }
    if (window.seconds() >= windowSeconds(step, now)) {
      if (window.done() > 0) {
        double longest = now.maxWaitSeconds() / Slowness.FACTOR;
        double aged = itemSeconds * Math.pow(2, (double) window.seconds() / ITEM_DOUBLING_SECONDS);
        itemSeconds =
            Math.min(
                itemSeconds > 0 ? Math.min(longest, aged) : longest,
                Math.max(Float.MIN_NORMAL, window.responseSeconds()));
      }
      if (busy) {
        fellBehind(step, now);
      } else {
        keptUp(now);
      }
      window = Work.NONE;
      best = Math.max(best, proven);
    }
  }

  /** Full workers show their rate soon, if they finish many items or usually would. */
  private int windowSeconds(Work step, Situation now) {
    int calm = 2 * Trial.SETTLING_SECONDS;
    if (window.done() >= MIN_ITEMS) {
      return full ? Math.min(2 * step.seconds(), Trial.SETTLING_SECONDS / 2) : calm;
    }
    boolean hasStalled = full && usual * window.workerSeconds() >= Slowness.FACTOR * MIN_ITEMS;
    return hasStalled
        ? (int) Math.max(Trial.SETTLING_SECONDS, Slowness.FACTOR * itemSeconds)
        : Math.max(calm, Math.min(LONGEST_WINDOW_SECONDS, now.maxWaitSeconds()));
  }

  /**
   * Tells whether items have waited for a worker throughout a step. The backlog includes the items
   * in progress, and samples cannot show a wait that is short beside their step. Few items vary by
   * their square root.
   */
  public boolean areFull(Work step) {

    double explained = step.throughput() * Slowness.FACTOR * itemSeconds;
    Waiting waiting = step.waiting();
    return waiting.overflows()
        || waiting.nearlyLate()
        || step.hasALine()
        || waiting.backlog() > Math.max(step.unseen(), explained + 2 * Math.sqrt(explained));
  }

  private void keptUp(Situation now) {
    if (now.counted()) {
      proven = Math.max(proven, window.rate());
      capacity = Math.max(capacity, window.rate());
      baseline =
          baseline.after(
              window.seconds(),
              Math.min(capacity, Math.max(proven, baseline.rate())),
              Double.isNaN(window.waiting().ready()) ? 0 : window.rate() * itemSeconds);
    }
    if (window.waiting().ready() > window.workers() && now.counted()) {
      // A line that is too short to measure may be at a low limit.
      capacity = Math.min(capacity, proven);
    } else if (now.mayProbe() && !measured.holds(now.epochSecond())) {
      double reach = now.hasBudget() ? REACH * proven : best / Slowness.SAFE_UTILIZATION;
      capacity = Math.max(capacity, Math.min(reach, RISE * capacity));
    }
    usual = proven;
  }

  private void fellBehind(Work step, Situation now) {
    long at = now.epochSecond();
    Trial.Reading reading = window.reading(at);
    behind = window;
    if (trial.isOpen()) {
      judge(reading, now);
    }
    if (trial.madeItWorse()
        && reading.replicas() > trial.from()
        && Math.abs(at - trial.newestEpochSecond()) < IN_VAIN_SECONDS) {
      return;
    }
    // The verdict was wrong if the work has fallen with the workers, as when items became slower
    // during the trial.
    boolean refuted =
        reading.replicas() < trial.to()
            && reading.throughput()
                < trial.before().throughput() * (1 + (double) reading.replicas() / trial.to()) / 2;
    boolean recovered = window.done() >= MIN_ITEMS && trial.isOutgrownBy(reading);
    if (isInVain(at) && isSlow() && !refuted && !recovered && !(wereAllHeld && step.hasALine())) {
      return;
    }
    boolean grown =
        trial.result() == Trial.Result.OPEN
            && trial.from() > 0
            && reading.replicas() > trial.from();
    if (!trial.isOpen() && !(grown && isSlow())) {
      // The workers of a refuted verdict have helped after all, so the next trial begins with them.
      int from = isInVain(at) && refuted ? trial.to() : reading.replicas();
      // Workers may have become slower within the window.
      double throughput =
          step.done() >= MIN_ITEMS
              ? Math.min(step.throughput(), reading.throughput())
              : reading.throughput();
      trial = new Trial(new Trial.Reading(at, from, throughput, 1), 0);
    }
    if (now.counted() && window.done() > 0 && !(trial.isOpen() && grown)) {
      measure(at);
    }
  }

  private void judge(Trial.Reading reading, Situation now) {
    trial =
        (reading.replicas() <= trial.from() ? trial.since(reading) : trial)
            .after(reading, 0, patienceSeconds(now));
    if (now.counted() && window.done() >= MIN_ITEMS) {
      // The count of the items is a Poisson count, so two standard deviations are added.
      double most = reading.throughput() * (1 + 2 / Math.sqrt(window.done()));
      trial =
          trial.unlessWorse(new Trial.Reading(reading.epochSecond(), reading.replicas(), most, 1));
    }
    if (trial.result() == Trial.Result.IN_VAIN) {
      wereAllHeld = window.waiting().ready() <= window.workers();
      trial = trial.since(reading);
      capacity = Math.max(capacity, usual);
      // These items may take so long without waiting for any worker.
      itemSeconds = Math.min(now.maxWaitSeconds() / Slowness.FACTOR, window.responseSeconds());
    }
  }

  /** A new worker finishes nothing during its first item. */
  private int patienceSeconds(Situation now) {
    return now.patienceSeconds() + (int) itemSeconds;
  }

  private void measure(long epochSecond) {
    double noise = NOISE + 1 / Math.sqrt(window.done());
    boolean confirms =
        Math.abs(window.rate() / proven - 1) <= noise && !measured.equals(Backoff.NONE);
    // The same backlog after a recovery shows that the time of an item was not its cause.
    baseline =
        confirms && proven < Slowness.SAFE_UTILIZATION * Math.min(capacity, baseline.rate())
            ? WorkerBaseline.NONE
            : baseline;
    proven = confirms ? proven + (window.rate() - proven) / 4 : window.rate();
    Backoff last = confirms ? measured : Backoff.NONE;
    // Workers that have been faster may soon be so again.
    measured =
        proven < Slowness.SAFE_UTILIZATION * best
            ? last.doubled(epochSecond, FIRST_HOLD_SECONDS)
            : last.repeated(epochSecond, FIRST_HOLD_SECONDS);
    best = measured.isLongest() ? proven : best;
    capacity = proven;
    usual = confirms && !isSlow() ? capacity : Math.max(usual, capacity);
  }

  /**
   * Begins a trial if clearly more workers were ordered under a backlog, and ends one that is
   * overdue or was taken back.
   */
  public void follow(Situation now) {
    long at = now.epochSecond();
    if (trial.isOpen()
        && (trial.isOverdue(at, patienceSeconds(now))
            || CLEARLY_FEWER * now.ordered() < trial.from())) {
      trial = Trial.NONE;
    } else if (trial.result() == Trial.Result.OPEN
        && trial.from() > 0
        && CLEARLY_FEWER * now.ordered() >= trial.from()
        && (!trial.isOpen() || now.ordered() < trial.to())) {
      trial =
          new Trial(
              new Trial.Reading(at, trial.from(), trial.before().throughput(), 1), now.ordered());
    }
  }

  /** Returns the newest round of its scale-up test. */
  public Trial trial() {
    return trial;
  }

  /** Returns the newest work of full workers; without any if they have kept up since. */
  public Trial.Reading reading(long epochSecond) {
    return behind.seconds() > 0 ? behind.reading(epochSecond) : Trial.Reading.NONE;
  }

  /** Returns the items per second of a worker; 0 while nothing is known. */
  public double capacity() {
    return capacity;
  }

  /** Returns the highest rate of a worker lately; infinity unless a backlog has ever shown one. */
  public double measured() {
    return measured.equals(Backoff.NONE) ? Double.POSITIVE_INFINITY : Math.max(usual, capacity);
  }

  /** Tells whether a backlog has lately shown it. */
  public boolean isMeasured(long epochSecond) {
    return measured.holds(epochSecond);
  }

  /** Returns the time of an item that waits for no worker. */
  public double itemSeconds() {
    return itemSeconds;
  }

  /** Tells whether more workers were lately tried, and did not help. */
  public boolean isInVain(long epochSecond) {
    return trial.result() == Trial.Result.IN_VAIN
        && Math.abs(epochSecond - trial.newestEpochSecond()) < IN_VAIN_SECONDS;
  }

  private boolean isSlow() {
    return (behind.seconds() > 0 ? behind.rate() : capacity) < (1 - NOISE) * usual;
  }

  /**
   * Returns the most workers that are worth ordering. While they are slower than usual, or their
   * capacity is neither typed nor measured, each doubling must prove itself.
   */
  public int maxWorkers(int running, double arrivalsPerSecond, boolean typed, long epochSecond) {
    if (isInVain(epochSecond)) {
      // With a few more than are busy, a recovery shows.
      double busy =
          behind.seconds() > 0
              ? behind.throughput() / (Slowness.SAFE_UTILIZATION * usual)
              : trial.from();
      return usual > 0
          ? (int)
              Math.max(
                  1, Math.ceil(Math.max(busy, Math.min(trial.from(), arrivalsPerSecond / usual))))
          : trial.from();
    }
    return isSlow() || (measured.equals(Backoff.NONE) && !typed)
        ? Math.max(Math.max(1, running), 2 * (trial.from() > 0 ? trial.from() : running))
        : Integer.MAX_VALUE;
  }
}
