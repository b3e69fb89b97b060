package io.productify.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.SocketException;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The messages for errors below HTTP, with exceptions that the JDK's client really throws. */
class CallFailureTest {

  private static final String NOTHING = "HTTP/1.1 header parser received no bytes";

  @Test
  void showsTheOptimizersMessageAsOneBoundedLine() {
    String body =
        "{\"error\":\"metrics_unavailable\",\"series\":[\"a\"],\"message\":\"no a:\\nset load%s\"}";

    assertThat(CallFailure.ofStatus(503, Json.parse(body.formatted(""))).getMessage())
        .isEqualTo("optimizer has no metrics (503 metrics_unavailable: no a: set load)");
    assertThat(CallFailure.ofStatus(503, Json.parse(body.formatted("x".repeat(5000)))).getMessage())
        .hasSizeLessThan(800)
        .endsWith("...)");
  }

  static Stream<Throwable> cut() {
    return Stream.of(
        new IOException(NOTHING, new EOFException("EOF reached while reading")),
        new IOException(NOTHING, new IOException("Broken pipe")),
        new IOException(NOTHING, new IOException("Connection reset by peer")),
        new IOException(NOTHING, new SocketException("Connection reset")),
        new CompletionException(new IOException("closed")));
  }

  @ParameterizedTest
  @MethodSource("cut")
  void aConnectionThatWasMadeAndIsGoneWasClosed(Throwable fault) {
    assertThat(CallFailure.of(fault).getMessage())
        .isEqualTo("optimizer closed the connection without a response");
  }

  static Stream<Throwable> notCut() {
    return Stream.of(
        new ConnectException("Connection refused"),
        new IOException("cannot connect", new ConnectException("Connection reset by peer")),
        new ProtocolException("Invalid status line"),
        new IllegalStateException("closed"));
  }

  @ParameterizedTest
  @MethodSource("notCut")
  void oneThatWasNotMadeOrSpeaksNoHttpWasNot(Throwable fault) {
    assertThat(CallFailure.of(fault).getMessage()).isEqualTo("optimizer unreachable");
  }

  /** The alert on fallbacks leaves out refusals, for which the optimizer has its own. */
  @ParameterizedTest
  @CsvSource({
    "400, refused",
    "422, refused",
    "403, unauthorized",
    "404, unusable_answer",
    "502, server_error"
  })
  void onlyAMistakeInTheRequestIsARefusal(int status, String kind) {
    assertThat(CallFailure.ofStatus(status, Json.parse("")).kind().label()).isEqualTo(kind);
  }
}
