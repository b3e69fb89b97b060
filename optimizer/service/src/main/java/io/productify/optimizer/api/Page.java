package io.productify.optimizer.api;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.view.Excerpt;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A page that a caller asks for, of a list ordered by group and application.
 *
 * @param limit largest number of entries, 1 to {@value #LARGEST_LIMIT}
 * @param after last entry of the previous page; empty for the first page
 */
record Page(int limit, Optional<ScalingTarget> after) {

  /** Pattern of {@code after}: a group, which may be empty, a slash and an application. */
  static final String AFTER = "^[A-Za-z0-9_.:@-]*/[A-Za-z0-9_.:@~-]*$";

  private static final int DEFAULT_LIMIT = 100;
  private static final int LARGEST_LIMIT = 1000;
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");
  private static final Pattern PLACE = Pattern.compile(AFTER);
  private static final Comparator<ScalingTarget> ORDER =
      Comparator.comparing(ScalingTarget::group).thenComparing(ScalingTarget::app);

  /**
   * The entries of a page.
   *
   * @param entries in the order of the list
   * @param next value of {@code after} for the next page; null on the last page
   */
  record Part<T>(List<T> entries, @Nullable String next) {}

  /**
   * Reads the query parameters.
   *
   * @throws ApiException if one is wrong
   */
  static Page of(@Nullable String limit, @Nullable String after) {
    List<Violation> violations = new ArrayList<>();
    int entries = limit(limit, violations);
    if (after != null && !PLACE.matcher(after).matches()) {
      violations.add(
          new Violation(
              "after", "must be group/app like the value of next, was " + Excerpt.of(after)));
    }
    if (!violations.isEmpty()) {
      throw ApiException.validationFailed(violations);
    }
    return new Page(
        entries,
        Optional.ofNullable(after)
            .map(text -> text.split("/", -1))
            .map(names -> ScalingTarget.of(names[0], names[1], "")));
  }

  /** Returns the largest number of entries on a page, which a caller may choose. */
  static int limit(@Nullable String given, List<Violation> violations) {
    return given == null ? DEFAULT_LIMIT : number("limit", given, LARGEST_LIMIT, violations);
  }

  /**
   * Returns the number from 1 to {@code largest} in a parameter. If there is none, adds a violation
   * and returns 1.
   */
  static int number(String parameter, String given, int largest, List<Violation> violations) {
    int number = NUMBER.matcher(given).matches() ? Integer.parseInt(given) : 0;
    if (number >= 1 && number <= largest) {
      return number;
    }
    violations.add(
        new Violation(
            parameter,
            "must be a whole number from 1 to %d, was %s".formatted(largest, Excerpt.of(given))));
    return 1;
  }

  /** Returns this page of a list, given the application of each entry. */
  <T> Part<T> partOf(List<T> all, Function<T, ScalingTarget> application) {
    List<T> rest =
        all.stream()
            .filter(entry ->
                after.isEmpty() || ORDER.compare(application.apply(entry), after.get()) > 0)
            .limit(limit + 1L)
            .toList();
    if (rest.size() <= limit) {
      return new Part<>(rest, null);
    }
    List<T> entries = rest.subList(0, limit);
    ScalingTarget last = application.apply(entries.get(limit - 1));
    return new Part<>(entries, last.group() + "/" + last.app());
  }
}
