package io.productify.optimizer.tools.options;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.tools.Tool;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that select the history of an application in Prometheus. */
public final class PrometheusOptions extends ApplicationOptions {

  private static final Duration USUAL = Duration.ofDays(7);
  private static final int MOST_POINTS = 1_000_000;

  @Option(
      names = "--from",
      paramLabel = "TIME",
      description =
          "Beginning of the history, as in 2026-01-01T00:00:00Z; default: 7 days before its end.")
  private @Nullable String from;

  @Option(names = "--to", paramLabel = "TIME", description = "End of the history; default: now.")
  private @Nullable String to;

  private final Clock clock;

  /**
   * @param clock gives the end of the history if there is no {@code --to}
   */
  public PrometheusOptions(Clock clock) {
    this.clock = clock;
  }

  /**
   * Returns the beginnings of the steps of the history.
   *
   * @throws IllegalArgumentException if there are too few or too many
   */
  public TimeGrid steps(int stepSeconds) {
    TypedTime typed = new TypedTime(clock.instant(), ZoneOffset.UTC);
    Instant end = to == null ? typed.now() : typed.moment("--to", to);
    Instant begin = from == null ? end.minus(USUAL) : typed.moment("--from", from);
    return steps(begin, end, stepSeconds);
  }

  static TimeGrid steps(Instant from, Instant to, int stepSeconds) {
    // The front ends of Thanos and Mimir would move other steps to such multiples.
    long begin = TimeGrid.endingAt(from, stepSeconds, 1).startEpochSecond();
    long points = (to.getEpochSecond() - from.getEpochSecond()) / stepSeconds;
    Tool.require(
        points >= 2 && points <= MOST_POINTS,
        "from %s to %s there must be 2 to %d steps of %d s, were %d"
            .formatted(from, to, MOST_POINTS, stepSeconds, points));
    return new TimeGrid(begin, stepSeconds, (int) points);
  }
}
