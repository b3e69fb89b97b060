package io.productify.client;

import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Objects;

/** Something could not be done. The message is one line for an operator. */
public class Failure extends RuntimeException {

  public Failure(String message) {
    super(message);
  }

  public Failure(String what, Throwable cause) {
    super(what + " (" + text(cause) + ")", cause);
  }

  /**
   * Returns the message of a failure; any other exception is a bug, and is named with its place.
   */
  public static String explain(Exception thrown) {
    return thrown instanceof Failure
        ? String.valueOf(thrown.getMessage())
        : "internal error: "
            + thrown
            + " at "
            + Arrays.stream(thrown.getStackTrace()).limit(3).toList();
  }

  private static String text(Throwable cause) {
    return cause instanceof UnknownHostException
        ? "the name has no address"
        : Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
  }
}
