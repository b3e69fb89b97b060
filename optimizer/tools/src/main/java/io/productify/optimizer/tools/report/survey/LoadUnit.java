package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.learn.objectives.PastWork;
import io.productify.optimizer.learn.resource.ModelCapacity;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.source.FoundLoad;
import java.util.Optional;

/** The kinds of load in a report. Each proves in its own way what a replica serves. */
public enum LoadUnit {
  REQUESTS("requests/s"),
  ITEMS("items/s"),
  TOKENS(ModelCapacity.UNIT),
  CORES("cores");

  /** A use of CPU is proven up to this percentile, as is a ceiling. */
  private static final double PROVEN_PERCENTILE = 99;

  private final String label;

  LoadUnit(String label) {
    this.label = label;
  }

  static LoadUnit of(FoundLoad load) {
    if (load.load().isCpu()) {
      return CORES;
    }
    if (load.isOfAModel()) {
      return TOKENS;
    }
    return load.isQueue() ? ITEMS : REQUESTS;
  }

  public String label() {
    return label;
  }

  /** Returns the load that the history proves for a replica; empty if it proves none. */
  Optional<LatencyCapacity> proven(ServiceHistory history, double serviceLevel) {
    UsageHistory usage = history.usage();
    return switch (this) {
      case REQUESTS, TOKENS ->
          LatencyCapacity.belowKnee(usage, serviceLevel)
              .filter(any -> usage.has(Usage.FAILED_SHARE) || usage.has(Usage.RESPONSE_SECONDS));
      case ITEMS -> new PastWork(usage.with(Usage.RUNNING, history::provided)).proven();
      case CORES ->
          Optional.of(history.percentile(PROVEN_PERCENTILE, history::replicaRate))
              .filter(high -> high > 0)
              .map(high -> new LatencyCapacity(high, false));
    };
  }
}
