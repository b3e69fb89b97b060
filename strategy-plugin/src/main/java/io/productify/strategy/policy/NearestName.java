package io.productify.strategy.policy;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the key that a mistyped one was meant to be, by the pairs of letters that they share. */
final class NearestName {

  private static final double LEAST_SIMILARITY = 0.5;

  private NearestName() {}

  /** Returns the end of a message that proposes the most similar key, or nothing. */
  static String hint(String typed, Collection<String> keys) {
    Set<String> pairs = pairs(typed);
    return keys.stream()
        .sorted()
        .max(Comparator.comparingDouble(key -> similarity(pairs, pairs(key))))
        .filter(key -> similarity(pairs, pairs(key)) >= LEAST_SIMILARITY)
        .map(key -> " (did you mean " + key + "?)")
        .orElse("");
  }

  /** The coefficient of Sorensen and Dice. */
  private static double similarity(Set<String> one, Set<String> other) {
    return 2.0 * one.stream().filter(other::contains).count() / (one.size() + other.size());
  }

  private static Set<String> pairs(String key) {
    String letters = " " + key.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "") + " ";
    return IntStream.range(1, letters.length())
        .mapToObj(end -> letters.substring(end - 1, end + 1))
        .collect(Collectors.toSet());
  }
}
