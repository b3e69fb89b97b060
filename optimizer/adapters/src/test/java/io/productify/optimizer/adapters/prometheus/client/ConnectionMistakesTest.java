package io.productify.optimizer.adapters.prometheus.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.productify.optimizer.adapters.prometheus.FakePrometheus;
import io.productify.optimizer.testing.Await;
import io.vertx.mutiny.core.Vertx;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A wrong address or wrong credentials get their likely cause, and the setting. */
class ConnectionMistakesTest {

  private static final String SECRET = "s3cr3t";

  private final Vertx vertx = Vertx.vertx();
  private final FakePrometheus store = new FakePrometheus("");

  @AfterEach
  void stop() {
    vertx.closeAndAwait();
    store.close();
  }

  private String failure(String url, Access access) {
    try (QueryApi client =
        new PrometheusClient(
            vertx, new Endpoint(url, Await.LIMIT_MILLIS, Optional.empty(), access), () -> {})) {
      return client
          .ping(List.of("traefik_router_requests_total"), Instant.EPOCH)
          .map(answer -> "")
          .onFailure()
          .recoverWithItem(Throwable::getMessage)
          .await()
          .indefinitely();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "404 | 404 page not found | none | path prefix in OPTIMIZER_PROMETHEUS_URL | credentials",
        "401 | Unauthorized | none | none are set: set OPTIMIZER_PROMETHEUS_USER | Grafana",
        "401 | Unauthorized | basic | check OPTIMIZER_PROMETHEUS_USER and OPTIMIZER_PROMETHEUS_PASSWORD | TOKEN",
        "401 | Unauthorized | token | check OPTIMIZER_PROMETHEUS_BEARER_TOKEN | PASSWORD",
        "403 | Forbidden | token | the right to read | PASSWORD",
        "401 | no org id | none | X-Scope-OrgID | credentials",
        "401 | {\"message\":\"Unauthorized\"} | none | that of Grafana | credentials",
        "404 | <title>Grafana</title> | token | that of Grafana | credentials",
        "302 | Found | none | a login page or Grafana does: set OPTIMIZER_PROMETHEUS_URL | credentials",
        "200 | <html></html> | none | returns a web page | JSON"
      })
  void anAnswerOfSomethingElseNamesItsLikelyCause(
      int status, String body, String credentials, String named, String notNamed) {
    store.everything(
        FakePrometheus.status(status)
            .withHeader("WWW-Authenticate", "Basic")
            .withHeader("Location", store.url() + "/login")
            .withHeader("X-Secret", SECRET)
            .withBody(body));
    Access access =
        Objects.requireNonNull(
            Map.of(
                    "none",
                    Access.open(),
                    "basic",
                    Access.basic("sre", SECRET, Map.of()),
                    "token",
                    Access.bearer(SECRET, Map.of()))
                .get(credentials));

    assertThat(failure(store.url(), access))
        .contains(named)
        .doesNotContain(notNamed, SECRET, "traefik");
    assertThat(store.requests()).as("no redirect is followed").hasSize(1);
  }

  @Test
  void httpsToAPlainServerNamesTheScheme() {
    assertThat(failure(store.url().replace("http:", "https:"), Access.open()))
        .contains("check https in OPTIMIZER_PROMETHEUS_URL");
  }

  @ParameterizedTest
  @CsvSource({
    "http://sre:s3cr3t@prometheus:9090, OPTIMIZER_PROMETHEUS_USER",
    "http://sre:s3cr3t%@prometheus:9090, OPTIMIZER_PROMETHEUS_USER",
    "https://monitoring.example/d/abc/shop?orgId=1, Grafana"
  })
  void anAddressThatHoldsMoreSaysWhereThatGoes(String url, String named) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Endpoint.of(url))
        .withMessageContaining(named)
        .withMessageNotContaining(SECRET);
  }
}
