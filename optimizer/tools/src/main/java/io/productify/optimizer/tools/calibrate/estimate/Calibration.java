package io.productify.optimizer.tools.calibrate.estimate;

import io.productify.optimizer.load.UsageHistory;
import java.util.List;

/**
 * Estimates of the capacity and the startup delay of a replica, with the data behind them.
 *
 * @param stretches periods of a constant count
 * @param levels load of a replica by utilization, ascending
 * @param load capacity of one replica
 * @param startups increases of the desired count
 * @param delay startup delay of a replica
 */
public record Calibration(
    SteadyStretches stretches,
    List<LoadLevel> levels,
    Estimate<ReplicaLoad> load,
    Startups startups,
    Estimate<StartupDelay> delay) {

  /** Estimates both from a history. */
  public static Calibration of(UsageHistory history, TargetLoad targetLoad) {
    SteadyStretches stretches = SteadyStretches.of(history);
    List<LoadLevel> levels = LoadLevel.of(stretches.used());
    Startups startups = Startups.of(history);
    return new Calibration(
        stretches,
        levels,
        new ReplicaLoadEstimate(history, stretches, levels, targetLoad).answer(),
        startups,
        startups.answer());
  }
}
