package io.productify.optimizer.api.serving;

import io.productify.optimizer.api.input.QueryParameters;
import io.productify.optimizer.load.ScalingTarget;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A page that a caller asks for, of a list ordered by group and application.
 *
 * @param limit largest number of entries
 * @param after last entry of the previous page; empty for the first page
 */
record Page(int limit, Optional<ScalingTarget> after) {

  /** Pattern of {@code after}: a group, which may be empty, a slash and an application. */
  static final String AFTER = "^[A-Za-z0-9_.:@-]*/[A-Za-z0-9_.:@~-]*$";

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
  static Page of(QueryParameters given) {
    Page page =
        new Page(
            given.limit(),
            given
                .matching("after", "must be group/app like the value of next", AFTER)
                .map(text -> text.split("/", -1))
                .map(names -> ScalingTarget.of(names[0], names[1], "")));
    given.requireValid();
    return page;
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
