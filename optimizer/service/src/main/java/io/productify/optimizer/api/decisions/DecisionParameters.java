package io.productify.optimizer.api.decisions;

import io.productify.optimizer.api.input.QueryParameters;
import io.productify.optimizer.pipeline.Decision.Direction;
import io.productify.optimizer.view.decisions.DecisionQuery;
import java.time.Instant;
import java.util.Optional;

/** Reads the query parameters of {@code GET /decisions}, and lists all wrong ones at once. */
final class DecisionParameters {

  /** Pattern of {@code after}: milliseconds since 1970, a slash and the id of a decision. */
  static final String AFTER = "^[0-9]{1,14}/[A-Za-z0-9_.:-]+$";

  /** Pattern of a group, and of the key or name of an application. */
  static final String KEY = "^[A-Za-z0-9_.:@~-]*$";

  private static final String KEY_RULE = "may hold letters, digits and _ . : @ - only";

  private DecisionParameters() {}

  /**
   * Reads all parameters.
   *
   * @throws ApiException with every violation
   */
  static DecisionQuery read(QueryParameters given) {
    DecisionQuery query =
        new DecisionQuery(
            given.matching("group", KEY_RULE, KEY),
            given.matching("app", KEY_RULE, KEY),
            span(given),
            given.read("direction", "must be up, down or none", Direction::of),
            given
                .matching("after", "must be the value of next from the previous page", AFTER)
                .map(after -> after.split("/", -1))
                .map(place ->
                    new DecisionQuery.Place(
                        Instant.ofEpochMilli(Long.parseLong(place[0])), place[1])),
            given.limit());
    given.requireValid();
    return query;
  }

  private static DecisionQuery.Span span(QueryParameters given) {
    Optional<Instant> from = given.time("from");
    Optional<Instant> to = given.time("to");
    if (from.isPresent() && to.isPresent() && !from.get().isBefore(to.get())) {
      given.refuse("from", "must be before to, was %s with to %s".formatted(from.get(), to.get()));
    }
    return new DecisionQuery.Span(from, to);
  }
}
