package io.productify.optimizer.api;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.startsWith;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.client.WireMock;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.ValidatableResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests that name their load, namespace or job. The load is 400 requests a second. */
@QuarkusTest
@ExtendWith(StoppedClock.class)
@TestProfile(ReactiveHttpTest.OnStubbedPrometheus.class)
@WithTestResource(StubbedPrometheus.class)
class NamedLoadHttpTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String CAPACITY = "requests_per_second_per_replica";

  @BeforeEach
  void serveLoad() {
    StubbedPrometheus.serveLoad(400);
  }

  private static ObjectNode request(int running, Map<String, String> check) {
    ObjectNode request = JSON.createObjectNode();
    ObjectNode fields = request.putObject("check").put("name", "c").put("source", "s");
    check.forEach(fields::put);
    request.putObject("overrides").put(CAPACITY, 100).put("max_scale_down", 20);
    return request.put("current_replicas", running).put("min_replicas", 1).put("max_replicas", 20);
  }

  private static ValidatableResponse post(ObjectNode request) {
    return PlanAsk.post(request.toString());
  }

  private static ValidatableResponse get(String path) {
    return given().header("Authorization", "Bearer right").get(path).then();
  }

  private static void answer(String path, ResponseDefinitionBuilder answer) {
    StubbedPrometheus.SERVER.stubFor(
        WireMock.get(WireMock.urlPathEqualTo(path)).willReturn(answer));
  }

  private static void answer(String path, String type, String series) {
    answer(
        path,
        WireMock.okJson(
            "{\"status\":\"success\",\"data\":{\"resultType\":\"%s\",\"result\":[%s]}}"
                .formatted(type, series)));
  }

  @Test
  void withACapacityAPlanNeedsNoSeriesOfNomadNorTheirQuery() {
    answer("/api/v1/query", "vector", "");
    post(request(1, Map.of("load", "haproxy:alone")))
        .statusCode(200)
        .body("desired[0]", equalTo(4));
    post(request(1, Map.of("metric_app_name", "alone")))
        .statusCode(200)
        .body("desired[0]", equalTo(4));

    answer("/api/v1/query", WireMock.serverError());
    post(request(1, Map.of("load", "haproxy:alone")))
        .statusCode(200)
        .body("desired[0]", equalTo(4));
  }

  @Test
  void aMissingSeriesIsNamedInTheAnswerWithTheKeyToSet() {
    answer("/api/v1/query", "vector", "");
    ObjectNode unsized = request(1, Map.of("load", "haproxy:unsized"));
    unsized.remove("overrides");
    post(unsized).statusCode(503).body("message", containsString(CAPACITY));

    answer("/api/v1/query_range", "matrix", "");
    post(request(1, Map.of("load", "haproxy:gone")))
        .statusCode(503)
        .body("series", contains("haproxy_backend_http_requests_total"))
        .body("message", containsString("\"gone\" in the label proxy; check the load's name"));
    post(request(1, Map.of("metric_app_name", "gone")))
        .statusCode(503)
        .body("message", containsString("pfy_total_requests{app=~\"gone\"}; set load"));
  }

  @Test
  void aSizeFromSeveralJobsLowersNoCountUnlessTheCapacityIsGiven() {
    String size =
        "{\"metric\":{\"series\":\"nomad_client_allocs_%s_allocated\",\"exported_job\":\"%s\"},\"value\":[0,\"4000\"]}";
    answer(
        "/api/v1/query",
        "vector",
        String.join(
            ",",
            size.formatted("cpu", "a"),
            size.formatted("memory", "a"),
            size.formatted("cpu", "b")));
    ObjectNode request = request(9, Map.of("metric_app_name", "ambiguous", "group", "web"));
    post(request).body("desired[0]", equalTo(4));

    request.withObject("/overrides").remove(CAPACITY);
    post(request)
        .body("desired[0]", equalTo(9))
        .body("reason", containsString("set namespace and job"));
  }

  @Test
  void aCapacityThatIsAGuessIsCalledOneAndGivesNoServedShare() {
    ObjectNode request =
        request(
            3,
            Map.of("load", "query", "query", "sum(jobs_open)", "job", "guess", "group", "guess"));
    request.withObject("/overrides").put("service_level", 99.9).remove(CAPACITY);

    post(request)
        .statusCode(200)
        .body("reason", containsString("(a guess from the replica's size: set " + CAPACITY + ")"))
        .body("service_level.promised", equalTo(99.9f))
        .body("service_level.served", nullValue())
        .body("service_level.error_budget_left", nullValue());
    get("/applications/guess/guess")
        .statusCode(200)
        .body("summary.service_level.served", nullValue());

    request.withObject("/overrides").put(CAPACITY, 100);
    post(request)
        .body("reason", not(containsString("guess")))
        .body("service_level.served", notNullValue());
  }

  @Test
  void namesakesAreApplicationsOfTheirOwn() {
    answer("/api/v1/query", "vector", "");
    post(request(3, Map.of("load", "haproxy:twin", "group", "twins", "namespace", "prod")))
        .statusCode(200);
    get("/serving/twins/twin").statusCode(200).body("identity.namespace", equalTo("prod"));
    post(request(7, Map.of("load", "haproxy:twin", "group", "twins", "namespace", "staging")))
        .statusCode(200);

    List<String> keys =
        get("/applications?q=twins")
            .body("applications.identity.load", contains("haproxy:twin", "haproxy:twin"))
            .extract()
            .path("applications.app");
    String staging =
        keys.stream().filter(key -> key.startsWith("twin.staging~")).findAny().orElseThrow();
    get("/applications/twins/" + staging).statusCode(200).body("summary.replicas.now", equalTo(7));
    get("/serving/twins/twin").statusCode(404);
    assertThat(given().get("/metrics").asString())
        .contains(keys.stream().map("app=\"%s\""::formatted).toList());
  }

  @Test
  void theRequestThatTheConsoleRepeatsIsThatOfTheSameApplication() {
    post(request(
            3,
            Map.of(
                "load",
                "query",
                "query",
                "rate(hits[1m]) or vector(0)",
                "job",
                "a/b",
                "group",
                "again")))
        .statusCode(200);
    Map<String, Object> repeated =
        get("/applications/again/a_b").statusCode(200).extract().path("request");

    post(JSON.valueToTree(repeated)).statusCode(200);

    get("/applications?q=again")
        .body("matching", equalTo(1))
        .body("applications[0].app", startsWith("a_b"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "shop;;check.load;SOURCE:NAME",
        "trafik:shop;;check.load;known are traefik, envoy",
        "query;;check.load;1 to 2048 characters",
        "http:shop;env;check.load_matchers;label=value",
        "'';env=prod;check.metric_app_name;unless check.load"
      })
  void aWrongLoadIsRefusedWithTheRemedy(
      String load, String matchers, String field, String message) {
    post(request(1, Map.of("load", load, "load_matchers", matchers == null ? "" : matchers)))
        .statusCode(422)
        .body("violations.field", contains(field))
        .body("violations[0].message", containsString(message));
  }

  @Test
  void aSettingThatCouldNotActIsRefused() {
    post(request(1, Map.of("load", "query", "query", "up", "load_matchers", "a=b")))
        .body("violations.field", contains("check.load_matchers"));
    ObjectNode latency = request(1, Map.of("load", "traefik:shop"));
    latency.withObject("/overrides").put("latency_ms", 200);
    post(latency).body("violations[0].message", containsString("set job and group"));
  }

  @Test
  void anEngineThatReadsNothingDoesNotWaitForPrometheus() {
    StubbedPrometheus.Gate.INSTANCE.shut();
    try {
      assertThat(PlanAsk.running(3).engine("hold").told().fallback()).isFalse();
    } finally {
      StubbedPrometheus.Gate.INSTANCE.open();
    }
  }
}
