package io.productify.optimizer.demo;

import io.productify.optimizer.demo.Terminal.Style;
import io.productify.optimizer.view.baseline.Comparison;
import java.util.Locale;
import java.util.Optional;

/**
 * The output of the demo: our replicas on the left, those of the best reactive rule on the right.
 */
final class DayTable {

  private static final int STEPS_AN_HOUR = 30;
  private static final int BAR = 20;

  private final Terminal terminal;
  private final Day day;
  private final Comparison.Result rule;

  DayTable(Terminal terminal, Day day) {
    this.terminal = terminal;
    this.day = day;
    this.rule = day.compared(Day.STEPS).bestRule(Day.SERVICE_LEVEL);
  }

  void head() {
    terminal.line("");
    terminal.line(
        "One day of a shop whose SLO is %s %% of good requests.".formatted(Day.SERVICE_LEVEL));
    terminal.line(
        "Its policy states 10 workers. A replica starts in %d min."
            .formatted(Day.STEP.toMinutes()));
    terminal.line(
        "The reactive rule is the best of %d, chosen in hindsight:"
            .formatted(Comparison.RULES.size()));
    terminal.line(rule.name());
    terminal.line("");
    if (terminal.isRich()) {
      terminal.line(
          "%19s%s busy  %s spare  %s missing"
              .formatted(
                  "",
                  terminal.styled(Style.GOOD, "#"),
                  terminal.styled(Style.DIM, "."),
                  terminal.styled(Style.BAD, "!")));
    }
    terminal.line(
        terminal.styled(
            Style.BOLD,
            (" time  requests/s  %-" + (terminal.isRich() ? BAR + 3 : 10) + "s  reactive rule")
                .formatted("Productify")));
  }

  /** Prints a step if it is worth a line: now and then, at events, and when our count jumps. */
  void row(int step, double[] replicas) {
    boolean early =
        step > 0
            && replicas[step] > replicas[step - 1] + 2
            && replicas[step] > 3 * day.needed(step);
    Optional<String> event =
        early ? Optional.of("replicas run before the load") : day.eventOf(step);
    boolean due = step % (STEPS_AN_HOUR * (terminal.isRich() ? 1 : 4)) == 0;
    if (event.isEmpty() && !due) {
      return;
    }
    event.ifPresent(text -> terminal.line(terminal.styled(Style.NOTE, "       " + text + ":")));
    terminal.line(
        "%s  %10d  %s  %s"
            .formatted(
                Day.timeOf(step),
                Math.round(day.load(step)),
                cell((int) replicas[step], day.needed(step)),
                cell((int) rule.replicas()[step], day.needed(step)))
            .stripTrailing());
  }

  private String cell(int running, int needed) {
    if (!terminal.isRich()) {
      return "%2d %-7s".formatted(running, needed > running ? "too few" : "");
    }
    int busy = Math.min(running, needed);
    return "%2d ".formatted(running)
        + terminal.styled(Style.GOOD, "#".repeat(busy))
        + terminal.styled(Style.DIM, ".".repeat(running - busy))
        + terminal.styled(Style.BAD, "!".repeat(needed - busy))
        + " ".repeat(BAR - Math.max(running, needed));
  }

  /**
   * Prints the closing lines.
   *
   * @param reported the good share in the console, percent
   */
  void summary(double[] replicas, double reported) {
    Comparison.Ways ways = day.beside(replicas);
    Comparison.Result ours = ways.actual();
    terminal.line("");
    if (day.hasOutage()) {
      terminal.line("No count prevents the errors of the database's 40 minutes.");
      terminal.line(
          String.format(
              Locale.ROOT,
              "With them %.2f %% were good, so the console shows the",
              Math.floor(100 * reported) / 100));
      terminal.line("SLO as missed. Without them:");
    }
    terminal.line(terminal.styled(Style.BOLD, result(ours.name(), ours)));
    terminal.line(result("reactive rule", rule) + against(rule, ours));
    Comparison.Result fixed = ways.fixed();
    terminal.line(result("fixed count", fixed) + against(fixed, ours));
  }

  private static String result(String name, Comparison.Result result) {
    return String.format(
        Locale.ROOT,
        "%-13s %6.2f %% good, %3.0f replica-hours",
        name,
        Math.floor(100 * result.served()) / 100,
        result.replicaHours());
  }

  private static String against(Comparison.Result other, Comparison.Result ours) {
    return " (%+d %%)"
        .formatted(Math.round(100 * (other.replicaHours() / ours.replicaHours() - 1)));
  }
}
