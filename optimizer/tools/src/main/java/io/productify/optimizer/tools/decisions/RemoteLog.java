package io.productify.optimizer.tools.decisions;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.optimizer.adapters.json.DecisionsResponse;
import io.productify.optimizer.view.decisions.DecisionQuery;
import io.productify.optimizer.view.decisions.LogUnavailableException;
import io.productify.optimizer.wiring.Secrets;
import io.productify.optimizer.wiring.config.Configuration;
import io.productify.optimizer.wiring.config.UsedKeys;
import io.productify.timeout.FixedTimeout;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the decision log of a running optimizer by HTTP, with the configured token. */
final class RemoteLog {

  private static final Duration PATIENCE = FixedTimeout.ofSeconds(15);

  private static final Pattern PLAIN_TO_ANOTHER_MACHINE =
      Pattern.compile("(?i)http://(?!(localhost|\\[::1]|127(\\.\\d+){3})(:\\d+)?(/|$))");

  private RemoteLog() {}

  /**
   * Checks an address, and returns a warning if the token would cross the network unencrypted.
   *
   * @throws LogUnavailableException if it may hold a secret, which later messages would repeat
   */
  static Optional<String> warning(String url) {
    if (url.contains("@") || url.contains("?")) {
      throw new LogUnavailableException(
          "--url must have no user, password or query: the token goes into OPTIMIZER_TOKEN", null);
    }
    return Optional.of("the token goes to " + url + " unencrypted: use https, or a tunnel")
        .filter(any -> PLAIN_TO_ANOTHER_MACHINE.matcher(url).lookingAt());
  }

  /**
   * Returns the first page of the decisions found.
   *
   * @param url address of the optimizer
   * @throws LogUnavailableException if the optimizer does not answer with decisions
   */
  static DecisionsResponse find(String url, DecisionQuery query) {
    try {
      return new ObjectMapper()
          .readValue(get(url, "/decisions?" + text(query), PATIENCE), DecisionsResponse.class);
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
    UsedKeys.note("optimizer.token");
    String token = Secrets.token(Configuration.keys()).orElse("");
    try {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(url.replaceFirst("/+$", "") + path))
              .timeout(patience)
              .header("Authorization", "Bearer " + token)
              .build();
      HttpClient client = HttpClient.newBuilder().connectTimeout(PATIENCE).build();
      HttpResponse<byte[]> answer = client.send(request, HttpResponse.BodyHandlers.ofByteArray());
      if (answer.statusCode() != 200) {
        throw new LogUnavailableException(url + " " + refusal(answer, path), null);
      }
      return answer.body();
    } catch (ConnectException e) {
      throw new LogUnavailableException(url + " cannot be reached", e);
    } catch (IOException | IllegalArgumentException e) {
      throw new LogUnavailableException("%s cannot be asked: %s".formatted(url, e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LogUnavailableException("interrupted", e);
    }
  }

  private static String refusal(HttpResponse<byte[]> answer, String path) {
    int status = answer.statusCode();
    if (status == 401) {
      return "refused the token (401): that of OPTIMIZER_TOKEN or OPTIMIZER_TOKEN_FILE is sent";
    }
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
