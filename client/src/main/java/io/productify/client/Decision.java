package io.productify.client;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The optimizer's answer.
 *
 * @param count the count to apply
 * @param answer all its fields
 */
public record Decision(int count, String reason, Json answer) {

  private static final Pattern COUNT = Pattern.compile("0|[1-9]\\d{0,5}");

  /**
   * Reads an answer, and fails if it has no usable count.
   *
   * @param wanted the replicas that run or start
   */
  public static Decision of(Json answer, int wanted, boolean mayBeZero) {
    if (answer.is("no_change")) {
      return new Decision(wanted, answer.text("reason"), answer);
    }
    int count =
        answer.list("desired").stream()
            .findFirst()
            .map(Json::text)
            .filter(COUNT.asMatchPredicate())
            .map(Integer::valueOf)
            .filter(found -> mayBeZero || found > 0)
            .orElseThrow(() -> new Failure("the optimizer's answer has no count above 0"));
    // These answers hold the running count, which would cancel the replicas that are starting.
    boolean holds = answer.is("fallback") || answer.text("engine").equals("hold");
    return new Decision(holds ? Math.max(wanted, count) : count, answer.text("reason"), answer);
  }

  /** Returns the decision with the count kept, and why. */
  public Decision heldAt(int kept, String why) {
    return new Decision(kept, reason + "; " + why, answer);
  }

  /** Returns its key in the decision log. */
  public String id() {
    return answer.text("decision_id");
  }

  /** Tells whether it was planned from the load in Prometheus. */
  public boolean forecast() {
    return answer.has("cost_breakdown");
  }

  /** Returns the pool that needs another machine for this application, if any. */
  public Optional<String> machinesFor() {
    return Optional.of(answer.text("hosts/pool")).filter(pool -> !pool.isEmpty());
  }

  /** Returns the warm-up of a replica, and what blocks a scale-down; missing without signals. */
  public Json rules() {
    return answer.at("rules");
  }
}
