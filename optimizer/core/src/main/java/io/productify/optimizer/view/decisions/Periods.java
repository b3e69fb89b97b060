package io.productify.optimizer.view.decisions;

import io.productify.control.Reasons;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.DecisionSummary;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.regex.Pattern;

/** Joins decisions in a row that have the same count and the same cause. Not thread-safe. */
public final class Periods {

  private static final int MOST = 200;
  private static final Pattern FIGURE = Pattern.compile("\\d+([.:]\\d+)*");

  /** The count follows the load, whether its capacity or its headroom is named. */
  private static final Pattern BY_THE_LOAD = Pattern.compile("the load is #[^.]*");

  private final ArrayDeque<Period> periods = new ArrayDeque<>();
  private String newestKey = "";
  private boolean cut;

  /**
   * Decisions that repeat the first one, apart from its figures.
   *
   * @param until the beginning of the next period; for the newest one, its last decision
   */
  public record Period(DecisionSummary first, Instant until, int decisions) {}

  Periods() {}

  /** Adds a decision that is no older than those before it. */
  void add(DecisionSummary decision) {
    String key = key(decision);
    Instant now = decision.stamp().now();
    boolean repeats = key.equals(newestKey);
    if (!periods.isEmpty()) {
      Period last = periods.removeLast();
      periods.add(new Period(last.first(), now, last.decisions() + (repeats ? 1 : 0)));
    }
    if (!repeats) {
      periods.add(new Period(decision, now, 1));
    }
    if (periods.size() > MOST) {
      periods.removeFirst();
      cut = true;
    }
    newestKey = key;
  }

  private static String key(DecisionSummary decision) {
    String brief = Reasons.withoutAction(decision.shortReason());
    if (decision.answer().isEmpty() && decision.error().isEmpty()) {
      return "event " + decision.reason();
    }
    String cause = BY_THE_LOAD.matcher(FIGURE.matcher(brief).replaceAll("#")).replaceFirst("");
    return String.join(
        "\n",
        decision.desired().stream().findFirst().orElse(decision.counts().current()).toString(),
        decision.method().mode() == Decision.Mode.OBSERVE ? brief.split(":", 2)[0] : "",
        cause,
        decision
            .answer()
            .flatMap(DecisionSummary.Answer::outcome)
            .map(DecisionSummary.Outcome::label)
            .orElse("done"));
  }

  /** Returns at most {@value #MOST}. */
  public List<Period> newestFirst() {
    return List.copyOf(periods.reversed());
  }

  /** Tells whether older ones were left out. */
  public boolean isCut() {
    return cut;
  }
}
