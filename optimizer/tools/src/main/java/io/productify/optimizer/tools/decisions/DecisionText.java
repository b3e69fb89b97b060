package io.productify.optimizer.tools.decisions;

import io.productify.control.Reasons;
import io.productify.optimizer.adapters.json.DecisionBody;
import io.productify.optimizer.adapters.json.DecisionsResponse;
import io.productify.optimizer.adapters.json.ServiceLevelBody;
import io.productify.optimizer.plan.request.Command;
import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.view.Excerpt;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes decisions as text: many in a table, or one with all its details. */
final class DecisionText {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

  private final StringBuilder text = new StringBuilder();

  private DecisionText() {}

  /**
   * Returns a table.
   *
   * @param zone time zone of the times shown
   */
  static String list(DecisionsResponse found, ZoneId zone) {
    List<DecisionBody> decisions = found.decisions();
    if (decisions.isEmpty()) {
      return "no decisions\n";
    }
    TextTable table = new TextTable(6);
    table.row("time " + zone, "application", "count", "engine", "id", "reason");
    for (DecisionBody each : decisions) {
      table.row(
          TIME.format(Instant.parse(each.time()).atZone(zone)),
          Excerpt.line((each.group().isEmpty() ? "-" : each.group()) + "/" + each.app()),
          counts(each),
          Excerpt.line(each.engine().name()),
          Excerpt.line(each.decisionId()),
          Excerpt.line(
              isCommand(each) ? each.reason() : Reasons.withoutAction(each.shortReason())));
    }
    return found.next() == null
        ? table.toString()
        : table
            + "there are older ones: ask with --to %s, or a larger --limit\n"
                .formatted(decisions.getLast().time());
  }

  private static boolean isCommand(DecisionBody decision) {
    return decision.check().source().equals(Command.SOURCE);
  }

  private static String counts(DecisionBody decision) {
    DecisionBody.@Nullable AnswerBody answer = decision.answer();
    int current = decision.counts().current();
    if (isCommand(decision)) {
      return Integer.toString(current);
    }
    return answer == null
        ? current + " ! none"
        : "%d -> %d%s".formatted(current, answer.desired(), answer.fallback() ? " fallback" : "");
  }

  /** Returns everything about one decision. */
  static String details(DecisionBody decision) {
    DecisionText lines = new DecisionText();
    lines.line("id", decision.decisionId());
    lines.line("time", decision.time());
    lines.line(
        "scaled",
        "group '%s', app %s, task %s".formatted(decision.group(), decision.app(), decision.task()));
    lines.line("check", "%s (%s)".formatted(decision.check().name(), decision.check().source()));
    lines.counts(decision.counts());
    lines.line("in short", decision.shortReason());
    Reasons.details(decision.reason())
        .forEach(detail -> lines.line("  " + detail.label(), detail.text()));
    lines.line("error", decision.error());
    lines.engine(decision.engine());
    lines.answer(decision.answer(), decision.direction());
    DecisionBody.@Nullable OutcomeBody outcome = decision.outcome();
    if (outcome != null) {
      lines.line("outcome", "%s, %d running".formatted(outcome.result(), outcome.after()));
      lines.line("because", outcome.error());
    }
    lines.line("blocked by", decision.blockedBy());
    lines.line("score", decision.score());
    lines.load(decision.load());
    lines.promise(decision.serviceLevel());
    lines.line("host signal", decision.hostSignal());
    String stages =
        decision.stageMillis().entrySet().stream()
            .map(each -> String.format(Locale.ROOT, "%s %.1f", each.getKey(), each.getValue()))
            .collect(Collectors.joining(", "));
    lines.line("stages, ms", stages.isEmpty() ? null : stages);
    decision.shadows().forEach(lines::shadow);
    return lines.text.toString();
  }

  private void line(String name, @Nullable Object value) {
    if (value != null) {
      text.append(
          String.format(Locale.ROOT, "%-12s %s\n", name, Excerpt.line(String.valueOf(value))));
    }
  }

  private void counts(DecisionBody.CountsBody counts) {
    String before =
        counts.askedBefore() == null ? "" : ", %d asked for before".formatted(counts.askedBefore());
    line(
        "replicas",
        "%d running, %d starting, %d to %s allowed%s"
            .formatted(
                counts.current(),
                counts.pending(),
                counts.min(),
                counts.max() == 0 ? "any" : counts.max(),
                before));
  }

  private void engine(DecisionBody.DecidedByBody engine) {
    String hash = engine.parametersHash();
    line(
        "engine",
        "%s by %s, mode %s%s"
            .formatted(
                engine.name(),
                engine.route(),
                engine.mode(),
                hash.isEmpty() ? "" : ", parameters " + hash));
  }

  private void answer(DecisionBody.@Nullable AnswerBody answer, String direction) {
    if (answer == null) {
      line("response", "none");
      return;
    }
    String fallback = answer.fallback() ? ", a fallback" : "";
    line("response", "%d (%s)%s".formatted(answer.desired(), direction, fallback));
    line("planned", "%s, one each %d s".formatted(listed(answer.planned()), answer.stepSeconds()));
    line("whole plan", answer.plan().isEmpty() ? "none" : listed(answer.plan()));
    line("bound by", answer.limits().isEmpty() ? "nothing" : String.join(", ", answer.limits()));
  }

  private void load(DecisionBody.@Nullable LoadBody load) {
    if (load != null) {
      line(
          "load, rps",
          "%s measured, %s expected, %s upper band"
              .formatted(plain(load.observed()), plain(load.forecast()), plain(load.upper())));
      line(
          "demand",
          "%s, one replica serves %s".formatted(plain(load.demand()), plain(load.capacity())));
      line("regime", load.regime());
      line("drift", load.driftScore());
    }
  }

  private void promise(@Nullable ServiceLevelBody promise) {
    Double left = promise == null ? null : promise.errorBudgetLeft();
    if (promise != null && (left == null || promise.served() == null)) {
      line("SLO", promise.promised() + " %; the served share is not known");
    } else if (promise != null && left != null) {
      line(
          "SLO",
          String.format(
              Locale.ROOT,
              "%.3f %% served (%s; the SLO is %s %% over %d days), %.0f %% of the error budget left%s",
              promise.served(),
              promise.measured() ? "measured" : "estimated",
              promise.promised(),
              promise.windowDays(),
              100 * left,
              promise.learning() ? ", still learning" : ""));
    }
  }

  private void shadow(DecisionBody.ShadowAnswerBody shadow) {
    line(
        "shadow",
        String.format(
            Locale.ROOT,
            "%s: %s (%s, %.1f ms)",
            shadow.engine(),
            shadow.failure() == null ? listed(shadow.planned()) : shadow.failure(),
            shadow.outcome(),
            shadow.milliseconds()));
  }

  private static String listed(List<Integer> counts) {
    return counts.stream().map(String::valueOf).collect(Collectors.joining(" "));
  }

  private static String plain(@Nullable Double value) {
    return value == null ? "?" : String.format(Locale.ROOT, "%.4g", value);
  }
}
