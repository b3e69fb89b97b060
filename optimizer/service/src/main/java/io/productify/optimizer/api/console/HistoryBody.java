package io.productify.optimizer.api.console;

import io.productify.optimizer.adapters.json.DecisionBody;
import io.productify.optimizer.api.plan.AheadBody;
import io.productify.optimizer.view.decisions.History;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code GET /applications/{group}/{app}/history}: the means of each step, and null
 * where they are unknown.
 *
 * @param from beginning of the first step
 * @param requestsPerSecondPerReplica the capacity that was planned with at that time
 * @param failedShare share of the requests that have spent error budget, 0 to 1
 * @param periods the newest first
 * @param periodsCut whether older periods were left out
 */
public record HistoryBody(
    String from,
    int stepSeconds,
    List<@Nullable Double> load,
    List<@Nullable Double> replicas,
    List<@Nullable Double> requestsPerSecondPerReplica,
    List<@Nullable Double> failedShare,
    List<MarkBody> marks,
    List<PeriodBody> periods,
    boolean periodsCut) {

  /** A time in which something went on. */
  public record MarkBody(
      @Schema(enumeration = {"pause", "deploy", "scale_up_test", "scale_down_test"}) String kind,
      String from,
      String to) {}

  /** Decisions in a row that have the same count and the same cause. */
  public record PeriodBody(DecisionBody first, String until, int decisions) {}

  static HistoryBody of(History history) {
    return new HistoryBody(
        AheadBody.time(history.grid().startEpochSecond()),
        history.grid().stepSeconds(),
        ApplicationSummary.known(AheadBody.rounded(history.load())),
        ApplicationSummary.known(AheadBody.rounded(history.replicas())),
        ApplicationSummary.known(AheadBody.rounded(history.perReplica())),
        ApplicationSummary.known(history.failedShare()),
        history.marks().stream()
            .map(mark ->
                new MarkBody(
                    mark.kind(),
                    AheadBody.time(mark.fromEpochSecond()),
                    AheadBody.time(mark.toEpochSecond())))
            .toList(),
        history.periods().newestFirst().stream()
            .map(period ->
                new PeriodBody(
                    DecisionBody.of(period.first()), period.until().toString(), period.decisions()))
            .toList(),
        history.periods().isCut());
  }
}
