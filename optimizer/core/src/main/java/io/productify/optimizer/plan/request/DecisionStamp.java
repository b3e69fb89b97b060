package io.productify.optimizer.plan.request;

import java.time.Instant;

/**
 * Time and id of a decision.
 *
 * @param decisionId unique id
 * @param now time of the decision
 */
public record DecisionStamp(String decisionId, Instant now) {}
