package io.productify.optimizer.plan.reason;

import io.productify.optimizer.learn.cpu.Ceiling;
import io.productify.optimizer.learn.cpu.CpuFigures;
import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.learn.resource.Resource;
import java.util.Optional;

/**
 * The sentence that explains the replicas for CPU: {@code 12.4 cores now, steady (upper 13.1): 8
 * replicas of 2.00 cores, at 78 % now and at most 90 % (max_cpu_utilization)}.
 */
public final class CpuReason {

  private static final double NOTABLE_IMBALANCE = 1.15;

  private CpuReason() {}

  public static String of(Sized plan, CpuFigures cpu) {
    Ceiling ceiling = cpu.ceiling();
    return RequestReason.outlook(plan, cpu.idle() > 0 ? cpu.unit() + " of work" : cpu.unit())
        + ": %d %s of %s %s,%s at most %d %% (%s)"
            .formatted(
                plan.count(),
                plan.count() == 1 ? "replica" : "replicas",
                Figures.plain(ceiling.request()),
                cpu.unit(),
                cpu.each().isEmpty()
                    ? ""
                    : " at %d %% now and".formatted(percent(ceiling, cpu.each().getAsDouble())),
                percent(ceiling, ceiling.cores()),
                basis(cpu))
        + (cpu.idle() > 0
            ? ", of which an idle one uses %d %%".formatted(percent(ceiling, cpu.idle()))
            : "")
        + plan.problem()
            .terms()
            .headroom()
            .map(headroom ->
                RequestReason.needed(headroom, plan.problem(), plan.count(), cpu.unit())
                    + Figures.kept(headroom, "", "", "of the work below the ceiling"))
            .orElse("");
  }

  private static String basis(CpuFigures cpu) {
    return switch (cpu.ceiling().basis()) {
      case TYPED -> "max_cpu_utilization";
      case HISTORY -> "the 99th percentile of what they have run at";
      case TARGET -> "target_cpu_utilization";
      case DEFAULT -> "the default until a day is known";
      case LIMIT ->
          "%d %% of the %s %s at which one is full"
              .formatted(
                  Math.round(100 * Resource.HIGHEST_UTILIZATION),
                  Figures.plain(cpu.ceiling().limit()),
                  cpu.unit());
    };
  }

  private static long percent(Ceiling ceiling, double cores) {
    return Math.round(ceiling.percentOf(cores));
  }

  /** Names the busiest replica, if it would be near its limit before the mean one. */
  public static Optional<String> ofTheBusiest(CpuWindow cpu) {
    double imbalance = cpu.imbalance();
    return imbalance >= NOTABLE_IMBALANCE && Double.isFinite(cpu.limit())
        ? Optional.of(
            "the busiest replica uses %s times the mean CPU, and must stay below its limit"
                .formatted(Figures.plain(imbalance)))
        : Optional.empty();
  }

  /**
   * Describes the CPU beside counted requests.
   *
   * @param request the cores of a replica; 0 if they are not known
   * @param work that of a request, as a multiple of the usual one
   */
  public static String besideRequests(double cores, String unit, double request, double work) {
    return "a warm replica uses %s %s".formatted(Figures.plain(cores), unit)
        + (request > 0 ? " (%d %%)".formatted(Math.round(100 * cores / request)) : "")
        + (work > 1
            ? ", and a request takes %s times its baseline CPU".formatted(Figures.plain(work))
            : "");
  }
}
