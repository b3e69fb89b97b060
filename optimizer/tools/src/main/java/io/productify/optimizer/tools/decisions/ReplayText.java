package io.productify.optimizer.tools.decisions;

import io.productify.optimizer.adapters.recording.Frame;
import io.productify.optimizer.adapters.recording.Player;
import io.productify.optimizer.view.Excerpt;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;

/**
 * Prints the decisions of a replay that change a count or differ from the recorded ones, and counts
 * them all.
 */
final class ReplayText implements Consumer<Player.Played> {
  private final Consumer<String> out;
  private final boolean all;
  private String lastChange = "";
  private int played;
  private int otherCounts;
  private int otherReasons;
  private boolean wholeState = true;

  ReplayText(Consumer<String> out, boolean all) {
    this.out = out;
    this.all = all;
  }

  @Override
  public void accept(Player.Played one) {
    Frame.Answer recorded = one.frame().answer();
    boolean sameCounts = one.answer().counts().equals(recorded.counts());
    played++;
    otherCounts += sameCounts ? 0 : 1;
    otherReasons += sameCounts && !one.isSame() ? 1 : 0;
    wholeState &= one.wholeState();
    String change = one.answer().shortReason().split(":", 2)[0];
    if (all || !one.isSame() || !change.equals(lastChange)) {
      out.accept(
          "%s  %s\n"
              .formatted(
                  one.frame().stamp().now().truncatedTo(ChronoUnit.SECONDS),
                  Excerpt.line(one.answer().shortReason())));
    }
    if (!one.isSame()) {
      print("recorded", recorded);
    }
    if (all || !one.isSame()) {
      print("replayed", one.answer());
    }
    lastChange = change;
  }

  private void print(String title, Frame.Answer answer) {
    out.accept("  %s %s  %s\n".formatted(title, answer.counts(), Excerpt.line(answer.reason())));
  }

  boolean isSame() {
    return otherCounts + otherReasons == 0;
  }

  String result() {
    return (isSame()
            ? "All %d decisions have the same counts and reasons.\n".formatted(played)
            : "Of %d decisions, %d have other counts, and %d more have other reasons.\n"
                .formatted(played, otherCounts, otherReasons))
        + (wholeState
            ? ""
            : "This version keeps its state in another form, so each hour began as after a restart.\n");
  }
}
