package io.productify.e2e.parts;

import io.productify.e2e.process.Unchecked;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The programs of others that ran, with the versions that they report. */
public final class RealParts {
  private static final Pattern VERSION =
      Pattern.compile("v?\\d+\\.\\d+(\\.\\d+)?(-[0-9A-Za-z.]+)?");
  private static final Map<String, String> RAN = new TreeMap<>();

  private RealParts() {}

  /** Notes a program that was started. */
  public static synchronized void ran(String name, String version) {
    RAN.put(name, version);
  }

  /** Notes a program that was started, and that tells its version when it gets an argument. */
  public static synchronized void ran(String name, String program, String argument) {
    RAN.computeIfAbsent(name, _ -> version(program, argument));
  }

  /** Returns a line that lists them. */
  public static synchronized String line() {
    return RAN.isEmpty()
        ? "real parts that ran: none"
        : RAN.entrySet().stream()
            .map(part -> part.getKey() + " " + part.getValue())
            .collect(Collectors.joining(", ", "real parts that ran: ", ""));
  }

  private static String version(String... command) {
    return Unchecked.io(() -> {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      Matcher version = VERSION.matcher(text);
      if (process.waitFor() != 0 || !version.find()) {
        throw new IllegalStateException(command[0] + " does not tell its version: " + text);
      }
      return version.group();
    });
  }
}
