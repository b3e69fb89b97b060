package io.productify.optimizer.tools.report.size;

import io.productify.optimizer.load.fleet.Container;
import io.productify.optimizer.load.fleet.Container.Measure;
import io.productify.optimizer.load.fleet.Containers;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.reason.LimitAdvice;
import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.view.Excerpt;
import io.productify.optimizer.view.advice.PolicyBlock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the change of a size in the words of its platform. It lowers a limit only where that is
 * the size. Names from Prometheus stay text in it.
 *
 * @param sizes the new size of each container
 * @param scaling empty if the count stays as it is
 * @param assumesNoHpa whether no series shows one, although there may be one
 */
public record SizePatch(
    Workload workload,
    Containers containers,
    List<Size> sizes,
    Optional<Scaling> scaling,
    boolean assumesNoHpa) {

  /** A mesh adds its sidecar to each pod, and takes the size from these annotations. */
  private static final Map<String, List<String>> INJECTED =
      Map.of(
          "istio-proxy",
          List.of(
              "sidecar.istio.io/proxyCPU",
              "sidecar.istio.io/proxyMemory",
              "sidecar.istio.io/proxyCPULimit",
              "sidecar.istio.io/proxyMemoryLimit"),
          "linkerd-proxy",
          List.of(
              "config.linkerd.io/proxy-cpu-request",
              "config.linkerd.io/proxy-memory-request",
              "config.linkerd.io/proxy-cpu-limit",
              "config.linkerd.io/proxy-memory-limit"));

  /**
   * The settings of an autoscaler that match the new size.
   *
   * @param limit empty for a load that needs none
   * @param hpaTarget a share of the new request
   * @param hpaMax {@code NaN} if the maximum of the HPA stays
   */
  public record Scaling(
      Limits counts, Optional<LimitAdvice> limit, double hpaTarget, double hpaMax) {}

  /** A container with its new size. A value is empty if it stays. */
  private record Changed(Container container, Size size) {

    Optional<Double> cores() {
      return Optional.of(size.cores())
          .filter(next -> next > 0 && next != Size.of(container).cores());
    }

    Optional<Long> mebibytes() {
      return Optional.of(size.gibibytes())
          .filter(next -> next > 0 && next != Size.of(container).gibibytes())
          .map(next -> Math.round(1024 * next));
    }
  }

  public String text() {
    String cluster = "# This is only for the cluster %s.\n".formatted(quoted(workload.cluster()));
    return (workload.cluster().isEmpty() ? "" : cluster)
        + switch (workload.orchestrator()) {
          case KUBERNETES -> kubectl() + comment(Orchestrator.KUBERNETES);
          case NOMAD -> job();
          case SWARM -> stackFile();
        };
  }

  private Stream<Changed> changed() {
    List<Changed> all = new ArrayList<>();
    for (int i = 0; i < sizes.size(); i++) {
      all.add(new Changed(containers.all().get(i), sizes.get(i)));
    }
    return all.stream().filter(each -> each.cores().isPresent() || each.mebibytes().isPresent());
  }

  /** A higher target on the old pods would remove some, and a lower one is safe at once. */
  private String kubectl() {
    String kubectl = "kubectl -n " + word(workload.namespace());
    String name = workload.resource() + "/" + workload.name();
    String pod =
        annotations() + section("spec", list("containers", false) + list("initContainers", true));
    String template = section("spec", section("template", pod));
    String spec =
        workload.kind() == Workload.Kind.JOB
            ? section("spec", section("jobTemplate", template))
            : template;
    String resize = "%s patch %s -p %s".formatted(kubectl, word(name), word("\n" + spec));
    if (containers.hpa().isEmpty() && assumesNoHpa) {
      String ofTheWorkload =
          "jsonpath={.items[?(@.spec.scaleTargetRef.name==%s)].metadata.name}"
              .formatted(quoted(workload.name()));
      return """
      # The first line stops it if an HPA scales the workload, because no series shows one.
      hpa=$(%s get hpa -o %s) && test -z "$hpa" &&
      %s
      """
          .formatted(kubectl, word(ofTheWorkload), resize);
    }
    if (containers.hpa().isEmpty() || scaling.isEmpty()) {
      return resize + "\n";
    }
    Containers.Hpa hpa = containers.hpa().get();
    long percent = (long) Math.max(1, 100 * scaling.get().hpaTarget() + 1e-6);
    if (percent == Math.round(100 * hpa.target()) && !(scaling.get().hpaMax() > 0)) {
      return resize + "\n";
    }
    double max = scaling.get().hpaMax();
    if (!isPatchable(hpa)) {
      return "# Set the trigger cpu of its ScaledObject to %d%s, %s this:\n%s\n"
          .formatted(
              percent,
              max > 0 ? " and maxReplicaCount to " + (long) max : "",
              percent <= 100 * hpa.target() ? "before" : "after",
              resize);
    }
    // The first version of the API has this target alone, and keeps the other metrics.
    String patch =
        "%s patch horizontalpodautoscalers.v1.autoscaling %s".formatted(kubectl, word(hpa.name()));
    String check =
        "%s --type json -p '[{\"op\":\"test\",\"path\":\"/spec/targetCPUUtilizationPercentage\",\"value\":%d}]'"
            .formatted(patch, Math.round(100 * hpa.target()));
    String retarget =
        "%s -p '{\"spec\":{\"targetCPUUtilizationPercentage\":%d%s}}'"
            .formatted(patch, percent, max > 0 ? ",\"maxReplicas\":" + (long) max : "");
    return "# The first command stops it unless the HPA still has this target for the whole pod.\n"
        + String.join(
            " &&\n",
            percent <= 100 * hpa.target()
                ? List.of(check, retarget, resize)
                : List.of(check, resize, kubectl + " rollout status " + word(name), retarget))
        + "\n";
  }

  /** KEDA writes its own HPA again. */
  public static boolean isPatchable(Containers.Hpa hpa) {
    return !hpa.name().startsWith("keda-hpa-");
  }

  private String list(String key, boolean init) {
    Predicate<Container> listed =
        each -> !INJECTED.containsKey(each.name()) && each.now(Measure.INIT) > 0 == init;
    return section(
        key,
        changed()
            .filter(each -> listed.test(each.container))
            .map(each ->
                "- name: %s\n  resources: {requests: {%s}}\n"
                    .formatted(
                        quoted(each.container.name()),
                        Stream.concat(
                                each.cores().map(cores -> "cpu: " + millicores(cores)).stream(),
                                each.mebibytes().map(bytes -> "memory: " + bytes + "Mi").stream())
                            .collect(Collectors.joining(", "))))
            .collect(Collectors.joining()));
  }

  /** Istio drops the amounts that are not given, so all four are. */
  private String annotations() {
    Map<String, String> values = new LinkedHashMap<>();
    changed()
        .forEach(each -> {
          List<String> keys = INJECTED.getOrDefault(each.container.name(), List.of());
          double[] amounts = {
            each.size.cores(),
            each.size.gibibytes(),
            each.container.now(Measure.CPU_LIMIT),
            each.container.now(Measure.MEMORY_LIMIT) / Size.GIBIBYTE
          };
          for (int i = 0; i < keys.size(); i++) {
            if (amounts[i] > 0) {
              values.put(
                  keys.get(i),
                  i % 2 == 0 ? millicores(amounts[i]) : Math.round(1024 * amounts[i]) + "Mi");
            }
          }
        });
    return section(
        "metadata",
        section(
            "annotations",
            values.entrySet().stream()
                .map(each -> each.getKey() + ": " + each.getValue() + "\n")
                .collect(Collectors.joining())));
  }

  private static String millicores(double cores) {
    return Math.round(1000 * cores) + "m";
  }

  private String comment(Orchestrator orchestrator) {
    return scaling
        .map(known ->
            "# Under Productify Autoscaler, allow %d to %d replicas%s\n"
                .formatted(
                    known.counts.min(),
                    known.counts.max(),
                    known.limit.map(limit -> ", and state " + limit.line(orchestrator)).orElse("")))
        .orElse("");
  }

  private String job() {
    String tasks = changed().map(SizePatch::task).collect(Collectors.joining());
    return "# Set these values in the job %s. A task with cpu_hard_limit must keep its cpu.\n"
            .formatted(PolicyBlock.quoted(workload.namespace() + "/" + workload.name()))
        + comment(Orchestrator.NOMAD)
        + block("group " + PolicyBlock.quoted(workload.group()), tasks);
  }

  /** Where the cluster allows oversubscription, the old memory stays the limit. */
  private static String task(Changed task) {
    long limit = Math.round(task.container.now(Measure.MEMORY_LIMIT) / MemoryUse.MEBIBYTE);
    String lines =
        task.cores()
                .map(cores ->
                    "cpu        = %d\n".formatted(Math.round(cores * Containers.MHZ_PER_CORE)))
                .orElse("")
            + task.mebibytes()
                .map(next ->
                    "memory     = %d\n".formatted(next)
                        + (limit > next ? "memory_max = %d\n".formatted(limit) : ""))
                .orElse("");
    return block("task " + PolicyBlock.quoted(task.container.name()), block("resources", lines));
  }

  private String stackFile() {
    String limits =
        changed()
            .map(each ->
                each.cores()
                        .map(cores -> "cpus: \"%s\"\n".formatted(TextTable.four(cores)))
                        .orElse("")
                    + each.mebibytes().map(bytes -> "memory: " + bytes + "M\n").orElse(""))
            .collect(Collectors.joining());
    return "# Set these values under the service %s, and lower a reservation that exceeds them.\n"
            .formatted(quoted(workload.name()))
        + comment(Orchestrator.SWARM)
        + section("deploy", section("resources", section("limits", limits)));
  }

  private static String section(String key, String lines) {
    return lines.isEmpty() ? "" : key + ":\n" + lines.indent(2);
  }

  private static String block(String head, String lines) {
    return head + " {\n" + lines.indent(2) + "}\n";
  }

  private static String quoted(String text) {
    return '"' + Excerpt.line(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
  }

  /** Writes one argument of a shell. */
  private static String word(String text) {
    return text.matches("[a-z0-9][-a-z0-9./]*") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
