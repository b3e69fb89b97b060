package io.productify.optimizer.view.decisions;

import io.productify.optimizer.pipeline.DecisionSummary;
import java.util.List;
import java.util.Optional;

/** Port: reads the decision log. Every method may take as long as a database does. */
public interface DecisionLog {

  /** The log is switched off, so it cannot be read. */
  DecisionLog OFF =
      new DecisionLog() {
        @Override
        public DecisionQuery.Page find(DecisionQuery query) {
          throw off();
        }

        @Override
        public Optional<DecisionSummary> decision(String id) {
          throw off();
        }

        @Override
        public List<DecisionSummary> newestOfEach() {
          throw off();
        }
      };

  private static LogUnavailableException off() {
    return new LogUnavailableException(
        "no decision log is kept, since optimizer.decisions.url is none", null);
  }

  /**
   * Returns a page of decisions.
   *
   * @throws LogUnavailableException if the log cannot be read
   */
  DecisionQuery.Page find(DecisionQuery query);

  /**
   * Returns the decision with an id.
   *
   * @throws LogUnavailableException if the log cannot be read
   */
  Optional<DecisionSummary> decision(String id);

  /**
   * Returns the newest row of each application.
   *
   * @throws LogUnavailableException if the log cannot be read
   */
  List<DecisionSummary> newestOfEach();
}
