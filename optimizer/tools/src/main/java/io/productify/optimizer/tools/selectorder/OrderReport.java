package io.productify.optimizer.tools.selectorder;

import static io.productify.optimizer.tools.output.TextTable.decimal;

import io.productify.optimizer.forecast.sarimax.InformationCriteria;
import io.productify.optimizer.forecast.sarimax.OrderScore;
import io.productify.optimizer.forecast.sarimax.OrderTrial;
import io.productify.optimizer.forecast.sarimax.SarimaxOrder;
import io.productify.optimizer.simulation.service.Trace;
import io.productify.optimizer.tools.output.TextTable;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Result of a comparison of orders, as text and as JSON.
 *
 * @param file file of the trace, as it was typed
 * @param trace the points that were used
 * @param trial the test that every order took
 * @param scores scores of the orders, the best first
 * @param top number of orders to show, at least 1
 */
record OrderReport(String file, Trace trace, OrderTrial trial, List<OrderScore> scores, int top) {

  private static final List<String> CRITERIA = List.of("aic", "aicc", "bic");

  private static final String NOTE =
      """
      * the best: lowest held-out error at the longest horizon, among equal errors the lowest AICc
      + lowest among the orders with the same differences (d and D); AIC, AICc and BIC cannot be
        compared between different differences
      ! the search for the parameters did not converge
      Errors are MASE: 1 is the error of persistence one step ahead in the fitted part.
      """;

  /** Returns the best order; empty if none could be fitted. */
  private Optional<SarimaxOrder> best() {
    return scores.stream()
        .filter(score -> score.figures().isPresent())
        .map(OrderScore::order)
        .findFirst();
  }

  private static double value(String criterion, OrderScore.Figures figures) {
    InformationCriteria criteria = figures.criteria();
    return switch (criterion) {
      case "aic" -> criteria.aic();
      case "aicc" -> criteria.aicc();
      default -> criteria.bic();
    };
  }

  /** Tells whether an order has the lowest value among the orders with the same differences. */
  private boolean isLowest(OrderScore score, String criterion) {
    return scores.stream()
        .filter(other -> differences(other).equals(differences(score)))
        .filter(other -> other.figures().isPresent())
        .min(Comparator.comparingDouble(other -> value(criterion, other.figures().orElseThrow())))
        .filter(lowest -> lowest.order().equals(score.order()))
        .isPresent();
  }

  /** Returns the differences of an order, d and D. */
  private static List<Integer> differences(OrderScore score) {
    return List.of(score.order().d(), score.order().seasonal().d());
  }

  private String transform() {
    return trial.scale().name().toLowerCase(Locale.ROOT);
  }

  /** Returns the table and the setting of the best order. */
  String text() {
    TextTable table = new TextTable();
    Map<Integer, Double> persistence = mase(trial.persistenceError());
    Stream<String> horizons = persistence.keySet().stream().map(horizon -> "MASE " + horizon);
    table.row("  order", "k", "log L", "AIC ", "AICc ", "BIC ", horizons, "fit ms ");
    scores.stream().limit(top).forEach(score -> addRow(table, score));
    table.row(
        "  persistence",
        "",
        "",
        "",
        "",
        "",
        persistence.values().stream().map(error -> decimal(error, 2)));
    int points = trace.grid().length();
    return "%s: %d points of %d s, %d missing; fitted on the first %d, errors over the last %d; transform %s\n\n"
            .formatted(
                file,
                points,
                trace.grid().stepSeconds(),
                trace.missing(),
                trial.fitted(),
                points - trial.fitted(),
                transform())
        + table
        + (scores.size() > top ? "  (%d more, see --top)\n".formatted(scores.size() - top) : "")
        + "\n"
        + NOTE
        + "\n"
        + best()
            .map("optimizer.sarimax-order=%s\n"::formatted)
            .orElse("no order could be fitted\n");
  }

  private void addRow(TextTable table, OrderScore score) {
    String order = (best().equals(Optional.of(score.order())) ? "* " : "  ") + score.order();
    if (score.figures().isEmpty()) {
      table.row(order + "  " + score.reason());
      return;
    }
    OrderScore.Figures figures = score.figures().get();
    table.row(
        order,
        figures.criteria().parameters(),
        decimal(figures.criteria().logLikelihood(), 1),
        CRITERIA.stream()
            .map(name -> decimal(value(name, figures), 1) + (isLowest(score, name) ? "+" : " ")),
        Arrays.stream(figures.error()).mapToObj(error -> decimal(error, 2)),
        decimal(score.fitNanos() * 1e-6, 1) + (figures.converged() ? " " : "!"));
  }

  /** Returns errors by horizon. */
  private Map<Integer, Double> mase(double[] errors) {
    Map<Integer, Double> byHorizon = new LinkedHashMap<>();
    for (int i = 0; i < errors.length; i++) {
      byHorizon.put(trial.horizons()[i], errors[i]);
    }
    return byHorizon;
  }

  /** Returns the document that {@code select-order --json} prints. */
  Map<String, @Nullable Object> json() {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("trace", file);
    json.put("step_seconds", trace.grid().stepSeconds());
    json.put("points", trace.grid().length());
    json.put("missing_points", trace.missing());
    json.put("fitted_points", trial.fitted());
    json.put("transform", transform());
    json.put("best", best().map(SarimaxOrder::toString).orElse(null));
    json.put("persistence_mase", mase(trial.persistenceError()));
    json.put("compared_orders", scores.size());
    json.put("orders", scores.stream().limit(top).map(this::order).toList());
    return json;
  }

  /** Returns an order with its figures, or with the reason why it could not be fitted. */
  private Map<String, Object> order(OrderScore score) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("order", score.order().toString());
    json.put("fit_millis", score.fitNanos() * 1e-6);
    if (score.figures().isEmpty()) {
      json.put("reason", score.reason());
      return json;
    }
    OrderScore.Figures figures = score.figures().get();
    json.put("parameters", figures.criteria().parameters());
    json.put("converged", figures.converged());
    json.put("counted_observations", figures.criteria().counted());
    json.put("log_likelihood", figures.criteria().logLikelihood());
    CRITERIA.forEach(criterion -> json.put(criterion, value(criterion, figures)));
    json.put(
        "lowest_of_equal_differences",
        CRITERIA.stream().filter(criterion -> isLowest(score, criterion)).toList());
    json.put("mase", mase(figures.error()));
    return json;
  }
}
