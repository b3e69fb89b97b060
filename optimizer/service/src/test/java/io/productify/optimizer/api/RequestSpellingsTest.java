package io.productify.optimizer.api;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.http.ContentType;
import io.restassured.specification.RequestSpecification;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A request may use the spellings of a policy, and a mistyped dry run is refused. */
@QuarkusTest
@TestProfile(OptimizeResourceTest.OnRecordedWindows.class)
class RequestSpellingsTest {

  private static RequestSpecification spelledAsInAPolicy() {
    return given()
        .header("Authorization", "Bearer right")
        .contentType(ContentType.JSON)
        .body(
            """
            {"check": {"name": "check", "source": "prometheus", "app": "renamed"},
             "plan_interval_seconds": 45, "overrides": {"service_level": "99.9"},
             "current_replicas": 4, "min_replicas": 1, "max_replicas": 50}
            """);
  }

  @Test
  void appAndPlanIntervalAreRead() {
    assertThat(spelledAsInAPolicy().post("/optimize?dry_run=true").jsonPath().getList("desired"))
        .hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"dryrun", "dry-run", "dryRun", "dry", "dry_rum"})
  void aNearMissOfADryRunIsRefused(String name) {
    assertThat(
            spelledAsInAPolicy()
                .post("/optimize?" + name + "=true")
                .then()
                .statusCode(422)
                .extract()
                .asString())
        .contains("did you mean dry_run?");
  }
}
