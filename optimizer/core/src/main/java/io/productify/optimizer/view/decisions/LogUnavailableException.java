package io.productify.optimizer.view.decisions;

import org.jspecify.annotations.Nullable;

/** The decision log cannot be read or written. */
public final class LogUnavailableException extends RuntimeException {

  /**
   * @param message the error, in one line without credentials
   */
  public LogUnavailableException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
