package io.productify.optimizer.tools.traces;

/** Thrown if a file holds no trace. The message names the file and, if possible, the row. */
public final class UnreadableTraceException extends Exception {

  UnreadableTraceException(String message) {
    super(message);
  }
}
