package io.productify.e2e.demo;

import io.productify.e2e.demo.Terminal.Style;
import io.productify.e2e.goplugin.Action.Direction;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The live table of a day, with one line for each evaluation, and its summary. */
final class DayTable {
  private static final String FORMAT = "%6s %10s %8s  %-20s  ";

  private static final int BAR = 20;

  /** The part of a reason that says why the promise needs this count. */
  private static final Pattern NEED = Pattern.compile("serving [\\d.]+ % needs [^;]*");

  private final Terminal terminal;

  DayTable(Terminal terminal) {
    this.terminal = terminal;
  }

  void head() {
    terminal.line(
        "The promise: serve %s %% of the load. A day takes %d seconds, and eight days are known."
            .formatted(Replay.SERVICE_LEVEL, Replay.DAY_SECONDS));
    terminal.line("");
    terminal.line(
        terminal.styled(
            Style.BOLD,
            FORMAT.formatted("second", "requests/s", "replicas", "# busy  . waiting")
                + "decision"));
  }

  void row(Moment moment) {
    String cells =
        FORMAT.formatted(
            moment.time().toSeconds(),
            number(moment.outlook().observed()),
            moment.running(),
            bar(moment));
    boolean told = moment.isScaled() || moment.source().equals("fallback");
    String decision =
        told
            ? "-> %d: %s".formatted(moment.action().count(), shortened(moment.action().reason()))
            : "";
    terminal.line(
        terminal.styled(
            style(moment),
            (cells + cut(decision, terminal.roomAfter(cells.length()))).stripTrailing()));
  }

  /** Draws a sign for each replica that is busy, waits, or is missing. */
  static String bar(Moment moment) {
    Outlook outlook = moment.outlook();
    int needed =
        (int) Math.min(BAR, Math.ceil(outlook.observed() / outlook.requestsPerSecondPerReplica()));
    int running = (int) Math.min(BAR, moment.running());
    return "#".repeat(Math.min(needed, running))
        + (needed > running ? "!" : ".").repeat(Math.abs(running - needed));
  }

  void summary(List<Moment> moments) {
    terminal.line(
        "evaluations     %d: %d fresh, %d cached, %d fallback"
            .formatted(
                moments.size(),
                bySource(moments, "fresh"),
                bySource(moments, "cached"),
                bySource(moments, "fallback")));
    long up = scaled(moments, Direction.UP);
    long down = scaled(moments, Direction.DOWN);
    terminal.line("scale events    %d: %d up, %d down".formatted(up + down, up, down));
    terminal.line(
        String.format(
            Locale.ROOT,
            "replicas        %.1f on average, %d at most",
            moments.stream().mapToLong(Moment::running).average().orElse(0),
            moments.stream().mapToLong(Moment::running).max().orElse(0)));
    double load = moments.stream().mapToDouble(moment -> moment.outlook().observed()).sum();
    double served =
        moments.stream()
            .mapToDouble(moment -> Math.min(moment.outlook().observed(), moment.capacity()))
            .sum();
    terminal.line(
        String.format(
            Locale.ROOT,
            "load served     %.2f %%, promised %s %%",
            load > 0 ? 100 * served / load : 100,
            Replay.SERVICE_LEVEL));
  }

  private static long bySource(List<Moment> moments, String source) {
    return moments.stream().filter(moment -> moment.source().equals(source)).count();
  }

  private static long scaled(List<Moment> moments, Direction direction) {
    return moments.stream()
        .filter(Moment::isScaled)
        .filter(moment -> moment.action().direction() == direction)
        .count();
  }

  private static Style style(Moment moment) {
    if (moment.isShort()) {
      return Style.BAD;
    }
    if (moment.source().equals("fallback")) {
      return Style.NOTE;
    }
    return moment.isScaled() ? Style.GOOD : Style.PLAIN;
  }

  private static String number(double value) {
    return Double.isNaN(value) ? "-" : String.format(Locale.ROOT, "%.0f", value);
  }

  /** Returns the part of a reason about the promise; all of it if there is none. */
  static String shortened(String reason) {
    return NEED.matcher(reason).results().map(MatchResult::group).findFirst().orElse(reason);
  }

  private static String cut(String text, int room) {
    return text.length() <= room ? text : text.substring(0, room - 3) + "...";
  }
}
