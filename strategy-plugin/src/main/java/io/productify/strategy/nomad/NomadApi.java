package io.productify.strategy.nomad;

import io.productify.client.Failure;
import io.productify.client.Http;
import io.productify.client.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Port: reads a path of Nomad's API. It blocks, and throws a {@link Failure} without an answer. */
public interface NomadApi {

  int FORBIDDEN = 403;

  /** Returns the answer of any status. The path has a query. */
  Http.Answer get(String path);

  /** Returns a body that must be there, and that needs a capability. */
  default Json read(String path, String capability) {
    return bodyOf(get(path), path, capability);
  }

  /** Returns the body of an answer, and throws a {@link Failure} for a refusal. */
  static Json bodyOf(Http.Answer answer, String path, String capability) {
    if (answer.status() == FORBIDDEN) {
      throw new Failure("its token is not valid, or lacks the capability " + capability);
    }
    if (!answer.succeeded()) {
      throw new Failure("it responded with %d for %s".formatted(answer.status(), path));
    }
    return answer.body();
  }

  /** Escapes a name for a path or a query. */
  static String escaped(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
