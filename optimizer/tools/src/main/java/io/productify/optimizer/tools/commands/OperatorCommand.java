package io.productify.optimizer.tools.commands;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.productify.optimizer.adapters.json.CommandsResponse;
import io.productify.optimizer.adapters.json.CommandsResponse.CommandBody;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.tools.options.RemoteOptimizer;
import io.productify.optimizer.tools.output.Json;
import io.productify.optimizer.view.Excerpt;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** A request to {@code /commands} of a running optimizer, which checks all of it. */
@Command(
    footer =
        "Exit code: 0; 1 if the optimizer cannot be asked or cannot store the command, 2 if an option or a name is wrong.")
public abstract class OperatorCommand extends Tool {
  private static final ObjectMapper JSON = new ObjectMapper();

  @Option(
      names = "--url",
      paramLabel = "URL",
      order = 1,
      description =
          "Address of a running optimizer; its token is OPTIMIZER_TOKEN or OPTIMIZER_TOKEN_FILE.")
  private String url = "http://127.0.0.1:8080";

  @Option(names = "--json", order = 2, description = "Print JSON, as /commands returns it.")
  private boolean json;

  /** Returns the command to give; empty to list those in force. */
  abstract Optional<ObjectNode> body();

  /** The manual runs it in the optimizer's container. */
  @Override
  protected final boolean takesTheServicesEnvironment() {
    return true;
  }

  @Override
  protected final int run() {
    RemoteOptimizer optimizer = new RemoteOptimizer(url);
    optimizer.warning().ifPresent(this::warn);
    HttpResponse<byte[]> answer =
        optimizer.send(
            "/commands",
            request ->
                body()
                    .map(body ->
                        request
                            .header("Content-Type", "application/json")
                            .POST(HttpRequest.BodyPublishers.ofString(body.toString())))
                    .orElse(request));
    try {
      return answer.statusCode() == 200
          ? show(JSON.readValue(answer.body(), CommandsResponse.class))
          : refused(answer.statusCode(), JSON.readTree(answer.body()));
    } catch (IOException e) {
      return failed(
          "%s responded with %d, and not as an optimizer with commands does"
              .formatted(url, answer.statusCode()));
    }
  }

  private int refused(int status, JsonNode error) {
    if (error.has("violations")) {
      throw new ParameterException(
          command(),
          error
              .path("violations")
              .valueStream()
              .map(one -> option(one.path("field").asText()) + " " + one.path("message").asText())
              .collect(Collectors.joining("; ")));
    }
    if (status == 404 && error.has("message")) {
      tell(error.path("message").asText());
      return CommandLine.ExitCode.USAGE;
    }
    return failed(
        error.path("error").asText().equals("decisions_unavailable")
            ? url + " cannot reach its database, so the command was not given: see its log"
            : "%s responded with %d: %s"
                .formatted(url, status, error.path("message").asText(error.toString())));
  }

  private static String option(String field) {
    return switch (field) {
      case "app" -> "APP";
      case "command" -> "refused:";
      default -> "--" + field;
    };
  }

  private int show(CommandsResponse response) {
    CommandBody given = response.given();
    if (given != null && !response.stored()) {
      warn(
          "the optimizer keeps no decision log, so the command acts on this instance only, and until it restarts");
    }
    String inForce =
        response.inForce().stream()
            .map(
                one -> "  %s  %s\n".formatted(one.givenAt().replaceFirst("\\.\\d+", ""), line(one)))
            .collect(Collectors.joining("", "In force:\n", ""));
    String text =
        (given == null ? "" : line(given) + "\n")
            + (response.inForce().isEmpty()
                ? "No command is in force%s.\n".formatted(given == null ? "" : " there")
                : inForce);
    print(json ? Json.text(response) : text);
    return 0;
  }

  private static String line(CommandBody command) {
    return Excerpt.line(
        command.text() + (command.comment().isEmpty() ? "" : ": " + command.comment()));
  }
}
