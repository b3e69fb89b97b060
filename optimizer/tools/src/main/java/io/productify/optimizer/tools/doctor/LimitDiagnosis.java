package io.productify.optimizer.tools.doctor;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ResourceUse;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.plan.reason.LimitAdvice;
import io.productify.optimizer.plan.reason.PresentUse;
import io.productify.optimizer.tools.options.PrometheusReader;
import io.productify.optimizer.view.advice.Platform;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Tells what a limit would save at the peak of the last day, for a load of requests. */
record LimitDiagnosis(Diagnosis of) {

  private static final int STEPS = LocalCalendar.DAY_SECONDS / LatencyCapacity.STEP_SECONDS;

  /** Returns the advice for a load that some replicas serve; empty if it saves nothing. */
  static Optional<Finding> finding(
      LimitAdvice advice, Platform platform, double load, double replicas) {
    return advice
        .sentence(
            platform.orchestrator(),
            replicas,
            Math.max(platform.exampleMinimum(), advice.replicas(load)))
        .map(text -> Finding.note("saving", text));
  }

  /**
   * Reads Prometheus. Without a count of the replicas there is no finding.
   *
   * @param workload the target as its caller names it
   */
  Optional<Finding> finding(ScalingTarget workload, List<ResourceUse> exported) {
    MetricsWindow window = PrometheusReader.reading(of.settings(), of.target(), of.now()).window();
    // swarmctl sends the name of a service as its group.
    boolean ofSwarm = of.platform() == Platform.SWARM && workload.group().isEmpty();
    Optional<MetricsWindow> cpu =
        (ofSwarm ? ScalingTarget.of(workload.name(), workload.identity(), "") : workload)
            .cpuOn(of.platform().orchestrator())
            .map(target -> PrometheusReader.reading(of.settings(), target, of.now()).window());
    TimeGrid steps = TimeGrid.endingAt(of.now(), LatencyCapacity.STEP_SECONDS, STEPS);
    UsageHistory day = PrometheusReader.latencies(of.settings(), of.signals(), of.target(), steps);
    double load = window.level(Series.REQUEST_RATE).orElse(0.0);
    double running =
        cpu.flatMap(read -> read.level(Series.MEASURED_REPLICAS))
            .orElse(day.at(Usage.RUNNING, STEPS - 1));
    double peak = highest(load, step -> day.at(Usage.REQUEST_RATE, step));
    double served =
        highest(
            load / running, step -> day.at(Usage.REQUEST_RATE, step) / day.at(Usage.RUNNING, step));
    OptionalDouble cpuShare =
        cpu.map(read -> new CpuWindow(read, (int) Math.round(running), 0))
            .map(read -> PresentUse.cpuShare(read, Optional.empty()))
            .orElse(OptionalDouble.empty());
    return new PresentUse(
            load / running, window.level(Series.RESPONSE_TIME).orElse(0.0), cpuShare, exported)
        .advice(served)
        .flatMap(advice -> finding(advice, of.platform(), peak, Math.ceil(peak / served - 1e-9)));
  }

  private static double highest(double present, IntToDoubleFunction past) {
    return IntStream.range(0, STEPS)
        .mapToDouble(past)
        .filter(Double::isFinite)
        .reduce(present, Math::max);
  }
}
