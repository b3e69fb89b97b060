package io.productify.optimizer.tools.report;

import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.tools.report.survey.FleetReport;
import io.productify.optimizer.tools.report.survey.LoadUnit;
import io.productify.optimizer.tools.report.survey.ServiceReport;
import io.productify.optimizer.tools.report.survey.ServiceReport.Past;
import io.productify.optimizer.view.Excerpt;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A fleet's report for the terminal. The sums come last, where the eye is. */
record ReportText(FleetReport report) {

  @Override
  public String toString() {
    ReportWords words = new ReportWords(report);
    return Stream.of(
            lines(Stream.of(words.origin())),
            matches(),
            overview(words),
            lines(
                report.services().stream()
                    .flatMap(each ->
                        ReportWords.notes(each).stream().map(note -> each.name() + ": " + note))),
            lines(
                report.apart(true).stream()
                    .map(each ->
                        "%s: %s: %s"
                            .formatted(
                                each.name(),
                                each.verdict().label(),
                                ReportWords.whyNotToScale(each)))),
            lines(
                report.apart(false).stream()
                    .flatMap(each ->
                        ReportWords.advice(each).map(text -> each.name() + ": " + text).stream())),
            lines(words.countedInside()),
            lines(
                report.apart(false).stream()
                    .filter(each -> !each.cause().isEmpty())
                    .map(each ->
                        "%s: %s: %s"
                            .formatted(
                                each.unit() == LoadUnit.CORES ? each.name() : each.load(),
                                each.verdict().label(),
                                each.cause()))),
            lines(words.headlines().stream().map(line -> line.figure() + " " + line.text())),
            lines(words.notices().stream()))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining("\n"));
  }

  private static String lines(Stream<String> lines) {
    return lines.map(line -> Excerpt.line(line) + "\n").collect(Collectors.joining());
  }

  private String matches() {
    TextTable table = new TextTable(2);
    table.row("load", "its replicas", "minimum", "startup");
    for (ServiceReport each : report.apart(false)) {
      Optional<Past> past = Optional.ofNullable(each.past());
      table.row(
          Excerpt.line(each.load()),
          each.matched().isEmpty() ? "-" : Excerpt.line(ReportWords.match(each)),
          ReportWords.whole(each.ran(known -> known.minReplicas().value())),
          past.map(known -> known.startupSeconds().value() + " s").orElse("-"));
    }
    return table.toString();
  }

  private String overview(ReportWords words) {
    TextTable table = new TextTable(3);
    BiConsumer<List<String>, Function<ReportWords.Column, String>> row =
        (first, cell) ->
            table.row(
                Stream.concat(first.stream(), words.columns().stream().map(cell))
                    .map(Excerpt::line)
                    .toArray());
    row.accept(List.of("", "", ""), ReportWords.Column::title);
    row.accept(List.of("service", "finding", "replicas"), ReportWords.Column::unit);
    report
        .apart(false)
        .forEach(each ->
            row.accept(
                List.of(each.name(), ReportWords.finding(each), ReportWords.counts(each)),
                column -> column.cell().apply(each)));
    return table + lines(words.legend().stream());
  }
}
