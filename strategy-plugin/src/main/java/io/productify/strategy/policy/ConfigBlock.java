package io.productify.strategy.policy;

import io.productify.client.PlainText;
import io.productify.control.NearestName;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A configuration block that is read key by key and collects all mistakes. An empty value and Go's
 * {@code <nil>} count as not set.
 */
final class ConfigBlock {

  private static final int MAX_SHOWN_VALUE_LENGTH = 100;

  private final Map<String, String> values;
  private final Set<String> read = new HashSet<>();
  private final List<String> mistakes = new ArrayList<>();

  ConfigBlock(Map<String, String> values) {
    this.values = values;
  }

  /** Returns the trimmed value, or nothing if it is not set. */
  Optional<String> text(String key) {
    read.add(key);
    return Optional.ofNullable(values.get(key))
        .map(String::strip)
        .filter(value -> !value.isEmpty() && !value.equals("<nil>"));
  }

  /** Returns the parsed value; {@code rule} says which values the parser takes. */
  <T> Optional<T> parsed(String key, String rule, Function<String, Optional<T>> parser) {
    Optional<T> value = text(key).flatMap(parser);
    if (value.isEmpty() && text(key).isPresent()) {
      reject(key, rule);
    }
    return value;
  }

  /** Returns the value if it matches {@code pattern}; {@code rule} is the pattern in words. */
  Optional<String> matching(String key, Pattern pattern, String rule) {
    return parsed(key, rule, text -> Optional.of(text).filter(pattern.asMatchPredicate()));
  }

  /** Returns the value if it is one line of at most {@code longest} characters. */
  Optional<String> line(String key, int longest) {
    return parsed(
        key,
        "must be at most " + longest + " characters, without control characters",
        text ->
            Optional.of(text)
                .filter(line -> line.length() <= longest && PlainText.stripped(line).equals(line)));
  }

  /** Returns the whole number if it lies in the range. */
  Optional<Integer> wholeNumber(String key, int least, int most) {
    return parsed(
        key,
        "must be a whole number from " + least + " to " + most,
        text -> within(text, least, most));
  }

  /** Returns whole seconds in the range, given as a number or as a duration. */
  Optional<Integer> seconds(String key, int least, int most) {
    String rule =
        "must be a whole number from %d to %d seconds, or such a duration as \"1m\""
            .formatted(least, most);
    return parsed(key, rule, text -> within(inSeconds(text), least, most));
  }

  private static String inSeconds(String text) {
    return GoValue.duration(text)
        .map(length -> BigDecimal.valueOf(length.toMillis(), 3).toPlainString())
        .orElse(text);
  }

  private static Optional<Integer> within(String text, int least, int most) {
    return GoValue.wholeNumber(text).filter(n -> n >= least && n <= most);
  }

  /** Returns the one of two names of a key that is set. */
  String either(String name, String earlierName) {
    boolean earlier = text(earlierName).isPresent();
    if (text(name).isPresent() && earlier) {
      reject(name, "must not be set together with " + earlierName);
    }
    return earlier ? earlierName : name;
  }

  /** Returns the warning for a key that was never read. */
  String unknown(String key) {
    Set<String> known = new TreeSet<>(read);
    known.removeAll(values.keySet());
    return key + " is not a known key" + NearestName.hint(key, known);
  }

  /** Returns the duration if it lies in the range. */
  Optional<Duration> duration(String key, Duration least, Duration most) {
    return parsed(
        key,
        "must be a duration with its unit, such as \"4.5s\", from %dms to %ds"
            .formatted(least.toMillis(), most.toSeconds()),
        text ->
            GoValue.duration(text)
                .filter(length -> length.compareTo(least) >= 0 && length.compareTo(most) <= 0));
  }

  /** Returns the value if it is true or false. */
  Optional<Boolean> truth(String key) {
    return matching(key, Pattern.compile("true|false"), "must be true or false")
        .map(Boolean::parseBoolean);
  }

  /** Adds a mistake that shows the key's value. */
  void reject(String key, String rule) {
    String shown = PlainText.shortened(values.getOrDefault(key, ""), MAX_SHOWN_VALUE_LENGTH);
    mistake(key + " = \"" + shown + "\" " + rule);
  }

  /** Adds a mistake. Its words must not contain a secret. */
  void mistake(String words) {
    mistakes.add(words);
  }

  List<String> mistakes() {
    return mistakes;
  }

  /** Returns the keys with this prefix, sorted. */
  List<String> keysStarting(String prefix) {
    return values.keySet().stream().filter(key -> key.startsWith(prefix)).sorted().toList();
  }

  /** Returns the keys that were never read, sorted. */
  Stream<String> unreadKeys() {
    return values.keySet().stream().filter(key -> !read.contains(key)).sorted();
  }
}
