package io.productify.optimizer.api.input;

import io.productify.optimizer.api.guard.ApiException;
import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.view.Excerpt;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads the parameters in the address of a request. A wrong one reads as missing, and {@link
 * #requireValid} then names all wrong ones at once.
 */
public final class QueryParameters {

  private static final int DEFAULT_LIMIT = 100;
  private static final int LARGEST_LIMIT = 1000;

  private final MultivaluedMap<String, String> given;
  private final List<Violation> violations = new ArrayList<>();

  public QueryParameters(MultivaluedMap<String, String> given) {
    this.given = given;
  }

  public Optional<String> text(String name) {
    return Optional.ofNullable(given.getFirst(name));
  }

  /**
   * Returns the value of a parameter.
   *
   * @param rule the legal values, for the message
   * @param parser returns nothing for a wrong text
   */
  public <T> Optional<T> read(String name, String rule, Function<String, Optional<T>> parser) {
    Optional<T> value = text(name).flatMap(parser);
    if (value.isEmpty()) {
      text(name).ifPresent(wrong -> refuse(name, rule + ", was " + Excerpt.of(wrong)));
    }
    return value;
  }

  public Optional<String> matching(String name, String rule, String pattern) {
    return read(name, rule, text -> Optional.of(text).filter(any -> text.matches(pattern)));
  }

  /** Reads a flag strictly: a misspelled dry run must not become a decision. */
  public boolean flag(String name) {
    return matching(name, "must be true or false", "\\s*(?i:true|false)\\s*")
        .filter(text -> Boolean.parseBoolean(text.strip()))
        .isPresent();
  }

  /** Returns a whole number from 1 to {@code largest}. */
  public Optional<Integer> number(String name, int largest) {
    return read(
        name,
        "must be a whole number from 1 to " + largest,
        text ->
            Optional.of(text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0)
                .filter(number -> number >= 1 && number <= largest));
  }

  /** Returns the largest number of entries on a page. */
  public int limit() {
    return number("limit", LARGEST_LIMIT).orElse(DEFAULT_LIMIT);
  }

  public Optional<Instant> time(String name) {
    return read(name, RequestReader.TIME_RULE, RequestReader::optionalTime);
  }

  public void refuse(String name, String why) {
    violations.add(new Violation(name, why));
  }

  /**
   * Ends the reading.
   *
   * @throws ApiException if a parameter was wrong
   */
  public void requireValid() {
    ApiException.requireNone(violations);
  }
}
