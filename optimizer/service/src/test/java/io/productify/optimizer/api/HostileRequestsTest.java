package io.productify.optimizer.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.productify.optimizer.api.guard.RequestGuard;
import io.productify.optimizer.testing.Await;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Malicious requests as raw bytes. The answers must not reveal anything. */
@QuarkusTest
@TestProfile(OptimizeResourceTest.OnRecordedWindows.class)
class HostileRequestsTest {

  private static final int PATIENCE_MILLIS = (int) Await.LIMIT.toMillis();
  private static final String TOKEN = "Authorization: Bearer right\r\n";
  private static final String JSON = "Content-Type: application/json\r\n";

  /** Sends a request, and reads until the server closes the connection. */
  private static String send(String bytes) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), RestAssured.port)) {
      socket.setSoTimeout(PATIENCE_MILLIS);
      socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
      InputStream answer = socket.getInputStream();
      return new String(answer.readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }

  private static String request(String line, String headers, String body) throws IOException {
    return send(
        "%s HTTP/1.1\r\nHost: x\r\nConnection: close\r\n%sContent-Length: %d\r\n\r\n%s"
            .formatted(line, headers, body.length(), body));
  }

  private static void assertStatus(String answer, int status) {
    assertThat(answer).startsWith("HTTP/1.1 " + status + " ");
  }

  private static void assertError(String answer, int status, String code) {
    assertThat(answer)
        .matches("(?s)HTTP/1.[01] " + status + " .*")
        .contains("{\"error\":\"" + code + "\"")
        .containsIgnoringCase("X-Content-Type-Options: nosniff")
        .containsIgnoringCase("X-Request-Id: ")
        .doesNotContain("Exception", "\tat ", "io.", "org.", "com.", "stack");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /models",
        "GET /models;a=b",
        "GET /models;",
        "GET /models%3Ba=b",
        "GET //models",
        "GET /models/",
        "GET /x/../models",
        "GET /%6dodels",
        "GET /decisions;x",
        "GET /serving;x",
        "GET /serving;x/a/b",
        "GET /serving/a;x/b",
        "POST /optimize;x",
        "POST /hosts;x/scale-in-request",
        "POST /hosts/scale-in-request;x"
      })
  void noSpellingOfAProtectedRouteGetsPastTheToken(String line) throws IOException {
    String withoutToken = request(line, JSON, "{\"node\":\"n1\"}");
    assertThat(withoutToken).matches("(?s)HTTP/1.1 (401|404) .*");
    assertThat(request(line, JSON + "Authorization: Bearer wrong\r\n", "{}"))
        .matches("(?s)HTTP/1.1 (401|404) .*");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/%zz", "/%", "/models?limit=%zz", "/serving/%zz/x", "/metrics?n=%zz"})
  void aBadEscapeIsRefusedWithoutAWord(String path) throws IOException {
    assertThat(request("GET " + path, TOKEN, "")).startsWith("HTTP/1.1 400 ").endsWith("\r\n\r\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"HTTP/1.1", "HTTP/1.0"})
  void aRequestWithoutAHostIsAnErrorOfTheApi(String version) throws IOException {
    String bytes = "GET /health %s\r\nConnection: close\r\n\r\n".formatted(version);
    assertError(send(bytes), 400, "malformed_json");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TRACE", "PUT", "DELETE", "PATCH", "CONNECT", "FOO"})
  void openRoutesKnowNoOtherMethods(String method) throws IOException {
    for (String path : new String[] {"/", "/health", "/metrics", "/docs", "/openapi"}) {
      String answer = request(method + " " + path, "", "");
      assertError(answer, 405, "method_not_allowed");
      assertThat(answer).containsIgnoringCase("\r\nAllow: GET, HEAD, POST, OPTIONS\r\n");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "GET /optimize | POST, OPTIONS",
        "PUT /hosts/scale-in-request | POST, OPTIONS",
        "POST /models | GET, HEAD, OPTIONS",
        "DELETE /serving/web/shop | GET, HEAD, OPTIONS"
      })
  void aRouteThatRefusesAMethodNamesThoseItHas(String line, String methods) throws IOException {
    String answer = request(line, TOKEN, "");
    assertError(answer, 405, "method_not_allowed");
    assertThat(answer).containsIgnoringCase("\r\nAllow: " + methods + "\r\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/optimize", "/hosts/scale-in-request"})
  void aBodyThatIsNoJsonOrGoesTooDeepIsMalformed(String path) throws IOException {
    for (String body :
        new String[] {
          "{\"node\":",
          "[".repeat(50_000),
          "{\"a\":".repeat(50_000),
          "{\"zzz\":" + "[".repeat(2000) + "]".repeat(2000) + "}",
          "{\"zzz\":" + "9".repeat(100_000) + "}",
          "\u0000"
        }) {
      assertError(request("POST " + path, TOKEN + JSON, body), 400, "malformed_json");
    }
  }

  static Stream<Arguments> beyondALimit() {
    String name = "a".repeat(257);
    String nodes =
        IntStream.range(0, 10_001)
            .mapToObj("\"n%d\":{}"::formatted)
            .collect(Collectors.joining(","));
    return Stream.of(
        arguments("/loads/match", "{\"name\":\"%s\"}".formatted(name), 422, "name"),
        arguments(
            "/loads/match",
            "{\"name\":\"a\",\"links\":{\"services\":[%s{}]}}".formatted("{},".repeat(100)),
            422,
            "links.services"),
        arguments(
            "/loads/match",
            "{\"name\":\"a\",\"links\":{\"routes\":[%s{}]}}".formatted("{},".repeat(1000)),
            422,
            "links.routes"),
        arguments(
            "/loads/match",
            "{\"name\":\"a\",\"links\":{\"routes\":[{\"name\":\"%s\"}]}}".formatted(name),
            422,
            "links.routes[0].name"),
        arguments(
            "/loads/pods",
            "{\"name\":\"a\",\"namespace\":\"%s\"}".formatted(name),
            422,
            "namespace"),
        arguments("/hosts/scale-in-request", "{\"node\":\"%s\"}".formatted(name), 422, "node"),
        arguments("/hosts/scale-in-request", "{\"nodes\":{%s}}".formatted(nodes), 422, "nodes"),
        arguments("/optimize", "{\"nodes\":{%s}}".formatted(nodes), 422, "at most 10000 nodes"),
        arguments(
            "/optimize",
            "{\"metrics\":[%s{}]}".formatted("{},".repeat(500_000)),
            400,
            "too many values"),
        arguments(
            "/events",
            "{\"reason\":\"%s\"}".formatted("a".repeat(3 << 20)),
            422,
            "at most 2097152 bytes"));
  }

  @ParameterizedTest(name = "{0} {3}")
  @MethodSource("beyondALimit")
  void aBodyBeyondALimitIsRefusedWithThatLimit(String path, String body, int status, String named)
      throws IOException {
    String answer = request("POST " + path, TOKEN + JSON, body);

    assertStatus(answer, status);
    assertThat(answer).contains(named);
  }

  @ParameterizedTest
  @CsvSource({"1048576, 422", "1048577, 401"})
  void whoIsNotKnownYetMaySendAMegabyte(int bytes, int status) throws IOException {
    // Of a caller that may ask, this is an empty request.
    String token = "{\"token\": \"right\"}";
    assertStatus(
        request("POST /optimize", JSON, token + " ".repeat(bytes - token.length())), status);
  }

  @Test
  void whoIsNotKnownYetHasToSayHowMuchComes() throws IOException {
    assertError(
        send(
            "POST /optimize HTTP/1.1\r\nHost: x\r\n"
                + JSON
                + "Connection: close\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n"),
        401,
        "unauthorized");
  }

  @ParameterizedTest
  @CsvSource({"false, 1048576, 4", "true, 10485760, 1"})
  void unfinishedBodiesShareABoundedPartOfTheMemoryAndGiveItBack(
      boolean known, int announced, int leastAccepted) throws IOException {
    String headers = JSON + (known ? TOKEN : "");
    List<Socket> unfinished = new ArrayList<>();
    try {
      int room = known ? RequestGuard.KNOWN_SENDERS_BYTES : RequestGuard.UNKNOWN_SENDERS_BYTES;
      while (unfinished.size() <= room / announced) {
        unfinished.add(announce(headers, announced));
      }
      Await.until("a refusal", () -> !answered(unfinished).isEmpty());
      List<Socket> refused = answered(unfinished);
      String answer =
          new Scanner(refused.get(0).getInputStream(), StandardCharsets.ISO_8859_1)
              .useDelimiter("}")
              .next();
      assertError(answer, 503, "overloaded");
      assertThat(answer).containsIgnoringCase("Retry-After: 1");
      assertThat(refused).hasSizeLessThanOrEqualTo(unfinished.size() - leastAccepted);
    } finally {
      for (Socket socket : unfinished) {
        socket.close();
      }
    }
    Await.until(
        "the memory is given back",
        () -> {
          try {
            return request("POST /optimize", headers, "{\"token\": \"right\"}")
                .startsWith("HTTP/1.1 422 ");
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private static List<Socket> answered(List<Socket> sockets) {
    return sockets.stream()
        .filter(socket -> {
          try {
            return socket.getInputStream().available() > 0;
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        })
        .toList();
  }

  private static Socket announce(String headers, int bytes) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), RestAssured.port);
    socket
        .getOutputStream()
        .write(
            "POST /optimize HTTP/1.1\r\nHost: x\r\n%sContent-Length: %d\r\n\r\n"
                .formatted(headers, bytes)
                .getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  @Test
  void anAnswerThatNeedsATokenIsKeptNowhere() throws IOException {
    assertThat(request("GET /models", TOKEN, "")).containsIgnoringCase("Cache-Control: no-store");
  }

  @Test
  void thereIsNoHttp2() throws IOException {
    String upgrade =
        "Upgrade: h2c\r\nHTTP2-Settings: AAMAAABkAARAAAAAAAIAAAAA\r\nConnection: Upgrade\r\n";
    assertThat(request("GET /health", upgrade, "")).doesNotContain("101 Switching");
  }
}
