package io.productify.optimizer.demo;

import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The output of the demo: in colours on a terminal, unless {@code NO_COLOR} is set. */
final class Terminal {
  private static final int RICH_WIDTH = 70;
  private static final Pattern SIZE = Pattern.compile("\\d+ (\\d+)\\s*");

  private final PrintStream out;
  private final boolean colours;
  private final int width;

  Terminal(PrintStream out, Map<String, String> environment, int width) {
    this.out = out;
    this.colours =
        width > 0
            && environment.getOrDefault("NO_COLOR", "").isEmpty()
            && !environment.getOrDefault("TERM", "dumb").equals("dumb");
    this.width = width;
  }

  /** Returns the terminal of this process. */
  static Terminal ofSystem() {
    return new Terminal(System.out, System.getenv(), outputIsTerminal() ? columns() : 0);
  }

  /** The colour of a text. */
  enum Style {
    DIM("\u001b[2m"),
    BOLD("\u001b[1m"),
    GOOD("\u001b[32m"),
    NOTE("\u001b[33m"),
    BAD("\u001b[31m");

    private final String code;

    Style(String code) {
      this.code = code;
    }
  }

  String styled(Style style, String text) {
    return colours ? style.code + text + "\u001b[0m" : text;
  }

  void line(String text) {
    out.println(text);
    out.flush();
  }

  /** Tells whether it has the colours and the width for bars. */
  boolean isRich() {
    return colours && width >= RICH_WIDTH;
  }

  private static boolean outputIsTerminal() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
  }

  /** Returns the width that {@code stty} tells; 0 if it fails. */
  private static int columns() {
    ProcessBuilder probe =
        new ProcessBuilder("stty", "size")
            .redirectInput(ProcessBuilder.Redirect.INHERIT)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try (InputStream output = probe.start().getInputStream()) {
      Matcher size = SIZE.matcher(new String(output.readAllBytes(), StandardCharsets.UTF_8));
      return size.matches() ? Integer.parseInt(size.group(1)) : 0;
    } catch (IOException e) {
      return 0;
    }
  }
}
