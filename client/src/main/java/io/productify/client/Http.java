package io.productify.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;

/** HTTP requests with limits on time and size. They follow no redirect. */
public final class Http {

  private static final int LONGEST_ANSWER_BYTES = 1 << 20;

  private Http() {}

  /** The status and body of an answer. */
  public record Answer(int status, Json body) {

    public boolean succeeded() {
      return status / 100 == 2;
    }
  }

  /** Prepares a request. The limit holds for the connection, and for each silence after it. */
  public static HttpURLConnection open(URI url, Duration limit) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
    connection.setConnectTimeout((int) limit.toMillis());
    connection.setReadTimeout((int) limit.toMillis());
    connection.setInstanceFollowRedirects(false);
    return connection;
  }

  public static Answer post(URI url, Map<String, String> headers, String body, Duration limit)
      throws IOException {
    HttpURLConnection connection = open(url, limit);
    headers.forEach(connection::setRequestProperty);
    connection.setRequestProperty("Content-Type", "application/json");
    connection.setDoOutput(true);
    try (OutputStream out = connection.getOutputStream()) {
      out.write(body.getBytes(StandardCharsets.UTF_8));
    }
    int status = connection.getResponseCode();
    try (InputStream in =
        status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      String text =
          in == null ? "" : new String(in.readNBytes(LONGEST_ANSWER_BYTES), StandardCharsets.UTF_8);
      return new Answer(status, Json.parse(text));
    }
  }

  /**
   * Reads an address.
   *
   * @param name the setting, for the message; the address itself may hold a secret
   */
  public static URI url(String name, CharSequence text) {
    Failure wrong = new Failure(name + " must be a URL that begins with http:// or https://");
    try {
      URI url = URI.create(text.toString());
      if (url.getAuthority() == null || !String.valueOf(url.getScheme()).matches("https?")) {
        throw wrong;
      }
      return url;
    } catch (IllegalArgumentException e) {
      throw wrong;
    }
  }
}
