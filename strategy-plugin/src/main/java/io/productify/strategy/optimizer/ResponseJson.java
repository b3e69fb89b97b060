package io.productify.strategy.optimizer;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import io.productify.strategy.plan.Answer.Limits;
import io.productify.strategy.plan.StepPlan;
import io.productify.strategy.telemetry.PlainText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the optimizer's answers (docs/contract/optimize-response.json, errors.json). */
final class ResponseJson {

  /**
   * An error answer.
   *
   * @param code the error's code; empty if unknown
   * @param detail the first detail in the body; empty if there is none
   */
  record ErrorBody(String code, String detail) {
    static final ErrorBody UNKNOWN = new ErrorBody("", "");
  }

  static final int LONGEST_REASON = 500;
  static final int LONGEST_NAME = 100;
  private static final Pattern CODE = Pattern.compile("[a-z_ ]{1,40}");

  private ResponseJson() {}

  /**
   * Returns the plan in a body, which may cover at most {@code cacheSeconds}. The exception for an
   * invalid plan completes "optimizer's answer ...".
   */
  static StepPlan readPlan(byte[] body, int cacheSeconds) {
    JsonObject answer =
        parse(body).orElseThrow(() -> new JsonParseException("is not a JSON object"));
    int stepSeconds = positiveInt(answer, "step_seconds");
    List<Integer> desired = counts(answer);
    int steps = (cacheSeconds - 1) / stepSeconds + 1;
    if (desired.size() > steps) {
      throw new JsonParseException(
          "has " + desired.size() + " steps in desired where " + steps + " were asked for");
    }
    return new StepPlan(
        line(answer, "engine", LONGEST_NAME),
        desired,
        Math.min(stepSeconds, StepPlan.LONGEST_STEP_SECONDS),
        line(answer, "reason", LONGEST_REASON),
        truth(answer, "no_change"),
        line(answer, "decision_id", LONGEST_NAME),
        truth(answer, "fallback"),
        line(answer, "regime", LONGEST_NAME),
        driftScore(answer));
  }

  /** Returns the error in a body, or {@link ErrorBody#UNKNOWN} if it has no valid code. */
  static ErrorBody readError(byte[] body) {
    return parse(body)
        .filter(answer -> CODE.matcher(text(answer, "error")).matches())
        .map(answer -> new ErrorBody(text(answer, "error"), detail(answer)))
        .orElse(ErrorBody.UNKNOWN);
  }

  private static String detail(JsonObject answer) {
    return switch (text(answer, "error")) {
      case "validation_failed" -> {
        JsonObject violation =
            first(answer, "violations") instanceof JsonObject said ? said : new JsonObject();
        yield (text(violation, "field") + " " + text(violation, "message")).strip();
      }
      case "metrics_unavailable" ->
          text(answer, "message").isBlank()
              ? text(first(answer, "series"))
              : text(answer, "message");
      default -> text(answer, "message");
    };
  }

  private static @Nullable JsonElement first(JsonObject answer, String key) {
    return answer.get(key) instanceof JsonArray array && !array.isEmpty() ? array.get(0) : null;
  }

  private static Optional<JsonObject> parse(byte[] body) {
    JsonReader reader = new JsonReader(new StringReader(new String(body, StandardCharsets.UTF_8)));
    reader.setStrictness(Strictness.STRICT);
    try {
      JsonElement element = JsonParser.parseReader(reader);
      boolean whole = element.isJsonObject() && reader.peek() == JsonToken.END_DOCUMENT;
      return whole ? Optional.of(element.getAsJsonObject()) : Optional.empty();
    } catch (JsonParseException | IOException e) {
      return Optional.empty();
    }
  }

  private static List<Integer> counts(JsonObject answer) {
    if (!(answer.get("desired") instanceof JsonArray array) || array.isEmpty()) {
      throw new JsonParseException("has no desired counts");
    }
    List<Integer> counts = new ArrayList<>();
    for (JsonElement element : array) {
      Optional<Integer> count = wholeNumber(element);
      if (count.isEmpty() || count.get() < 0 || count.get() > Limits.LARGEST_COUNT) {
        throw new JsonParseException(
            "has a desired count that is not a whole number from 0 to " + Limits.LARGEST_COUNT);
      }
      counts.add(count.get());
    }
    return counts;
  }

  private static int positiveInt(JsonObject answer, String key) {
    return primitive(answer, key)
        .flatMap(ResponseJson::wholeNumber)
        .filter(value -> value > 0)
        .orElseThrow(() -> new JsonParseException("has no positive whole " + key));
  }

  private static Optional<Integer> wholeNumber(JsonElement element) {
    if (!(element instanceof JsonPrimitive primitive) || !primitive.isNumber()) {
      return Optional.empty();
    }
    double value = primitive.getAsDouble();
    boolean whole = Math.rint(value) == value && Math.abs(value) <= Integer.MAX_VALUE;
    return whole ? Optional.of((int) value) : Optional.empty();
  }

  private static boolean truth(JsonObject answer, String key) {
    return primitive(answer, key).map(JsonPrimitive::getAsBoolean).orElse(false);
  }

  private static OptionalDouble driftScore(JsonObject answer) {
    Optional<JsonPrimitive> score =
        primitive(answer, "drift_score").filter(JsonPrimitive::isNumber);
    double value = score.map(JsonPrimitive::getAsDouble).orElse(Double.NaN);
    return Double.isFinite(value) ? OptionalDouble.of(value) : OptionalDouble.empty();
  }

  // Up to 10,000 plans are kept in memory, so their texts are short.
  private static String line(JsonObject answer, String key, int longest) {
    return PlainText.shortened(PlainText.oneLine(text(answer, key)), longest);
  }

  private static String text(JsonObject answer, String key) {
    return text(answer.get(key));
  }

  private static String text(@Nullable JsonElement element) {
    return element instanceof JsonPrimitive primitive && primitive.isString()
        ? primitive.getAsString()
        : "";
  }

  private static Optional<JsonPrimitive> primitive(JsonObject answer, String key) {
    return answer.get(key) instanceof JsonPrimitive primitive
        ? Optional.of(primitive)
        : Optional.empty();
  }
}
