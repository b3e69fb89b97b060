package io.productify.optimizer.load;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletionStage;

/** Port: reads how much memory and CPU the nodes of a pool use. */
public interface NodeUsageSource {

  /**
   * Reads every active node of a pool by its name, without blocking the caller.
   *
   * <p>The stage fails with {@link MetricsUnavailableException} when they cannot be read.
   */
  CompletionStage<Map<String, NodeUsage>> usage(String pool, Instant now);

  /**
   * The resources of a node.
   *
   * @param memory bytes
   * @param cpu cores; empty if the caller of the API reports only memory
   */
  public record NodeUsage(Use memory, Optional<Use> cpu) {

    /** Returns a node of which only the memory is reported. */
    public static NodeUsage of(double usedBytes, double totalBytes) {
      return new NodeUsage(Use.of(usedBytes, totalBytes), Optional.empty());
    }

    public NodeUsage withCpu(Use cores) {
      return new NodeUsage(memory, Optional.of(cores));
    }
  }

  /** One resource of a node; a value is empty if it is unknown. */
  public record Use(OptionalDouble used, OptionalDouble total) {

    public static final Use UNKNOWN = new Use(OptionalDouble.empty(), OptionalDouble.empty());

    public static Use of(double used, double total) {
      return new Use(OptionalDouble.of(used), OptionalDouble.of(total));
    }

    /** Tells whether both values are known and the total is above 0. */
    public boolean known() {
      return used.isPresent() && total.isPresent() && total.getAsDouble() > 0;
    }
  }
}
