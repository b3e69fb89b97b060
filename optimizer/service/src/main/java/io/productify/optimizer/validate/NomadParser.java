package io.productify.optimizer.validate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Lets Nomad's own program parse HCL, so that variables, functions and dynamic blocks mean what
 * they will mean in a deploy. With {@code -output} it prints the job, and calls no server.
 *
 * @param options the variables of a job, as that program takes them
 */
record NomadParser(String program, List<String> options) {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Pattern JOB = Pattern.compile("(?m)^[ \\t]*job[ \\t]+[\"\\w]");

  /** Nomad parses only jobs, but leaves the blocks in the {@code config} of a task as they are. */
  private static final String AROUND_POLICIES =
      "job \"-\" {\ntask \"-\" {\nconfig {\n%s\n}\n}\n}\n";

  private static final int LINES_BEFORE_POLICIES = 3;
  private static final Pattern POSITION = Pattern.compile("\\S*:(\\d+),[\\d,-]+:");

  /**
   * Returns a job as the API has it, or else the blocks of a policy file.
   *
   * @param file where the text is from; a job may read other files beside it
   */
  JsonNode parse(String text, Optional<Path> file) throws IOException {
    if (!JOB.matcher(text).find()) {
      return run(List.of("-"), AROUND_POLICIES.formatted(text), LINES_BEFORE_POLICIES)
          .at("/Job/TaskGroups/0/Tasks/0/Config");
    }
    List<String> arguments = new ArrayList<>(options);
    if (!options.isEmpty()) {
      // All files get the same variables, and each declares only some.
      arguments.add("-hcl2-strict=false");
    }
    arguments.add(file.map(path -> path.toAbsolutePath().toString()).orElse("-"));
    return run(arguments, file.isPresent() ? "" : text, 0);
  }

  private JsonNode run(List<String> arguments, String input, int addedLines) throws IOException {
    Process nomad = start(arguments);
    try (OutputStream in = nomad.getOutputStream()) {
      in.write(input.getBytes(UTF_8));
    }
    // It reads all input first, and then prints either the job or its mistakes.
    String output = new String(nomad.getInputStream().readAllBytes(), UTF_8);
    if (nomad.onExit().join().exitValue() == 0) {
      return JSON.readTree(output.substring(Math.max(0, output.indexOf('{'))));
    }
    String cause =
        POSITION
            .matcher(output.replaceFirst("^Error getting job struct: (Error parsing .*:\\R)?", ""))
            .replaceAll(at -> "line %d:".formatted(Integer.parseInt(at.group(1)) - addedLines))
            .replace("<nil>: ", "")
            .strip();
    throw new IllegalArgumentException(
        "Nomad cannot parse it: "
            + cause
            + (cause.contains("Unset variable") ? " Give it with --var or --var-file." : ""));
  }

  private Process start(List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(program, "job", "run", "-output", "-no-color"));
    command.addAll(arguments);
    try {
      return new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "HCL needs the program %s, which cannot be started: install it, name it with --nomad, or give the JSON that nomad job run -output prints"
              .formatted(program),
          e);
    }
  }
}
