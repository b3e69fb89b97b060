package io.productify.optimizer.api;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.optimizer.adapters.sql.ReleasedStore;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.http.ContentType;
import io.restassured.specification.RequestSpecification;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes, parameters and fields in the OpenAPI document of each release are still there. */
@QuarkusTest
@TestProfile(ObserveModeHttpTest.Observing.class)
class ReleasedRoutesTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  @ParameterizedTest
  @ValueSource(
      strings = {"dca8f1a", "eb7befb", "9951f2bf", "ceeef472", "382c7073", "06ccf107", "65656c0d"})
  void nothingIsGone(String release) throws IOException {
    Set<String> released = names(JSON.readTree(ReleasedStore.bytes(release, "openapi.json")));
    assertThat(released).contains("post /optimize request/check/metric_app_name");
    released.removeAll(names(JSON.readTree(given().get("/openapi?format=json").asString())));
    assertThat(released).as("released, and now gone").isEmpty();
  }

  private static Set<String> names(JsonNode document) {
    Set<String> names = new TreeSet<>();
    for (var path : document.path("paths").properties()) {
      for (var method : path.getValue().properties()) {
        String route = method.getKey() + " " + path.getKey();
        JsonNode operation = method.getValue();
        names.add(route);
        operation
            .path("parameters")
            .forEach(p -> names.add(route + " ?" + p.path("name").asText()));
        String body = "/content/application~1json/schema";
        addFields(route + " request", operation.at("/requestBody" + body), document, names);
        addFields(route + " answer", operation.at("/responses/200" + body), document, names);
      }
    }
    return names;
  }

  private static void addFields(String path, JsonNode schema, JsonNode document, Set<String> all) {
    if (schema.has("$ref")) {
      addFields(path, document.at(schema.get("$ref").asText().substring(1)), document, all);
    }
    for (String part : Set.of("items", "additionalProperties")) {
      if (schema.has(part)) {
        addFields(path, schema.get(part), document, all);
      }
    }
    for (String choices : Set.of("anyOf", "oneOf", "allOf")) {
      schema.path(choices).forEach(choice -> addFields(path, choice, document, all));
    }
    for (var field : schema.path("properties").properties()) {
      all.add(path + "/" + field.getKey());
      addFields(path + "/" + field.getKey(), field.getValue(), document, all);
    }
  }

  private static RequestSpecification withTheNewNames() {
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
  void theNewNamesActLikeTheReleasedOnes() {
    assertThat(withTheNewNames().post("/optimize?dry_run=true").jsonPath().getList("desired"))
        .containsExactly(4, 4, 4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"dryrun", "dry-run", "dryRun", "dry", "dry_rum"})
  void aNearMissOfADryRunIsRefused(String name) {
    assertThat(
            withTheNewNames()
                .post("/optimize?" + name + "=true")
                .then()
                .statusCode(422)
                .extract()
                .asString())
        .contains("did you mean dry_run?");
  }
}
