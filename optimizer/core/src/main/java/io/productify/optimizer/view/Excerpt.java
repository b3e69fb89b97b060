package io.productify.optimizer.view;

/**
 * Makes text from callers and other services safe for answers, logs and terminals. Invisible
 * characters become escapes such as {@code \\n}, so the text cannot forge a log line or control a
 * terminal.
 */
public final class Excerpt {

  private static final int LENGTH = 100;

  private Excerpt() {}

  /** Returns the first {@value #LENGTH} characters on one line. */
  public static String of(String text) {
    return of(text, LENGTH);
  }

  /** Returns the first characters on one line. */
  public static String of(String text, int length) {
    if (text.length() <= length) {
      return line(text);
    }
    boolean splitsPair = Character.isHighSurrogate(text.charAt(length - 1));
    return line(text.substring(0, splitsPair ? length - 1 : length)) + "...";
  }

  /** Returns the whole text on one line. */
  public static String line(String text) {
    if (text.codePoints().noneMatch(Excerpt::isUnseen)) {
      return text;
    }
    StringBuilder line = new StringBuilder();
    text.codePoints()
        .forEach(character -> {
          if (isUnseen(character)) {
            escape(line, character);
          } else {
            line.appendCodePoint(character);
          }
        });
    return line.toString();
  }

  private static boolean isUnseen(int character) {
    return switch (Character.getType(character)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          true;
      default -> false;
    };
  }

  private static void escape(StringBuilder line, int character) {
    switch (character) {
      case '\n' -> line.append("\\n");
      case '\r' -> line.append("\\r");
      case '\t' -> line.append("\\t");
      default -> {
        for (char half : Character.toChars(character)) {
          line.append("\\u%04x".formatted((int) half));
        }
      }
    }
  }
}
