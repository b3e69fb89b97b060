package io.productify.strategy;

import io.productify.control.LoadRule;
import io.productify.control.Moment;
import io.productify.strategy.source.LoadReader;
import io.productify.strategy.state.KeptChecks;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** All with which a count can rise while there is no plan. */
record WithoutPlan(KeptChecks kept, LoadReader source) {

  /** A load that was read, in requests per second. */
  record Load(LoadRule rule, double rate) {

    int needed() {
      return rule.count(rate);
    }

    String words() {
      return String.format(
          Locale.ROOT,
          "%.1f requests/s, and by the last plan a replica gets %.2f",
          rate,
          rule.perReplica());
    }
  }

  /**
   * Returns the rule of the last plan, unless scale-ups are paused or Prometheus is out of reach.
   */
  Optional<LoadRule> rule(Question question, Moment now) {
    return kept.rule(question.identity())
        .filter(rule ->
            source.isPresent()
                && rule.applies(now.time())
                && !question.config().pausesScaleUps(now.time()));
  }

  CompletableFuture<Optional<Load>> read(LoadRule rule) {
    return source
        .read(rule.query())
        .thenApply(load -> load.stream().mapToObj(rate -> new Load(rule, rate)).findAny());
  }
}
