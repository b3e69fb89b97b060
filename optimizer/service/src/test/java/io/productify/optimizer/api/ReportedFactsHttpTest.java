package io.productify.optimizer.api;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.http.ContentType;
import java.io.File;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Requests of a caller that measures its own signals, after the example of the contract: 3 replicas
 * at 80 % CPU.
 */
@QuarkusTest
@ExtendWith(StoppedClock.class)
@TestProfile(OptimizeResourceTest.OnRecordedWindows.class)
class ReportedFactsHttpTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  private static ObjectNode request(String group) throws IOException {
    ObjectNode request =
        (ObjectNode) JSON.readTree(new File("../../docs/contract/optimize-request-swarm.json"));
    request.withObject("/check").put("group", group);
    request.withObject("/overrides").put("scale_up_duration", 0).put("pool", group);
    return request.put("engine", "reactive");
  }

  private static JsonNode ask(ObjectNode request) {
    return PlanAsk.Told.of(PlanAsk.post(request.toString()).statusCode(200).extract().asString())
        .body();
  }

  private static int count(ObjectNode request) {
    return ask(request).at("/desired/0").asInt();
  }

  @ParameterizedTest
  @CsvSource({"fresh, -200, 4", "stale, -400, 3", "future, 9999, 4"})
  void signalsCountForFiveMinutes(String group, int seconds, int count) throws IOException {
    ObjectNode request = request(group);
    request
        .withObject("/signals")
        .put("measured_at", StoppedClock.now().plusSeconds(seconds).toString());

    assertThat(count(request)).isEqualTo(count);
  }

  @Test
  void anOddSignalIsMissing() throws IOException {
    ObjectNode request = request("odd");
    request.withObject("/signals/values").put("average_cpu", -1);

    assertThat(ask(request).path("reason").asText()).contains("there is no average cpu");
  }

  @ParameterizedTest
  @CsvSource({"true, 20, 12", "true, 8, 8", "false, 20, 1"})
  void aCountThatADeployHasResetComesBackAtOnceWithinTheLimits(boolean reset, int max, int count)
      throws IOException {
    ObjectNode request = request("reset-" + count);
    request.withObject("/signals/values").put("average_cpu", 50);
    request.withObject("/overrides").put("max_replicas", 20);
    ask(request.put("current_replicas", 12));
    request.withObject("/overrides").put("max_replicas", max);

    assertThat(count(request.put("current_replicas", 1).put("count_reset", reset)))
        .isEqualTo(count);
  }

  @Test
  void aCountAtItsMaximumAsksForNoNode() throws IOException {
    ObjectNode request = request("at-max").put("current_replicas", 8);

    assertThat(ask(request).path("reason").asText()).contains("at_max");
    assertThat(ask(request).has("hosts")).isFalse();
  }

  /** Each plan goes from 3 to its maximum of 8. */
  @ParameterizedTest(name = "{0} plans and room for {1}: {2} missing")
  @CsvSource({"1, 5, 0", "1, 4, 1", "1, 0, 5", "2, 10, 0", "2, 9, 1"})
  void plansThatNeedMoreRoomThanThePoolHasAskForNodesAtTheThirdRequest(
      int plans, int room, int missing) throws IOException {
    ObjectNode request = request("room-" + room).put("engine", "hybrid");
    request.withObject("/overrides").put("requests_per_second_per_replica", 1);
    request.withObject("/signals/values").put("room", room);
    for (int plan = 0; plan < plans; plan++) {
      request.withObject("/check").put("task", "task-" + plan);
      ask(request);
    }

    assertThat(ask(request).has("hosts")).isFalse();
    assertThat(ask(request).at("/hosts/replicas").asInt()).isEqualTo(missing);
  }

  /** The node that stays has 100 bytes and uses 30; the threshold is 65 %. */
  @ParameterizedTest
  @CsvSource({"34, true", "35, false", "null, false", "-1, false"})
  void aNodeMayGoByTheMemoryThatTheCallerReports(String used, boolean approved) {
    String body =
        """
        {"pool": "reported%1$s", "node": "a", "nodes": {
          "a": {"used_bytes": %1$s, "total_bytes": 100}, "b": {"used_bytes": 30, "total_bytes": 100}}}
        """
            .formatted(used);

    assertThat(
            given()
                .header("Authorization", "Bearer right")
                .contentType(ContentType.JSON)
                .body(body)
                .post("/hosts/scale-in-request")
                .jsonPath()
                .getBoolean("approved"))
        .isEqualTo(approved);
  }

  @ParameterizedTest
  @CsvSource({"1, false, true", "3, false, false", "3, true, false", "null, true, false"})
  void aNodeMayGoByTheCpuThatTheCallerReports(String used, boolean capacityOnly, boolean approved) {
    String body =
        """
        {"pool": "cpu%1$s", "node": "a", "capacity_only": %2$s, "nodes": {
          "a": {"used_bytes": 1, "total_bytes": 100, "used_cpus": %1$s, "total_cpus": 4},
          "b": {"used_bytes": 1, "total_bytes": 100, "used_cpus": 1, "total_cpus": 4}}}
        """
            .formatted(used, capacityOnly);

    assertThat(
            given()
                .header("Authorization", "Bearer right")
                .contentType(ContentType.JSON)
                .body(body)
                .post("/hosts/scale-in-request")
                .jsonPath()
                .getBoolean("approved"))
        .isEqualTo(approved);
  }

  /** Half of the four schedulable nodes of rack r1. */
  @ParameterizedTest
  @CsvSource({"1, 2", "3, 0"})
  void theShareOfNodesFollowsTheNodesThatTheCallerReports(int fewest, int count)
      throws IOException {
    ObjectNode request =
        request("share-" + fewest)
            .put("engine", "node-share")
            .put("min_replicas", 0)
            .put("current_replicas", 1);
    request
        .withObject("/overrides")
        .put("node_percentage", 50)
        .put("node_min_servers", fewest)
        .put("node_meta", "rack=r1");
    for (int node = 0; node < 8; node++) {
      request
          .withObject("/nodes/n" + node)
          .put("schedulable", node > 1)
          .withObject("/meta")
          .put("rack", node < 6 ? "r1" : "r2");
    }

    assertThat(count(request)).isEqualTo(count);
  }

  @Test
  void theAnswerHasTheWarmUpAndWhatBlocksAScaleDown() throws IOException {
    ObjectNode request = request("rules");
    request.withObject("/overrides").put("warm_up_seconds", 200);

    JsonNode rules = ask(request).path("rules");

    assertThat(rules.path("warm_up_seconds").asInt()).isEqualTo(200);
    assertThat(rules.path("scale_down_blockers").toString())
        .isEqualTo(
            "[{\"reason\":\"there is no average limit memory: no removal\",\"missing\":true}]");
  }

  @Test
  void theConsoleCanRepeatTheRequestWithItsFacts() throws IOException {
    ObjectNode request = request("repeated");
    ask(request);

    JsonNode repeated =
        JSON.readTree(
                given()
                    .header("Authorization", "Bearer right")
                    .get("/applications/repeated/shop@swarm")
                    .asString())
            .path("request");

    assertThat(repeated.path("allocation")).isEqualTo(request.path("allocation"));
    assertThat(repeated.at("/signals/values/average_cpu").asInt()).isEqualTo(80);
    assertThat(ask((ObjectNode) repeated).path("fallback").asBoolean()).isFalse();
  }
}
