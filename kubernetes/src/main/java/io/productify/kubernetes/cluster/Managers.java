package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads which tools have set the fields of an object. */
final class Managers {

  /** The name under which the controller writes. */
  static final String OWN = "productify";

  private Managers() {}

  /** Returns the entries of {@code managedFields} by which others own a field. */
  static List<Json> ofOthers(Json object, String path) {
    return object.list("metadata/managedFields").stream()
        .filter(entry -> !entry.text("manager").equals(OWN) && entry.has("fieldsV1/" + path))
        .toList();
  }

  /** Returns an object without those of some labels and annotations that only its owner has set. */
  static Json withoutThoseOfItsOwner(Json object, Collection<String> keys) {
    Json rest = object;
    for (String part : List.of("labels", "annotations")) {
      List<String> ofOthers =
          object.list("metadata/managedFields").stream()
              .map(entry -> entry.at("fieldsV1/f:metadata"))
              .filter(fields -> !fields.has("f:ownerReferences"))
              .flatMap(fields -> fields.at("f:" + part).fields().keySet().stream())
              .toList();
      Map<String, String> texts = object.texts("metadata/" + part);
      texts.keySet().removeIf(key -> keys.contains(key) && !ofOthers.contains("f:" + key));
      rest = rest.with("metadata/" + part, texts);
    }
    return rest;
  }

  /** Returns the manifest of the last {@code kubectl apply} on the client; missing without one. */
  static Json lastApplied(Json object) {
    return Json.parse(
        object
            .texts("metadata/annotations")
            .getOrDefault("kubectl.kubernetes.io/last-applied-configuration", ""));
  }

  /** Returns the JSON patch by which the controller gives up its fields; empty if it has none. */
  static Optional<Json> release(Json object) {
    List<Json> entries = object.list("metadata/managedFields");
    return IntStream.range(0, entries.size())
        .filter(index -> entries.get(index).text("manager").equals(OWN))
        .mapToObj(index -> "/metadata/managedFields/" + index)
        .findFirst()
        .map(path ->
            Json.of(
                List.of(
                    Map.of("op", "test", "path", path + "/manager", "value", OWN),
                    Map.of("op", "remove", "path", path))));
  }
}
