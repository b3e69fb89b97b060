package io.productify.optimizer.validate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.productify.control.NearestName;
import io.productify.control.PolicyReader.Policy;
import io.productify.optimizer.view.Excerpt;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Holds the spec of a Kubernetes resource against the schema in the chart. Helm and Argo CD let the
 * API server drop an unknown field without an error. The rules in CEL are left to that server.
 */
final class ResourceSchema {
  private static final JsonNode DEFINITION = definition().path("spec");

  private ResourceSchema() {}

  private static JsonNode definition() {
    try (InputStream file =
        Objects.requireNonNull(ResourceSchema.class.getResourceAsStream("/validate/crd.yaml"))) {
      return Documents.yaml(new String(file.readAllBytes(), UTF_8)).getFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the mistakes of a document; empty if it has none, or is of another API group. */
  static Optional<Policy> refusal(JsonNode document) {
    String group = DEFINITION.path("group").asText() + "/";
    String kind = DEFINITION.at("/names/kind").asText();
    String givenKind = document.path("kind").asText();
    String givenVersion = document.path("apiVersion").asText();
    if (!givenKind.equals(kind) && !givenVersion.startsWith(group)) {
      return Optional.empty();
    }
    List<String> mistakes = new ArrayList<>();
    JsonNode version = DEFINITION.at("/versions/0");
    String apiVersion = group + version.path("name").asText();
    if (!givenKind.equals(kind) || !givenVersion.equals(apiVersion)) {
      mistakes.add("apiVersion must be %s, and kind must be %s".formatted(apiVersion, kind));
    }
    check(
        "spec",
        document.path("spec"),
        version.at("/schema/openAPIV3Schema/properties/spec"),
        mistakes);
    String namespace = document.at("/metadata/namespace").asText();
    String name =
        (namespace.isEmpty() ? "" : namespace + "/") + document.at("/metadata/name").asText();
    return Optional.of(Policy.withoutRequest(givenKind + " " + name, mistakes))
        .filter(_ -> !mistakes.isEmpty());
  }

  private static void check(String path, JsonNode value, JsonNode schema, List<String> mistakes) {
    Optional<String> broken = brokenRule(value, schema);
    if (broken.isPresent()) {
      mistakes.add(
          "%s must be %s, was %s"
              .formatted(
                  path,
                  broken.get(),
                  value.isMissingNode() ? "missing" : Excerpt.of(value.toString())));
      return;
    }
    schema
        .path("required")
        .valueStream()
        .filter(name -> !value.hasNonNull(name.asText()))
        .forEach(name -> mistakes.add("%s.%s is required".formatted(path, name.asText())));
    JsonNode known = schema.path("properties");
    value.forEachEntry((name, field) -> {
      JsonNode ofField = known.has(name) ? known.get(name) : schema.path("additionalProperties");
      if (ofField.isMissingNode()) {
        List<String> names = known.propertyStream().map(Map.Entry::getKey).toList();
        String hint = NearestName.hint(name, names);
        mistakes.add(
            "%s.%s is unknown%s"
                .formatted(
                    path, name, hint.isEmpty() ? ": known are " + String.join(", ", names) : hint));
      } else if (!field.isNull()) {
        check(path + "." + name, field, ofField, mistakes);
      }
    });
  }

  private static Optional<String> brokenRule(JsonNode value, JsonNode schema) {
    String type = schema.path("type").asText();
    boolean typed =
        type.equals("integer")
            ? value.isNumber() && value.canConvertToExactIntegral()
            : type.isEmpty() || type.equals(value.getNodeType().name().toLowerCase(Locale.ROOT));
    if (!typed) {
      return Optional.of("of the type " + type);
    }
    return schema
        .propertyStream()
        .flatMap(rule -> brokenKeyword(rule.getKey(), rule.getValue(), value).stream())
        .findFirst();
  }

  private static Optional<String> brokenKeyword(String keyword, JsonNode bound, JsonNode value) {
    return Optional.ofNullable(
        switch (keyword) {
          case "enum" -> bound.valueStream().anyMatch(value::equals) ? null : "one of " + bound;
          case "minimum" -> value.asDouble() >= bound.asDouble() ? null : "at least " + bound;
          case "maximum" -> value.asDouble() <= bound.asDouble() ? null : "at most " + bound;
          case "maxLength" ->
              value.asText().length() <= bound.asInt() ? null : "at most " + bound + " characters";
          case "pattern" ->
              Pattern.compile(bound.asText()).matcher(value.asText()).find()
                  ? null
                  : "of the form " + bound.asText();
          default -> null;
        });
  }
}
