package io.productify.optimizer.api.console;

import io.productify.optimizer.adapters.json.Nullables;
import io.productify.optimizer.api.plan.AheadBody;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.view.serving.LastWeek;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code GET /applications/{group}/{app}/week}: the means of each hour, and null
 * where they are unknown.
 *
 * @param from beginning of the first hour
 * @param knownHours those whose load is known
 * @param good share of their requests that did not fail, percent; null if none are counted
 */
public record WeekBody(
    String from,
    int stepSeconds,
    int knownHours,
    @Nullable Double good,
    List<@Nullable Double> load,
    List<@Nullable Double> replicas,
    List<@Nullable Double> failedShare) {

  static WeekBody of(LastWeek week) {
    UsageHistory hours = week.hours();
    return new WeekBody(
        AheadBody.time(hours.grid().epochSecondAt(-1)),
        hours.grid().stepSeconds(),
        week.knownHours(),
        Nullables.orNull(week.goodPercent()),
        ApplicationSummary.known(AheadBody.rounded(hours.points(Usage.REQUEST_RATE))),
        ApplicationSummary.known(AheadBody.rounded(hours.points(Usage.RUNNING))),
        ApplicationSummary.known(hours.points(Usage.FAILED_SHARE)));
  }
}
