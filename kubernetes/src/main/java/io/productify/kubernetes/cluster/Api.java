package io.productify.kubernetes.cluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.utils.URLUtils;
import io.productify.client.Failure;
import io.productify.client.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Requests to the API server, as JSON. Each fails with {@link Failure}. Thread-safe. */
record Api(KubernetesClient client) {

  Json get(String path) {
    return send(request(path));
  }

  /**
   * Returns the items of a query with a limit. Each page after the first is read when it is needed.
   */
  Stream<Json> list(String query) {
    return Stream.iterate(get(query), page -> page.has("items"), page -> after(page, query))
        .flatMap(page -> page.list("items").stream());
  }

  private Json after(Json page, String query) {
    String next = page.text("metadata/continue");
    return next.isEmpty() ? Json.parse("") : get(query + "&continue=" + encoded(next));
  }

  void create(String path, Json object) {
    send(request(managed(path)).post("application/json", object.toString()));
  }

  /** Changes an object with a merge patch, or with a JSON patch if it is a list. */
  Json patch(String path, Json patch) {
    String type = patch.tree().isJsonArray() ? "json-patch" : "merge-patch";
    return send(request(managed(path)).patch("application/" + type + "+json", patch.toString()));
  }

  void delete(String path, Json preconditions) {
    Json options = Json.of(Map.of("preconditions", preconditions.tree()));
    send(request(path).delete("application/json", options.toString()));
  }

  private static String managed(String path) {
    return path + (path.contains("?") ? "&" : "?") + "fieldManager=" + Managers.OWN;
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private HttpRequest.Builder request(String path) {
    return client
        .getHttpClient()
        .newHttpRequestBuilder()
        .uri(URLUtils.join(client.getMasterUrl().toString(), path))
        .timeout(client.getConfiguration().getRequestTimeout(), TimeUnit.MILLISECONDS);
  }

  private Json send(HttpRequest.Builder request) {
    HttpResponse<byte[]> response;
    try {
      response = client.getHttpClient().sendAsync(request.build(), byte[].class).join();
    } catch (CompletionException e) {
      throw new Failure(
          "the API server does not respond", Objects.requireNonNullElse(e.getCause(), e));
    }
    Json body = Json.parse(new String(ShallowJson.cut(response.body()), StandardCharsets.UTF_8));
    if (!response.isSuccessful()) {
      throw new ApiFailure(
          response.code(),
          body.has("message")
              ? body.text("message")
              : "the API server responded with " + response.code());
    }
    return body;
  }
}
