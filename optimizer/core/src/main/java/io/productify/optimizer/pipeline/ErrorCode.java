package io.productify.optimizer.pipeline;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Error codes in HTTP responses, in the decision log and in {@code GET /serving}. */
public enum ErrorCode {
  MALFORMED_JSON(400),
  UNKNOWN_ENGINE(400),
  UNAUTHORIZED(401),
  FORBIDDEN(403),
  NOT_FOUND(404),
  METHOD_NOT_ALLOWED(405),
  MISSING_HISTOGRAM(409),
  PAYLOAD_TOO_LARGE(413),
  UNSUPPORTED_MEDIA_TYPE(415),
  VALIDATION_FAILED(422),
  INTERNAL(500),
  METRICS_UNAVAILABLE(503),
  INVALID_CAPACITY(503),
  DECISIONS_UNAVAILABLE(503),
  OVERLOADED(503);

  private final int status;

  ErrorCode(int status) {
    this.status = status;
  }

  /** Returns the code with a label. */
  public static Optional<ErrorCode> of(String label) {
    return Arrays.stream(values()).filter(code -> code.label().equals(label)).findFirst();
  }

  /** Returns the HTTP status of an answer with this code. */
  public int status() {
    return status;
  }

  /** Returns the code as callers read it. */
  public String label() {
    return this == INTERNAL ? "internal error" : name().toLowerCase(Locale.ROOT);
  }
}
