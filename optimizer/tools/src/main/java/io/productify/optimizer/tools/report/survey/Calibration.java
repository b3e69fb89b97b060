package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.tools.report.survey.ServiceReport.Setting;
import io.productify.optimizer.view.advice.Platform;
import org.jspecify.annotations.Nullable;

/**
 * The report's estimates for one replica of a service, without a replay.
 *
 * @param replicas the series that tell its replicas, and how they were found
 * @param days the time that the figures are about, without gaps
 * @param served the load that a replica has served well; null if the history proves none
 * @param estimate the load that its CPU and its workers allow; null if it is withheld
 * @param withheld why there is no estimate; else empty
 * @param startupSeconds null unless it was measured
 */
public record Calibration(
    String replicas,
    Platform platform,
    LoadUnit unit,
    double days,
    @Nullable LatencyCapacity served,
    @Nullable Estimate estimate,
    String withheld,
    @Nullable Setting startupSeconds) {

  /**
   * The load that CPU and workers allow a replica.
   *
   * @param limit the resource that allows no higher rate, and its target
   */
  public record Estimate(double rate, String limit) {}

  static Calibration uncounted(Match match, Platform platform, String cause) {
    return new Calibration(
        "not known, because " + cause,
        platform,
        LoadUnit.of(match.load()),
        0,
        null,
        null,
        "its replicas are not known",
        null);
  }
}
