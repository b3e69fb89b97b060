package io.productify.optimizer.adapters.prometheus.client;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Request headers for Prometheus or the proxy in front of it. Never printed.
 *
 * @param headers credentials and further headers, for example {@code X-Scope-OrgID}
 */
public record Access(Map<String, String> headers) {

  private static final Pattern HEADER_NAME = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]+");
  private static final Pattern HEADER_VALUE = Pattern.compile("[\\x20-\\x7e\\t]*");

  public Access {
    headers.forEach((name, value) -> {
      if (!HEADER_NAME.matcher(name).matches() || !HEADER_VALUE.matcher(value).matches()) {
        throw new IllegalArgumentException(
            "optimizer.prometheus-headers must hold printable ASCII, see the header " + name);
      }
    });
    headers = Map.copyOf(headers);
  }

  /** Sends no credentials. */
  public static Access open() {
    return new Access(Map.of());
  }

  /** Sends a bearer token and further headers. */
  public static Access bearer(String token, Map<String, String> headers) {
    if (token.isBlank() || !HEADER_VALUE.matcher(token).matches()) {
      throw new IllegalArgumentException(
          "optimizer.prometheus-bearer-token must be printable ASCII and not blank");
    }
    return authorized("Bearer " + token, headers);
  }

  /** Sends user and password of HTTP basic authentication, and further headers. */
  public static Access basic(String user, String password, Map<String, String> headers) {
    if (user.isEmpty() || user.indexOf(':') >= 0) {
      throw new IllegalArgumentException(
          "optimizer.prometheus-user must not be empty and must not contain a colon");
    }
    byte[] pair = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
    return authorized("Basic " + Base64.getEncoder().encodeToString(pair), headers);
  }

  private static Access authorized(String credentials, Map<String, String> headers) {
    Map<String, String> all = new LinkedHashMap<>(headers);
    all.put("Authorization", credentials);
    return new Access(all);
  }

  @Override
  public String toString() {
    return "Access[hidden]";
  }
}
