package io.productify.optimizer.api.guard;

import io.productify.optimizer.pipeline.ErrorCode;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.UUID;

/**
 * Answers requests that fail before the router has chosen a route, for example because of an
 * invalid escape in the path.
 */
@Singleton
record UnreadableRequests(RequestGuard guard) {

  private static final int BAD_REQUEST = 400;
  private static final int TOO_LARGE = 413;

  void register(@Observes Router router) {
    router.errorHandler(BAD_REQUEST, this::answer);
    router.errorHandler(TOO_LARGE, this::answer);
    router.route().order(Integer.MIN_VALUE).failureHandler(this::answerOrPassOn);
  }

  private void answerOrPassOn(RoutingContext routing) {
    if (routing.statusCode() == BAD_REQUEST || routing.statusCode() == TOO_LARGE) {
      answer(routing);
    } else {
      routing.next();
    }
  }

  private void answer(RoutingContext routing) {
    HttpServerResponse response = routing.response();
    if (response.ended() || response.headWritten()) {
      return;
    }
    // The handlers that usually set these headers have not run.
    response.putHeader("X-Content-Type-Options", "nosniff");
    response.putHeader("X-Frame-Options", "DENY");
    if (!response.headers().contains(RequestGuard.REQUEST_ID)) {
      response.putHeader(RequestGuard.REQUEST_ID, UUID.randomUUID().toString());
    }
    guard.refuse(
        routing,
        routing.statusCode() == TOO_LARGE
            ? ApiException.of(ErrorCode.PAYLOAD_TOO_LARGE)
            : ApiException.malformedJson("the request is not well formed"));
  }
}
