package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.correlation.PearsonsCorrelation;

/**
 * Finds the workload of a load that no name leads to, such as a queue: the one whose CPU follows
 * it. Most workloads share a daily pattern, so it compares the changes between quarters of an hour.
 */
final class CpuMatcher {

  static final String HOW = "by its CPU, which follows this load";

  private static final int STEP_SECONDS = 900;

  /** Three days, so that one of them is a working day. */
  private static final int STEPS = 3 * 86_400 / STEP_SECONDS;

  private static final double MIN_CORRELATION = 0.8;

  /** The caller of a workload follows the same load, so the next best must be clearly worse. */
  private static final double MIN_LEAD = 0.15;

  private final FleetSource source;
  private final List<Workload> workloads;
  private final TimeGrid grid;
  private final Function<FoundLoad, double[]> rates;
  private final Map<Workload, double[]> cpu = new HashMap<>();

  CpuMatcher(FleetSource source, List<Workload> workloads, Instant end) {
    this.source = source;
    this.workloads = workloads;
    this.grid = TimeGrid.endingAt(end, STEP_SECONDS, STEPS);
    this.rates = source.rates(grid);
  }

  /** Returns the match with its workload; unchanged if it has one, or none is found. */
  Match completed(Match match) {
    if (match.typed() || !match.workloads().isEmpty()) {
      return match;
    }
    List<Workload> candidates =
        workloads.stream()
            .filter(each -> match.load().isQueue() || WorkloadMatcher.mayServe(each, match.load()))
            .toList();
    if (candidates.isEmpty()) {
      return match;
    }
    double[] load = changes(() -> rates.apply(match.load()));
    List<Map.Entry<Workload, Double>> ranked =
        candidates.stream()
            .map(each -> Map.entry(each, correlation(load, cpuOf(each))))
            .sorted(Map.Entry.<Workload, Double>comparingByValue().reversed())
            .toList();
    double best = ranked.get(0).getValue();
    boolean clear = ranked.size() == 1 || best - ranked.get(1).getValue() >= MIN_LEAD;
    return best >= MIN_CORRELATION && clear
        ? Match.of(match.load(), ranked.get(0).getKey(), HOW)
        : match;
  }

  private double[] cpuOf(Workload workload) {
    return cpu.computeIfAbsent(
        workload,
        _ ->
            changes(() ->
                source
                    .history(workload.cpu(), Optional.of(workload), grid)
                    .points(Usage.REQUEST_RATE)));
  }

  /** A history that cannot be read matches nothing; the row of its service will name the cause. */
  private static double[] changes(Supplier<double[]> history) {
    try {
      double[] rates = history.get();
      return IntStream.range(1, STEPS)
          .mapToDouble(i -> Math.log(rates[i] / rates[i - 1]))
          .toArray();
    } catch (MetricsUnavailableException e) {
      return new double[0];
    }
  }

  /** Returns 0 unless both are known for half of the time. */
  private static double correlation(double[] one, double[] other) {
    int[] known =
        IntStream.range(0, Math.min(one.length, other.length))
            .filter(i -> Double.isFinite(one[i]) && Double.isFinite(other[i]))
            .toArray();
    double found =
        2 * known.length < STEPS
            ? 0
            : new PearsonsCorrelation()
                .correlation(
                    Arrays.stream(known).mapToDouble(i -> one[i]).toArray(),
                    Arrays.stream(known).mapToDouble(i -> other[i]).toArray());
    return Double.isNaN(found) ? 0 : found;
  }
}
