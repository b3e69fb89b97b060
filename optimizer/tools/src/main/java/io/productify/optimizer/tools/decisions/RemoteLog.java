package io.productify.optimizer.tools.decisions;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.optimizer.adapters.json.DecisionsResponse;
import io.productify.optimizer.tools.options.RemoteOptimizer;
import io.productify.optimizer.view.decisions.DecisionQuery;
import io.productify.optimizer.view.decisions.LogUnavailableException;
import io.productify.timeout.FixedTimeout;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the decision log of a running optimizer by HTTP, with the configured token. */
final class RemoteLog {

  private RemoteLog() {}

  /**
   * Returns the first page of the decisions found.
   *
   * @param url address of the optimizer
   * @throws LogUnavailableException if the optimizer does not answer with decisions
   */
  static DecisionsResponse find(String url, DecisionQuery query) {
    try {
      return new ObjectMapper()
          .readValue(
              get(url, "/decisions?" + text(query), RemoteOptimizer.PATIENCE),
              DecisionsResponse.class);
    } catch (IOException e) {
      throw new LogUnavailableException(url + " returned no decisions", e);
    }
  }

  /** Returns the bytes of a recording, or fails as {@link #find} does. */
  static byte[] recording(String url, DecisionQuery query, boolean anonymous) {
    return get(
        url, "/recording?" + text(query) + "&anonymous=" + anonymous, FixedTimeout.ofSeconds(300));
  }

  private static byte[] get(String url, String path, Duration patience) {
    HttpResponse<byte[]> answer =
        new RemoteOptimizer(url).send(path, request -> request.timeout(patience));
    if (answer.statusCode() != 200) {
      throw new LogUnavailableException(url + " " + refusal(answer, path), null);
    }
    return answer.body();
  }

  private static String refusal(HttpResponse<byte[]> answer, String path) {
    int status = answer.statusCode();

    return status == 503 && path.startsWith("/recording")
        ? "is still making a recording, or cannot read its database: try again in a minute, or leave out --url on its machine"
        : "responded with %d: %s"
            .formatted(status, new String(answer.body(), StandardCharsets.UTF_8));
  }

  /** Returns the parameters of the request. */
  private static String text(DecisionQuery query) {
    Map<String, String> parameters = new LinkedHashMap<>();
    query.group().ifPresent(group -> parameters.put("group", group));
    query.app().ifPresent(app -> parameters.put("app", app));
    query.span().from().ifPresent(from -> parameters.put("from", from.toString()));
    query.span().to().ifPresent(to -> parameters.put("to", to.toString()));
    query.direction().ifPresent(to -> parameters.put("direction", to.label()));
    parameters.put("limit", String.valueOf(query.limit()));
    return parameters.entrySet().stream()
        .map(each ->
            each.getKey() + "=" + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8))
        .collect(Collectors.joining("&"));
  }
}
