package io.productify.optimizer.tools.options;

import io.productify.optimizer.view.decisions.LogUnavailableException;
import io.productify.optimizer.wiring.Secrets;
import io.productify.optimizer.wiring.config.Configuration;
import io.productify.optimizer.wiring.config.UsedKeys;
import io.productify.timeout.FixedTimeout;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Sends requests to a running optimizer, with the configured token. */
public record RemoteOptimizer(String url) {
  public static final Duration PATIENCE = FixedTimeout.ofSeconds(15);

  private static final Pattern PLAIN_TO_ANOTHER_MACHINE =
      Pattern.compile("(?i)http://(?!(localhost|\\[::1]|127(\\.\\d+){3})(:\\d+)?(/|$))");

  /**
   * @throws LogUnavailableException if the address may hold a secret, which later messages would
   *     repeat
   */
  public RemoteOptimizer {
    if (url.contains("@") || url.contains("?")) {
      throw new LogUnavailableException(
          "--url must have no user, password or query: the token goes into OPTIMIZER_TOKEN", null);
    }
  }

  /** Returns a warning if the token would cross the network unencrypted. */
  public Optional<String> warning() {
    return Optional.of("the token goes to " + url + " unencrypted: use https, or a tunnel")
        .filter(any -> PLAIN_TO_ANOTHER_MACHINE.matcher(url).lookingAt());
  }

  /**
   * Returns the answer, which may be an error.
   *
   * @param rest adds the method, the body or another timeout to a GET
   * @throws LogUnavailableException if there is no answer, or the token is unknown
   */
  public HttpResponse<byte[]> send(String path, UnaryOperator<HttpRequest.Builder> rest) {
    UsedKeys.note("optimizer.token");
    String token = Secrets.token(Configuration.keys()).orElse("");
    try {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(URI.create(url.replaceFirst("/+$", "") + path))
              .timeout(PATIENCE)
              .header("Authorization", "Bearer " + token);
      HttpClient client = HttpClient.newBuilder().connectTimeout(PATIENCE).build();
      HttpResponse<byte[]> answer =
          client.send(rest.apply(request).build(), HttpResponse.BodyHandlers.ofByteArray());
      if (answer.statusCode() == 401) {
        throw new LogUnavailableException(
            url
                + " refused the token (401): that of OPTIMIZER_TOKEN or OPTIMIZER_TOKEN_FILE is sent",
            null);
      }
      return answer;
    } catch (ConnectException e) {
      throw new LogUnavailableException(url + " cannot be reached", e);
    } catch (IOException | IllegalArgumentException e) {
      throw new LogUnavailableException("%s cannot be asked: %s".formatted(url, e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LogUnavailableException("interrupted", e);
    }
  }
}
