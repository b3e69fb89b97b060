package io.productify.strategy.source;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.productify.strategy.plan.Evaluation.Sample;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the answer of Prometheus to a query. */
final class QueryJson {

  private QueryJson() {}

  /** Returns the samples, none for an empty result; throws {@link QueryFailedException}. */
  static List<Sample> samples(int status, byte[] body) {
    JsonObject answer = parse(body);
    if (status != 200) {
      String said = text(answer.get("error"));
      throw new QueryFailedException(
          "Prometheus responded with " + status + (said.isEmpty() ? "" : ": " + said));
    }
    if (!(answer.get("data") instanceof JsonObject data)) {
      throw unreadable();
    }
    JsonArray result = array(data.get("result"));
    List<JsonElement> points =
        switch (text(data.get("resultType"))) {
          case "scalar" -> List.of(result);
          case "vector" -> result.asList().stream().map(one -> field(one, "value")).toList();
          case "matrix" -> onlySeries(result);
          default -> throw unreadable();
        };
    return points.stream().map(QueryJson::sample).toList();
  }

  private static List<JsonElement> onlySeries(JsonArray result) {
    if (result.size() > 1) {
      throw new QueryFailedException(
          "the query gives " + result.size() + " series: combine them with sum() or max()");
    }
    return result.isEmpty() ? List.of() : array(field(result.get(0), "values")).asList();
  }

  private static Sample sample(JsonElement point) {
    JsonArray pair = array(point);
    if (pair.size() != 2 || !(pair.get(0) instanceof JsonPrimitive time) || !time.isNumber()) {
      throw unreadable();
    }
    double value = number(text(pair.get(1)));
    // A strategy would turn such a value into an arbitrary count.
    if (!Double.isFinite(value)) {
      throw new QueryFailedException(
          "the query gives " + text(pair.get(1)) + ", not a number: does it divide by zero?");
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

  private static JsonObject parse(byte[] body) {
    try {
      JsonElement answer = JsonParser.parseString(new String(body, StandardCharsets.UTF_8));
      return answer instanceof JsonObject object ? object : new JsonObject();
    } catch (JsonParseException e) {
      return new JsonObject();
    }
  }

  private static JsonElement field(JsonElement series, String name) {
    if (series instanceof JsonObject object && object.has(name)) {
      return object.get(name);
    }
    throw unreadable();
  }

  private static JsonArray array(@Nullable JsonElement element) {
    if (element instanceof JsonArray array) {
      return array;
    }
    throw unreadable();
  }

  private static String text(@Nullable JsonElement element) {
    return element instanceof JsonPrimitive primitive ? primitive.getAsString() : "";
  }

  private static QueryFailedException unreadable() {
    return new QueryFailedException(
        "the response holds no numbers of Prometheus: check the query, and the apm block's address");
  }
}
