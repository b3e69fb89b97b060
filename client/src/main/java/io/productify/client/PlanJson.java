package io.productify.client;

import com.google.gson.JsonPrimitive;
import io.productify.control.Floors;
import io.productify.control.Limits;
import io.productify.control.LoadRule;
import io.productify.control.Plan;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/** Reads the optimizer's plan (docs/contract/optimize-response.json). */
public final class PlanJson {

  // A caller keeps up to 10,000 plans in memory, so their parts are short.
  private static final int MAX_REASON_LENGTH = 2_000;
  private static final int MAX_SHORT_REASON_LENGTH = 500;
  private static final int MAX_NAME_LENGTH = 100;
  private static final int MAX_FLOORS = 100;
  private static final int MAX_QUERY_LENGTH = 16_384;

  private PlanJson() {}

  /**
   * Returns the plan in an answer, or fails with a {@link CallFailure}.
   *
   * @param askedSeconds the time that the plan may cover
   */
  public static Plan read(Json answer, long askedSeconds) {
    if (!answer.tree().isJsonObject()) {
      throw unusable("is not a JSON object");
    }
    int stepSeconds =
        stepSeconds(answer).orElseThrow(() -> unusable("has no positive whole step_seconds"));
    if (answer.list("desired").isEmpty()) {
      throw unusable("has no desired counts");
    }
    List<Integer> desired =
        counts(answer.list("desired"))
            .orElseThrow(() ->
                unusable(
                    "has a desired count that is not a whole number from 0 to "
                        + Limits.MAX_COUNT));
    long steps = (askedSeconds - 1) / stepSeconds + 1;
    if (desired.size() > steps) {
      throw unusable(
          "has " + desired.size() + " steps in desired where " + steps + " were asked for");
    }
    return new Plan(
        desired,
        Math.min(stepSeconds, Plan.MAX_STEP_SECONDS),
        answer.is("no_change"),
        answer.is("fallback"),
        floors(answer.at("floors")),
        origin(answer));
  }

  static CallFailure unusable(String fault) {
    return new CallFailure(CallFailure.Kind.UNUSABLE_ANSWER, "optimizer's response " + fault);
  }

  private static Plan.Origin origin(Json answer) {
    return new Plan.Origin(
        line(answer, "engine", MAX_NAME_LENGTH),
        line(answer, "reason", MAX_REASON_LENGTH),
        line(answer, "decision_id", MAX_NAME_LENGTH),
        line(answer, "regime", MAX_NAME_LENGTH),
        answer.decimal("drift_score").stream().filter(Double::isFinite).findAny(),
        line(answer, "short_reason", MAX_SHORT_REASON_LENGTH));
  }

  /** The plan holds without them, so floors that cannot be read are none. */
  public static Optional<Floors> floors(Json floors) {
    Optional<List<Integer>> counts =
        counts(floors.list("counts")).filter(all -> !all.isEmpty() && all.size() <= MAX_FLOORS);
    try {
      return counts.flatMap(all ->
          stepSeconds(floors)
              .map(step ->
                  new Floors(
                      Instant.parse(floors.text("start")), step, all, floors.is("without_load"))));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /** The plan holds without its rule too, so one that cannot be read is none. */
  public static Optional<LoadRule> loadRule(Json json) {
    return Optional.of(
            new LoadRule(
                json.text("query"),
                json.decimal("requests_per_second_per_replica").orElse(0),
                Math.clamp(json.number("spare_replicas"), 0, Limits.MAX_COUNT),
                Math.clamp(json.number("max_replicas"), 0, Limits.MAX_COUNT),
                json.number("from_epoch_second")))
        .filter(rule -> !rule.query().isBlank() && rule.query().length() <= MAX_QUERY_LENGTH)
        .filter(rule -> rule.perReplica() > 0 && Double.isFinite(rule.perReplica()));
  }

  private static Optional<Integer> stepSeconds(Json object) {
    return wholeNumber(object.at("step_seconds"), Integer.MAX_VALUE).filter(value -> value > 0);
  }

  private static Optional<List<Integer>> counts(List<Json> values) {
    List<Integer> counts =
        values.stream().flatMap(value -> wholeNumber(value, Limits.MAX_COUNT).stream()).toList();
    return Optional.of(counts).filter(all -> all.size() == values.size());
  }

  static Optional<Integer> wholeNumber(Json json, int max) {
    double value =
        json.tree() instanceof JsonPrimitive number && number.isNumber()
            ? number.getAsDouble()
            : -1;
    return Optional.of((int) value).filter(whole -> whole == value && whole >= 0 && whole <= max);
  }

  private static String line(Json answer, String key, int maxLength) {
    return PlainText.shortened(PlainText.oneLine(answer.string(key)), maxLength);
  }
}
