package io.productify.optimizer.adapters.nomad;

import io.productify.optimizer.adapters.http.BoundedBody;
import io.productify.optimizer.adapters.time.SystemScheduler;
import io.productify.timeout.FixedTimeout;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Sends requests to Nomad. No message holds a token or text from the server. */
final class NomadClient implements AutoCloseable {

  static final int FORBIDDEN = 403;

  private static final int CONNECT_MILLIS = (int) FixedTimeout.ofSeconds(5).toMillis();

  private final NomadAccess access;
  private final Duration patience;
  private final WebClient web;

  /** Thrown if Nomad's answer cannot be used. */
  static final class RefusedException extends RuntimeException {
    RefusedException(String message) {
      super(message);
    }
  }

  NomadClient(Vertx vertx, NomadAccess access, Duration patience) {
    this.access = access;
    this.patience = patience;
    WebClientOptions options =
        access
            .connection()
            .options()
            .setConnectTimeout(CONNECT_MILLIS)
            .setIdleTimeout(1 + (int) patience.toSeconds());

    this.web = WebClient.create(vertx, options);
  }

  /** Sends a request that changes nothing. A POST has an empty object. */
  <T> Future<T> send(HttpMethod method, String path, Function<HttpResponse<Buffer>, T> reader) {
    return send(method, path, "{}", reader);
  }

  /** Sends a request, whose JSON counts only for a POST. */
  <T> Future<T> send(
      HttpMethod method, String path, String json, Function<HttpResponse<Buffer>, T> reader) {
    if (access.isSocket()) {
      return Future.failedFuture(
          new RefusedException(
              "its address is a Unix socket: set optimizer.nomad.address to http://host:port"));
    }
    HttpRequest<Buffer> request =
        web.requestAbs(method, access.address() + path).timeout(patience.toMillis());
    access.token().get().ifPresent(token -> request.putHeader("X-Nomad-Token", token));
    access.serverName().ifPresent(request::virtualHost);
    return BoundedBody.read(
        body ->
            method.equals(HttpMethod.POST)
                ? request.as(body).sendBuffer(Buffer.buffer(json))
                : request.as(body).send(),
        patience,
        SystemScheduler.DEFAULT,
        reader);
  }

  /** Returns the body of an answer that needs a capability. */
  static String body(HttpResponse<Buffer> response, String capability) {
    return switch (response.statusCode()) {
      case 200 -> Objects.requireNonNullElse(response.bodyAsString(), "");
      case FORBIDDEN ->
          throw new RefusedException(
              "status 403: the token (NOMAD_TOKEN) is not valid, or lacks " + capability);
      case 400 ->
          throw new RefusedException(
              "status 400: with TLS, the address (NOMAD_ADDR) must begin with https://");
      default -> throw new RefusedException("status " + response.statusCode());
    };
  }

  /** Returns the cause of a failure, and its remedy. */
  static String explain(Throwable cause) {
    if (cause instanceof RefusedException || cause instanceof BoundedBody.TooLargeException) {
      return String.valueOf(cause.getMessage());
    }
    return cause instanceof ConnectException
            || cause instanceof UnknownHostException
            || cause instanceof TimeoutException
        ? "it cannot be reached: check NOMAD_ADDR"
        : "the connection has failed: with TLS check NOMAD_CACERT, NOMAD_TLS_SERVER_NAME, NOMAD_CLIENT_CERT and NOMAD_CLIENT_KEY";
  }

  @Override
  public void close() {
    web.close();
  }
}
