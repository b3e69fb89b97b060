package io.productify.client;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/**
 * The options that name the optimizer, its token and the certificates. Their defaults come from the
 * environment.
 */
public final class OptimizerOptions {

  private static final String CA_FILE = "--optimizer-ca-file";
  private static final String CLIENT_CERT = "--optimizer-client-cert";
  private static final String CLIENT_KEY = "--optimizer-client-key";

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

  @Option(
      names = CA_FILE,
      paramLabel = "FILE",
      description = "The only certificates to trust over https, in PEM (OPTIMIZER_CA_FILE).")
  String caFile = env("OPTIMIZER_CA_FILE", "");

  @Option(
      names = CLIENT_CERT,
      paramLabel = "FILE",
      description = "The certificate to present, in PEM (OPTIMIZER_CLIENT_CERT).")
  String clientCert = env("OPTIMIZER_CLIENT_CERT", "");

  @Option(
      names = CLIENT_KEY,
      paramLabel = "FILE",
      description = "Its key, in PKCS #8 without a password (OPTIMIZER_CLIENT_KEY).")
  String clientKey = env("OPTIMIZER_CLIENT_KEY", "");

  @Option(
      names = "--optimizer-allow-insecure",
      arity = "0..1",
      description =
          "Send the token over plain http to another machine without a warning (OPTIMIZER_ALLOW_INSECURE=true).")
  boolean allowsInsecure = Boolean.parseBoolean(env("OPTIMIZER_ALLOW_INSECURE", ""));

  @Option(
      names = "--optimizer-timeout",
      converter = Seconds.class,
      paramLabel = "TIME",
      defaultValue = "${env:OPTIMIZER_TIMEOUT:-5s}",
      description = "Time limit of a call, with its retry (OPTIMIZER_TIMEOUT, else 5s).")
  int timeoutSeconds = 5;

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

  public boolean hasTokenFile() {
    return Files.isRegularFile(Path.of(tokenFile));
  }

  public String token() {
    String token = tokenFile.isEmpty() ? env("OPTIMIZER_TOKEN", "").strip() : read(tokenFile);
    if (token.isEmpty() || token.chars().anyMatch(sign -> sign < ' ')) {
      throw new Failure(
          "the optimizer's token must be one line: set --token-file or OPTIMIZER_TOKEN");
    }
    return token;
  }

  public URI address() {
    URI address = Http.url("--optimizer", url.replaceAll("/+$", ""));
    if (url.contains("@") || url.contains("?")) {
      throw new Failure(
          "--optimizer must have no user, password or query: the token goes into --token-file");
    }
    if (!HostNames.hasHost(address)) {
      throw new Failure("--optimizer must name a host; over https, one without an underscore");
    }
    return address;
  }

  /** Trusts the certificates of this file, in place of those of {@code --optimizer-ca-file}. */
  public void trust(Path certificates) {
    caFile = certificates.toString();
  }

  /** Returns a client, which opens no connection yet. */
  public OptimizerClient client(Log log) {
    return client(log, this::token);
  }

  /** Returns a client whose token comes from elsewhere. */
  public OptimizerClient client(Log log, Supplier<String> token) {
    URI address = address();
    Tls tls = tls();
    if (!tls.files().isEmpty() && !address.getScheme().equals("https")) {
      throw new Failure("certificates have no effect over http: begin --optimizer with https://");
    }
    if (!allowsInsecure && !HostNames.isPrivate(address)) {
      log.warn(
          "--optimizer",
          "the token is sent unencrypted to another machine: use https, or set --optimizer-allow-insecure");
    }
    Executor threads =
        Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("optimizer-client").factory());
    // A connection that cannot be opened leaves time for the retry.
    RenewedHttpClient http =
        new RenewedHttpClient(
            tls,
            timeouts().call().multipliedBy(2).dividedBy(5),
            threads,
            words -> log.warn("TLS", words));
    return OptimizerClient.at(address, token, new OptimizerConnection(http, timeouts()), threads);
  }

  OptimizerConnection.Timeouts timeouts() {
    if (timeoutSeconds < 1) {
      throw new Failure("--optimizer-timeout must be at least 1s, was " + timeoutSeconds);
    }
    return OptimizerConnection.Timeouts.of(Duration.ofSeconds(timeoutSeconds));
  }

  private Tls tls() {
    if (clientCert.isEmpty() != clientKey.isEmpty()) {
      throw new Failure(CLIENT_CERT + " and " + CLIENT_KEY + " must be set together");
    }
    return new Tls(
        file(caFile),
        file(clientCert).map(cert -> new Tls.Client(cert, Path.of(clientKey))),
        new Tls.Names(CA_FILE, CLIENT_CERT, CLIENT_KEY));
  }

  private static Optional<Path> file(String name) {
    return Optional.of(name).filter(given -> !given.isEmpty()).map(Path::of);
  }
}
