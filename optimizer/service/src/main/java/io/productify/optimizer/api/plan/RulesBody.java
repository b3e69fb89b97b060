package io.productify.optimizer.api.plan;

import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import io.productify.optimizer.plan.engine.reactive.Block;
import io.productify.optimizer.plan.engine.reactive.ReactiveRules;
import io.productify.optimizer.plan.engine.reactive.RuleInput;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a caller that measures its own signals must know of the reactive rules.
 *
 * @param warmUpSeconds age below which a replica must give no signal
 * @param scaleDownBlockers what prevents a scale-down even if the CPU is idle
 */
public record RulesBody(long warmUpSeconds, List<ScaleDownBlocker> scaleDownBlockers) {

  /**
   * A condition of a scale-down that does not hold.
   *
   * @param missing whether a measurement is missing, so that no change of the load ends it
   */
  public record ScaleDownBlocker(String reason, boolean missing) {}

  static @Nullable RulesBody of(Decision decision) {
    return decision
        .ruleInput()
        .filter(input -> decision.request().reported().signals().isPresent())
        .map(input -> of(decision, input))
        .orElse(null);
  }

  private static RulesBody of(Decision decision, RuleInput input) {
    List<ScaleDownBlocker> blockers = new ArrayList<>();
    ReactiveRules.scaleDownBlockers(input, decision.load().isPresent())
        .forEach(one ->
            blockers.add(
                new ScaleDownBlocker(
                    one.text().replace("nothing to do: ", ""),
                    one.blockedBy().filter(Block.MISSING_SIGNAL::equals).isPresent())));
    decision.served().doubt().ifPresent(why -> blockers.add(new ScaleDownBlocker(why, false)));
    return new RulesBody(
        input.policy().duration(PolicyField.WARM_UP_SECONDS).toSeconds(), blockers);
  }
}
