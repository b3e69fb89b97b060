package io.productify.bench.kubernetes;

import io.productify.e2e.kubernetes.Installation;
import io.productify.e2e.kubernetes.Mesh;
import io.productify.e2e.kubernetes.Workload;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.RealParts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ProcessStatus;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * {@code make bench NAME=controller}: 1,000 Deployments with a steady load each, and the
 * controller's defaults. The API server's audit log counts the writes.
 */
public final class ControllerBench {

  private static final int RESOURCES = 1000;
  private static final Duration INTERVAL = Duration.ofSeconds(15);
  private static final Duration SETTLING = Duration.ofMinutes(4);
  private static final int ROUNDS = 12;

  private ControllerBench() {}

  public static void main(String[] arguments) {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "bench-controller")) {
      Installation installation =
          new Installation(scene, INTERVAL, Map.of("OPTIMIZER_PLAN_PLAN_LOOKAHEAD_SECONDS", ""));
      List<Workload> workloads =
          IntStream.range(0, RESOURCES)
              .mapToObj(i -> installation.deployment("shop-" + i).create(2, 0))
              .toList();
      workloads.forEach(workload -> workload.awaitReady(2));
      LockSupport.parkNanos(INTERVAL.multipliedBy(2).toNanos());
      for (Workload workload : workloads) {
        installation.mesh.load(workload, time -> Mesh.CAPACITY);
        workload.autoscale(
            "minReplicas: 2, maxReplicas: 10, load: {name: 'istio:"
                + workload.name()
                + "', serviceLevel: 99.9}");
      }
      LockSupport.parkNanos(INTERVAL.multipliedBy(4).toNanos());
      Installation.Controller controller = installation.startController().awaitLead();
      LockSupport.parkNanos(SETTLING.toNanos());
      measure(installation, controller);
    }
  }

  private static void measure(Installation installation, Installation.Controller controller) {
    Duration cpuBefore = cpu(controller);
    int requestsBefore = installation.plane.audit().size();
    long before = controller.reconciles();
    LockSupport.parkNanos(INTERVAL.multipliedBy(ROUNDS).toNanos());
    long reconciles = controller.reconciles() - before;
    System.out.println(RealParts.line());
    System.out.printf(
        Locale.ROOT,
        "%d resources, %d of them ready; in %d intervals of %d s:%n%.1f reconciliations and %.2f s of CPU an interval%npeak resident memory %.1f MB%n",
        RESOURCES,
        controller.counter("pfy_controller_resources{ready=\"true\"}"),
        ROUNDS,
        INTERVAL.toSeconds(),
        (double) reconciles / ROUNDS,
        cpu(controller).minus(cpuBefore).toMillis() / 1000.0 / ROUNDS,
        ProcessStatus.of(controller.process().pid(), "VmHWM").orElseThrow() * 1024 / 1e6);
    Map<String, Long> requests =
        installation.plane.audit().stream()
            .skip(requestsBefore)
            .map(one ->
                (one.text("verb")
                        + " "
                        + one.text("objectRef/resource")
                        + " "
                        + one.text("objectRef/subresource"))
                    .strip())
            .collect(Collectors.groupingBy(kind -> kind, TreeMap::new, Collectors.counting()));
    System.out.println("requests to the API server: " + requests);
  }

  private static Duration cpu(Installation.Controller controller) {
    return controller.process().handle().info().totalCpuDuration().orElseThrow();
  }
}
