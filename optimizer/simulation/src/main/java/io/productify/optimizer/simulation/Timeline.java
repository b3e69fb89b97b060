package io.productify.optimizer.simulation;

import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.pipeline.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Some steps as the clients saw them, and their cost. Decisions are large, so only the last is
 * kept.
 */
public final class Timeline {

  private static final int SHOWN_LINES = 20;

  private final List<Step> steps = new ArrayList<>();
  private final List<String> reasons = new ArrayList<>();
  private Optional<Decision> last = Optional.empty();
  private boolean trying;
  private int trials;

  public void add(Step step) {
    steps.add(step.withoutDecision());
    reasons.add(step.decision().map(Decision::reason).orElse(""));
    last = step.decision().or(() -> last);
    trials += !trying && step.tries().orElse(false) ? 1 : 0;
    trying = step.tries().orElse(trying);
  }

  /** Returns how often more replicas were tried. The rounds of a trial count as one. */
  public int trials() {
    return trials;
  }

  public long changes() {
    return steps.stream().filter(step -> step.change() != 0).count();
  }

  /** Returns the sum of a rate over the time. */
  public double total(ToDoubleFunction<Step> rate) {
    return steps.stream().mapToDouble(step -> step.seconds() * rate.applyAsDouble(step)).sum();
  }

  /** Returns the requests that were refused, dropped or too slow. */
  public double lost() {
    return total(step -> step.traffic().lost());
  }

  /** Returns the share of the other requests, percent. */
  public double good() {
    return 100 * (1 - lost() / Math.max(1, total(step -> step.traffic().sent())));
  }

  /** Returns the cost, with the replicas that start. */
  public double replicaHours() {
    return total(Step::desired) / 3600;
  }

  /** Returns the desired count of each step. */
  public List<Integer> counts() {
    return steps.stream().map(Step::desired).toList();
  }

  public int lastCount() {
    return steps.getLast().desired();
  }

  public Decision lastDecision() {
    return last.orElseThrow();
  }

  public List<String> reasons() {
    return reasons.stream().filter(reason -> !reason.isEmpty()).toList();
  }

  /** Returns a line for each step with a change or a lost attempt, and for the last one. */
  public List<String> lines() {
    return IntStream.range(0, steps.size())
        .filter(i ->
            steps.get(i).change() != 0
                || steps.get(i).traffic().lostAttempts() > 0
                || i == steps.size() - 1)
        .mapToObj(this::line)
        .toList();
  }

  private String line(int index) {
    Step step = steps.get(index);
    return String.format(
        Locale.ROOT,
        "%s %6.1f requests/s, %5.1f lost, %3d of %3d ready  %s",
        Scenario.clock(step.epochSecond() - Scenario.ORIGIN),
        step.traffic().sent(),
        step.traffic().lostAttempts(),
        step.ready(),
        step.desired(),
        reasons.get(index));
  }

  /** Returns the last lines. */
  @Override
  public String toString() {
    List<String> lines = lines();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()));
  }

  /** Returns the learned requests per second of a replica at the end. */
  public double capacity() {
    return lastDecision().capacity().orElseThrow().requestsPerSecond();
  }

  /** Returns the optimizer's own account at the end. */
  public SloStatus slo() {
    return lastDecision().slo().orElseThrow();
  }
}
