package io.productify.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The options that name the optimizer and its token. Their defaults come from the environment. */
public final class OptimizerOptions {

  @Option(
      names = "--optimizer",
      paramLabel = "URL",
      description = "The optimizer (OPTIMIZER_URL, else http://127.0.0.1:8080).")
  String url = env("OPTIMIZER_URL", "http://127.0.0.1:8080");

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "Its token (OPTIMIZER_TOKEN_FILE, else the value of OPTIMIZER_TOKEN).")
  String tokenFile = env("OPTIMIZER_TOKEN_FILE", "");

  public static String env(String name, String otherwise) {
    return System.getenv().getOrDefault(name, otherwise);
  }

  /** Returns the text of a file, without a byte order mark and blanks around it. */
  public static String read(String file) {
    try {
      return Files.readString(Path.of(file)).replace("\uFEFF", "").strip();
    } catch (IOException e) {
      throw new Failure(file + " cannot be read (" + e.getClass().getSimpleName() + ")");
    }
  }

  public String token() {
    String token = tokenFile.isEmpty() ? env("OPTIMIZER_TOKEN", "").strip() : read(tokenFile);
    if (token.isEmpty() || token.chars().anyMatch(sign -> sign < ' ')) {
      throw new Failure(
          "the optimizer's token must be one line: set --token-file or OPTIMIZER_TOKEN");
    }
    return token;
  }

  /** Returns a client, which opens no connection yet. */
  public OptimizerClient client() {
    return new OptimizerClient(Http.url("--optimizer", url.replaceAll("/+$", "")), this::token);
  }
}
