package io.productify.optimizer.tools.report;

import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.tools.report.ReportWords.Headline;
import io.productify.optimizer.tools.report.survey.FleetReport;
import io.productify.optimizer.tools.report.survey.ReportOptions.Price;
import io.productify.optimizer.tools.report.survey.ServiceReport;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What sizes and counts save together, in money. */
record SavingWords(FleetReport report) {

  private static final int LARGEST = 3;

  private Price price() {
    return Optional.ofNullable(report.price()).orElse(Price.USUAL);
  }

  Optional<SizeWords> size(ServiceReport service) {
    return Optional.ofNullable(service.size())
        .map(advice -> new SizeWords(advice, price(), ZoneId.of(report.timeZone())))
        .filter(words -> !words.lines().isEmpty());
  }

  /** Returns the fleet's saving; empty if it is less than one unit of money. */
  Optional<Headline> headline() {
    double bySize = Math.floor(report.totals().savedBySizePerMonth());
    double byCount = Math.floor(report.totals().savedByCountPerMonth());
    return Optional.of(
            new Headline(
                "%s %s a month".formatted(ReportWords.whole(bySize + byCount), price().currency()),
                "would be saved: %s by sizes and %s by counts%s."
                    .formatted(
                        ReportWords.whole(bySize),
                        ReportWords.whole(byCount),
                        report.price() == null
                            ? ", at assumed hourly prices of %s for a core and %s for a GiB"
                                .formatted(
                                    TextTable.four(price().coreHour()),
                                    TextTable.four(price().gibibyteHour()))
                            : "")))
        .filter(_ -> bySize + byCount > 0);
  }

  /** Returns the changes that save most. */
  List<String> largest() {
    return report.services().stream()
        .filter(each -> saved(each) >= 1)
        .sorted(Comparator.comparingDouble(this::saved).reversed())
        .limit(LARGEST)
        .map(each ->
            "%s saves %s %s a month: %s"
                .formatted(
                    each.name(), ReportWords.unsigned(saved(each)), price().currency(), how(each)))
        .toList();
  }

  private double saved(ServiceReport service) {
    return FleetReport.savedBySize(service) + FleetReport.savedByCount(service, price());
  }

  private static String how(ServiceReport service) {
    return FleetReport.change(service)
        .map(change ->
            SizeWords.fromTo(change.before(), change.after())
                + ", on "
                + SizeWords.replicas(change))
        .orElse(ReportWords.counts(service));
  }
}
