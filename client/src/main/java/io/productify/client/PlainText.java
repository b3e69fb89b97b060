package io.productify.client;

import java.util.regex.Pattern;

/** Turns text from other programs into one line of limited length. */
public final class PlainText {

  // Control characters of both ranges, lone surrogates, line and paragraph separators.
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}\\u2028\\u2029]+");

  private PlainText() {}

  /** Returns the text without control characters and line ends. */
  public static String stripped(String text) {
    return UNPRINTABLE.matcher(text).replaceAll("");
  }

  /** Returns the text with control characters and line ends replaced by blanks. */
  public static String oneLine(String text) {
    return UNPRINTABLE.matcher(text).replaceAll(" ").strip();
  }

  /** Returns at most the first {@code most} characters and never splits a surrogate pair. */
  public static String cut(String text, int most) {
    if (text.length() <= most) {
      return text;
    }
    boolean splitsPair =
        Character.isHighSurrogate(text.charAt(most - 1))
            && Character.isLowSurrogate(text.charAt(most));
    return text.substring(0, splitsPair ? most - 1 : most);
  }

  /** Returns the same, with "..." after a cut text. */
  public static String shortened(String text, int most) {
    return text.length() <= most ? text : cut(text, most) + "...";
  }
}
