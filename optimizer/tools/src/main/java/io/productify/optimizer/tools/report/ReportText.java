package io.productify.optimizer.tools.report;

import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.tools.report.survey.FleetReport;
import io.productify.optimizer.tools.report.survey.LoadUnit;
import io.productify.optimizer.tools.report.survey.ServiceReport;
import io.productify.optimizer.tools.report.survey.ServiceReport.Past;
import io.productify.optimizer.view.Excerpt;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A fleet's report for the terminal. The sums come last, where the eye is. */
record ReportText(FleetReport report) {

  @Override
  public String toString() {
    ReportWords words = new ReportWords(report);
    Stream<ServiceReport> withoutAResult =
        report.apart(false).stream().filter(each -> !each.cause().isEmpty());
    return Stream.of(
            lines(Stream.of(words.origin())),
            matches(),
            overview(words),
            lines(report.services().stream().flatMap(each -> named(each, ReportWords.notes(each)))),
            lines(report.apart(true).stream().map(ReportText::notToScale)),
            lines(
                report.apart(false).stream()
                    .flatMap(each -> named(each, ReportWords.advice(each).stream().toList()))),
            lines(words.countedInside()),
            lines(withoutAResult.map(ReportText::cause)),
            report.services().stream().map(this::size).collect(Collectors.joining()),
            lines(words.headlines().stream().map(line -> line.figure() + " " + line.text())),
            lines(new SavingWords(report).largest().stream()),
            lines(words.notices().stream()))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining("\n"));
  }

  private String size(ServiceReport service) {
    return new SavingWords(report)
        .size(service)
        .map(size ->
            lines(size.lines().stream().map(line -> service.name() + ": size: " + line))
                + lines(size.patch().lines()).indent(4))
        .orElse("");
  }

  private static Stream<String> named(ServiceReport service, List<String> remarks) {
    return remarks.stream().map(remark -> service.name() + ": " + remark);
  }

  private static String notToScale(ServiceReport service) {
    return String.join(
        ": ", service.name(), service.verdict().label(), ReportWords.whyNotToScale(service));
  }

  private static String cause(ServiceReport service) {
    String name = service.unit() == LoadUnit.CORES ? service.name() : service.load();
    return String.join(": ", name, service.verdict().label(), service.cause());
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
    List<ReportWords.Column> columns = words.columns();
    table.row("", "", "", columns.stream().map(ReportWords.Column::title).map(Excerpt::line));
    table.row("service", "finding", "replicas", columns.stream().map(ReportWords.Column::unit));
    for (ServiceReport each : report.apart(false)) {
      table.row(
          Excerpt.line(each.name()),
          ReportWords.finding(each),
          ReportWords.counts(each),
          columns.stream().map(column -> column.cell().apply(each)));
    }
    return table + lines(words.legend().stream());
  }
}
