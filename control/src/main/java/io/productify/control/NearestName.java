package io.productify.control;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Finds the name that a mistyped one was meant to be. */
public final class NearestName {

  private static final double LEAST_SIMILARITY = 0.6;

  /** No name is longer, and the comparison takes the product of two lengths. */
  private static final int LONGEST = 100;

  private NearestName() {}

  /** Returns the most similar name; empty if none is similar. */
  public static Optional<String> of(String typed, Collection<String> names) {
    return names.stream()
        .sorted()
        .max(Comparator.comparingDouble(name -> similarity(typed, name)))
        .filter(name -> similarity(typed, name) >= LEAST_SIMILARITY);
  }

  /** Returns the end of a message that proposes the most similar name, or nothing. */
  public static String hint(String typed, Collection<String> names) {
    return of(typed, names).map(" (did you mean %s?)"::formatted).orElse("");
  }

  /**
   * Returns twice the length of the longest common subsequence over the sum of both lengths, 0 to
   * 1. Only letters and digits count, in any case.
   */
  public static double similarity(String one, String other) {
    String a = letters(one);
    String b = letters(other);
    int[] common = new int[b.length() + 1];
    for (int i = 0; i < a.length(); i++) {
      int[] before = common.clone();
      for (int j = 0; j < b.length(); j++) {
        common[j + 1] =
            a.charAt(i) == b.charAt(j) ? before[j] + 1 : Math.max(before[j + 1], common[j]);
      }
    }
    return 2.0 * common[b.length()] / Math.max(1, a.length() + b.length());
  }

  private static String letters(String name) {
    return name.substring(0, Math.min(LONGEST, name.length()))
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^a-z0-9]", "");
  }
}
