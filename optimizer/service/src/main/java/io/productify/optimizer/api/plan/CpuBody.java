package io.productify.optimizer.api.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.productify.optimizer.learn.cpu.Ceiling;
import io.productify.optimizer.learn.cpu.CpuFigures;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The CPU that is the load of an application. All its loads and capacities are in this unit. */
public record CpuBody(
    @Schema(enumeration = {"cores", "GHz"}) String unit,
    @Schema(description = "The use of all replicas that serve.") double used,
    @Schema(description = "The request or reservation of one replica, which is 100 %.")
        double request,
    @Schema(description = "The use of a warm replica. Missing while none is warm.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable Double percent,
    @Schema(description = "The use of a replica without work; 0 unless it is notable.")
        double idlePercent,
    @Schema(description = "The use that a replica should not exceed.") double ceilingPercent,
    @Schema(
            description = "What the ceiling rests on.",
            enumeration = {"typed", "history", "target", "default", "limit"})
        String ceilingBasis) {

  public static CpuBody of(CpuFigures cpu) {
    Ceiling ceiling = cpu.ceiling();
    return new CpuBody(
        cpu.unit(),
        cpu.used(),
        ceiling.request(),
        cpu.each().isPresent() ? ceiling.percentOf(cpu.each().getAsDouble()) : null,
        ceiling.percentOf(cpu.idle()),
        ceiling.percentOf(ceiling.cores()),
        ceiling.basis().label());
  }
}
