package io.productify.strategy.telemetry;

import io.productify.client.PlainText;
import java.util.regex.Pattern;

/** Text for Nomad's agent. */
public final class AgentText {

  private static final Pattern REFUSED =
      Pattern.compile("connection refused", Pattern.CASE_INSENSITIVE);

  private AgentText() {}

  /**
   * Returns one line of at most {@code most} characters that is safe to hand to the agent. The
   * agent takes an error with "EOF" or "connection refused" for a lost connection and restarts the
   * handlers of all policies, so both are rewritten.
   */
  public static String of(String text, int most) {
    String safe = PlainText.oneLine(text).replace("EOF", "E-O-F");
    return PlainText.shortened(REFUSED.matcher(safe).replaceAll("connection not accepted"), most);
  }
}
