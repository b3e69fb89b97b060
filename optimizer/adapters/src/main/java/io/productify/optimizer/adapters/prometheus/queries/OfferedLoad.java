package io.productify.optimizer.adapters.prometheus.queries;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.Selector;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Completes a request rate to the load that was offered: adds the arrivals that have no answer, and
 * answers such as 404s as far as they are work. Those count by their time beside that of the other
 * answers, so that a scanner does not hide real ones.
 */
public final class OfferedLoad {

  public static final String WITHOUT_WORK = "without_work";
  public static final String THEIR_SECONDS = "without_work_seconds";
  private static final String UNANSWERED = "unanswered";

  /**
   * Up to this share of the time of other answers, an answer took only the way to a replica and
   * back.
   */
  private static final double NO_WORK = 0.05;

  /** From this share on it took as long as they, within the noise of two means. */
  private static final double FULL_WORK = 0.8;

  /** The time of other answers while there has been none. */
  private static final double ASSUMED_SECONDS = 0.1;

  private OfferedLoad() {}

  /**
   * Returns the queries by their names.
   *
   * @param rate makes the rate of a counter
   * @param span the range that such a rate may cover
   */
  public static Map<String, String> queries(
      LoadQueries load, Function<Selector, String> rate, int span) {
    Map<String, String> queries = new LinkedHashMap<>();
    if (load instanceof SourceQueries source) {
      source.withoutWork(rate).ifPresent(query -> queries.put(WITHOUT_WORK, query));
      source.secondsWithoutWork(span).ifPresent(query -> queries.put(THEIR_SECONDS, query));
      source.unanswered(rate).ifPresent(query -> queries.put(UNANSWERED, query));
    }
    return queries;
  }

  /** Tells whether the load of an answer depends on the time of the other answers. */
  public static boolean needsResponseTime(PrometheusAnswer answer) {
    return PrometheusAnswer.finite(answer.series(THEIR_SECONDS)).findAny().isPresent();
  }

  /**
   * Returns the requests per second to add at each point.
   *
   * @param responseSeconds of the other answers
   */
  public static double[] beyondAnswers(
      PrometheusAnswer answer, TimeGrid grid, double[] responseSeconds) {
    double[] doubtful = answer.sum(WITHOUT_WORK, grid);
    double[] seconds = answer.sum(THEIR_SECONDS, grid);
    double[] more = answer.sum(UNANSWERED, grid);
    double[] others = MetricsWindow.filled(responseSeconds);
    for (int i = 0; i < more.length; i++) {
      double share = seconds[i] / (others[i] > 0 ? others[i] : ASSUMED_SECONDS);
      double work = share < FULL_WORK ? Math.max(0, share - NO_WORK) / (FULL_WORK - NO_WORK) : 1;
      more[i] = (more[i] > 0 ? more[i] : 0) + (doubtful[i] > 0 ? work * doubtful[i] : 0);
    }
    return more;
  }
}
