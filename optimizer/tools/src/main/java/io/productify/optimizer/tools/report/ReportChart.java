package io.productify.optimizer.tools.report;

import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.tools.report.survey.ServiceReport.Chart;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws the replicas of a service as SVG. The lines stretch with the page, and the labels keep
 * their size.
 */
record ReportChart(Chart chart, ZoneId zone) {

  /** The units of the drawing from no replica to the top. */
  private static final int HEIGHT = 400;

  private static final int MAX_DAY_LABELS = 7;
  private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEE d", Locale.ENGLISH);

  /**
   * @param allowedPercent a point at which more requests were lost is marked
   */
  String figure(double allowedPercent) {
    double highest =
        Stream.of(chart.ran(), chart.planned(), chart.needed())
            .flatMap(List::stream)
            .filter(Double::isFinite)
            .reduce(1.0, Math::max);
    double top = 2 * Math.ceil(1.05 * highest / 2);
    String lost =
        IntStream.range(0, points())
            .filter(i -> chart.lostPercent().get(i) > allowedPercent)
            .mapToObj(i -> "M%s 0h1V%sh-1z".formatted(i, HEIGHT))
            .collect(Collectors.joining());
    return """
    <figure><figcaption>Replicas <i class="ran"></i>that ran <i class="planned"></i>as planned \
    <i class="needed"></i>needed at the observed capacity%s</figcaption>\
    <svg role="img" aria-label="Replicas that ran, and as planned">%s%s<svg viewBox="0 0 %s %s" preserveAspectRatio="none">\
    <path class="lost" d="%s"/><path class="needed" d="%s"/><path class="ran" d="%s"/><path class="planned" d="%s"/></svg></svg></figure>\
    """
        .formatted(
            lost.isEmpty() ? "" : " <i class=\"lost\"></i>requests were lost",
            counts(top),
            days(),
            points(),
            HEIGHT,
            lost,
            path(chart.needed(), top, true),
            path(chart.ran(), top, false),
            path(chart.planned(), top, false));
  }

  private int points() {
    return chart.ran().size();
  }

  /** Returns a line of steps, which a gap interrupts. */
  private static String path(List<Double> values, double top, boolean filled) {
    StringBuilder path = new StringBuilder();
    boolean open = false;
    for (int i = 0; i <= values.size(); i++) {
      boolean known = i < values.size() && Double.isFinite(values.get(i));
      if (known) {
        long y = Math.round(HEIGHT * (1 - values.get(i) / top));
        path.append(open ? "" : "M" + i + " " + (filled ? HEIGHT : y))
            .append('V')
            .append(y)
            .append("h1");
      } else if (open && filled) {
        path.append('V').append(HEIGHT);
      }
      open = known;
    }
    return path.toString();
  }

  private static String counts(double top) {
    return IntStream.of(0, 50, 100)
        .mapToObj(y ->
            "<line x2=\"100%%\" y1=\"%1$s%%\" y2=\"%1$s%%\"/><text x=\"-6\" y=\"%1$s%%\" dy=\"4\" text-anchor=\"end\">%2$s</text>"
                .formatted(y, ReportWords.whole(top * (100 - y) / 100)))
        .collect(Collectors.joining());
  }

  private String days() {
    long start = chart.startEpochSecond();
    long seconds = (long) points() * chart.stepSeconds();
    long every = Math.max(1, Duration.ofSeconds(seconds).toDays() / MAX_DAY_LABELS);
    StringBuilder labels = new StringBuilder();
    ZonedDateTime day =
        Instant.ofEpochSecond(start - 1).atZone(zone).truncatedTo(ChronoUnit.DAYS).plusDays(1);
    for (; day.toEpochSecond() < start + seconds; day = day.plusDays(every)) {
      double x = 100.0 * (double) (day.toEpochSecond() - start) / (double) seconds;
      labels.append(
          "<line x1=\"%1$s%%\" x2=\"%1$s%%\" y2=\"100%%\"/><text x=\"%1$s%%\" y=\"100%%\" dy=\"16\">%2$s</text>"
              .formatted(TextTable.decimal(x, 2), DAY.format(day)));
    }
    return labels.toString();
  }
}
