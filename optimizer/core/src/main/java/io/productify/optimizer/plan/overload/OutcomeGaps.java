package io.productify.optimizer.plan.overload;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.plan.request.PlanningContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The spans whose outcomes are in no error budget, because no optimizer has read and saved them.
 * Each request fetches a piece from Prometheus, the newest first. Immutable.
 *
 * @param gaps the oldest first
 * @param readEpochSecond when this instance last read outcomes; 0 if it has not since it got the
 *     state
 * @param pauseSeconds the time between its last two reads
 * @param readable whether its last request got outcomes
 * @param attempts the failed reads of the next piece
 */
public record OutcomeGaps(
    List<Gap> gaps, long readEpochSecond, long pauseSeconds, boolean readable, int attempts) {

  static final OutcomeGaps NONE = new OutcomeGaps(List.of(), 0, 0, false, 0);

  /** A plan waits for the query of a piece, so its range is short. */
  private static final int PIECE_SECONDS = 900;

  /** In a pause that is so much longer than usual, another instance may have changed the count. */
  private static final int SLACK_SECONDS = 300;

  private static final int MAX_PAUSE_SECONDS = 86_400;
  private static final int MAX_GAPS = 100;

  /** A gap whose query keeps failing is given up, because it takes the newest outcomes with it. */
  private static final int MAX_ATTEMPTS = 3;

  /** A span, in epoch seconds. */
  public record Gap(long from, long until) {}

  /**
   * Tells whether a request follows the last read so closely that the counts between them are
   * known.
   */
  boolean continues(PlanningContext context) {
    long planned = (long) context.horizon().answerSteps() * context.horizon().stepSeconds();
    long pause = Math.abs(context.now().getEpochSecond() - readEpochSecond);
    return readEpochSecond > 0 && pause <= SLACK_SECONDS + Math.max(planned, pauseSeconds);
  }

  /**
   * Returns the piece to fetch. After a failed read there is none, in case the piece was its cause.
   */
  Optional<Outcomes.Span> piece(PlanningContext context) {
    if (gaps.isEmpty() || !readable || !continues(context)) {
      return Optional.empty();
    }
    Gap newest = gaps.get(gaps.size() - 1);
    return Optional.of(
            new Outcomes.Span(
                (int) Math.min(PIECE_SECONDS, newest.until() - newest.from()),
                (int) (context.now().getEpochSecond() - newest.until())))
        .filter(span -> span.ageSeconds() > 0);
  }

  /** Returns the gaps after a request without outcomes. */
  OutcomeGaps unread(PlanningContext context) {
    int failed = attempts + (piece(context).isPresent() ? 1 : 0);
    return failed < MAX_ATTEMPTS
        ? new OutcomeGaps(gaps, readEpochSecond, pauseSeconds, false, failed)
        : new OutcomeGaps(
            gaps.subList(0, gaps.size() - 1), readEpochSecond, pauseSeconds, false, 0);
  }

  /**
   * Returns the gaps after a request with outcomes: without its piece, and within the window of the
   * promise.
   *
   * @param skipped the time between the known outcomes and the new ones
   */
  OutcomeGaps read(PlanningContext context, Gap skipped) {
    long now = context.now().getEpochSecond();
    long oldest = now - Duration.ofDays(context.parameters().serviceLevelWindowDays()).toSeconds();
    List<Gap> all = new ArrayList<>(gaps);
    piece(context)
        .ifPresent(
            piece -> {
              Gap newest = all.remove(all.size() - 1);
              all.add(new Gap(newest.from(), newest.until() - piece.seconds()));
            });
    all.add(skipped);
    all.removeIf(gap -> gap.until() <= Math.max(oldest, gap.from()));
    long pause = now - readEpochSecond;
    return new OutcomeGaps(
        List.copyOf(all.subList(Math.max(0, all.size() - MAX_GAPS), all.size())),
        now,
        readEpochSecond > 0 && pause <= MAX_PAUSE_SECONDS ? Math.max(0, pause) : 0,
        true,
        piece(context).isPresent() ? 0 : attempts);
  }

  /** Returns these gaps with the times of the reads of another state. */
  OutcomeGaps readAs(OutcomeGaps other) {
    return new OutcomeGaps(gaps, other.readEpochSecond, other.pauseSeconds, other.readable, 0);
  }

  OutcomeGaps exchange(Checkpoint state) {
    return new OutcomeGaps(
        state
            .rows(
                "gaps",
                2,
                gaps.stream().map(gap -> new double[] {(double) gap.from(), (double) gap.until()}))
            .map(row -> new Gap((long) row[0], (long) row[1]))
            .filter(gap -> gap.from() < gap.until())
            .toList(),
        readEpochSecond,
        pauseSeconds,
        readable,
        0);
  }
}
