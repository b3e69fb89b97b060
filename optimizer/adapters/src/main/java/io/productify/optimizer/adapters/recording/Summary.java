package io.productify.optimizer.adapters.recording;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.plan.engine.policy.Limits;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The second line of a recording: the application, and its last week.
 *
 * @param serviceLevel 0 if none is promised
 * @param week the series by the minute; none if Prometheus could not be read
 * @param changes the decisions that changed the count, the oldest first
 * @param frames the number of lines that follow
 * @param remarks say what the recording lacks
 */
public record Summary(
    String application,
    Unit unit,
    Limits limits,
    double serviceLevel,
    TimeGrid minutes,
    Map<Usage, double[]> week,
    List<Change> changes,
    int frames,
    List<String> remarks) {

  /** The unit of a load. */
  public enum Unit {
    REQUESTS,
    ITEMS,
    CORES
  }

  /** A row of the decision log. */
  public record Change(Instant at, int from, int to, String shortReason) {}

  public UsageHistory history() {
    return new UsageHistory(minutes, week);
  }
}
