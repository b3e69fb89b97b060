package io.productify.bench.sizes;

import io.productify.bench.sizes.TrueService.Part;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.fleet.Container;
import io.productify.optimizer.load.fleet.Container.Measure;
import io.productify.optimizer.load.fleet.Containers;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.simulation.InventedFleet;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.tools.report.size.Size;
import io.productify.optimizer.tools.report.survey.FleetSurvey;
import io.productify.optimizer.tools.report.survey.ReportOptions;
import io.productify.optimizer.tools.report.survey.ServiceReport;
import io.productify.optimizer.view.advice.Platform;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Two weeks of a service as Prometheus would have them, on nodes with room up to its limit. */
final class PlayedHistory implements FleetSource {

  static final TimeGrid STEPS = InventedFleet.PERIOD;

  private static final InventedFleet NAMES = new InventedFleet(0, 1);
  private static final int HOUR = 12;

  /** The CPU of an hour is measured with this relative error. */
  private static final double NOISE = 0.03;

  private final TrueService service;
  private final Deployment deployment;
  private final UsageHistory counted;

  PlayedHistory(TrueService service, Deployment deployment) {
    this.service = service;
    this.deployment = deployment;
    this.counted =
        InventedFleet.historyOf(
            NextWeek.scenario(service, deployment, deployment.limitMultiple()).history("14d"),
            STEPS);
  }

  ServiceReport report() {
    return new FleetSurvey(this, ReportOptions.of(STEPS, Platform.KUBERNETES))
        .services()
        .getFirst()
        .get();
  }

  double replicas(int step) {
    return counted.at(Usage.RUNNING, step);
  }

  private double rate(int step) {
    return counted.at(Usage.REQUEST_RATE, step) / replicas(step);
  }

  /** Returns the use of one replica. */
  double cores(Part part, int step) {
    return part.cores(
            Math.min(rate(step), service.throughput(deployment, deployment.limitMultiple())))
        * (1 + NOISE * new SplittableRandom(step / HOUR).nextGaussian());
  }

  double bytes(Part part, int step) {
    return Size.GIBIBYTE
        * part.gibibytes(STEPS.epochSecondAt(step - 1) - Scenario.ORIGIN, rate(step));
  }

  DoubleStream all(IntToDoubleFunction value) {
    return IntStream.range(0, STEPS.length()).mapToDouble(value);
  }

  @Override
  public List<FoundLoad> loads(Instant at) {
    return NAMES.loads(at);
  }

  @Override
  public List<Workload> workloads(Instant at) {
    return NAMES.workloads(at);
  }

  @Override
  public Workload.Spec spec(Workload workload, Instant at) {
    Size replica = Size.sum(deployment.sizes());
    boolean hpa = deployment.hpaTarget() > 0;
    return new Workload.Spec(
        hpa ? TrueService.MIN_REPLICAS : Double.NaN,
        hpa ? NextWeek.MAX_REPLICAS : Double.NaN,
        replica.cores(),
        deployment.sizes().getFirst().cores(),
        replica.gibibytes(),
        service.startupSeconds());
  }

  @Override
  public UsageHistory history(FoundLoad load, Optional<Workload> workload, TimeGrid grid) {
    return counted
        .with(
            Usage.CORES,
            step ->
                replicas(step)
                    * service.parts().stream().mapToDouble(part -> cores(part, step)).sum())
        .with(Usage.MEMORY_BYTES, step -> bytes(service.parts().getFirst(), step));
  }

  @Override
  public Containers containers(Workload workload, TimeGrid hours) {
    return new Containers(
        hours,
        IntStream.range(0, service.parts().size()).mapToObj(this::container).toList(),
        Optional.of(new Containers.Hpa(workload.name(), deployment.hpaTarget()))
            .filter(hpa -> hpa.target() > 0));
  }

  private Container container(int index) {
    Part part = service.parts().get(index);
    Size size = deployment.sizes().get(index);
    Map<Measure, double[]> hours = new EnumMap<>(Measure.class);
    hours.put(Measure.REPLICAS, means(this::replicas));
    hours.put(Measure.CORES, means(step -> replicas(step) * cores(part, step)));
    hours.put(Measure.PEAK_CORES, peaks(step -> cores(part, step)));
    hours.put(Measure.PEAK_BYTES, peaks(step -> bytes(part, step)));
    hours.put(Measure.CPU_REQUEST, peaks(_ -> size.cores()));
    hours.put(Measure.MEMORY_REQUEST, peaks(_ -> Size.GIBIBYTE * size.gibibytes()));
    if (index == 0) {
      hours.put(Measure.CPU_LIMIT, peaks(_ -> deployment.limitMultiple() * size.cores()));
      hours.put(Measure.EVENT_LOOP, peaks(_ -> service.traits().eventLoop() ? 1 : Double.NaN));
    }
    return new Container(part.name(), hours);
  }

  private static double[] means(IntToDoubleFunction value) {
    return hourly(value, steps -> steps.average().orElseThrow());
  }

  private static double[] peaks(IntToDoubleFunction value) {
    return hourly(value, steps -> steps.max().orElseThrow());
  }

  private static double[] hourly(
      IntToDoubleFunction value, Function<DoubleStream, Double> ofAnHour) {
    return IntStream.range(0, STEPS.length() / HOUR)
        .mapToDouble(hour ->
            ofAnHour.apply(IntStream.range(HOUR * hour, HOUR * (hour + 1)).mapToDouble(value)))
        .toArray();
  }
}
