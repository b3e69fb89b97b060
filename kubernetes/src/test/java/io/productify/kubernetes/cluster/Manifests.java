package io.productify.kubernetes.cluster;

import com.google.gson.JsonObject;
import io.productify.client.Json;
import java.util.List;

/** Reads objects as the watches do, for the tests of other packages. */
public final class Manifests {

  private Manifests() {}

  public static PodAutoscaler podAutoscaler(Json object) {
    return object.text("kind").equals("ScaledObject")
        ? PodAutoscaler.ofScaledObject(object)
        : PodAutoscaler.ofHpa(object);
  }

  /** Reads an autoscaler beside the others of its cluster. */
  public static PodAutoscaler podAutoscaler(Json object, List<Json> others) {
    return podAutoscaler(object).among(others.stream().map(Manifests::podAutoscaler).toList());
  }

  public static Json withMinimum(Json object, int count) {
    return withMinimum(object, podAutoscaler(object), count);
  }

  public static Json withMinimum(Json object, PodAutoscaler read, int count) {
    return patched(object, read.minimum().patch(count));
  }

  public static Json restored(Json object) {
    return restored(object, podAutoscaler(object));
  }

  public static Json restored(Json object, PodAutoscaler read) {
    return patched(object, read.minimum().restoration());
  }

  /** Applies a merge patch, as the API server does. */
  public static Json patched(Json object, Json patch) {
    if (!patch.tree().isJsonObject()) {
      return patch;
    }
    JsonObject merged =
        object.tree() instanceof JsonObject given ? given.deepCopy() : new JsonObject();
    patch
        .fields()
        .forEach((name, value) -> {
          if (value.tree().isJsonNull()) {
            merged.remove(name);
          } else {
            merged.add(
                name,
                patched(new Json(merged.has(name) ? merged.get(name) : new JsonObject()), value)
                    .tree());
          }
        });
    return new Json(merged);
  }
}
