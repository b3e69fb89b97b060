package io.productify.optimizer.tools.calibrate.estimate;

/**
 * Time from starting a replica until it is ready.
 *
 * @param medianSeconds median
 * @param ninetiethSeconds 90th percentile
 * @param starts number of starts
 */
public record StartupDelay(double medianSeconds, double ninetiethSeconds, int starts) {}
