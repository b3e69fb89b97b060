package io.productify.e2e.parts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.Unchecked;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** HTTP calls to the programs under test. */
public final class Http {
  private static final Duration LIMIT = Await.LIMIT;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The client for all plain HTTP. */
  public static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(LIMIT).build();

  private Http() {}

  /** Returns whether the address answers 200 now. */
  public static boolean answers(String url) {
    try {
      return send(request(url).GET()).statusCode() == 200;
    } catch (IOException e) {
      return false;
    }
  }

  public static String get(String url) throws IOException {
    return ok(url, send(request(url).GET()));
  }

  /** Sends a GET with a bearer token. */
  public static String get(String url, String token) throws IOException {
    return ok(url, send(request(url).header("Authorization", "Bearer " + token).GET()));
  }

  /** Reads JSON with a bearer token. A failure is an {@code UncheckedIOException}. */
  public static JsonNode json(String url, String token) {
    return Unchecked.io(() -> JSON.readTree(get(url, token)));
  }

  /** Sends JSON with a bearer token. */
  public static HttpResponse<String> postJson(String url, String token, String body)
      throws IOException {
    return send(jsonRequest(url, token, body));
  }

  static HttpRequest.Builder jsonRequest(String url, String token, String body) {
    return request(url)
        .header("Content-Type", "application/json")
        .header("Authorization", "Bearer " + token)
        .POST(BodyPublishers.ofString(body));
  }

  private static HttpRequest.Builder request(String url) {
    return HttpRequest.newBuilder(URI.create(url)).timeout(LIMIT);
  }

  private static String ok(String url, HttpResponse<String> answer) throws IOException {
    if (answer.statusCode() / 100 != 2) {
      throw new IOException(url + " answered " + answer.statusCode() + ": " + answer.body());
    }
    return answer.body();
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws IOException {
    try {
      return CLIENT.send(request.build(), BodyHandlers.ofString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
