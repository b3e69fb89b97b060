package io.productify.kubernetes.cluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.productify.client.Failure;
import io.productify.client.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * A Secret in the controller's namespace that the controller fills. The chart leaves it empty, so
 * that it renders the same each time. Thread-safe.
 */
public final class GeneratedSecret {

  private final Api api;
  private final String path;
  private final Supplier<Map<String, String>> generate;

  /** The content that was last seen; it is written again if the Secret has lost it. */
  private final Map<String, String> seen = new HashMap<>();

  public GeneratedSecret(
      KubernetesClient client, String name, Supplier<Map<String, String>> generate) {
    this.api = new Api(client);
    this.generate = generate;
    this.path =
        "/api/v1/namespaces/%s/secrets/%s"
            .formatted(
                Objects.requireNonNullElse(client.getNamespace(), "default"), Api.encoded(name));
  }

  /**
   * Returns the value of a key. A Secret without it is filled; of two controllers the first wins.
   */
  public synchronized String read(String key) {
    Json secret = api.get(path);
    if (secret.text("data/" + key).isEmpty()) {
      fill(secret.text("metadata/resourceVersion"));
      secret = api.get(path);
    }
    if (secret.text("data/" + key).isEmpty()) {
      throw new Failure(path + " has changed while it got its " + key);
    }
    secret.texts("data").forEach((name, value) -> seen.put(name, decoded(value)));
    return decoded(secret.text("data/" + key)).strip();
  }

  private static String decoded(String base64) {
    return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
  }

  private void fill(String version) {
    // By this annotation the chart knows that the token is not Helm's own.
    Map<String, Object> metadata =
        Map.of(
            "resourceVersion", version, "annotations", Map.of("productify.io/generated", "true"));
    Map<String, String> content = seen.isEmpty() ? generate.get() : seen;
    try {
      api.patch(path, Json.of(Map.of("metadata", metadata, "stringData", content)));
    } catch (ApiFailure e) {
      if (!e.isConflict()) {
        throw e;
      }
    }
  }
}
