package io.productify.optimizer.adapters.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import io.productify.optimizer.adapters.http.Connection;
import io.productify.optimizer.adapters.http.OwnCertificate;
import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.client.PrometheusClient;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.testing.PlayedTimers;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.mutiny.core.Vertx;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways to a store that stands behind a gateway. */
class StoreConnectionTest {

  private static final Connection DIRECT = Connection.trusting(Optional.empty());
  private static final String NOTHING =
      "{\"status\":\"success\",\"data\":{\"resultType\":\"vector\",\"result\":[]}}";

  private final Vertx vertx = Vertx.vertx();
  private final FakePrometheus store = new FakePrometheus("");

  private final PlayedTimers timers = new PlayedTimers();

  @AfterEach
  void stop() {
    vertx.closeAndAwait();
    store.close();
  }

  private PrometheusMetricsSource source(String url, Connection connection, String parameters) {
    Endpoint endpoint = new Endpoint(url, Await.LIMIT_MILLIS, connection, Access::open, parameters);
    return new PrometheusMetricsSource(
        new QueryApi.Connector(each -> new PrometheusClient(vertx, each, () -> {}, timers), timers),
        new PrometheusSettings(endpoint, WindowSettings.defaults(), SeriesSettings.defaults()),
        SignalSettings.defaults());
  }

  private static boolean answers(PrometheusMetricsSource source) {
    return source.ping(Instant.EPOCH).toCompletableFuture().join();
  }

  @Test
  void aProxyReachesAHostWithAnUnderscore() {
    Connection proxied =
        new Connection(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(store.url()));

    assertThat(answers(source("http://monitoring_prometheus.invalid:9090", proxied, ""))).isTrue();
    assertThat(store.requests().get(0).getHeader("Host"))
        .isEqualTo("monitoring_prometheus.invalid:9090");
  }

  @Test
  void furtherParametersGoWithEveryQuery() {
    answers(source(store.url(), DIRECT, "latency_offset=1s&extra_filters[]={a=~\"b+%26\"}"));

    LoggedRequest sent = store.requests().get(0);
    assertThat(sent.queryParameter("latency_offset").firstValue()).isEqualTo("1s");
    assertThat(sent.queryParameter("extra_filters[]").firstValue()).isEqualTo("{a=~\"b+&\"}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"offset", "a=1&", "a=100%", "step=1"})
  void aParameterThatIsNoneOrWouldChangeTheQueryIsRefused(String parameters) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> source(store.url(), DIRECT, parameters))
        .withMessageContaining("optimizer.prometheus-query-parameters");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aQueryWhoseKeptConnectionClosesIsSentAgain(boolean reset) throws Exception {
    try (ServerSocket server = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
      for (int connection = 0; connection < 2; connection++) {
        new Thread(() -> answerOnceAndClose(server, reset)).start();
      }
      PrometheusMetricsSource source =
          source("http://127.0.0.1:" + server.getLocalPort(), DIRECT, "");

      assertThat(answers(source)).as("on a new connection").isTrue();
      assertThat(answers(source)).as("on the kept connection").isTrue();
    }
  }

  /** Answers the first request of a connection, and closes it when the second has come. */
  private static void answerOnceAndClose(ServerSocket server, boolean reset) {
    try (Socket connection = server.accept()) {
      connection.setSoLinger(reset, 0);
      BufferedReader requests =
          new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
      skipRequest(requests);
      String answer = "HTTP/1.1 200 OK\r\nContent-Length: " + NOTHING.length() + "\r\n\r\n";
      connection.getOutputStream().write((answer + NOTHING).getBytes(UTF_8));
      skipRequest(requests);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void skipRequest(BufferedReader requests) throws IOException {
    String line = requests.readLine();
    while (line != null && !line.isEmpty()) {
      line = requests.readLine();
    }
  }

  @Test
  void aStoreThatAsksForAPauseGetsNoQueryDuringIt() {
    store.everything(FakePrometheus.status(429).withHeader("Retry-After", "3600"));
    PrometheusMetricsSource source = source(store.url(), DIRECT, "");

    assertThat(answers(source)).isFalse();
    assertThat(answers(source)).isFalse();
    assertThat(store.requests()).hasSize(1);
  }

  @Test
  void theQueriesGoOnAfterThePause() throws InterruptedException {
    store.everything(FakePrometheus.status(503).withHeader("Retry-After", "1"));
    PrometheusMetricsSource source = source(store.url(), DIRECT, "");
    assertThat(answers(source)).isFalse();
    timers.expire(Duration.ofSeconds(1));

    store.everything(FakePrometheus.status(200).withBody(NOTHING));

    RealPrometheus.await("the store is asked again", () -> answers(source));
  }

  @Test
  void aStoreThatDemandsACertificateGetsOurs(@TempDir Path folder) throws Exception {
    OwnCertificate server = OwnCertificate.make(folder, "localhost", "EC");
    OwnCertificate ours = OwnCertificate.make(folder, "optimizer", "EC");
    HttpServerOptions options =
        new HttpServerOptions()
            .setSsl(true)
            .setSslHandshakeTimeout(Await.LIMIT_SECONDS)
            .setClientAuth(ClientAuth.REQUIRED)
            .setTrustOptions(new PemTrustOptions().addCertPath(ours.cert().toString()))
            .setKeyCertOptions(
                new PemKeyCertOptions()
                    .setCertPath(server.cert().toString())
                    .setKeyPath(server.key().toString()));
    int port =
        vertx
            .createHttpServer(options)
            .requestHandler(request -> request.response().endAndForget(NOTHING))
            .listenAndAwait(0, "127.0.0.1")
            .actualPort();
    String url = "https://localhost:" + port;
    Optional<Path> trusted = Optional.of(server.cert());

    assertThat(
            answers(
                source(
                    url,
                    new Connection(
                        trusted,
                        Optional.of(ours.cert()),
                        Optional.of(ours.key()),
                        Optional.empty()),
                    "")))
        .isTrue();
    assertThat(answers(source(url, Connection.trusting(trusted), ""))).isFalse();
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            source(
                url,
                new Connection(
                    trusted, Optional.of(ours.cert()), Optional.empty(), Optional.empty()),
                ""))
        .withMessageContaining("optimizer.prometheus-key-file must be set together");
  }
}
