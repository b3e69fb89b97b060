package io.productify.optimizer.learn.outcomes;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.Outcomes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The spans whose outcomes are in no error budget, because no optimizer has read and saved them.
 * Each request fetches a piece from Prometheus, the newest first. Immutable.
 *
 * @param spans the oldest first
 * @param readable whether the last request of this instance got outcomes
 * @param attempts the failed reads of the next piece
 */
record Gaps(List<Gap> spans, boolean readable, int attempts) {

  static final Gaps NONE = new Gaps(List.of(), false, 0);

  /** A plan waits for the query of a piece, so its range is short. */
  private static final int PIECE_SECONDS = 900;

  private static final int MAX_GAPS = 100;

  /** A gap whose query keeps failing is given up, because it takes the newest outcomes with it. */
  private static final int MAX_ATTEMPTS = 3;

  /** A span, in epoch seconds. */
  record Gap(long from, long until) {}

  /**
   * Returns the piece to fetch. After a failed read there is none, in case the piece was its cause.
   */
  Optional<Outcomes.Span> piece(long epochSecond) {
    if (spans.isEmpty() || !readable) {
      return Optional.empty();
    }
    Gap newest = spans.getLast();
    return Optional.of(
            new Outcomes.Span(
                (int) Math.min(PIECE_SECONDS, newest.until() - newest.from()),
                (int) (epochSecond - newest.until())))
        .filter(span -> span.ageSeconds() > 0);
  }

  /** Returns the gaps after a request without outcomes. */
  Gaps unread(Optional<Outcomes.Span> asked) {
    int failed = attempts + (asked.isPresent() ? 1 : 0);
    return failed < MAX_ATTEMPTS
        ? new Gaps(spans, false, failed)
        : new Gaps(spans.subList(0, spans.size() - 1), false, 0);
  }

  /**
   * Returns the gaps after a request with outcomes.
   *
   * @param skipped the time between the known outcomes and the new ones
   * @param oldest the beginning of the promise's window
   */
  Gaps read(Optional<Outcomes.Span> asked, Gap skipped, long oldest) {
    List<Gap> all = new ArrayList<>(spans);
    asked.ifPresent(piece -> {
      Gap newest = all.removeLast();
      all.add(new Gap(newest.from(), newest.until() - piece.seconds()));
    });
    all.add(skipped);
    all.removeIf(gap -> gap.until() <= Math.max(oldest, gap.from()));
    return new Gaps(
        List.copyOf(all.subList(Math.max(0, all.size() - MAX_GAPS), all.size())),
        true,
        asked.isPresent() ? 0 : attempts);
  }

  Gaps exchange(Checkpoint state) {
    return new Gaps(
        state
            .rows(
                "gaps",
                2,
                spans.stream().map(gap -> new double[] {(double) gap.from(), (double) gap.until()}))
            .map(row -> new Gap((long) row[0], (long) row[1]))
            .filter(gap -> gap.from() < gap.until())
            .toList(),
        readable,
        0);
  }
}
