package io.productify.optimizer.simulation;

import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.fleet.Container;
import io.productify.optimizer.load.fleet.Containers;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.NamedLoad;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.LongToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.commons.math3.util.MathArrays;

/** A fleet of {@link InventedService}s on Kubernetes, with the seeds from a first one on. */
public record InventedFleet(int firstSeed, int size) implements FleetSource {

  /** The ends of the steps of its history. */
  public static final TimeGrid PERIOD =
      TimeGrid.endingAt(
          Instant.ofEpochSecond(Scenario.ORIGIN),
          LatencyCapacity.STEP_SECONDS,
          InventedService.HISTORY_DAYS * 86_400 / LatencyCapacity.STEP_SECONDS);

  private static final String NAMESPACE = "invented";
  private static final List<String> NAMES =
      List.of(
          "checkout",
          "search",
          "catalog",
          "cart",
          "login",
          "images",
          "reviews",
          "payments",
          "shipping",
          "prices",
          "mail",
          "stock");

  private List<String> names() {
    return IntStream.range(0, size)
        .mapToObj(i ->
            NAMES.get(i % NAMES.size()) + (i < NAMES.size() ? "" : "-" + (1 + i / NAMES.size())))
        .toList();
  }

  private InventedService service(String name) {
    return InventedService.of((long) firstSeed + names().indexOf(name));
  }

  @Override
  public List<FoundLoad> loads(Instant at) {
    return names().stream()
        .map(name ->
            new FoundLoad(
                    new NamedLoad("istio", name),
                    NAMESPACE,
                    List.of(),
                    Double.NaN,
                    OptionalInt.empty(),
                    false)
                .with(FoundLoad.Counter.PROXY))
        .toList();
  }

  @Override
  public List<Workload> workloads(Instant at) {
    return names().stream()
        .map(name -> new Workload(Workload.Kind.DEPLOYMENT, "", NAMESPACE, name, ""))
        .toList();
  }

  @Override
  public Workload.Spec spec(Workload workload, Instant at) {
    return service(workload.name()).spec();
  }

  @Override
  public UsageHistory history(FoundLoad load, Optional<Workload> workload, TimeGrid grid) {
    return historyOf(service(load.load().name()).scenario(), grid);
  }

  @Override
  public Containers containers(Workload workload, TimeGrid hours) {
    InventedService service = service(workload.name());
    Function<LongToDoubleFunction, double[]> means =
        value ->
            IntStream.range(0, hours.length())
                .mapToLong(hour -> hours.epochSecondAt(hour - 1) - Scenario.ORIGIN)
                .mapToDouble(begin ->
                    LongStream.range(0, 60)
                            .mapToDouble(i -> value.applyAsDouble(begin + 60 * i))
                            .sum()
                        / 60)
                .toArray();
    double gibibyte = 1 << 30;
    Map<Container.Measure, double[]> measures =
        Map.of(
            Container.Measure.CORES,
            means.apply(service.cores()),
            Container.Measure.PEAK_BYTES,
            means.apply(_ -> gibibyte * service.gibibytes()),
            Container.Measure.CPU_REQUEST,
            means.apply(_ -> service.spec().cores()),
            Container.Measure.MEMORY_REQUEST,
            means.apply(_ -> gibibyte * service.spec().gibibytes()));
    return new Containers(hours, List.of(new Container("app", measures)), Optional.empty());
  }

  /** Returns the history of a scenario as Prometheus would have it. */
  public static UsageHistory historyOf(Scenario scenario, TimeGrid grid) {
    Map<Long, List<Step>> byPoint =
        scenario
            .withoutOptimizer()
            .takeWhile(step -> step.epochSecond() < grid.endEpochSecond())
            .collect(
                Collectors.groupingBy(step ->
                    Math.floorDiv(
                        step.epochSecond() - grid.epochSecondAt(-1), grid.stepSeconds())));
    Function<ToDoubleFunction<Step>, double[]> means =
        value ->
            LongStream.range(0, grid.length())
                .mapToDouble(point ->
                    byPoint.getOrDefault(point, List.of()).stream()
                        .mapToDouble(value)
                        .average()
                        .orElse(Double.NaN))
                .toArray();
    double[] requests = means.apply(step -> step.traffic().counted().requests());
    return new UsageHistory(
        grid,
        Map.of(
            Usage.REQUEST_RATE,
            requests,
            Usage.RUNNING,
            means.apply(Step::ready),
            Usage.ASKED,
            means.apply(Step::desired),
            Usage.FAILED_SHARE,
            MathArrays.ebeDivide(means.apply(step -> step.traffic().counted().failed()), requests),
            Usage.RESPONSE_SECONDS,
            MathArrays.ebeDivide(
                means.apply(step -> step.traffic().counted().seconds()), requests)));
  }
}
