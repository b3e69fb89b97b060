package io.productify.optimizer.engine.policy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.DoublePredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Type and legal range of a setting: of a planning parameter or of a policy field. */
public final class SettingType {

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.:-]{1,128}");
  private static final int MOST = 1_000_000_000;

  private final String legal;
  private final Map<String, Object> schema;
  private final Function<Object, Optional<Object>> typed;
  private final Function<String, Object> fromText;

  private SettingType(
      String legal,
      Map<String, Object> schema,
      Function<Object, Optional<Object>> typed,
      Function<String, Object> fromText) {
    this.legal = legal;
    this.schema = schema;
    this.typed = typed;
    this.fromText = fromText;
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

  /** Returns the type of a text with a syntax of its own. */
  public static SettingType text(String legal, Predicate<String> isLegal) {
    return new SettingType(
        legal,
        Map.of("type", "string"),
        value ->
            Optional.of(value).filter(given -> given instanceof String text && isLegal.test(text)),
        text -> text);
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
                .filter(name -> name instanceof String text && NAME.matcher(text).matches()),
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

  private static Object numberOf(String text) {
    try {
      return Double.valueOf(text.strip());
    } catch (NumberFormatException e) {
      return text;
    }
  }

  private static Object flagOf(String text) {
    String flag = text.strip();
    boolean isFlag = flag.equalsIgnoreCase("true") || flag.equalsIgnoreCase("false");
    return isFlag ? Boolean.valueOf(flag) : text;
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
