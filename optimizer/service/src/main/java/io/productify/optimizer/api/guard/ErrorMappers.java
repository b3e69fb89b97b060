package io.productify.optimizer.api.guard;

import io.productify.optimizer.pipeline.ErrorCode;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.util.Map;
import org.jboss.logging.Logger;
import org.jboss.resteasy.reactive.RestResponse;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/**
 * Answers requests that ended with an exception. The log gets the details and the request id, the
 * caller gets the error code.
 */
record ErrorMappers(Outcomes outcomes) {

  private static final Logger LOG = Logger.getLogger(ErrorMappers.class);

  /** Needed because the framework answers its own exceptions if they have no mapper. */
  @ServerExceptionMapper
  RestResponse<Map<String, Object>> refusedByFramework(
      WebApplicationException e, ContainerRequestContext request) {
    return failed(e, request);
  }

  @ServerExceptionMapper
  RestResponse<Map<String, Object>> failed(Throwable e, ContainerRequestContext request) {
    ApiException error = ApiException.of(e);
    log(error, e, request.getHeaderString(RequestGuard.REQUEST_ID));
    outcomes.count(error.code().label());
    RestResponse.ResponseBuilder<Map<String, Object>> response =
        RestResponse.ResponseBuilder.<Map<String, Object>>create(error.code().status())
            .entity(error.body())
            .type(MediaType.APPLICATION_JSON_TYPE);
    error.headers().forEach(response::header);
    if (error.code() == ErrorCode.METHOD_NOT_ALLOWED) {
      response.header(HttpHeaders.ALLOW, methods(request.getUriInfo().getPath()));
    }
    return response.build();
  }

  private static void log(ApiException error, Throwable cause, String requestId) {
    switch (error.code()) {
      case INTERNAL -> LOG.errorf(cause, "request %s failed", requestId);
      case VALIDATION_FAILED -> LOG.infof("request %s refused: %s", requestId, error.getMessage());
      case METRICS_UNAVAILABLE, INVALID_CAPACITY, DECISIONS_UNAVAILABLE ->
          LOG.warnf("request %s: %s", requestId, error.getMessage());
      default -> {
        // Only counted: a log line for each would add to an overload.
      }
    }
  }

  private static String methods(String path) {
    if (path.startsWith(RequestGuard.COMMANDS)) {
      return "GET, HEAD, POST, OPTIONS";
    }
    return path.matches("/(optimize|hosts/|events|loads/(match|pods)|decisions/.*/outcome).*")
        ? "POST, OPTIONS"
        : "GET, HEAD, OPTIONS";
  }
}
