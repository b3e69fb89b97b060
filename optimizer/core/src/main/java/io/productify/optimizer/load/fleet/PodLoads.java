package io.productify.optimizer.load.fleet;

import io.productify.optimizer.load.source.PodNames;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Port: tells how busy the pods of a workload on Kubernetes are. */
@FunctionalInterface
public interface PodLoads {

  /**
   * Returns by their names the open requests of model servers, and else the cores in use. A pod
   * that is not measured is left out. The stage fails with a {@code MetricsUnavailableException} if
   * Prometheus cannot be read.
   */
  CompletionStage<Map<String, Double>> of(String namespace, PodNames pods, Instant now);
}
