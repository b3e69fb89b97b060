package io.productify.optimizer.plan.engine;

import java.util.List;

/** Thrown for the name of an engine that does not exist. */
public final class UnknownEngineException extends RuntimeException {

  private final String engine;
  private final transient List<String> known;

  public UnknownEngineException(String engine, List<String> known) {
    super("unknown engine '%s', known are %s".formatted(engine, String.join(", ", known)));
    this.engine = engine;
    this.known = List.copyOf(known);
  }

  /** Returns the unknown name. */
  public String engine() {
    return engine;
  }

  /** Returns the names of all engines, in alphabetical order. */
  public List<String> known() {
    return known;
  }
}
