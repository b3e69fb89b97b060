package io.productify.optimizer.adapters.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.productify.optimizer.learn.headroom.SloStatus;
import org.jspecify.annotations.Nullable;

/**
 * The promised service level of an application, and how much of it was kept.
 *
 * @param promised share of the requests that must be served, percent
 * @param windowDays days over which the share is measured
 * @param coveredSeconds the part of these days that {@code served} is known for; not in the
 *     decision log
 * @param served share of the requests of these days that were not bad, percent; unless it is
 *     measured, the share that replicas had the capacity for. Absent if that capacity is a guess,
 *     or if the series of a queue cannot tell the share
 * @param errorBudgetLeft share of the error budget that is left: 1 for all of it, 0 for none, less
 *     if it was overspent; null without a served share, unless a team records it
 * @param learning whether less than two days of load are known, so that the headroom is a guess
 * @param measured whether requests are counted; else the served share is estimated
 * @param lost share of the requests that were bad for lack of replicas, percent; only if measured
 * @param lostAfterScaleDownTests share of the requests that were lost after one of the optimizer's
 *     own scale-down tests, percent. It is a part of {@code lost}; absent if there were none, and
 *     in the decision log
 * @param latency the second objective; only if measured
 * @param countedInside true if the requests are counted inside the replicas, where none that waits
 *     or is dropped shows; else absent, as in the decision log
 * @param replicasLookFull whether such replicas look full. A kept promise then has no {@code
 *     served}
 */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
public record ServiceLevelBody(
    double promised,
    int windowDays,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long coveredSeconds,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double served,
    @Nullable Double errorBudgetLeft,
    boolean learning,
    boolean measured,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double lost,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double lostAfterScaleDownTests,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable LatencyBody latency,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean countedInside,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean replicasLookFull) {

  /**
   * A latency objective.
   *
   * @param promised share of the answers that must come within the time, percent
   * @param kept share that did, percent
   */
  public record LatencyBody(double ms, double promised, double kept) {}

  public static ServiceLevelBody of(SloStatus slo) {
    return new ServiceLevelBody(
        slo.serviceLevel(),
        slo.windowDays(),
        Double.isNaN(slo.coveredSeconds()) ? null : (Long) Math.round(slo.coveredSeconds()),
        slo.isKnown() ? slo.served() : null,
        Double.isNaN(slo.budgetLeft()) ? null : slo.budgetLeft(),
        slo.learning(),
        slo.measured().isPresent(),
        slo.measured().map(SloStatus.Counted::lost).orElse(null),
        slo.measured()
            .map(SloStatus.Counted::lostAfterTests)
            .filter(share -> share > 0)
            .orElse(null),
        slo.measured()
            .flatMap(figures ->
                figures
                    .latency()
                    .map(wanted ->
                        new LatencyBody(
                            1000 * wanted.seconds(), wanted.percent(), figures.withinLatency())))
            .orElse(null),
        slo.isCountedInside() ? true : null,
        slo.isCountedInside() ? slo.looksFull() : null);
  }
}
