package io.productify.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** HTTP requests with limits on time and size. They follow no redirect. */
public final class Http {

  /** More than the longest possible plan. */
  public static final int LONGEST_ANSWER_BYTES = 1 << 20;

  private Http() {}

  /** The status and body of an answer. */
  public record Answer(int status, Json body) {

    public boolean succeeded() {
      return status / 100 == 2;
    }
  }

  /** Reads an answer from its status line on. */
  public interface AnswerReader<T> {
    T read(InputStream answer) throws IOException;
  }

  /** Reads a body of up to 1 MB. */
  public static BodyHandler<String> boundedText() {
    return BodyHandlers.limiting(
        BodyHandlers.ofString(StandardCharsets.UTF_8), LONGEST_ANSWER_BYTES);
  }

  /** Tells whether {@link #boundedText} has refused a body. The JDK has no type for that. */
  public static boolean isTooLarge(Throwable fault) {
    return String.valueOf(fault.getMessage()).startsWith("body exceeds capacity");
  }

  /**
   * Sends a request of HTTP/1.0, whose answer ends with its connection. Java's clients cannot reach
   * a UNIX socket. A channel has no time limit, so a timer closes it.
   */
  public static <T> T overSocket(
      SocketAddress address, String request, Duration limit, AnswerReader<T> reader)
      throws IOException {
    SocketChannel channel =
        address instanceof UnixDomainSocketAddress
            ? SocketChannel.open(StandardProtocolFamily.UNIX)
            : SocketChannel.open();
    CompletableFuture<Duration> timer = OptimizerConnection.systemTimer(limit);
    var _ = timer.thenRun(() -> close(channel));
    try (channel) {
      channel.connect(address);
      Channels.newOutputStream(channel).write(request.getBytes(StandardCharsets.UTF_8));
      return reader.read(Channels.newInputStream(channel));
    } finally {
      timer.cancel(false);
    }
  }

  private static void close(SocketChannel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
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

  public static Answer post(URI url, String body, Duration limit) throws IOException {
    HttpURLConnection connection = open(url, limit);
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
