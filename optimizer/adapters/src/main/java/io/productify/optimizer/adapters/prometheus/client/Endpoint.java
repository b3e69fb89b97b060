package io.productify.optimizer.adapters.prometheus.client;

import io.productify.optimizer.adapters.http.Connection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The address of the Prometheus query API, with time limit and credentials.
 *
 * @param url base address, with the path prefix under which {@code /api/v1/query} lies, if any
 * @param timeoutMs time limit of one query, 1 to 300000 milliseconds
 * @param connection certificates and proxy
 * @param access credentials, read again for each query
 * @param parameters added to every query, as in {@code a=1&b=2}; may be empty
 */
public record Endpoint(
    String url, int timeoutMs, Connection connection, Supplier<Access> access, String parameters) {

  private static final String KEY = "optimizer.prometheus-";

  /**
   * A parameter that is not one of the query itself. Only a percent sign and & are special in it.
   */
  private static final Pattern PARAMETER =
      Pattern.compile("(?!(query|time|start|end|step)=)[\\w.\\[\\]-]+=([^%]|%\\p{XDigit}{2})*+");

  /** The end of an address that was copied from a browser, or from a request to the API. */
  private static final Pattern PAGE =
      Pattern.compile("(/(graph|api/v1(/query(_range)?)?)/*(\\?.*)?|/query\\?g0\\..*)$");

  public Endpoint {
    url = checked(PAGE.matcher(url.strip()).replaceFirst(""));
    if (timeoutMs < 1 || timeoutMs > 300_000) {
      throw new IllegalArgumentException(
          KEY + "timeout-ms must be 1 to 300000 milliseconds, was " + timeoutMs);
    }
    connection.requireValid(KEY);
    if (!parameters.isEmpty()
        && !Stream.of(parameters.split("&", -1)).allMatch(PARAMETER.asMatchPredicate())) {
      throw new IllegalArgumentException(
          KEY
              + "query-parameters must be name=value, joined by &, and none of query, time, start, end and step");
    }
  }

  /** Returns the further parameters, each with its name and its decoded value. */
  List<Map.Entry<String, String>> furtherParameters() {
    return Stream.of(parameters.split("&", -1))
        .filter(pair -> !pair.isEmpty())
        .map(pair -> pair.split("=", 2))
        .map(pair ->
            Map.entry(
                pair[0], URLDecoder.decode(pair[1].replace("+", "%2B"), StandardCharsets.UTF_8)))
        .toList();
  }

  /** Returns this endpoint with another address and time limit. */
  public Endpoint at(String otherUrl, int otherTimeoutMs) {
    return new Endpoint(otherUrl, otherTimeoutMs, connection, access, parameters);
  }

  /** An endpoint with constant credentials. */
  public Endpoint(String url, int timeoutMs, Optional<Path> caFile, Access access) {
    this(url, timeoutMs, Connection.trusting(caFile), () -> access, "");
  }

  /** An endpoint without credentials and with a time limit of 1000 milliseconds. */
  public static Endpoint of(String url) {
    return new Endpoint(url, 1000, Optional.empty(), Access.open());
  }

  private static String checked(String url) {
    try {
      URI uri = new URI(url);

      boolean plain = uri.getRawQuery() == null && uri.getRawFragment() == null;
      if (Connection.isPlainHttp(uri) && plain) {
        return url.replaceAll("/+$", "");
      }
      if (String.valueOf(uri.getRawAuthority()).contains("@")) {
        throw invalidUrl("; user and password go into " + ConnectionMistakes.BASIC);
      }
      if (ConnectionMistakes.GRAFANA_PAGE.matcher(String.valueOf(uri.getRawPath())).find()) {
        throw invalidUrl("; this seems to be a page of Grafana: " + ConnectionMistakes.NOT_GRAFANA);
      }
    } catch (URISyntaxException e) {
      throw invalidUrl(
          " ("
              + e.getReason()
              + ")"
              + (url.contains("@")
                  ? "; user and password go into " + ConnectionMistakes.BASIC
                  : ""));
    }
    throw invalidUrl("");
  }

  /** The message does not hold the address, which may contain a password. */
  private static IllegalArgumentException invalidUrl(String cause) {
    return new IllegalArgumentException(
        KEY
            + "url must be http://host[:port][/prefix] or https://..., without user, query or"
            + " fragment"
            + cause);
  }
}
