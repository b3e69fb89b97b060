package io.productify.optimizer.learn.outcomes;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.TimeGrid;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The one owner of the time that was measured, for requests and for queues: until when outcomes are
 * read, which counts have served in that time, and which spans are missing. Immutable.
 */
public final class Intervals {

  /** Before the first request. */
  public static final Intervals NONE =
      new Intervals(0, 0, ServingReplicas.UNKNOWN, Gaps.NONE, Reads.NONE);

  /** In a pause that is so much longer than usual, somebody else may have changed the count. */
  private static final int SLACK_SECONDS = 300;

  /** Outcomes so far in the future are those of another clock. */
  private static final int OTHER_CLOCK_SECONDS = 3600;

  /**
   * The time of a request.
   *
   * @param plannedSeconds the time for which its caller follows the answer
   */
  public record Now(long epochSecond, int plannedSeconds) {}

  /**
   * The reads of this instance.
   *
   * @param epochSecond time of the last one; 0 if there was none since it got the state
   * @param pauses the seconds before each of the last three
   */
  private record Reads(long epochSecond, List<Long> pauses) {

    static final Reads NONE = new Reads(0, List.of(0L, 0L, 0L));

    Reads after(long now) {
      long pause = epochSecond > 0 ? Math.max(0, now - epochSecond) : 0;
      return new Reads(now, List.of(pauses.get(1), pauses.get(2), pause));
    }

    /** One long pause does not move the median. */
    long usualPause() {
      return pauses.stream().sorted().toList().get(1);
    }
  }

  private final long firstEpochSecond;
  private final long untilEpochSecond;
  private final ServingReplicas serving;
  private final Gaps gaps;
  private final Reads reads;

  private Intervals(
      long firstEpochSecond,
      long untilEpochSecond,
      ServingReplicas serving,
      Gaps gaps,
      Reads reads) {
    this.firstEpochSecond = firstEpochSecond;
    this.untilEpochSecond = untilEpochSecond;
    this.serving = serving;
    this.gaps = gaps;
    this.reads = reads;
  }

  /** Returns the end of the first outcomes, with which the promise begins; 0 before them. */
  public long firstEpochSecond() {
    return firstEpochSecond;
  }

  /** Returns the end of the newest outcomes; 0 before the first. */
  public long untilEpochSecond() {
    return untilEpochSecond;
  }

  /** Returns the same intervals of a load that counts as new from a time on. */
  public Intervals renewedAt(long epochSecond) {
    return firstEpochSecond == 0
        ? this
        : new Intervals(epochSecond, untilEpochSecond, serving, gaps, reads);
  }

  public ServingReplicas serving() {
    return serving;
  }

  /** Returns the usual time between two plans. */
  public long pauseSeconds() {
    return reads.usualPause();
  }

  /**
   * Tells whether a request follows the last read so closely that the counts between them are
   * known.
   */
  public boolean continues(Now now) {
    long pause = Math.abs(now.epochSecond - reads.epochSecond);
    return reads.epochSecond > 0
        && pause <= SLACK_SECONDS + Math.max(now.plannedSeconds, pauseSeconds());
  }

  /** Tells whether outcomes that end at a time are the first of this clock. */
  public boolean beginAt(long endEpochSecond) {
    return untilEpochSecond == 0 || endEpochSecond - untilEpochSecond <= -OTHER_CLOCK_SECONDS;
  }

  /**
   * Returns the time that outcomes add to the known ones: at first and after a gap, at most one
   * step.
   */
  public int newSeconds(TimeGrid grid, Now now) {
    long since = grid.endEpochSecond() - untilEpochSecond;
    return beginAt(grid.endEpochSecond())
        ? grid.stepSeconds()
        : (int) Math.max(0, continues(now) ? since : Math.min(since, grid.stepSeconds()));
  }

  /** Returns the earlier span whose outcomes are to be fetched too. */
  public Optional<Outcomes.Span> backfill(Now now) {
    return gaps.piece(now.epochSecond).filter(any -> continues(now));
  }

  /**
   * Adds the count of a request. After a pause, the counts before it are dropped.
   *
   * @param keptSeconds the time for which earlier counts are still needed
   */
  public Intervals counting(int replicas, long epochSecond, int keptSeconds, Now now) {
    ServingReplicas known = continues(now) ? serving : ServingReplicas.UNKNOWN;
    return new Intervals(
        firstEpochSecond,
        untilEpochSecond,
        known.with(replicas, epochSecond, keptSeconds),
        gaps,
        reads);
  }

  /**
   * Returns the intervals after the outcomes of a span, and of the backfill, were read.
   *
   * @param windowDays gaps that are older are dropped
   */
  public Intervals read(long from, long until, Now now, int windowDays) {
    Gaps.Gap skipped = new Gaps.Gap(untilEpochSecond > 0 ? untilEpochSecond : until, from);
    return new Intervals(
        firstEpochSecond == 0 ? until : firstEpochSecond,
        until,
        serving,
        gaps.read(
            backfill(now), skipped, now.epochSecond - Duration.ofDays(windowDays).toSeconds()),
        reads.after(now.epochSecond));
  }

  /** Returns the intervals after a request that tells of a rollout. */
  public Intervals rollingOut(long epochSecond) {
    boolean goesOn = serving.wereRolledOut(epochSecond, SLACK_SECONDS + (int) pauseSeconds());
    return new Intervals(
        firstEpochSecond,
        untilEpochSecond,
        new ServingReplicas(
            serving.counts(),
            new ServingReplicas.Rollout(
                goesOn ? serving.rollout().sinceEpochSecond() : epochSecond, epochSecond)),
        gaps,
        reads);
  }

  /** Returns the intervals after a request that got no outcomes. */
  public Intervals unread(Now now) {
    return new Intervals(
        firstEpochSecond, untilEpochSecond, serving, gaps.unread(backfill(now)), reads);
  }

  public void save(Checkpoint state) {
    state.whole("replica.first", firstEpochSecond);
    state.whole("replica.until", untilEpochSecond);
    gaps.exchange(state.part("outcomes"));
  }

  /**
   * Returns stored intervals, with the counts that this instance has seen unless they end earlier.
   */
  public Intervals load(Checkpoint state) {
    long until = state.whole("replica.until", 0);
    boolean follows = until >= untilEpochSecond;
    return new Intervals(
        state.whole("replica.first", 0),
        until,
        serving,
        new Gaps(List.of(), follows && gaps.readable(), 0).exchange(state.part("outcomes")),
        follows ? reads : Reads.NONE);
  }
}
