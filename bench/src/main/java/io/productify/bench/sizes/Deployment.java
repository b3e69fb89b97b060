package io.productify.bench.sizes;

import io.productify.bench.sizes.TrueService.Part;
import io.productify.bench.sizes.TrueService.Traits;
import io.productify.optimizer.tools.report.size.Size;
import io.productify.optimizer.tools.report.size.SizeAdvice;
import io.productify.optimizer.tools.report.survey.ReportOptions.Price;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The size and the autoscaler of a service.
 *
 * @param hpaTarget 0 for a fixed count
 * @param limitMultiple the limit of CPU over the request
 */
record Deployment(List<Size> sizes, double hpaTarget, int count, double limitMultiple) {

  private static final Pattern TARGET = Pattern.compile("targetCPUUtilizationPercentage\":(\\d+)");

  /** Half have a limit at their request. A third of those with a wrong size have a fixed count. */
  static Deployment drawn(Traits traits, List<Part> parts, double peak, SplittableRandom random) {
    Part app = parts.getFirst();
    double most = traits.eventLoop() ? 1 : 2;
    double cores =
        traits.rightSize()
            ? Math.min(most, app.cores(peak / TrueService.MIN_REPLICAS) / 0.8)
            : Math.min(most, List.of(0.25, 0.5, 1.0, 1.0, 2.0).get(random.nextInt(5)));
    double rate = (cores - app.idleCores()) / app.coresOfARequest();
    double memoryFactor = traits.rightSize() ? 1.15 : random.nextDouble(1.3, 3);
    List<Size> sizes =
        parts.stream()
            .map(part ->
                new Size(
                    Size.roundedUp(
                        part.equals(app) || traits.rightSize()
                            ? part.cores(rate)
                            : Math.max(0.1, part.cores(rate))),
                    Size.roundedUp(
                        memoryFactor
                            * TrueService.fortnight()
                                .mapToDouble(second -> part.gibibytes(second, rate))
                                .max()
                                .orElseThrow())))
            .toList();
    double limitMultiple = random.nextBoolean() ? 1 : 3;
    if (!traits.rightSize() && random.nextInt(3) == 0) {
      int count = (int) Math.ceil(peak / rate / random.nextDouble(0.3, 0.8));
      return new Deployment(sizes, 0, Math.max(TrueService.MIN_REPLICAS, count), limitMultiple);
    }
    // The target is a share of the whole pod, which an idle sidecar lowers.
    double share = traits.rightSize() ? 0.7 : random.nextDouble(0.4, 0.7);
    double used = parts.stream().mapToDouble(part -> part.cores(share * rate)).sum();
    return new Deployment(
        sizes, Math.floor(100 * used / Size.sum(sizes).cores()) / 100, 0, limitMultiple);
  }

  /** Returns the requests per second of a replica at the target of the HPA. */
  double rateOfTheHpa(List<Part> parts) {
    return Math.max(
            1e-3,
            hpaTarget * Size.sum(sizes).cores() - parts.stream().mapToDouble(Part::idleCores).sum())
        / parts.stream().mapToDouble(Part::coresOfARequest).sum();
  }

  Deployment with(List<Size> others) {
    return new Deployment(others, hpaTarget, count, limitMultiple);
  }

  /** Applies a patch. The limit of the program stays. */
  Deployment patched(SizeAdvice.Change change) {
    List<Size> next = change.containers().stream().map(SizeAdvice.Part::after).toList();
    Matcher target = TARGET.matcher(change.patch());
    return new Deployment(
        next,
        target.find() ? Integer.parseInt(target.group(1)) / 100.0 : hpaTarget,
        count,
        limitMultiple * sizes.getFirst().cores() / next.getFirst().cores());
  }

  double hourlyPrice() {
    Size replica = Size.sum(sizes);
    return Price.USUAL.coreHour() * replica.cores()
        + Price.USUAL.gibibyteHour() * replica.gibibytes();
  }
}
