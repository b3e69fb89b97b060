package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.tools.report.size.Size;
import io.productify.optimizer.tools.report.size.SizeAdvice;
import io.productify.optimizer.tools.report.survey.ServiceReport.Past;
import io.productify.optimizer.tools.report.survey.ServiceReport.Planned;
import io.productify.optimizer.tools.report.survey.ServiceReport.Verdict;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The report on a fleet.
 *
 * @param source the address of Prometheus; empty for an invented fleet
 * @param found the services that were found; more than the listed ones after an interruption
 * @param services those that lose requests first, and then the largest saving, proven or likely
 */
public record FleetReport(
    String source,
    boolean invented,
    String from,
    String to,
    String timeZone,
    ReportOptions.@Nullable Price price,
    int found,
    Totals totals,
    List<ServiceReport> services) {

  /**
   * The sums over the services that were replayed, and whose match is in no doubt.
   *
   * @param saving of those that would run fewer replicas, and serve no less
   * @param extra of those that would run more
   * @param likelySavedHoursPerWeek by the estimate of each service that has one, and else by its
   *     proven saving
   * @param likelySavedMoneyPerMonth the same of those whose size is known; {@code NaN} without any
   * @param savedByCountPerMonth the proven saving, at the usual prices unless others are given
   * @param savedBySizePerMonth what other sizes save beyond it, also of services without a replay
   */
  public record Totals(
      int services,
      double replicaHoursPerWeek,
      Sum saving,
      Sum extra,
      double likelySavedHoursPerWeek,
      double likelySavedMoneyPerMonth,
      double savedByCountPerMonth,
      double savedBySizePerMonth) {}

  /**
   * The change in the replicas of some services.
   *
   * @param moneyPerMonth of the services whose size is known; {@code NaN} if there is none, or no
   *     price
   */
  public record Sum(int services, double replicaHoursPerWeek, double moneyPerMonth) {

    private static Sum of(List<ServiceReport> all, Predicate<ServiceReport> counts) {
      List<ServiceReport> some = all.stream().filter(counts).toList();
      return new Sum(
          some.size(),
          Math.abs(some.stream().mapToDouble(FleetReport::saved).sum()),
          Math.abs(
              some.stream()
                  .mapToDouble(each -> each.replayed(Planned::savedMoneyPerMonth))
                  .filter(Double::isFinite)
                  .reduce(Double::sum)
                  .orElse(Double.NaN)));
    }
  }

  /** Ranks and sums the services that are done. They rank by money if that of all is known. */
  public static FleetReport of(
      Optional<String> source, ReportOptions options, int found, List<ServiceReport> done) {
    List<ServiceReport> replayed = done.stream().filter(each -> each.cause().isEmpty()).toList();
    ToDoubleFunction<ServiceReport> size =
        replayed.stream()
                .allMatch(each -> Double.isFinite(each.replayed(Planned::savedMoneyPerMonth)))
            ? FleetReport::likelyMoney
            : FleetReport::likelySaved;
    List<ServiceReport> servingAsMuch =
        replayed.stream().filter(each -> each.verdict() != Verdict.SERVES_LESS).toList();
    TimeGrid period = options.period();
    return new FleetReport(
        source.orElse(""),
        source.isEmpty(),
        Instant.ofEpochSecond(period.epochSecondAt(-1)).toString(),
        Instant.ofEpochSecond(period.endEpochSecond()).toString(),
        options.zone().getId(),
        options.price().orElse(null),
        found,
        new Totals(
            replayed.size(),
            replayed.stream().mapToDouble(each -> each.ran(Past::replicaHoursPerWeek)).sum(),
            Sum.of(replayed, each -> saved(each) > 0 && each.verdict() != Verdict.SERVES_LESS),
            Sum.of(replayed, each -> saved(each) < 0 && each.verdict() != Verdict.NOT_BOUND_BY_CPU),
            servingAsMuch.stream().mapToDouble(each -> Math.max(0, likelySaved(each))).sum(),
            servingAsMuch.stream()
                .mapToDouble(each -> Math.max(0, likelyMoney(each)))
                .filter(Double::isFinite)
                .reduce(Double::sum)
                .orElse(Double.NaN),
            done.stream().mapToDouble(each -> savedByCount(each, options.priceOfSizes())).sum(),
            done.stream().mapToDouble(FleetReport::savedBySize).sum()),
        done.stream()
            .sorted(
                Comparator.comparing((ServiceReport each) -> !each.verdict().isShortage())
                    .thenComparingDouble(
                        each -> each.cause().isEmpty() ? -size.applyAsDouble(each) : Double.NaN)
                    .thenComparing(ServiceReport::verdict)
                    .thenComparing(ServiceReport::load))
            .toList());
  }

  /** Returns the likely saving, or the proven one where no estimate is given. */
  public static double likelySaved(ServiceReport service) {
    double likely = service.replayed(Planned::likelySavedHoursPerWeek);
    return Double.isNaN(likely) ? saved(service) : likely;
  }

  /** Returns the money that its planned counts save in a month; 0 if they save none. */
  public static double savedByCount(ServiceReport service, ReportOptions.Price price) {
    Size known = new Size(service.ran(Past::cores), service.ran(Past::gibibytes));
    // Without the owners of pods, only the containers tell the size.
    Size size =
        price.perMonth(known) >= 0
            ? known
            : change(service).map(SizeAdvice.Change::before).orElse(known);
    double money = price.perMonth(size) * saved(service) / (7 * 24);
    return money > 0 && service.cause().isEmpty() && service.verdict() != Verdict.SERVES_LESS
        ? money
        : 0;
  }

  public static double savedBySize(ServiceReport service) {
    return change(service).map(SizeAdvice.Change::saving).orElse(0.0);
  }

  public static Optional<SizeAdvice.Change> change(ServiceReport service) {
    return Optional.ofNullable(service.size()).map(SizeAdvice::change);
  }

  private static double likelyMoney(ServiceReport service) {
    double likely = service.replayed(Planned::likelySavedMoneyPerMonth);
    return Double.isNaN(likely) ? service.replayed(Planned::savedMoneyPerMonth) : likely;
  }

  private static double saved(ServiceReport service) {
    return service.replayed(Planned::savedHoursPerWeek);
  }

  /** Returns the services that are not to be scaled, or all others. */
  public List<ServiceReport> apart(boolean unscalable) {
    return services.stream()
        .filter(each -> (each.verdict() == Verdict.NOT_TO_SCALE) == unscalable)
        .toList();
  }

  public long count(Verdict verdict) {
    return services.stream().filter(each -> each.verdict() == verdict).count();
  }
}
