package io.productify.optimizer.plan.reason;

import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.ResourceUse;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * What one replica serves and uses now. All use counts as that of requests, so a saving is rather
 * too low than too high.
 *
 * @param responseSeconds 0 if it is not known
 * @param cpuShare the used share of its CPU request
 */
public record PresentUse(
    double requestsPerSecond,
    double responseSeconds,
    OptionalDouble cpuShare,
    List<ResourceUse> exported) {

  /** Returns the share of its request that a warm replica uses; empty if either is not known. */
  public static OptionalDouble cpuShare(CpuWindow cpu, Optional<Allocation> reported) {
    double request = cpu.request(reported).map(cpu::usable).orElse(0.0);
    return cpu.warmCores().stream()
        .filter(any -> request > 0)
        .map(used -> used / request)
        .findAny();
  }

  /**
   * Returns the limit of the resource that would fill first, or else a rate to test; empty without
   * requests.
   *
   * @param served the requests per second that a replica is given without a limit
   */
  public Optional<LimitAdvice> advice(double served) {
    if (!(requestsPerSecond > 0 && served > 0 && Double.isFinite(requestsPerSecond + served))) {
      return Optional.empty();
    }
    Stream<LimitAdvice> ofCpu =
        cpuShare.stream()
            .map(used -> requestsPerSecond * LimitAdvice.CPU_SHARE / used)
            .filter(rate -> rate > 0 && Double.isFinite(rate))
            .mapToObj(rate -> LimitAdvice.ofCpu(rate, responseSeconds));
    return Stream.concat(ofCpu, exported.stream().flatMap(use -> of(use).stream()))
        .min(Comparator.comparingDouble(LimitAdvice::load))
        .or(() -> Optional.of(LimitAdvice.beyond(served)));
  }

  /** No setting states the limit of an event loop or of connections, so it becomes a rate. */
  private Optional<LimitAdvice> of(ResourceUse use) {
    double busy = Arrays.stream(use.busy()).filter(Double::isFinite).average().orElse(0);
    double seconds = busy / requestsPerSecond;
    if (!(seconds > 0 && use.limit() >= 1 && Double.isFinite(use.limit() / seconds))) {
      return Optional.empty();
    }
    Resource resource =
        Resource.of(use.name(), use.limit(), busy, seconds)
            .queueing(Math.max(seconds, responseSeconds), Optional.empty());
    double rate = resource.rateAt(resource.target());
    return Optional.of(resource)
        .filter(any -> rate > 0)
        .map(pool -> use.holdsRequests() ? LimitAdvice.ofPool(pool) : LimitAdvice.ofRate(rate));
  }
}
