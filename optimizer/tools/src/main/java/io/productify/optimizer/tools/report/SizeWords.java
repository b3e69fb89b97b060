package io.productify.optimizer.tools.report;

import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.tools.report.size.Size;
import io.productify.optimizer.tools.report.size.SizeAdvice;
import io.productify.optimizer.tools.report.size.SizeAdvice.Change;
import io.productify.optimizer.tools.report.size.SizeAdvice.Resize;
import io.productify.optimizer.tools.report.size.SizeAdvice.Result;
import io.productify.optimizer.tools.report.survey.ReportOptions;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences on the size of one workload, for the report and the console. */
public record SizeWords(SizeAdvice advice, ReportOptions.Price price, ZoneId zone) {

  /** A cost within this factor of the predicted one meets it. */
  private static final double AS_PREDICTED = 1.15;

  /** Returns the change, each container, the judgement of a resize, and the notes. */
  public List<String> lines() {
    Optional<Change> change = Optional.ofNullable(advice.change());
    return Stream.of(
            change.map(this::summary).stream(),
            change.filter(known -> known.containers().size() > 1).stream()
                .flatMap(known -> known.containers().stream())
                .map(each -> each.name() + ": " + fromTo(each.before(), each.after())),
            Stream.ofNullable(advice.resize()).map(this::judgement),
            advice.notes().stream())
        .flatMap(lines -> lines)
        .toList();
  }

  public String patch() {
    return Optional.ofNullable(advice.change()).map(Change::patch).orElse("");
  }

  private String summary(Change change) {
    return "%s, on %s: %s instead of %s a month"
        .formatted(
            fromTo(change.before(), change.after()),
            replicas(change),
            money(change.costAfter()),
            money(change.costBefore()));
  }

  static String replicas(Change change) {
    // A job may run for less than half of each hour.
    double most = Math.max(1, change.mostReplicas());
    return ReportWords.range(change.fewestReplicas(), most)
        + (most == 1 ? " replica" : " replicas");
  }

  static String fromTo(Size before, Size after) {
    String changed =
        Stream.concat(
                instead(TextTable.four(after.cores()), " CPU", TextTable.four(before.cores())),
                instead(
                    ReportWords.whole(1024 * after.gibibytes()),
                    " MiB",
                    ReportWords.whole(1024 * before.gibibytes())))
            .collect(Collectors.joining(" and "));
    return changed.isEmpty() ? "the same size" : changed;
  }

  private static Stream<String> instead(String next, String unit, String present) {
    return next.equals(present)
        ? Stream.empty()
        : Stream.of(next + unit + " instead of " + present);
  }

  private String money(double amount) {
    return (amount < 100 ? TextTable.decimal(amount, 2) : ReportWords.whole(amount))
        + " "
        + price.currency();
  }

  private String judgement(Resize resize) {
    return "since %s it has %s, and %s. The prediction for this load is %s; before, it had %s. %s"
        .formatted(
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT)
                .format(Instant.ofEpochSecond(resize.epochSecond()).atZone(zone)),
            fromTo(resize.from(), resize.to()),
            result(resize.since()),
            Double.isNaN(resize.predicted().cost())
                ? "not known, for too little history before"
                : result(resize.predicted()),
            result(resize.before()),
            verdict(resize));
  }

  private String result(Result result) {
    return "a cost of %s a month%s"
        .formatted(
            money(result.cost()),
            Double.isNaN(result.goodPercent())
                ? ""
                : " with %s good".formatted(ReportWords.good(result.goodPercent())));
  }

  private static String verdict(Resize resize) {
    if (resize.killed() || resize.servesLess()) {
      String trouble =
          resize.killed() ? "It has run out of memory since" : "It serves fewer requests well";
      boolean smaller =
          resize.to().cores() < resize.from().cores()
              || resize.to().gibibytes() < resize.from().gibibytes();
      return trouble
          + (smaller || !resize.killed()
              ? ": go back to the earlier size, unless something else explains that"
              : ": give it more");
    }
    return resize.since().cost() > AS_PREDICTED * resize.predicted().cost()
        ? "It costs more than predicted: check that its count follows the load at the new limit, or that a job takes no longer"
        : "Keep this size";
  }
}
