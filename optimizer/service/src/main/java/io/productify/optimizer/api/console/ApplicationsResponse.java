package io.productify.optimizer.api.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.view.serving.Condition;
import io.productify.optimizer.view.serving.ServingState;
import io.productify.optimizer.view.serving.Status;
import io.productify.optimizer.view.serving.Timeline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code GET /applications}.
 *
 * @param totals sums over all applications, also those that the query leaves out
 * @param matching number of applications that match the query, on all pages
 * @param applications this page, worst first
 * @param next value of {@code after} for the next page; missing on the last page
 */
public record ApplicationsResponse(
    String asOf,
    TotalsBody totals,
    int matching,
    List<ApplicationSummary> applications,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String next) {

  /**
   * Sums over all applications.
   *
   * @param byStatus number of applications with each status
   * @param brokenPromises number of applications whose error budget is overspent, also by the last
   *     week
   * @param notAsked number of applications whose policy is no longer evaluated
   * @param paused number of applications with a paused direction
   * @param notScaled number of applications in observe or assist mode
   * @param replicasNext with their running count
   * @param coveredSeconds the shortest time that a served share covers; null without one
   * @param hours time that {@code saved} covers, at most 24
   * @param served the served shares of the applications, weighted by their requests, percent. One
   *     without a promise counts with its last 24 hours; null without load
   * @param estimated number of applications in it whose served share is not measured
   * @param saved share of the replica-hours of fixed counts that was saved; null in the first hour
   */
  public record TotalsBody(
      int applications,
      Map<String, Integer> byStatus,
      long brokenPromises,
      long notAsked,
      long paused,
      long notScaled,
      @Nullable Double coveredSeconds,
      long replicasNow,
      long replicasNext,
      double hours,
      @Nullable Double served,
      long estimated,
      @Nullable Double saved) {

    static TotalsBody of(List<ServingState> all, Instant now) {
      Map<String, Integer> byStatus = new LinkedHashMap<>();
      Arrays.stream(Status.values()).forEach(status -> byStatus.put(status.label(), 0));
      all.forEach(state -> byStatus.merge(state.status(now).label(), 1, Integer::sum));
      Timeline.Totals day = Timeline.Totals.NONE;
      List<Served> served = new ArrayList<>();
      for (ServingState state : all) {
        Timeline.Totals own =
            state.view().map(view -> view.totals(now)).orElse(Timeline.Totals.NONE);
        day = state.scales() ? day.plus(own) : day;
        Served one = Served.of(state, own);
        if (one.requests() > 0) {
          served.add(one);
        }
      }
      return new TotalsBody(
          all.size(),
          byStatus,
          all.stream().filter(ServingState::breaksItsPromise).count(),
          all.stream()
              .filter(state -> state.condition(now).equals(Optional.of(Condition.NOT_ASKED)))
              .count(),
          all.stream().filter(state -> state.paused(now).isPresent()).count(),
          all.stream().filter(state -> !state.scales()).count(),
          ApplicationSummary.known(
              all.stream()
                  .flatMap(state -> state.slo().stream())
                  .mapToDouble(SloStatus::coveredSeconds)
                  .filter(Double::isFinite)
                  .min()
                  .orElse(Double.NaN)),
          all.stream().mapToLong(state -> state.newest().counts().current()).sum(),
          all.stream()
              .mapToLong(state ->
                  state.scales() ? state.nextCount(now) : state.newest().counts().current())
              .sum(),
          day.hours(),
          ApplicationSummary.known(
              served.stream().mapToDouble(one -> one.requests() * one.percent()).sum()
                  / served.stream().mapToDouble(Served::requests).sum()),
          served.stream().filter(one -> !one.measured()).count(),
          ApplicationSummary.known(day.saved()));
    }
  }

  /** The served share that the row of an application shows. */
  private record Served(double requests, double percent, boolean measured) {

    static Served of(ServingState state, Timeline.Totals day) {
      return state
          .slo()
          .map(slo ->
              new Served(
                  slo.windowRequests(),
                  state.missedLastWeek().orElse(slo.served()),
                  slo.measured().isPresent()))
          .orElseGet(
              () -> new Served(day.requests(), 100 * (1 - day.missed() / day.requests()), false));
    }
  }
}
