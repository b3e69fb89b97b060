package io.productify.optimizer.api;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Observe mode over HTTP, with recorded load. */
@Tag("slow")
@QuarkusTest
@TestProfile(ObserveModeHttpTest.Observing.class)
class ObserveModeHttpTest {

  public static final class Observing implements QuarkusTestProfile {
    @Override
    public Map<String, String> getConfigOverrides() {
      return Map.of(
          "optimizer.token",
          "right",
          "optimizer.only-test-data",
          "true",
          "optimizer.mode",
          "observe");
    }
  }

  /** Forty replicas are more than the recorded load needs, and two may be removed in a step. */
  @Test
  void answersTheCurrentCountAndShowsThePlan() {
    JsonPath answer =
        given()
            .header("Authorization", "Bearer right")
            .contentType(ContentType.JSON)
            .queryParam("explain", true)
            .body(
                """
                {"check": {"name": "check", "source": "prometheus", "group": "web",
                 "metric_app_name": "observed", "task": "server"}, "cache_size": 45,
                 "current_replicas": 40, "min_replicas": 1, "max_replicas": 50}
                """)
            .post("/optimize")
            .then()
            .statusCode(200)
            .extract()
            .jsonPath();
    assertThat(answer.getList("desired", Integer.class)).containsExactly(40, 40, 40);
    assertThat(answer.getBoolean("fallback")).isFalse();
    assertThat(answer.getString("reason"))
        .startsWith("observe mode: would have set 36; ")
        .contains("requests/s each");
    assertThat(answer.getList("explanation.plan.planned", Integer.class))
        .containsExactly(36, 32, 28);
    assertThat(answer.getDouble("cost_breakdown.replica_cost")).isPositive();
    assertThat(given().get("/metrics").asString())
        .contains("pfy_optimizer_desired_replicas{app=\"observed\",group=\"web\"} 40.0")
        .contains("pfy_optimizer_planned_replicas{app=\"observed\",group=\"web\"} 36.0")
        .contains("pfy_optimizer_requests_total{outcome=\"planned\"}");
  }

  @Test
  void aServiceWithAnotherLoadEndsItsEarlierApplicationUnlessThatStillAsks() {
    List.of("a", "b", "a", "b", "b", "a").forEach(load -> askOnSwarm("shared", load));
    List.of("a", "b", "b", "b").forEach(load -> askOnSwarm("changed", load));

    assertThat(given().get("/metrics").asString())
        .contains("pfy_optimizer_removed_timestamp_seconds{app=\"a\",group=\"changed\"}")
        .doesNotContain("pfy_optimizer_desired_replicas{app=\"a\",group=\"changed\"}")
        .contains("pfy_optimizer_desired_replicas{app=\"b\",group=\"changed\"}")
        .doesNotContainPattern("pfy_optimizer_removed_timestamp_seconds.*shared");
  }

  private static void askOnSwarm(String service, String load) {
    given()
        .header("Authorization", "Bearer right")
        .contentType(ContentType.JSON)
        .body(
            """
            {"check": {"name": "swarmctl", "source": "swarm", "group": "%s", "metric_app_name": "%s"},
             "current_replicas": 4, "min_replicas": 1, "max_replicas": 50}
            """
                .formatted(service, load))
        .post("/optimize")
        .then()
        .statusCode(200);
  }

  @Test
  void aWrongAccountOfTheCallerIsNamed() {
    String answer =
        given()
            .header("Authorization", "Bearer right")
            .contentType(ContentType.JSON)
            .body(
                """
                {"check": {"name": "check", "source": "kubernetes", "app": "observed"},
                 "current_replicas": 4, "min_replicas": 1, "max_replicas": 50,
                 "observation": {"since": "yesterday", "replica_hours": NaN, "recommended_replica_hours": -1}}
                """)
            .post("/optimize")
            .asString();

    assertThat(answer)
        .contains("observation.since", "was NaN", "observation.recommended_replica_hours");
  }
}
