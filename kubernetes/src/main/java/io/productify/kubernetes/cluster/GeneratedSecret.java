package io.productify.kubernetes.cluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.productify.client.Failure;
import io.productify.client.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * The Secret with the optimizer's token, in the controller's namespace. The chart leaves it empty,
 * so that it renders the same each time. Thread-safe.
 */
public final class TokenSecret {

  private final Api api;
  private final String path;

  /** The token that was last seen; it is written again if the Secret has lost it. */
  private String token = UUID.randomUUID().toString();

  public TokenSecret(KubernetesClient client, String name) {
    this.api = new Api(client);
    this.path =
        "/api/v1/namespaces/%s/secrets/%s"
            .formatted(
                Objects.requireNonNullElse(client.getNamespace(), "default"), Api.encoded(name));
  }

  /** Returns the token. An empty Secret gets a random one; of two controllers the first wins. */
  public synchronized String token() {
    Json secret = api.get(path);
    if (secret.text("data/token").isEmpty()) {
      fill(secret.text("metadata/resourceVersion"));
      secret = api.get(path);
    }
    byte[] stored = Base64.getDecoder().decode(secret.text("data/token"));
    if (stored.length == 0) {
      throw new Failure(path + " has changed while it got its token");
    }
    token = new String(stored, StandardCharsets.UTF_8).strip();
    return token;
  }

  private void fill(String version) {
    // By this annotation the chart knows that the token is not Helm's own.
    Map<String, Object> metadata =
        Map.of(
            "resourceVersion", version, "annotations", Map.of("productify.io/generated", "true"));
    try {
      api.patch(path, Json.of(Map.of("metadata", metadata, "stringData", Map.of("token", token))));
    } catch (ApiFailure e) {
      if (!e.isConflict()) {
        throw e;
      }
    }
  }
}
