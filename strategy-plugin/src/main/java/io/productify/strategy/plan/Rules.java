package io.productify.strategy.plan;

import io.productify.strategy.plan.Answer.Limits;
import io.productify.strategy.plan.Evaluation.Moment;
import io.productify.strategy.plan.Evaluation.Situation;
import io.productify.strategy.plan.Histories.Asked;
import io.productify.strategy.plan.Histories.Decision;
import io.productify.strategy.plan.Histories.History;
import io.productify.strategy.plan.Proposal.Candidate;
import io.productify.strategy.stabilizer.Stabilizer;
import io.productify.strategy.stabilizer.Stabilizer.Stabilization;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The rules of one check, which turn a plan or its absence into an answer.
 *
 * @param limits smallest and largest count
 * @param startupGrace time that new replicas may take to start; zero turns this off
 * @param stabilization settings of the stabilizer
 * @param pace how soon an order follows another, and whether a reset count is restored
 * @param planning settings of the plans; only compared, to notice a change
 */
public record Rules(
    Limits limits,
    Duration startupGrace,
    Stabilization stabilization,
    Orders.Pace pace,
    Object planning) {

  public Rules {
    if (startupGrace.isNegative()) {
      throw new IllegalArgumentException(
          "startupGrace must be at least 0 s, was " + startupGrace.toSeconds() + " s");
    }
  }

  /** Creates rules with the default pace. */
  public Rules(Limits limits, Duration startupGrace, Stabilization stabilization, Object planning) {
    this(limits, startupGrace, stabilization, Orders.Pace.NOMAD, planning);
  }

  /**
   * Returns the history with the running count of a new evaluation. A count that was reset is an
   * incomplete scale-up from then on, so that it is restored without a plan too.
   */
  public History observe(History history, Situation situation) {
    if (startupGrace.isZero()) {
      return new History(history.asked(), history.stabilizer(), Optional.empty());
    }
    Optional<Asked> asked = onItsWay(history, situation.running(), situation.now());
    Orders orders =
        history
            .orders()
            .map(before -> before.seen(situation, asked, pace))
            .orElseGet(() -> Orders.first(situation));
    Optional<Asked> restoring =
        orders
            .reset()
            .filter(from -> from.replicas() > asked.map(Asked::count).orElse(0))
            .map(from -> new Asked(from.replicas(), situation.now().nanos()));
    return new History(restoring.or(history::asked), history.stabilizer(), Optional.of(orders));
  }

  /** Returns the check's last scale-up if it is not complete. */
  public Optional<Asked> onItsWay(History history, int running, Moment now) {
    return history.asked().flatMap(asked -> asked.standing(running, now, startupGrace));
  }

  /** Returns the answer and the new history. */
  public Decision decide(History history, Candidate candidate, Situation situation) {
    Optional<Asked> asked = onItsWay(history, situation.running(), situation.now());
    if (candidate instanceof Candidate.Planned planned && planned.step().plan().noChange()) {
      return left(history, planned, situation);
    }
    Stable stable =
        candidate instanceof Candidate.Planned planned
            ? stabilized(history, planned, situation, Proposal.fallbackCount(situation, asked))
            : new Stable(
                Proposal.ofFallback(situation, asked, ((Candidate.Unplanned) candidate).failure()),
                history.stabilizer().map(state -> state.unseen(situation.now().nanos())));
    Answer answer = Answer.within(limits, stable.proposal(), situation.running());
    Optional<Asked> next = Asked.after(asked, answer.count(), situation);
    int pending = next.map(a -> a.pending(situation.running())).orElse(0);
    return new Decision(
        pending > 0 ? withCause(answer.about(Map.of("pending", pending)), history) : answer,
        new History(next, stable.state(), answered(history, answer.count(), situation)));
  }

  private static Optional<Orders> answered(History history, int count, Situation situation) {
    return history.orders().map(orders -> orders.answered(count, situation.now()));
  }

  /** Says why a scale-up is needed again. */
  private static Answer withCause(Answer answer, History history) {
    Answer restoring =
        history
            .resetFrom()
            .map(from -> answer.noting("the count fell from " + from + " without an order"))
            .orElse(answer);
    return history.orderRefused()
        ? restoring.noting(
            "Nomad starts no replica for this order: a deployment, a cooldown or the policy's max"
                + " may hold it back")
        : restoring;
  }

  /** Answers "no change" with the running count, which may have been changed by hand. */
  private Decision left(History history, Candidate.Planned planned, Situation situation) {
    int running = situation.running();
    Optional<Stabilizer.State> state =
        stabilization.equals(Stabilization.OFF)
            ? Optional.empty()
            : Optional.of(verdict(history, running, situation).state());
    Optional<Asked> asked = history.asked().filter(order -> history.resetFrom().isEmpty());
    return new Decision(
        Answer.left(Proposal.ofStep(planned.source(), planned.step()), running),
        new History(asked, state, answered(history, running, situation)));
  }

  private Stabilizer.Verdict verdict(History history, int count, Situation situation) {
    return new Stabilizer(stabilization, this)
        .observe(history.stabilizer(), count, situation.running(), situation.now().nanos());
  }

  private record Stable(Proposal proposal, Optional<Stabilizer.State> state) {}

  // A held count is the one that the fallback rule gives.
  private Stable stabilized(
      History history, Candidate.Planned planned, Situation situation, int standing) {
    Proposal raw = Proposal.ofStep(planned.source(), planned.step());
    if (stabilization.equals(Stabilization.OFF)) {
      return new Stable(raw, Optional.empty());
    }
    Stabilizer.Verdict verdict = verdict(history, raw.count(), situation);
    Proposal proposal =
        verdict.hold().map(hold -> raw.heldAt(standing, hold, situation.now().time())).orElse(raw);
    return new Stable(proposal, Optional.of(verdict.state()));
  }
}
