package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ResourceUse;
import java.util.List;
import java.util.Optional;

/**
 * The replicas' own series, which are read beside counted requests.
 *
 * @param cpu the last minutes; empty without such series
 * @param cpuHistory the last weeks
 */
public record ResourceReadings(
    Optional<MetricsWindow> cpu, LoadHistory cpuHistory, List<ResourceUse> exported) {}
