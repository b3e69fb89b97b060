package io.productify.e2e.process;

/** A condition was not met within its limit. */
public final class NotInTimeException extends RuntimeException {

  public NotInTimeException(String explanation) {
    super(explanation);
  }

  /** Returns the message, which is never null. */
  public String explanation() {
    return String.valueOf(getMessage());
  }
}
