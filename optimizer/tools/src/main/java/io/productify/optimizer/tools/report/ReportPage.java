package io.productify.optimizer.tools.report;

import io.productify.optimizer.tools.report.survey.FleetReport;
import io.productify.optimizer.tools.report.survey.ServiceReport;
import io.productify.optimizer.tools.report.survey.ServiceReport.Past;
import io.productify.optimizer.tools.report.survey.ServiceReport.Planned;
import io.productify.optimizer.tools.report.survey.ServiceReport.Verdict;
import io.productify.optimizer.view.Excerpt;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A fleet's report as one HTML file. It has no script, so that it can be sent by mail. */
record ReportPage(FleetReport report) {

  private static final double NOTABLE_SHARE = 0.1;
  private static final double LARGE_SHARE = 0.4;

  @Override
  public String toString() {
    ReportWords words = new ReportWords(report);
    String overview =
        tag("p class=\"dim\"", words.origin())
            + each(words.notices(), notice -> tag("p class=\"notice\"", notice))
            + "<div class=\"sums\">%s</div>"
                .formatted(each(words.headlines(), ReportPage::headline))
            + largest()
            + table(words)
            + each(words.legend(), line -> tag("p class=\"dim\"", line))
            + notToScale()
            + sizes();
    // Text cannot hold these marks, since its angle brackets are escaped.
    return template()
        .replace("<!--overview-->", overview)
        .replace("<!--services-->", eachService((service, id) -> section(words, service, id)));
  }

  private static String template() {
    try (InputStream page =
        Objects.requireNonNull(ReportPage.class.getResourceAsStream("/report/page.html"))) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String headline(ReportWords.Headline line) {
    return "<p>%s %s</p>".formatted(tag("strong", line.figure()), text(line.text()));
  }

  private String table(ReportWords words) {
    List<ReportWords.Column> columns = words.columns();
    String titles =
        each(
            columns,
            column -> "<th>%s<br>%s</th>".formatted(text(column.title()), text(column.unit())));
    return "<div class=\"scroll\" tabindex=\"0\"><table><thead><tr><th>service</th><th>finding</th><th>replicas</th>%s</tr></thead><tbody>%s</tbody></table></div>"
        .formatted(titles, eachService((service, id) -> row(service, id, columns)));
  }

  private static String row(ServiceReport service, String id, List<ReportWords.Column> columns) {
    String finding = badge(service) + each(ReportWords.notes(service), note -> tag("small", note));
    String counts =
        "<td>%s%s</td>"
            .formatted(
                text(ReportWords.counts(service)),
                ReportWords.condition(service).map(note -> tag("small", note)).orElse(""));
    String figures = each(columns, column -> tag("td", column.cell().apply(service)));
    return "<tr><td><a href=\"#%s\">%s</a></td><td>%s</td>%s%s</tr>"
        .formatted(id, text(service.name()), finding, counts, figures);
  }

  private String largest() {
    String items = each(new SavingWords(report).largest(), change -> tag("li", change));
    return items.isEmpty() ? "" : "<h2>The changes that save most</h2><ol>" + items + "</ol>";
  }

  private String sizes() {
    String items =
        each(
            report.services(),
            service ->
                new SavingWords(report).size(service).map(size -> size(service, size)).orElse(""));
    return items.isEmpty()
        ? ""
        : "<section id=\"sizes\"><h2>The size of a replica</h2><dl>" + items + "</dl></section>";
  }

  private static String size(ServiceReport service, SizeWords size) {
    String patch =
        size.patch().isEmpty()
            ? ""
            : "<details><summary>The patch</summary><pre>%s</pre></details>"
                .formatted(each(size.patch().lines().toList(), line -> text(line) + "\n"));
    return "%s<dd>%s%s</dd>"
        .formatted(tag("dt", service.name()), each(size.lines(), line -> tag("div", line)), patch);
  }

  private String notToScale() {
    String items = each(report.apart(true), ReportPage::notToScale);
    return items.isEmpty() ? "" : "<section><h2>Do not scale</h2><ul>" + items + "</ul></section>";
  }

  private static String notToScale(ServiceReport service) {
    String counts =
        Double.isNaN(service.use().replicas().most()) ? "" : ", " + ReportWords.counts(service);
    return "<li>%s%s: %s</li>"
        .formatted(tag("b", service.name()), counts, text(ReportWords.whyNotToScale(service)));
  }

  private String section(ReportWords words, ServiceReport service, String id) {
    StringBuilder html =
        new StringBuilder(
            "<section id=\"%s\"><header>%s%s<a href=\"#top\">overview</a></header>"
                .formatted(id, tag("h2", service.name()), badge(service)));
    Past past = service.past();
    Planned planned = service.planned();
    html.append(service.cause().isEmpty() ? "" : tag("p", service.load() + ": " + service.cause()));
    if (past != null && planned != null) {
      html.append(tag("p", words.finding(service, past, planned)));
      html.append(
          each(service.notes().doubts(), doubt -> tag("p class=\"notice\"", "Check: " + doubt)));
      ReportChart chart = new ReportChart(planned.chart(), ZoneId.of(report.timeZone()));
      html.append(chart.figure(100 - planned.serviceLevel()));
    }
    if (past != null) {
      html.append("<dl>");
      words
          .facts(service, past)
          .forEach((title, fact) -> html.append(tag("dt", title)).append(tag("dd", fact)));
      html.append("</dl>");
    }
    if (planned != null) {
      String changes = String.join(" ", service.notes().changedLimits());
      String policy = each(planned.configuration().lines().toList(), line -> text(line) + "\n");
      html.append(changes.isEmpty() ? "" : tag("p", changes));
      html.append(
          "<details>%s<p>It has an effect once you have <a href=\"#next\">installed the autoscaler</a>.</p><pre>%s</pre></details>"
              .formatted(tag("summary", planned.instruction()), policy));
    }
    return html + "</section>\n";
  }

  /** The colour of a saving follows its share of the replica-hours. */
  private static String badge(ServiceReport service) {
    double share = FleetReport.likelySaved(service) / service.ran(Past::replicaHoursPerWeek);
    boolean saves = service.verdict() == Verdict.SAVES || service.verdict() == Verdict.NO_SAVING;
    String size = share >= LARGE_SHARE ? " large" : share >= NOTABLE_SHARE ? " notable" : "";
    return tag(
        "span class=\"badge %s%s\"".formatted(service.verdict().name(), saves ? size : ""),
        ReportWords.finding(service));
  }

  private String eachService(BiFunction<ServiceReport, String, String> html) {
    return IntStream.range(0, report.services().size())
        .filter(i -> report.services().get(i).verdict() != Verdict.NOT_TO_SCALE)
        .mapToObj(i -> html.apply(report.services().get(i), "service-" + (i + 1)))
        .collect(Collectors.joining());
  }

  private static <T> String each(Collection<T> items, Function<T, String> html) {
    return items.stream().map(html).collect(Collectors.joining());
  }

  /**
   * @param opening the name of an element, and its attributes
   */
  private static String tag(String opening, String content) {
    return "<%s>%s</%s>".formatted(opening, text(content), opening.split(" ", 2)[0]);
  }

  private static String text(String plain) {
    return Excerpt.line(plain).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
