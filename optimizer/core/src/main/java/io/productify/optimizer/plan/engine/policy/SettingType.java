package io.productify.optimizer.plan.engine.policy;

import io.productify.control.Durations;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.DoublePredicate;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Type and legal range of a setting: of a planning parameter or of a policy field. */
public final class SettingType {

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.:-]{1,128}");
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?");

  private static final Pattern PERCENTAGE = Pattern.compile("\\d{1,3}(\\.\\d{1,6})?%");
  private static final int MOST = 1_000_000_000;

  /** The type of a threshold in percent. */
  static final SettingType PERCENT = positiveBelow(100).inPercent();

  private final String legal;
  private final Map<String, Object> schema;
  private final Function<Object, Optional<Object>> typed;
  private final Function<String, Object> fromText;
  private final Function<Object, String> mistake;

  private SettingType(
      String legal,
      Map<String, Object> schema,
      Function<Object, Optional<Object>> typed,
      Function<String, Object> fromText) {
    this.legal = legal;
    this.schema = schema;
    this.typed = typed;
    this.fromText = fromText;
    this.mistake = value -> "must be %s, was %s".formatted(legal, value);
  }

  private SettingType(SettingType type, Function<Object, String> mistake) {
    this.legal = type.legal;
    this.schema = type.schema;
    this.typed = type.typed;
    this.fromText = type.fromText;
    this.mistake = mistake;
  }

  /** Returns the type of a number between two bounds, both included, as {@code Double}. */
  public static SettingType number(double lowest, double highest) {
    return numeric(
        "a number from %s to %s".formatted(plain(lowest), plain(highest)),
        Map.of("type", "number", "minimum", lowest, "maximum", highest),
        value -> value >= lowest && value <= highest,
        value -> value);
  }

  /** Returns the type of 0 or a number between two bounds, both included, as {@code Double}. */
  public static SettingType zeroOr(double lowest, double highest) {
    return numeric(
        "0 or a number from %s to %s".formatted(plain(lowest), plain(highest)),
        Map.of("type", "number", "minimum", 0.0, "maximum", highest),
        value -> value == 0 || (value >= lowest && value <= highest),
        value -> value);
  }

  /** Returns the type of a number above 0 and up to a bound, as {@code Double}. */
  public static SettingType positive(double highest) {
    return numeric(
        "a number above 0 and at most " + plain(highest),
        Map.of("type", "number", "exclusiveMinimum", 0.0, "maximum", highest),
        value -> value > 0 && value <= highest,
        value -> value);
  }

  /** Returns the type of a number above 0 and below a bound, as {@code Double}. */
  static SettingType positiveBelow(double bound) {
    return numeric(
        "a number above 0 and below " + plain(bound),
        Map.of("type", "number", "exclusiveMinimum", 0.0, "exclusiveMaximum", bound),
        value -> value > 0 && value < bound,
        value -> value);
  }

  /**
   * Returns the type of a whole number between two bounds, both included, as {@code Integer}.
   * {@code 5.0} is a whole number.
   */
  public static SettingType whole(int lowest, int highest) {
    return numeric(
        "a whole number from %d to %d".formatted(lowest, highest),
        Map.of("type", "integer", "minimum", lowest, "maximum", highest),
        value -> value == Math.rint(value) && value >= lowest && value <= highest,
        value -> (int) value);
  }

  /** Returns the type of any whole number, as {@code Integer}. */
  static SettingType whole() {
    SettingType bounded = whole(-MOST, MOST);
    return new SettingType("a whole number", bounded.schema, bounded.typed, bounded.fromText);
  }

  /** Returns the type of one of a few names. */
  public static SettingType oneOf(String... names) {
    List<String> all = List.of(names);
    return new SettingType(
        "one of " + String.join(", ", all),
        Map.of("type", "string", "enum", all),
        value -> Optional.of(value).filter(all::contains),
        String::strip);
  }

  /**
   * Returns the type of a text with a syntax of its own.
   *
   * @param wrongPart says what is wrong in a text; empty for a legal one
   */
  public static SettingType text(String legal, Function<String, Optional<String>> wrongPart) {
    SettingType type =
        new SettingType(
            legal,
            Map.of("type", "string"),
            value ->
                Optional.of(value)
                    .filter(
                        given -> given instanceof String text && wrongPart.apply(text).isEmpty()),
            text -> text);
    return new SettingType(
        type,
        value ->
            "is invalid: %s. It must be %s"
                .formatted(wrongPart.apply(value.toString()).orElse("it is no text"), legal));
  }

  /** Returns this type of a number as a time in a unit, which can also be typed as a duration. */
  public SettingType in(ChronoUnit unit) {
    return new SettingType(
        "%s %s, or a duration such as %s"
            .formatted(
                legal.endsWith("number") ? legal + " of" : legal,
                Durations.name(unit),
                Durations.example(unit)),
        schema,
        typed,
        text ->
            Durations.parse(text, unit)
                .<Object>map(BigDecimal::doubleValue)
                .orElseGet(() -> fromText.apply(text)));
  }

  /** Returns this type of a number as percent, which can be typed with the sign. */
  public SettingType inPercent() {
    return new SettingType(
        legal, schema, typed, text -> fromText.apply(text.strip().replaceFirst("%$", "")));
  }

  /** Returns this type of a number of steps, or else of a {@code Duration} up to a bound. */
  public SettingType stepsOr(Duration longest) {
    return new SettingType(
        "%s steps, or a duration such as 90s of at most %dm".formatted(legal, longest.toMinutes()),
        schema,
        value ->
            value instanceof Duration length
                ? Optional.of(value).filter(any -> length.compareTo(longest) <= 0)
                : typed.apply(value),
        text ->
            Durations.parse(text).map(Object.class::cast).orElseGet(() -> fromText.apply(text)));
  }

  /**
   * Returns this type, which also takes a time with its offset, and has it in UTC then. Any other
   * text becomes a given one.
   */
  public SettingType orEndTime(String unreadable) {
    return new SettingType(
        legal + ", or an end such as 2026-01-05T08:00:00Z",
        schema,
        value ->
            value instanceof String text
                ? utc(text).or(() -> Optional.<Object>of(unreadable).filter(any -> isWords(text)))
                : typed.apply(value),
        fromText);
  }

  /** A null, a list and an object also arrive as text. */
  private static boolean isWords(String text) {
    return text.strip().matches("(?!null$)\\w.*");
  }

  private static Optional<Object> utc(String text) {
    try {
      return Optional.of(text.strip())
          .filter(time -> time.matches("\\d{4}-.*"))
          .map(time -> OffsetDateTime.parse(time).toInstant().toString());
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Tells whether the legal values are a list of words. */
  boolean isChoice() {
    return schema.containsKey("enum");
  }

  /** Returns this type of a count, or else of a text such as {@code 50%}. */
  public SettingType orPercentage() {
    return new SettingType(
        legal + ", or a percentage such as 50% below 1000%",
        schema,
        value ->
            value instanceof String text && PERCENTAGE.matcher(text).matches()
                ? Optional.of(value)
                : typed.apply(value),
        text -> text.contains("%") ? text.strip().replace(" %", "%") : fromText.apply(text));
  }

  /** Returns the type of true or false, as {@code Boolean}. */
  public static SettingType flag() {
    return new SettingType(
        "true or false",
        Map.of("type", "boolean"),
        value -> Optional.of(value).filter(Boolean.class::isInstance),
        SettingType::flagOf);
  }

  /** Returns the type of a name that can be the label of a metric. */
  static SettingType label() {
    return new SettingType(
        "a name of letters, digits and _ . : -",
        Map.of("type", "string"),
        value ->
            Optional.of(value)
                .filter(name -> !(name instanceof Collection || name instanceof Map))
                .map(String::valueOf)
                .filter(NAME.asMatchPredicate())
                .map(Object.class::cast),
        text -> text);
  }

  /** Returns the type of {@code key=value} pairs separated by commas, as {@code Map}. */
  static SettingType pairs() {
    return new SettingType(
        "key=value, several with commas",
        Map.of("type", "string"),
        value -> value instanceof String text ? pairsOf(text) : Optional.empty(),
        text -> text);
  }

  /** Returns the legal values in words. */
  public String legal() {
    return legal;
  }

  /** Returns the legal values as keywords of a JSON Schema. */
  public Map<String, Object> schema() {
    return schema;
  }

  /** Returns a value in the setting's Java type; empty if the value is not legal. */
  public Optional<Object> accept(Object value) {
    return typed.apply(value);
  }

  /** Returns the same as {@link #accept}, but also reads numbers and flags written as text. */
  public Optional<Object> parse(Object value) {
    return accept(value instanceof String text ? fromText.apply(text) : value);
  }

  /** Returns what is wrong with a value that is not legal, as the words after its key. */
  public String mistake(Object value) {
    return mistake.apply(value);
  }

  private static SettingType numeric(
      String legal,
      Map<String, Object> schema,
      DoublePredicate isLegal,
      DoubleFunction<Object> boxed) {
    return new SettingType(
        legal,
        schema,
        value ->
            value instanceof Number number && isLegal.test(number.doubleValue())
                ? Optional.of(boxed.apply(number.doubleValue()))
                : Optional.empty(),
        SettingType::numberOf);
  }

  /** Java would also read {@code 5d} and {@code 5f} as 5. */
  private static Object numberOf(String text) {
    return NUMBER.matcher(text.strip()).matches() ? Double.valueOf(text.strip()) : text;
  }

  private static Object flagOf(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "true", "yes", "y", "on", "1" -> true;
      case "false", "no", "n", "off", "0" -> false;
      default -> text;
    };
  }

  private static Optional<Object> pairsOf(String text) {
    Map<String, String> pairs = new LinkedHashMap<>();
    for (String pair : text.split(",", -1)) {
      int split = pair.indexOf('=');
      if (split < 1) {
        return Optional.empty();
      }
      pairs.put(pair.substring(0, split).strip(), pair.substring(split + 1).strip());
    }
    return Optional.of(Map.copyOf(pairs));
  }

  private static String plain(double number) {
    return number == Math.rint(number) ? Long.toString((long) number) : Double.toString(number);
  }
}
