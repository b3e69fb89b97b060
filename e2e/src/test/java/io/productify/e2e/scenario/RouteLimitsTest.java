package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Large input for every route of the OpenAPI document, with the heap that the chart gives. */
@Execution(ExecutionMode.SAME_THREAD)
class RouteLimitsTest {

  private static final String TOKEN = "of-this-test";
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient CLIENT = client();
  private static final Scene SCENE = new Scene(Parts.fromSystemProperties(), "route-limits");

  /** The size of a text, list or map for which the document states no limit. */
  private static final int UNLIMITED = 2000;

  private static OptimizerService optimizer;
  private static JsonNode document;

  @BeforeAll
  static void start() throws IOException {
    optimizer =
        OptimizerService.reading(
            SCENE,
            TOKEN,
            PrometheusServer.discovering(SCENE, "prometheus", Duration.ofMinutes(1)),
            Map.of("OPTIMIZER_JAVA_OPTS", "-XX:MaxRAM=1g -XX:MaxRAMPercentage=60"));
    document = JSON.readTree(Http.get(optimizer.address() + "/openapi?format=json"));
  }

  @AfterAll
  static void end() {
    SCENE.close();
  }

  static Stream<Arguments> routes() {
    return document
        .path("paths")
        .propertyStream()
        .flatMap(path ->
            path.getValue()
                .propertyStream()
                .map(method -> Arguments.of(method.getKey(), path.getKey())));
  }

  @ParameterizedTest
  @MethodSource("routes")
  void largeInputIsAnsweredOrRefusedAndTheOptimizerLivesOn(String method, String route)
      throws IOException, InterruptedException {
    JsonNode operation = document.path("paths").path(route).path(method);
    String path = route.replaceAll("\\{\\w+}", "a");
    JsonNode schema = operation.at("/requestBody/content/application~1json/schema");
    JsonNode small =
        route.equals("/optimize")
            ? JSON.readTree(
                Files.readString(
                    SCENE.parts().home().resolve("docs/contract/optimize-request.json")))
            : smallest(schema, 0);

    for (JsonNode parameter : operation.path("parameters")) {
      String name = parameter.path("name").asText();
      for (String value : List.of("a".repeat(3000), "9".repeat(3000), "2147483647")) {
        String target =
            parameter.path("in").asText().equals("path")
                ? route.replace("{" + name + "}", value).replaceAll("\\{\\w+}", "a")
                : path + "?" + name + "=" + value;
        assertHandled(send(method, target, small), name);
      }
    }
    // Vert.x closes the connection after this answer, but does not announce it.
    try (HttpClient once = client()) {
      HttpRequest tooLong = request(method, path + "?" + "a".repeat(100_000), small);
      assertThat(once.send(tooLong, BodyHandlers.discarding()).statusCode()).isEqualTo(414);
    }
    if (!schema.isMissingNode()) {
      for (Large large : enlarged(schema, small, "")) {
        HttpResponse<String> answer = send(method, path, large.value());
        assertHandled(answer, large.field());
        if (large.beyondLimit()) {
          assertThat(answer.statusCode()).as(large.field()).isIn(400, 422);
        }
      }
    }

    assertThat(Http.answers(optimizer.address() + "/health/live")).isTrue();
    assertThat(optimizer.process().log().lines()).noneMatch(line -> line.contains("OutOfMemory"));
  }

  /** Without a load in Prometheus, 503 is the right answer to a valid request. */
  private static void assertHandled(HttpResponse<String> answer, String input) {
    assertThat(answer.statusCode()).as("%s: %.300s", input, answer.body()).isNotEqualTo(500);
  }

  private static HttpResponse<String> send(String method, String target, JsonNode body)
      throws IOException, InterruptedException {
    return CLIENT.send(request(method, target, body), BodyHandlers.ofString());
  }

  private static HttpClient client() {
    return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  }

  private static HttpRequest request(String method, String target, JsonNode body) {
    return HttpRequest.newBuilder(URI.create(optimizer.address() + target))
        .timeout(Await.LIMIT)
        .header("Authorization", "Bearer " + TOKEN)
        .header("Content-Type", "application/json")
        .method(
            method.toUpperCase(Locale.ROOT),
            method.equals("get")
                ? BodyPublishers.noBody()
                : BodyPublishers.ofString(body.toString()))
        .build();
  }

  /** A value in which one field is at its limit, or just beyond. */
  private record Large(String field, JsonNode value, boolean beyondLimit) {}

  private static List<Large> enlarged(JsonNode reference, JsonNode small, String field) {
    JsonNode schema = resolved(reference);
    List<Large> all = new ArrayList<>();
    for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
      String name = property.getKey();
      JsonNode part = small.has(name) ? small.get(name) : smallest(property.getValue(), 0);
      for (Large large : enlarged(property.getValue(), part, field + "/" + name)) {
        ObjectNode whole = small.<ObjectNode>deepCopy().set(name, large.value());
        all.add(new Large(large.field(), whole, large.beyondLimit()));
      }
    }
    if (schema.has("items")) {
      for (Large large : enlarged(schema.get("items"), smallest(schema.get("items"), 0), field)) {
        all.add(
            new Large(
                large.field(), JSON.createArrayNode().add(large.value()), large.beyondLimit()));
      }
    }
    if (schema.has("items") || schema.has("additionalProperties") || isOfType(schema, "string")) {
      int limit =
          Stream.of("maxItems", "maxProperties", "maxLength")
              .mapToInt(name -> schema.path(name).asInt())
              .sum();
      all.add(new Large(field, ofSize(schema, limit > 0 ? limit : UNLIMITED), false));
      if (limit > 0) {
        all.add(new Large(field, ofSize(schema, limit + 1), true));
      }
    }
    return all;
  }

  private static JsonNode ofSize(JsonNode schema, int size) {
    if (schema.has("items")) {
      return JSON.createArrayNode()
          .addAll(
              IntStream.range(0, size).mapToObj(i -> smallest(schema.get("items"), i)).toList());
    }
    if (schema.has("additionalProperties")) {
      ObjectNode map = JSON.createObjectNode();
      IntStream.range(0, size)
          .forEach(i -> map.set("a" + i, smallest(schema.get("additionalProperties"), i)));
      return map;
    }
    return JSON.valueToTree("a".repeat(size));
  }

  /** Returns a value with only its required fields and its name, which the number makes unique. */
  private static JsonNode smallest(JsonNode reference, int number) {
    JsonNode schema = resolved(reference);
    if (schema.has("enum")) {
      return schema.at("/enum/0");
    }
    if (isOfType(schema, "string")) {
      return JSON.valueToTree(
          schema.path("format").asText().equals("date-time")
              ? "2026-01-01T12:00:00Z"
              : "a" + number);
    }
    if (isOfType(schema, "array")) {
      return JSON.createArrayNode();
    }
    if (isOfType(schema, "integer") || isOfType(schema, "number")) {
      return JSON.valueToTree(1);
    }
    ObjectNode object = JSON.createObjectNode();
    Stream.concat(schema.path("required").valueStream().map(JsonNode::asText), Stream.of("name"))
        .filter(schema.path("properties")::has)
        .forEach(name -> object.set(name, smallest(schema.path("properties").get(name), number)));
    return object;
  }

  private static boolean isOfType(JsonNode schema, String type) {
    return schema.path("type").toString().contains(type);
  }

  private static JsonNode resolved(JsonNode schema) {
    if (schema.has("anyOf")) {
      return resolved(schema.at("/anyOf/0"));
    }
    return schema.has("$ref") ? document.at(schema.get("$ref").asText().substring(1)) : schema;
  }
}
