package io.productify.optimizer.view.decisions;

import io.productify.optimizer.pipeline.Decision.Direction;
import io.productify.optimizer.pipeline.DecisionSummary;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A query for decisions, newest first. An empty condition matches every decision.
 *
 * @param group Nomad task group
 * @param app key of an application, or a name that several may have
 * @param span time of the decisions
 * @param direction in which the plan moves the count
 * @param after the last decision of the previous page; empty for the first page
 * @param limit largest number of decisions, at least 1
 */
public record DecisionQuery(
    Optional<String> group,
    Optional<String> app,
    Span span,
    Optional<Direction> direction,
    Optional<Place> after,
    int limit) {

  public DecisionQuery {
    if (limit < 1) {
      throw new IllegalArgumentException("limit must be at least 1, was " + limit);
    }
  }

  /**
   * A range of time.
   *
   * @param from its first moment; empty for no lower bound
   * @param to the first moment after it; empty for no upper bound
   */
  public record Span(Optional<Instant> from, Optional<Instant> to) {

    /** All time. */
    public static final Span ALL = new Span(Optional.empty(), Optional.empty());
  }

  /**
   * The place of a decision in the log.
   *
   * @param at time of the decision, whole milliseconds
   * @param id its id
   */
  public record Place(Instant at, String id) {}

  /**
   * A page of the log.
   *
   * @param decisions newest first
   * @param next place after which the next page begins; empty on the last page
   */
  public record Page(List<DecisionSummary> decisions, Optional<Place> next) {

    public Page {
      decisions = List.copyOf(decisions);
    }

    /**
     * Returns the page of a query.
     *
     * @param found the decisions from the first one on: one more than the limit, except on the last
     *     page
     */
    public static Page of(DecisionQuery query, List<DecisionSummary> found) {
      if (found.size() <= query.limit()) {
        return new Page(found, Optional.empty());
      }
      List<DecisionSummary> shown = found.subList(0, query.limit());
      DecisionSummary last = shown.getLast();
      return new Page(shown, Optional.of(new Place(last.stamp().now(), last.stamp().decisionId())));
    }
  }
}
