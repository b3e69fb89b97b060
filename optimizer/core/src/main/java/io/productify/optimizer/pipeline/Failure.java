package io.productify.optimizer.pipeline;

import io.productify.optimizer.learn.objectives.Objectives.MissingHistogramException;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.plan.demand.InvalidCapacityException;
import io.productify.optimizer.plan.engine.UnknownEngineException;
import io.productify.optimizer.plan.request.OverloadedException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The error of a request without an answer. Only this class maps exceptions to error codes.
 *
 * @param code the code
 * @param explanation one sentence for an operator, without internal details
 * @param details further fields of the error response, by name
 */
public record Failure(ErrorCode code, String explanation, Map<String, Object> details) {

  public Failure {
    details = Collections.unmodifiableSortedMap(new TreeMap<>(details));
  }

  /** Returns the error for an exception. */
  public static Failure of(Throwable cause) {
    if (cause instanceof MetricsUnavailableException unavailable) {
      return new Failure(
          ErrorCode.METRICS_UNAVAILABLE,
          "metrics unavailable: %s (%s)"
              .formatted(unavailable.getMessage(), String.join(", ", unavailable.series())),
          Map.of(
              "series", unavailable.series(), "message", String.valueOf(unavailable.getMessage())));
    }
    if (cause instanceof UnknownEngineException unknown) {
      return new Failure(
          ErrorCode.UNKNOWN_ENGINE,
          String.valueOf(unknown.getMessage()),
          Map.of("engine", unknown.engine(), "known", unknown.known()));
    }
    if (cause instanceof MissingHistogramException) {
      return withRemedy(ErrorCode.MISSING_HISTOGRAM, cause);
    }
    if (cause instanceof InvalidCapacityException) {
      return withRemedy(ErrorCode.INVALID_CAPACITY, cause);
    }
    if (cause instanceof OverloadedException) {
      return new Failure(ErrorCode.OVERLOADED, String.valueOf(cause.getMessage()), Map.of());
    }
    return new Failure(
        ErrorCode.INTERNAL, "internal error of the optimizer, see its log", Map.of());
  }

  private static Failure withRemedy(ErrorCode code, Throwable cause) {
    String message = String.valueOf(cause.getMessage());
    return new Failure(code, message, Map.of("message", message));
  }
}
