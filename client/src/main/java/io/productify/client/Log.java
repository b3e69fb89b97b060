package io.productify.client;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The log: one line for each event. Thread-safe. */
public final class Log {

  /** Beyond so many, warnings may come again. */
  private static final int REMEMBERED = 2000;

  private static final Pattern UNSEEN = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  private final Consumer<String> out;
  private final Map<String, String> warned = new HashMap<>();

  public Log(Consumer<String> out) {
    this.out = out;
  }

  public void info(String text) {
    out.accept(plain(text));
  }

  /** Writes a warning, unless it is the last one about its subject. */
  public synchronized void warn(String subject, String text) {
    if (warned.size() > REMEMBERED) {
      warned.clear();
    }
    if (!text.equals(warned.put(subject, text))) {
      info("warning: " + subject + ": " + text);
    }
  }

  /** Says that the trouble with a subject is over, if there was any. */
  public synchronized void mended(String subject) {
    if (warned.remove(subject) != null) {
      info(subject + ": recovered");
    }
  }

  /** Forgets a subject in silence, so that its next warning is written. */
  public synchronized void forget(String subject) {
    warned.remove(subject);
  }

  /** Replaces the characters with which a label could forge a line or control a terminal. */
  public static String plain(String text) {
    return UNSEEN.matcher(text).replaceAll("?");
  }
}
