package io.productify.optimizer.adapters.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.productify.optimizer.view.decisions.DecisionQuery;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code GET /decisions}.
 *
 * @param decisions the newest first
 * @param next value of {@code after} for the next page; missing on the last page
 */
public record DecisionsResponse(
    List<DecisionBody> decisions,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String next) {

  public static DecisionsResponse of(DecisionQuery.Page page) {
    return new DecisionsResponse(
        page.decisions().stream().map(DecisionBody::of).toList(),
        page.next().map(DecisionsResponse::after).orElse(null));
  }

  /** Returns the value of {@code after} for a position in the log. */
  private static String after(DecisionQuery.Place place) {
    return place.at().toEpochMilli() + "/" + place.id();
  }
}
