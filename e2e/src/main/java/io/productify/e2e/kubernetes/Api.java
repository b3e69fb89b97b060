package io.productify.e2e.kubernetes;

import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.client.Tls;
import io.productify.client.TlsFiles;
import io.productify.e2e.process.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The administrator's requests to the API server. Thread-safe. */
final class Api {

  private static final Map<String, String> TYPES =
      Map.of("POST", "application/yaml", "PATCH", "application/merge-patch+json");

  private final String address;
  private final String token;
  private final HttpClient client;

  Api(String address, Path certificates, String token) {
    this.address = address;
    this.token = token;
    this.client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(
                TlsFiles.context(new Tls(Optional.of(certificates), Optional.empty()))
                    .orElseThrow())
            .build();
  }

  Json get(String path) {
    return send("GET", path, "");
  }

  boolean has(String path) {
    try {
      get(path);
      return true;
    } catch (Failure e) {
      return false;
    }
  }

  /** Creates an object from JSON or YAML. */
  Json create(String path, String object) {
    return send("POST", path, object);
  }

  /** Applies a merge patch in JSON, whose quotes may be single ones. */
  void patch(String path, String patch) {
    send("PATCH", path, patch.replace('\'', '"'));
  }

  void delete(String path) {
    send("DELETE", path, "");
  }

  private Json send(String method, String path, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(address + path))
            .timeout(Await.LIMIT)
            .header("Authorization", "Bearer " + token)
            .header("Content-Type", TYPES.getOrDefault(method, "application/json"))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    try {
      HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
      Json object = Json.parse(answer.body());
      if (answer.statusCode() / 100 != 2) {
        throw new Failure(method + " " + path + ": " + object.text("message"));
      }
      return object;
    } catch (IOException e) {
      throw new Failure(method + " " + path, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure(method + " " + path, e);
    }
  }
}
