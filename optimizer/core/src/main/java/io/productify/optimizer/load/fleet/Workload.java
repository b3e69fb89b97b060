package io.productify.optimizer.load.fleet;

import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Orchestrator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A set of replicas that an orchestrator scales.
 *
 * @param cluster the label {@code cluster} of its series; empty without one
 * @param namespace empty on Swarm
 * @param name on Nomad that of the job
 * @param group Nomad's task group; else empty
 */
public record Workload(Kind kind, String cluster, String namespace, String name, String group) {

  /** The kinds of workload, each with series of its own. */
  public enum Kind {
    DEPLOYMENT,
    STATEFULSET,
    DAEMONSET,
    JOB,
    NOMAD,
    SWARM;

    /** Tells whether it has a count that can be set. */
    public boolean isScalable() {
      return this != DAEMONSET && this != JOB;
    }
  }

  /**
   * The limits, size and startup time of a workload today; {@code NaN} where no series has them.
   *
   * @param minReplicas the minimum of its HPA
   * @param cores the processor that one replica requests
   * @param usableCores those without the room of idle sidecars
   * @param startupSeconds the median time from the creation of a replica until it was ready
   * @param memoryLimitBytes that of its largest container
   * @param memoryTargetBytes the use of a replica at which its HPA aims
   * @param gpus those that one replica requests
   * @param onEachNode whether it is a global service of Swarm, or runs as a system job of Nomad
   *     does
   */
  public record Spec(
      double minReplicas,
      double maxReplicas,
      double cores,
      double usableCores,
      double gibibytes,
      double startupSeconds,
      double memoryLimitBytes,
      double memoryTargetBytes,
      double gpus,
      boolean onEachNode) {

    /** Creates a spec without a limit or a target for memory. */
    public Spec(
        double minReplicas,
        double maxReplicas,
        double cores,
        double usableCores,
        double gibibytes,
        double startupSeconds) {
      this(
          minReplicas,
          maxReplicas,
          cores,
          usableCores,
          gibibytes,
          startupSeconds,
          Double.NaN,
          Double.NaN,
          Double.NaN,
          false);
    }

    public static final Spec UNKNOWN =
        new Spec(Double.NaN, Double.NaN, Double.NaN, Double.NaN, Double.NaN, Double.NaN);

    public Spec withMemoryLimit(double bytes) {
      return new Spec(
          minReplicas,
          maxReplicas,
          cores,
          usableCores,
          gibibytes,
          startupSeconds,
          bytes,
          memoryTargetBytes,
          gpus,
          onEachNode);
    }

    /** Returns the limit of the memory, or else its request. */
    public double memoryBytes() {
      return memoryLimitBytes > 0 ? memoryLimitBytes : gibibytes * (1 << 30);
    }
  }

  public Orchestrator orchestrator() {
    return switch (kind) {
      case DEPLOYMENT, STATEFULSET, DAEMONSET -> Orchestrator.KUBERNETES;
      case JOB -> group.isEmpty() ? Orchestrator.KUBERNETES : Orchestrator.NOMAD;
      case NOMAD -> Orchestrator.NOMAD;
      case SWARM -> Orchestrator.SWARM;
    };
  }

  public boolean isOfKubernetes() {
    return orchestrator() == Orchestrator.KUBERNETES;
  }

  /** Returns its CPU as a load. */
  public FoundLoad cpu() {
    return new FoundLoad(
        NamedLoad.cpu(orchestrator()), namespace, List.of(), 0, OptionalInt.empty(), false);
  }

  /** Returns its kind as kubectl writes it. Only a job that recurs has a history. */
  public String resource() {
    return kind == Kind.JOB ? "cronjob" : kind.name().toLowerCase(Locale.ROOT);
  }

  /** Returns its name in options and reports, such as {@code deployment/prod/shop}. */
  public String id() {
    return Stream.of(kind.name().toLowerCase(Locale.ROOT), namespace, name, group)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining("/"));
  }
}
