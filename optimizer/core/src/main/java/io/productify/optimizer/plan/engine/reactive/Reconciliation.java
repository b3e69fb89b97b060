package io.productify.optimizer.plan.engine.reactive;

import java.util.Optional;

/**
 * The answer of the rules after changes of the count by hand were taken into account.
 *
 * <p>A count above the last target is adopted. A count below it can also be the result of a crash:
 * the target is restored if the load or the lowest count asks for more replicas, otherwise the
 * lower count is adopted.
 *
 * @param count replicas to answer
 * @param event description of a change by hand, if there was one
 */
public record Reconciliation(int count, Optional<String> event) {

  public static Reconciliation of(RuleInput ruleInput) {
    Recommendation recommendation = ruleInput.recommendation();
    int total = ruleInput.signals().total();
    int target = ruleInput.target().orElse(total);
    boolean scaled = recommendation.blockedBy().filter(Block::isGuard).isEmpty();
    int wanted = total + recommendation.change();
    int count = scaled ? Math.max(wanted, ruleInput.policy().min()) : wanted;
    // With nothing running this is a crash or a stop, not a change by hand.
    if (ruleInput.signals().running() == 0 || total == target) {
      return new Reconciliation(count, Optional.empty());
    }
    if (total > target) {
      return new Reconciliation(
          count, Optional.of("raised by hand from %d to %d: adopted".formatted(target, total)));
    }
    return scaled && count > total
        ? new Reconciliation(
            Math.max(count, Math.min(target, ruleInput.policy().max())),
            Optional.of("lowered from %d to %d, but needed: restored".formatted(target, total)))
        : new Reconciliation(
            count, Optional.of("lowered by hand from %d to %d: adopted".formatted(target, total)));
  }
}
