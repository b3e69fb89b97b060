package io.productify.optimizer.plan.safety;

import io.productify.optimizer.forecast.DailyPattern;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.Checkpoint;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The rule for a load that falls within minutes far below that of all recent days at this hour. It
 * was rather drained or cut off than left, and will come back at once. So the usual count stays for
 * a time, and then falls in steps. Immutable.
 *
 * @param replicas the count before the fall
 * @param load requests per second before it
 * @param epochSecond the time of that load
 * @param vanished whether it has vanished since
 */
public record VanishedLoad(int replicas, double load, long epochSecond, boolean vanished) {

  public static final VanishedLoad NONE = new VanishedLoad(0, 0, 0, false);

  /** Loads down to this share of each other are the same. */
  private static final double SAME_LOAD = 0.8;

  /** After the hold, the count falls in so many steps. */
  private static final int STEPS = 6;

  private static final int STEP_SECONDS = 600;

  /**
   * Earlier days count this far around the same time, because a daily fall may be early or late.
   */
  private static final int SECONDS_AROUND = 1800;

  /** The usual count is that for the load of the next minutes, since replicas must start. */
  private static final int SECONDS_AHEAD = 600;

  /** A small fall of CPU must last so long, since a gauge has shorter ones by chance. */
  private static final int NOISE_SECONDS = 90;

  /** The fall that is an incident. */
  public enum Fall {
    OF_REQUESTS(SAME_LOAD, 600, 1 / 3.0, 0.5),

    /**
     * Replicas that wait for a dependency use less CPU, and each one that is removed takes its part
     * along. So a smaller and slower fall counts.
     */
    OF_CPU(0.95, 1200, 0.75, 0.95);

    /** It begins below this share of the load before. */
    private final double begins;

    /** One that takes longer is no incident. */
    private final int seconds;

    /** The load vanishes below this share of the one before, and of the lowest of recent days. */
    private final double farBelow;

    /** It is back at this share of the lowest of the recent days. */
    private final double back;

    Fall(double begins, int seconds, double farBelow, double back) {
      this.begins = begins;
      this.seconds = seconds;
      this.farBelow = farBelow;
      this.back = back;
    }
  }

  /** Returns the state after the newest load, which some replicas serve. */
  public VanishedLoad after(MeasuredLoad measured, int running, int holdSeconds, Fall fall) {
    long now = measured.grid().endEpochSecond();
    long age = Math.abs(now - epochSecond);
    double latest = measured.latest();
    if (!measured.quality().measuresLoad()) {
      return this;
    }
    boolean stays =
        vanished
            ? age < holdSeconds + STEPS * STEP_SECONDS && isBelowRecentDays(measured, fall.back)
            : age < fall.seconds && latest < fall.begins * load;
    if (!stays) {
      return new VanishedLoad(running, latest, now, false);
    }
    return new VanishedLoad(
        replicas,
        load,
        epochSecond,
        vanished
            || (highest(measured, fall == Fall.OF_CPU ? NOISE_SECONDS : 0) < fall.farBelow * load
                && isBelowRecentDays(measured, fall.farBelow)));
  }

  private static double highest(MeasuredLoad measured, int seconds) {
    double[] all = measured.requestsPerSecond();
    return Arrays.stream(
            all, Math.max(0, all.length - 1 - seconds / measured.stepSeconds()), all.length)
        .max()
        .orElseThrow();
  }

  private static boolean isBelowRecentDays(MeasuredLoad measured, double share) {
    return measured.latest()
        < share
            * new DailyPattern(measured.past())
                .lowest(measured.grid().endEpochSecond(), SECONDS_AROUND);
  }

  /**
   * Returns the usual count, which follows the daily pattern; empty unless the load has vanished.
   *
   * @param capacity requests per second of a replica; infinite if it is not known
   */
  public Optional<Floor> floor(MeasuredLoad measured, double capacity, int holdSeconds) {
    if (!vanished) {
      return Optional.empty();
    }
    long now = measured.grid().endEpochSecond();
    double usual = new DailyPattern(measured.past()).peak(now, SECONDS_AHEAD);
    double count =
        Math.max(
            replicas * Math.min(1, usual / (SAME_LOAD * load)),
            SAME_LOAD * usual > load ? usual / capacity : 0);
    long overdue = Math.abs(now - epochSecond) - holdSeconds;
    long steps = overdue < 0 ? 0 : Math.min(STEPS, 1 + overdue / STEP_SECONDS);
    String since =
        DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT)
            .format(Instant.ofEpochSecond(epochSecond).atZone(measured.past().calendar().zone()));
    return Optional.of(
        new Floor(
            (int) Math.ceil(count * (STEPS - steps) / STEPS),
            Cause.VANISHED_LOAD,
            "the load vanished at %s and may come back at once, so the usual count %s"
                .formatted(
                    since,
                    overdue < 0
                        ? "stays for %d more min".formatted((59 - overdue) / 60)
                        : "falls in steps")));
  }

  /** Only a load that has vanished is saved. */
  public void save(Checkpoint state) {
    if (vanished) {
      state.all("vanished_load", new double[] {replicas, load, (double) epochSecond});
    }
  }

  /** Returns the saved state, or else what this instance has seen. */
  public VanishedLoad load(Checkpoint state) {
    double[] saved = new double[3];
    state.all("vanished_load", saved);
    return saved[1] > 0 ? new VanishedLoad((int) saved[0], saved[1], (long) saved[2], true) : this;
  }
}
