package io.productify.optimizer.tools.report.size;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The advice on the size of one workload. Costs are for a month, and an unknown figure is {@code
 * NaN}.
 *
 * @param change null unless another size saves enough
 * @param notes what the history cannot tell, and why a size stays
 * @param resize null unless the size has changed within the history
 */
public record SizeAdvice(@Nullable Change change, List<String> notes, @Nullable Resize resize) {

  public static SizeAdvice only(String note) {
    return new SizeAdvice(null, List.of(note), null);
  }

  /** The size of one container, or on Nomad of a task. */
  public record Part(String name, Size before, Size after) {}

  /**
   * Another size.
   *
   * @param rate the load that a replica of that size may be given; {@code NaN} if the count stays
   * @param costBefore at the present size, with the planned counts or else with those that ran
   */
  public record Change(
      List<Part> containers,
      double rate,
      double fewestReplicas,
      double mostReplicas,
      double costBefore,
      double costAfter,
      String patch) {

    public double saving() {
      return costBefore - costAfter;
    }

    public Size before() {
      return Size.sum(containers.stream().map(Part::before).toList());
    }

    public Size after() {
      return Size.sum(containers.stream().map(Part::after).toList());
    }
  }

  /** A cost for a month, and the percentage of good requests. */
  public record Result(double cost, double goodPercent) {}

  /**
   * The newest change of the size, whoever has made it.
   *
   * @param predicted for the load since, by what the replicas had shown before
   * @param killed whether a container has run out of memory since
   */
  public record Resize(
      long epochSecond,
      Size from,
      Size to,
      Result before,
      Result predicted,
      Result since,
      boolean killed) {

    /** Tells whether requests miss the predicted share, and fare worse than before. */
    public boolean servesLess() {
      return since.goodPercent < Math.min(predicted.goodPercent, before.goodPercent);
    }
  }
}
