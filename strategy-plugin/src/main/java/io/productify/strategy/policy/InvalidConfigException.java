package io.productify.strategy.policy;

import java.util.List;

/** A configuration with mistakes. The message names all of them. */
public final class InvalidConfigException extends Exception {

  private final transient List<String> mistakes;

  /** Creates the exception; {@code where} names the configuration. */
  public InvalidConfigException(String where, List<String> mistakes) {
    String count = mistakes.size() == 1 ? "a mistake" : mistakes.size() + " mistakes";
    super(where + " has " + count + ": " + String.join("; ", mistakes));
    this.mistakes = List.copyOf(mistakes);
  }

  public List<String> mistakes() {
    return mistakes;
  }

  /** Returns the configuration and its mistakes in one sentence. */
  public String words() {
    return String.valueOf(getMessage());
  }
}
