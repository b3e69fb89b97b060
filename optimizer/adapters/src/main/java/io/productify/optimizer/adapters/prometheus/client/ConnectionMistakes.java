package io.productify.optimizer.adapters.prometheus.client;

import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.client.HttpResponse;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Words the likely cause of an answer that is none of the query API, with the setting that mends
 * it. It quotes neither the server nor a credential.
 */
record ConnectionMistakes(Endpoint endpoint) {

  static final String ADDRESS = "OPTIMIZER_PROMETHEUS_URL (or --prometheus)";
  static final String BASIC = "OPTIMIZER_PROMETHEUS_USER and OPTIMIZER_PROMETHEUS_PASSWORD";
  static final String NOT_GRAFANA =
      "set " + ADDRESS + " to the address of its Prometheus data source";

  private static final String TOKEN = "OPTIMIZER_PROMETHEUS_BEARER_TOKEN";
  private static final String TENANT = "optimizer.prometheus-headers.X-Scope-OrgID";

  /** The path of a dashboard or of Explore. */
  static final Pattern GRAFANA_PAGE = Pattern.compile("/d/[^/]+|/(explore|dashboards)\\b");

  /** Its errors have a field message, and its pages and cookies its name. */
  private static final Pattern GRAFANA_ANSWER =
      Pattern.compile(
          "\"messageId\"|^\\s*\\{\\s*\"message\"\\s*:\\s*\"(Unauthorized|Not found)\"|grafana(BootData|_session)|<title>Grafana");

  /**
   * Returns the message of a response; empty if neither address nor credentials are its likely
   * cause.
   */
  Optional<String> of(HttpResponse<Buffer> response) {
    int status = response.statusCode();
    String body = Objects.requireNonNullElse(response.bodyAsString(), "");
    boolean page = status == 200 && body.stripLeading().startsWith("<");
    boolean redirect = status >= 300 && status < 400;
    if (!page && !redirect && status != 401 && status != 403 && status != 404) {
      return Optional.empty();
    }
    if (GRAFANA_ANSWER.matcher(body + response.cookies()).find()
        || GRAFANA_PAGE.matcher(URI.create(endpoint.url()).getRawPath()).find()) {
      return Optional.of(
          "The address seems to be that of Grafana (status %d): %s".formatted(status, NOT_GRAFANA));
    }
    if (page || redirect) {
      return Optional.of(
          "The address %s, as a login page or Grafana does: set %s to the query API of Prometheus itself"
              .formatted(page ? "returns a web page" : "redirects (" + status + ")", ADDRESS));
    }
    return Optional.of(
        status == 404
            ? "The address has no query API of Prometheus (status 404): check the port and the path prefix in "
                + ADDRESS
            : unauthorized(status, body, response.getHeader("WWW-Authenticate")));
  }

  private String unauthorized(int status, String body, @Nullable String challenge) {
    if (body.contains("no org id")) {
      return "Prometheus asks for a tenant (status %d): set %s".formatted(status, TENANT);
    }
    String sent = endpoint.access().get().headers().getOrDefault("Authorization", "");
    if (sent.isEmpty()) {
      return "Prometheus asks for credentials (status %d), and none are set: set %s, or %s%s"
          .formatted(
              status,
              BASIC,
              TOKEN,
              challenge == null ? "; if this is Grafana, " + NOT_GRAFANA : "");
    }
    return "Prometheus refuses our credentials (status %d): check %s"
            .formatted(
                status,
                sent.startsWith("Basic ") ? BASIC : TOKEN + " or its file, which may have expired")
        + (status == 403 ? ", and the right to read metrics" : "");
  }

  /**
   * Returns the end of the message of a connection that failed; empty if its cause is not known.
   */
  String ofConnection(@Nullable Throwable cause) {
    if (cause instanceof UnknownHostException) {
      return "; its host name is not known: check " + ADDRESS;
    }
    if (cause instanceof ConnectException) {
      return "; nothing responds there: check that it runs, and host and port in " + ADDRESS;
    }
    if (cause instanceof SSLException) {
      return "; TLS has failed: check https in " + ADDRESS + ", and OPTIMIZER_PROMETHEUS_CA_FILE";
    }
    return cause == null ? "" : ofConnection(cause.getCause());
  }
}
