package io.productify.optimizer.load.source;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The series of a convention that tell how requests ended. A request that none of them selects was
 * answered.
 *
 * @param errors counters of failed requests; a series that several of them select counts once
 * @param refused conditions of which a request meets one if a full replica or a rate limiter has
 *     refused it
 * @param abandoned counters of requests whose client gave up
 * @param withoutWork conditions of which an answer meets one if it may have taken no work
 * @param elsewhere conditions of which a request meets one if another workload has served it
 * @param callers conventions whose requests failed before they reached the counter of requests
 * @param remarks what else the series miss, for an operator
 */
public record Endings(
    List<Selector> errors,
    List<LabelMatcher> refused,
    List<Selector> abandoned,
    List<LabelMatcher> withoutWork,
    List<LabelMatcher> elsewhere,
    Arrivals arrivals,
    List<LoadSource.Convention> callers,
    List<String> remarks) {

  /** The endings of series that tell none. */
  public static final Endings UNKNOWN =
      new Endings(
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          new Arrivals(List.of(), List.of(), List.of()),
          List.of(),
          List.of());

  /**
   * The series of requests that have come, where the counter of requests has only those with an
   * answer.
   *
   * @param counters they add up to the arrivals
   * @param retries counters of the arrivals that repeat a request
   * @param inProgress gauges of open requests. With one, an arrival that is neither open nor
   *     answered was abandoned
   */
  public record Arrivals(
      List<Selector> counters, List<Selector> retries, List<Selector> inProgress) {}

  /** Returns these endings with other remarks. */
  public Endings with(List<String> others) {
    return new Endings(
        errors, refused, abandoned, withoutWork, elsewhere, arrivals, callers, others);
  }

  /** Returns these endings with other counters of failed and of abandoned requests. */
  Endings withCounters(UnaryOperator<List<Selector>> change) {
    return new Endings(
        change.apply(errors),
        refused,
        change.apply(abandoned),
        withoutWork,
        elsewhere,
        arrivals,
        callers,
        remarks);
  }

  /** Returns the labels that tell the endings within a counter of requests. */
  public List<String> statusLabels(Selector requests) {
    Stream<LabelMatcher> selected =
        Stream.concat(errors.stream(), abandoned.stream())
            .flatMap(each -> each.beyond(requests).stream())
            .flatMap(List::stream);
    return Stream.of(selected, refused.stream(), withoutWork.stream(), elsewhere.stream())
        .flatMap(Function.identity())
        .map(LabelMatcher::label)
        .distinct()
        .toList();
  }

  /** Says which requests are counted otherwise than their clients saw them. */
  public List<String> blindSpots() {
    if (errors.isEmpty()) {
      return List.of("no request is counted as bad, so the served share is an estimate");
    }
    List<String> all = new ArrayList<>();
    if (refused.isEmpty()) {
      all.add("refused requests (429) count as successful");
    }
    if (abandoned.isEmpty() && arrivals.inProgress().isEmpty()) {
      all.add("requests whose client gave up count as successful");
    }
    if (withoutWork.isEmpty()) {
      all.add("responses without work, such as a scanner's 404s, count as load");
    }
    all.addAll(remarks);
    return List.copyOf(all);
  }
}
