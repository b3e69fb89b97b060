package io.productify.strategy.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.strategy.plan.Evaluation.Sample;
import io.productify.strategy.policy.InvalidConfigException;
import io.productify.strategy.policy.SourceConfig;
import io.productify.strategy.testing.StubOptimizer;
import java.net.http.HttpClient;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests, and answers that are errors. The scenarios query the real Prometheus. */
class PrometheusClientTest {

  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private static PrometheusClient client(String address) throws InvalidConfigException {
    Map<String, String> config =
        Map.of("address", address, "basic_auth_user", "a", "basic_auth_password", "b");
    return new PrometheusClient(SourceConfig.parse(config), () -> HTTP);
  }

  private static String answer(String type, String result) {
    return "{\"data\":{\"resultType\":\"%s\",\"result\":%s}}"
        .formatted(type, result.replace('\'', '"'));
  }

  @Test
  void asksForAWindowInStepsOfASecond() throws Exception {
    String body = answer("matrix", "[{'values':[[1767268799,'1'],[1767268800,'2.5']]}]");
    try (StubOptimizer server = StubOptimizer.answering(200, body)) {
      assertThat(client(server.url() + "/p/").query("a+b", NOW.minusSeconds(1), NOW).join())
          .containsExactly(new Sample(NOW.minusSeconds(1), 1), new Sample(NOW, 2.5));
      StubOptimizer.Request request = server.requests().get(0);
      assertThat(request.path()).isEqualTo("/p/api/v1/query_range");
      assertThat(request.authorization()).isEqualTo("Basic YTpi");
      assertThat(request.body())
          .isEqualTo("query=a%2Bb&start=2026-01-01T11:59:59Z&end=2026-01-01T12:00:00Z&step=1");
    }
  }

  @Test
  void anEmptyResultIsNoSampleAndNotZero() throws Exception {
    try (StubOptimizer server = StubOptimizer.answering(200, answer("vector", "[]"))) {
      assertThat(client(server.url()).query("up", NOW, NOW).join()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "vector|[{'value':[1,'NaN']}]|gives NaN",
        "scalar|[1,'+Inf']|gives +Inf",
        "matrix|[{'values':[]},{'values':[]}]|gives 2 series",
        "vector|[{'histogram':[]}]|holds no numbers",
        "string|[1,'a']|holds no numbers"
      })
  void aResultThatIsNoNumberIsAnError(String type, String result, String words) throws Exception {
    try (StubOptimizer server = StubOptimizer.answering(200, answer(type, result))) {
      assertThatThrownBy(() -> client(server.url()).query("up", NOW, NOW).join())
          .hasMessageContaining(words);
    }
  }

  @Test
  void withoutPrometheusAQueryFailsAndAConstantIsAnswered() throws Exception {
    PrometheusClient client;
    try (StubOptimizer server = StubOptimizer.answering(400, "{\"error\":\"parse error\"}")) {
      client = client(server.url());
      assertThatThrownBy(() -> client.query("up{", NOW, NOW).join())
          .hasMessageEndingWith("Prometheus responded with 400: parse error");
    }
    assertThatThrownBy(() -> client.query("up or vector(0)", NOW, NOW).join())
        .hasMessageEndingWith("is unreachable");
    assertThat(client.query("vector(1)", NOW.minusSeconds(60), NOW).join())
        .containsExactly(new Sample(NOW, 1));
  }

  @Test
  void theConfigurationNamesEveryMistakeAndNoSecret() {
    Map<String, String> config =
        Map.of(
            "address", "http://me:s3cret@127.0.0.1",
            "header_X-Token", "s3cret\nmore",
            "skip_verify", "true",
            "adress", "x",
            "nomad_token", "s3cret");

    assertThatThrownBy(() -> SourceConfig.parse(config))
        .hasMessageContainingAll("4 mistakes", "address", "header_X-Token", "ca_cert", "adress")
        .hasMessageNotContaining("s3cret");
  }
}
