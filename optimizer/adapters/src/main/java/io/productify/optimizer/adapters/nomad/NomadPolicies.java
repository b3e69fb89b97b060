package io.productify.optimizer.adapters.nomad;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.timeout.FixedTimeout;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.client.HttpResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads the scaling policies of Nomad for a command. Each method blocks, and fails with an {@code
 * IllegalArgumentException} that has the remedy.
 */
public final class NomadPolicies implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Each failure may take a whole timeout, so the rest of a namespace is then left out. */
  private static final int MOST_FAILURES_IN_A_ROW = 3;

  private static final int NOT_FOUND = 404;

  private final Vertx vertx;
  private final NomadClient client;
  private final String region;

  /**
   * A check of the policy inside a job.
   *
   * @param strategy the name of its strategy block
   * @param block the keys of that block
   */
  public record Check(
      String namespace,
      String job,
      String group,
      boolean enabled,
      int min,
      int max,
      String query,
      String strategy,
      Map<String, String> block) {}

  /**
   * The checks of a namespace.
   *
   * @param unread {@code JOB/GROUP} of each policy whose checks are missing
   * @param cause why the first of these could not be read
   */
  public record Checks(List<Check> read, List<String> unread, String cause) {}

  public NomadPolicies(NomadAccess access, Optional<String> region) {
    this.vertx = Vertx.vertx();
    this.client = new NomadClient(vertx, access, FixedTimeout.ofSeconds(15));
    this.region = region.map(name -> "&region=" + escaped(name)).orElse("");
  }

  /** Returns those in which the token has any right. */
  public List<String> namespaces() {
    return read("/v1/namespaces", "*", "every right")
        .valueStream()
        .map(one -> one.path("Name").asText())
        .toList();
  }

  /** Fails only if the list cannot be read. */
  public Checks checks(String namespace) {
    List<Check> checks = new ArrayList<>();
    List<String> unread = new ArrayList<>();
    String cause = "";
    int failuresInARow = 0;
    for (JsonNode stub : read("/v1/scaling/policies", namespace, "list-scaling-policies")) {
      if (failuresInARow < MOST_FAILURES_IN_A_ROW) {
        try {
          checks.addAll(checksOf(stub.path("ID").asText(), namespace));
          failuresInARow = 0;
          continue;
        } catch (IllegalArgumentException e) {
          cause = unread.isEmpty() ? String.valueOf(e.getMessage()) : cause;
          failuresInARow++;
        }
      }
      unread.add(stub.at("/Target/Job").asText() + "/" + stub.at("/Target/Group").asText());
    }
    checks.sort(Comparator.comparing(Check::job).thenComparing(Check::group));
    return new Checks(checks, unread, cause);
  }

  private List<Check> checksOf(String id, String namespace) {
    JsonNode policy = read("/v1/scaling/policy/" + escaped(id), namespace, "read-scaling-policy");
    List<Check> checks = new ArrayList<>();
    for (JsonNode check : blocks(policy.at("/Policy/check")).values()) {
      blocks(check.path("strategy"))
          .forEach((strategy, block) ->
              checks.add(
                  new Check(
                      namespace,
                      policy.at("/Target/Job").asText(),
                      policy.at("/Target/Group").asText(),
                      policy.path("Enabled").asBoolean(),
                      policy.path("Min").asInt(),
                      policy.path("Max").asInt(),
                      check.path("query").asText(),
                      strategy,
                      block
                          .propertyStream()
                          .collect(
                              Collectors.toMap(
                                  Map.Entry::getKey, key -> key.getValue().asText())))));
    }
    return checks;
  }

  /**
   * Returns the capabilities of an agent that the token lacks in a namespace. It asks for a job
   * that does not exist, because Nomad checks the token first.
   */
  public List<String> missingCapabilities(String namespace) {
    String absent = "productify-doctor-" + UUID.randomUUID();
    Map<String, String> paths =
        new TreeMap<>(
            Map.of(
                "list-scaling-policies", "/v1/scaling/policies",
                "read-scaling-policy", "/v1/scaling/policy/" + UUID.randomUUID(),
                "read-job-scaling", "/v1/job/" + absent + "/scale",
                "scale-job", "/v1/job/" + absent + "/scale",
                "read-job", "/v1/job/" + absent + "/deployment"));
    return paths.entrySet().stream()
        .filter(each ->
            ask(
                each.getKey().equals("scale-job") ? HttpMethod.POST : HttpMethod.GET,
                each.getValue(),
                namespace,
                answer -> answer.statusCode() == NomadClient.FORBIDDEN))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Nomad writes blocks of HCL as {@code [{"label": [{...}]}]}. */
  private static Map<String, JsonNode> blocks(JsonNode written) {
    Map<String, JsonNode> blocks = new TreeMap<>();
    written.forEach(
        labelled -> labelled.forEachEntry((label, bodies) -> blocks.put(label, bodies.path(0))));
    return blocks;
  }

  /** Tells whether Nomad has something at a path. */
  public boolean has(String path, String namespace, String capability) {
    return ask(
        HttpMethod.GET,
        path,
        namespace,
        answer ->
            answer.statusCode() != NOT_FOUND && !NomadClient.body(answer, capability).isEmpty());
  }

  /** Sends a change that needs a capability. */
  public void post(String path, String namespace, String capability, JsonNode body) {
    joined(
        client.send(
            HttpMethod.POST,
            within(path, namespace),
            body.toString(),
            answer -> NomadClient.body(answer, capability)));
  }

  /** Reads a path that needs a capability. */
  public JsonNode read(String path, String namespace, String capability) {
    String body =
        ask(HttpMethod.GET, path, namespace, answer -> NomadClient.body(answer, capability));
    try {
      return JSON.readTree(body);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("the response is not Nomad's: check NOMAD_ADDR", e);
    }
  }

  private <T> T ask(
      HttpMethod method, String path, String namespace, Function<HttpResponse<Buffer>, T> reader) {
    return joined(client.send(method, within(path, namespace), reader));
  }

  private String within(String path, String namespace) {
    return path + "?namespace=" + escaped(namespace) + region;
  }

  private static <T> T joined(Future<T> answer) {
    try {
      return answer.toCompletionStage().toCompletableFuture().join();
    } catch (CompletionException e) {
      throw new IllegalArgumentException(
          NomadClient.explain(Objects.requireNonNullElse(e.getCause(), e)), e);
    }
  }

  public static String escaped(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    client.close();
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }
}
