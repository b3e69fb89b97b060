package io.productify.e2e.stand;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.e2e.parts.RealParts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.Unchecked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The API and the command of a real Nomad.
 *
 * @param variables {@code NOMAD_ADDR} and the others with which a program has all rights
 */
public record NomadAgent(Scene scene, HttpClient http, Map<String, String> variables) {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Starts server and client in one process, and waits until its node takes work. */
  public static NomadAgent start(Scene scene) {
    NomadProcess process = scene.own(new NomadProcess(scene, "nomad", "-dev"));
    NomadAgent nomad =
        new NomadAgent(
            scene,
            HttpClient.newHttpClient(),
            Map.of("NOMAD_ADDR", "http://127.0.0.1:" + process.port()));
    nomad.awaitNodes(process, 1);
    return nomad;
  }

  void awaitNodes(NomadProcess last, int count) {
    last.awaitReady(
        "had a node that is ready",
        () ->
            answers("/v1/nodes")
                && Collections.frequency(get("/v1/nodes").findValuesAsText("Status"), "ready")
                    == count);
    RealParts.ran("nomad", scene.parts().nomad().toString(), "version");
  }

  boolean answers(String path) {
    try {
      return !get(path).isMissingNode();
    } catch (UncheckedIOException e) {
      return false;
    }
  }

  public int port() {
    return URI.create(address()).getPort();
  }

  public String address() {
    return variables.getOrDefault("NOMAD_ADDR", "");
  }

  /** Reads a path of the API. */
  public JsonNode get(String path) {
    return send(path, HttpRequest.newBuilder());
  }

  JsonNode post(String path, Object body) {
    return send(
        path,
        HttpRequest.newBuilder()
            .POST(HttpRequest.BodyPublishers.ofString(JSON.valueToTree(body).toString())));
  }

  private JsonNode send(String path, HttpRequest.Builder request) {
    request
        .uri(URI.create(address() + path))
        .version(HttpClient.Version.HTTP_1_1)
        .timeout(Await.LIMIT)
        .header("X-Nomad-Token", variables.getOrDefault("NOMAD_TOKEN", ""));
    return Unchecked.io(() -> {
      HttpResponse<String> answer =
          http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() != 200) {
        throw new IOException(path + " answered " + answer.statusCode() + ": " + answer.body());
      }
      return JSON.readTree(answer.body());
    });
  }

  /** Runs {@code optimizer prepare-deploy}, fails if it does, and returns what it has printed. */
  public List<String> prepareDeploy(JobFile job, String... options) {
    List<String> command =
        new ArrayList<>(
            List.of(
                scene.parts().optimizer().toString(),
                "prepare-deploy",
                job.name(),
                "--namespace=" + job.namespace()));
    command.addAll(List.of(options));
    try (ChildProcess run = scene.start("prepare-deploy", command, variables)) {

      run.awaitSuccess();
      return run.log().lines();
    }
  }

  /** Runs the command {@code nomad} in the scene's directory, and fails if it does. */
  public void command(String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of("env", "-C", scene.directory().toString(), scene.parts().nomad().toString()));
    command.addAll(List.of(arguments));
    Map<String, String> environment = new HashMap<>(Map.of("NOMAD_TOKEN", "", "NOMAD_REGION", ""));
    environment.putAll(variables);
    environment.put("NOMAD_NAMESPACE", "");
    try (ChildProcess run = scene.start("nomad-command", command, environment)) {
      run.awaitSuccess();
    }
  }
}
