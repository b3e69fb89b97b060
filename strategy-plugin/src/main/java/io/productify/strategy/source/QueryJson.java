package io.productify.strategy.source;

import com.google.gson.JsonPrimitive;
import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.strategy.plan.Evaluation.Sample;
import java.time.Instant;
import java.util.List;

/** Reads the answer of Prometheus to a query. */
final class QueryJson {

  private QueryJson() {}

  /** Returns the samples, none for an empty result; throws {@link Failure}. */
  static List<Sample> samples(int status, String body) {
    Json answer = Json.parse(body);
    if (status != 200) {
      String said = answer.text("error");
      throw new Failure(
          "Prometheus responded with " + status + (said.isEmpty() ? "" : ": " + said));
    }
    Json result = answer.at("data/result");
    List<Json> points =
        switch (answer.text("data/resultType")) {
          case "scalar" -> List.of(result);
          case "vector" -> array(result).stream().map(one -> one.at("value")).toList();
          case "matrix" -> onlySeries(array(result));
          default -> throw unreadable();
        };
    return points.stream().map(QueryJson::sample).toList();
  }

  private static List<Json> onlySeries(List<Json> result) {
    if (result.size() > 1) {
      throw new Failure(
          "the query gives " + result.size() + " series: combine them with sum() or max()");
    }
    return result.isEmpty() ? List.of() : array(result.get(0).at("values"));
  }

  private static Sample sample(Json point) {
    List<Json> pair = point.list();
    if (pair.size() != 2
        || !(pair.get(0).tree() instanceof JsonPrimitive time)
        || !time.isNumber()) {
      throw unreadable();
    }
    double value = number(pair.get(1).text());
    // A strategy would turn such a value into an arbitrary count.
    if (!Double.isFinite(value)) {
      throw new Failure(
          "the query gives " + pair.get(1).text() + ", not a number: does it divide by zero?");
    }
    return new Sample(Instant.ofEpochMilli(Math.round(1000 * time.getAsDouble())), value);
  }

  private static double number(String text) {
    try {
      return Double.parseDouble(text);
    } catch (NumberFormatException e) {
      return Double.NaN;
    }
  }

  private static List<Json> array(Json value) {
    if (!value.tree().isJsonArray()) {
      throw unreadable();
    }
    return value.list();
  }

  private static Failure unreadable() {
    return new Failure(
        "the response holds no numbers of Prometheus: check the query, and the apm block's address");
  }
}
