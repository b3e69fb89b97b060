package io.productify.optimizer.api;

import io.productify.optimizer.pipeline.Decision.Direction;
import io.productify.optimizer.view.Excerpt;
import io.productify.optimizer.view.decisions.DecisionQuery;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the query parameters of {@code GET /decisions}, and lists all wrong ones at once. */
final class DecisionParameters {

  /** Pattern of {@code after}: milliseconds since 1970, a slash and the id of a decision. */
  static final String AFTER = "^[0-9]{1,14}/[A-Za-z0-9_.:-]+$";

  /** Pattern of a group, and of the key or name of an application. */
  static final String KEY = "^[A-Za-z0-9_.:@~-]*$";

  private static final Pattern PLACE = Pattern.compile(AFTER);
  private static final Pattern NAME = Pattern.compile(KEY);

  private final MultivaluedMap<String, String> given;
  private final List<Violation> violations = new ArrayList<>();

  private DecisionParameters(MultivaluedMap<String, String> given) {
    this.given = given;
  }

  /**
   * Reads all parameters.
   *
   * @throws ApiException with every violation
   */
  static DecisionQuery read(MultivaluedMap<String, String> given) {
    DecisionParameters parameters = new DecisionParameters(given);
    DecisionQuery query =
        new DecisionQuery(
            parameters.name("group"),
            parameters.name("app"),
            parameters.span(),
            parameters.direction(),
            parameters.after(),
            Page.limit(given.getFirst("limit"), parameters.violations));
    if (!parameters.violations.isEmpty()) {
      throw ApiException.validationFailed(parameters.violations);
    }
    return query;
  }

  private Optional<String> text(String name) {
    return Optional.ofNullable(given.getFirst(name));
  }

  private Optional<String> name(String name) {
    Optional<String> text = text(name);
    if (text.isPresent() && !NAME.matcher(text.get()).matches()) {
      violations.add(
          new Violation(name, OptimizeRequest.NAME_RULE + ", was " + Excerpt.of(text.get())));
    }
    return text;
  }

  private DecisionQuery.Span span() {
    Optional<Instant> from = time("from");
    Optional<Instant> to = time("to");
    if (from.isPresent() && to.isPresent() && !from.get().isBefore(to.get())) {
      violations.add(
          new Violation(
              "from", "must be before to, was %s with to %s".formatted(from.get(), to.get())));
    }
    return new DecisionQuery.Span(from, to);
  }

  private Optional<Instant> time(String name) {
    return text(name).flatMap(text -> time(name, text));
  }

  private Optional<Instant> time(String name, String text) {
    try {
      return Optional.of(RequestReader.time(text));
    } catch (DateTimeException e) {
      violations.add(
          new Violation(
              name,
              "must be an RFC 3339 time such as 2026-01-01T12:00:00Z, was " + Excerpt.of(text)));
      return Optional.empty();
    }
  }

  private Optional<Direction> direction() {
    Optional<String> text = text("direction");
    Optional<Direction> direction = text.flatMap(Direction::of);
    if (text.isPresent() && direction.isEmpty()) {
      violations.add(
          new Violation("direction", "must be up, down or none, was " + Excerpt.of(text.get())));
    }
    return direction;
  }

  private Optional<DecisionQuery.Place> after() {
    Optional<String> text = text("after");
    if (text.isPresent() && !PLACE.matcher(text.get()).matches()) {
      violations.add(
          new Violation(
              "after",
              "must be the value of next from the previous page, was " + Excerpt.of(text.get())));
      return Optional.empty();
    }
    return text.map(after -> after.split("/", -1))
        .map(place ->
            new DecisionQuery.Place(Instant.ofEpochMilli(Long.parseLong(place[0])), place[1]));
  }
}
