package io.productify.optimizer.tools.doctor;

import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.plan.reason.LimitAdvice;
import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.view.advice.Platform;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** Checks the series of a load that is CPU. */
record CpuDiagnosis(MetricsWindow window, Platform platform) {

  List<Finding> findings() {
    int replicas = (int) Math.round(window.level(Series.MEASURED_REPLICAS).orElse(0.0));
    CpuWindow cpu = new CpuWindow(window, replicas, 0);
    double load = window.level(Series.REQUEST_RATE).orElse(0.0);
    Optional<Finding> saving =
        cpu.request()
            .filter(cores -> cores > 0)
            .map(cores -> LimitAdvice.ofCpu(LimitAdvice.CPU_SHARE * cores, 0))
            .flatMap(advice ->
                LimitDiagnosis.finding(advice, platform, LimitAdvice.HEADROOM * load, replicas));
    return Stream.concat(series(cpu, load, replicas), saving.stream()).toList();
  }

  private Stream<Finding> series(CpuWindow cpu, double load, int replicas) {
    return Stream.of(
        Finding.ok("load", "%s on %d replicas".formatted(amount(load), replicas)),
        cpu.request().map(cores -> request(cores, cpu)).orElseGet(this::withoutARequest),
        Double.isFinite(cpu.limit())
            ? Finding.ok("limit", amount(cpu.limit()))
            : Finding.note(
                "limit",
                "none is known; if replicas have one, set %s below it"
                    .formatted(platform.key("max_cpu_utilization"))),
        Finding.note(
            "ceiling",
            "without %s, no count falls until a day is known, and then replicas stay below the use that they have run at"
                .formatted(platform.key("max_cpu_utilization"))),
        window.present().contains(Series.READY_REPLICAS)
            ? Finding.ok("readiness", "found, so replicas that start are no load")
            : Finding.note(
                "readiness",
                "no series; if replicas use much CPU before they serve, set %s to that time"
                    .formatted(platform.key("startup_delay"))));
  }

  private Finding request(double cores, CpuWindow cpu) {
    OptionalDouble warm = cpu.warmCores();
    String use =
        warm.isEmpty()
            ? ""
            : "; a warm replica uses %d %%".formatted(Math.round(100 * warm.getAsDouble() / cores));
    return Finding.ok("request", amount(cores) + use);
  }

  private Finding withoutARequest() {
    return switch (platform) {
      case NOMAD ->
          Finding.fault("request", "Prometheus has no " + MetricNames.ALLOCS_CPU_ALLOCATED);
      case SWARM ->
          Finding.note(
              "request", "swarmctl sends it: the service needs a CPU reservation or limit");
      case KUBERNETES ->
          Finding.note(
              "request",
              "kube-state-metrics tells none: the pod template needs resources.requests.cpu");
    };
  }

  private String amount(double cores) {
    return TextTable.four(cores) + " " + platform.orchestrator().cpuUnit();
  }
}
