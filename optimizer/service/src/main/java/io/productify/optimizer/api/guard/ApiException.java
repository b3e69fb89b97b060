package io.productify.optimizer.api.guard;

import io.productify.optimizer.pipeline.ErrorCode;
import io.productify.optimizer.pipeline.Failure;
import io.productify.optimizer.view.Excerpt;
import io.productify.optimizer.view.decisions.LogUnavailableException;
import io.vertx.core.json.JsonObject;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * An error response: a fixed code, which decides status and headers, and details for the JSON body.
 * Throwing it ends a request with this response. Its message is for the log and contains no values
 * that the caller sent.
 */
public final class ApiException extends RuntimeException {

  private static final int MOST_VIOLATIONS = 100;
  private static final int MOST_LOGGED_FIELDS = 10;

  private final ErrorCode code;
  private final transient Map<String, Object> details;

  private ApiException(ErrorCode code, String message, Map<String, Object> details) {
    super(message);
    this.code = code;
    this.details = details;
  }

  public static ApiException of(ErrorCode code) {
    Map<String, Object> details =
        switch (code) {
          case PAYLOAD_TOO_LARGE -> Map.of("limit_bytes", RequestGuard.BODY_LIMIT_BYTES);
          case FORBIDDEN ->
              Map.of("message", "this token can only read: use that of optimizer.token");
          default -> Map.of();
        };
    return new ApiException(code, code.label(), details);
  }

  /** Returns the error for a name that finds nothing, or too much. */
  public static ApiException notFound(String message) {
    return new ApiException(
        ErrorCode.NOT_FOUND, ErrorCode.NOT_FOUND.label(), Map.of("message", message));
  }

  public static ApiException malformedJson(String message) {
    return new ApiException(ErrorCode.MALFORMED_JSON, message, Map.of("message", message));
  }

  /** Returns the error for wrong fields; it lists at most {@value #MOST_VIOLATIONS}. */
  public static ApiException validationFailed(List<Violation> violations) {
    List<Violation> listed =
        new ArrayList<>(violations.subList(0, Math.min(violations.size(), MOST_VIOLATIONS)));
    if (violations.size() > MOST_VIOLATIONS) {
      listed.add(new Violation("", "and %d more".formatted(violations.size() - MOST_VIOLATIONS)));
    }
    String fields =
        violations.stream()
            .limit(MOST_LOGGED_FIELDS)
            .map(Violation::field)
            .collect(Collectors.joining(", "));
    return new ApiException(
        ErrorCode.VALIDATION_FAILED,
        "%d wrong fields: %s".formatted(violations.size(), fields),
        Map.of("violations", listed));
  }

  /** Throws that error if there is a violation. */
  public static void requireNone(List<Violation> violations) {
    if (!violations.isEmpty()) {
      throw validationFailed(violations);
    }
  }

  /**
   * Returns the error response for an exception. This is the only mapping from exceptions to error
   * codes; the part for planning is in {@link Failure}, because the decision log needs it too.
   */
  public static ApiException of(Throwable cause) {
    if (cause instanceof ApiException error) {
      return error;
    }
    if (cause instanceof LogUnavailableException) {
      return new ApiException(
          ErrorCode.DECISIONS_UNAVAILABLE,
          "decision log unavailable: " + cause.getMessage(),
          Map.of());
    }
    if (cause instanceof WebApplicationException refusal
        && refusal.getResponse().getStatus() < 500) {
      return of(refusal.getResponse().getStatusInfo());
    }
    Failure failure = Failure.of(cause);
    Map<String, Object> details = new LinkedHashMap<>(failure.details());
    // The only detail that the caller wrote.
    details.computeIfPresent("engine", (name, engine) -> Excerpt.of(engine.toString()));
    return new ApiException(failure.code(), failure.explanation(), details);
  }

  private static ApiException of(Response.StatusType status) {
    return switch (status.getStatusCode()) {
      case 404 -> of(ErrorCode.NOT_FOUND);
      case 405 -> of(ErrorCode.METHOD_NOT_ALLOWED);
      case 413 -> of(ErrorCode.PAYLOAD_TOO_LARGE);
      case 415 -> of(ErrorCode.UNSUPPORTED_MEDIA_TYPE);
      default -> malformedJson("the request is not well formed: " + status.getReasonPhrase());
    };
  }

  public ErrorCode code() {
    return code;
  }

  /** Returns the wrong fields; none for any other error. */
  public List<Violation> violations() {
    return details.get("violations") instanceof List<?> listed
        ? listed.stream().map(Violation.class::cast).toList()
        : List.of();
  }

  public Map<String, Object> body() {
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("error", code.label());
    body.putAll(details);
    return body;
  }

  String json() {
    return new JsonObject(body()).encode();
  }

  /** Returns the headers that belong to the code. */
  Map<String, String> headers() {
    return switch (code) {
      case UNAUTHORIZED -> Map.of("WWW-Authenticate", "Bearer");
      case OVERLOADED -> Map.of("Retry-After", "1");
      // The rest of the body is not read, so the connection cannot be used again.
      case PAYLOAD_TOO_LARGE -> Map.of("Connection", "close");
      default -> Map.of();
    };
  }

  /** Leaves out the stack trace: a refused request is no fault of the code. */
  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }
}
