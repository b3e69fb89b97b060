package io.productify.strategy.policy;

import io.productify.client.Tls;
import io.productify.strategy.policy.StrategyConfig.Credential;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the agent-level configuration. The environment fills in a missing URL and token. */
public final class AgentConfigParser {

  /** Names this configuration in an {@link InvalidConfigException}. */
  public static final String WHERE = "the agent's plugin configuration";

  private static final String CLIENT_CERT = "optimizer_client_cert";
  private static final String CLIENT_KEY = "optimizer_client_key";
  private static final Pattern DIRECTORY = Pattern.compile("/[\\x20-\\x7e]{0,1023}");
  private static final Pattern LEVEL =
      Pattern.compile("trace|debug|info|warn|error", Pattern.CASE_INSENSITIVE);
  private static final Pattern ADDRESS =
      Pattern.compile("(?:([A-Za-z0-9.-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}])?:)?([0-9]{1,5})");

  private static final Pattern HOST_NAME =
      Pattern.compile("(?i)(?=.{1,253}$)((?!-)[a-z0-9-]{1,63}(?<!-)(\\.(?!$)|$))+");

  private final Map<String, String> environment;
  private final Function<Tls, List<String>> mistakesInTls;

  /**
   * Creates a parser.
   *
   * @param environment environment variables of the process
   * @param mistakesInTls returns the mistakes in the content of the TLS files
   */
  public AgentConfigParser(
      Map<String, String> environment, Function<Tls, List<String>> mistakesInTls) {
    this.environment = environment;
    this.mistakesInTls = mistakesInTls;
  }

  /** Returns the configuration, or throws an exception that names all mistakes. */
  public AgentConfig parse(Map<String, String> values) throws InvalidConfigException {
    ConfigBlock block = new ConfigBlock(values);
    Optional<URI> url = OptimizerKeys.url(block).or(() -> environmentUrl(block));
    Optional<Credential> credential =
        OptimizerKeys.credential(block).or(() -> environmentCredential(block));
    boolean insecureAllowed = block.truth("optimizer_allow_insecure").orElse(false);
    Tls tls = tls(block);
    mistakesInTls.apply(tls).forEach(block::mistake);
    String logLevel =
        block
            .matching("log_level", LEVEL, "must be trace, debug, info, warn or error")
            .orElse("debug");
    Optional<InetSocketAddress> metrics = metricsAddress(block);
    Optional<Path> state =
        block.matching("state_dir", DIRECTORY, "must be an absolute path").map(Path::of);
    if (!block.mistakes().isEmpty()) {
      throw new InvalidConfigException(WHERE, block.mistakes());
    }
    return new AgentConfig(
        url, credential, insecureAllowed, tls, logLevel, metrics, state, warnings(block));
  }

  private Optional<URI> environmentUrl(ConfigBlock block) {
    Optional<String> text = fromEnvironment("OPTIMIZER_URL");
    Optional<URI> url = text.flatMap(OptimizerKeys::parseUrl);
    if (text.isPresent() && url.isEmpty()) {
      block.mistake("the environment's OPTIMIZER_URL " + OptimizerKeys.URL_RULE);
    }
    return url;
  }

  private Optional<Credential> environmentCredential(ConfigBlock block) {
    Optional<String> token = fromEnvironment("OPTIMIZER_TOKEN");
    Optional<Credential> credential = token.flatMap(Credential::of);
    if (token.isPresent() && credential.isEmpty()) {
      block.mistake("the environment's OPTIMIZER_TOKEN " + Credential.TOKEN_RULE);
    }
    return credential;
  }

  private Optional<String> fromEnvironment(String key) {
    return Optional.ofNullable(environment.get(key)).map(String::strip).filter(v -> !v.isEmpty());
  }

  private static Optional<InetSocketAddress> metricsAddress(ConfigBlock block) {
    return block.parsed(
        "metrics_addr",
        "must be host:port, or :port for this machine only, with a port from 1 to 65535",
        AgentConfigParser::address);
  }

  private static Optional<InetSocketAddress> address(String text) {
    Matcher form = ADDRESS.matcher(text);
    if (!form.matches()) {
      return Optional.empty();
    }
    int port = Integer.parseInt(form.group(2));
    String host = form.group(1) == null ? "127.0.0.1" : form.group(1);
    return port >= 1 && port <= 65535
        ? Optional.of(InetSocketAddress.createUnresolved(host, port))
        : Optional.empty();
  }

  private static Tls tls(ConfigBlock block) {
    Optional<Path> caFile = readableFile(block, "optimizer_ca_file");
    Optional<Path> cert = readableFile(block, CLIENT_CERT);
    Optional<Path> key = readableFile(block, CLIENT_KEY);
    if (block.text(CLIENT_CERT).isPresent() != block.text(CLIENT_KEY).isPresent()) {
      block.mistake(CLIENT_CERT + " and " + CLIENT_KEY + " must be set together");
    }
    return new Tls(
        caFile,
        cert.flatMap(file -> key.map(secret -> new Tls.Client(file, secret))),
        Tls.Names.KEYS,
        block.matching("optimizer_tls_server_name", HOST_NAME, "must be a host name"));
  }

  static Optional<Path> readableFile(ConfigBlock block, String key) {
    Optional<String> text = block.text(key);
    try {
      Optional<Path> file = text.map(Path::of);
      if (file.isEmpty() || isUsable(file.get())) {
        return file;
      }
    } catch (InvalidPathException e) {
      // Reported below.
    }
    block.reject(key, "must be the absolute path of a readable file");
    return Optional.empty();
  }

  private static boolean isUsable(Path file) {
    return file.isAbsolute() && Files.isRegularFile(file) && Files.isReadable(file);
  }

  // The agent adds its own nomad_ settings by default, so these are no typing errors.
  static List<String> warnings(ConfigBlock block) {
    return block.unreadKeys().filter(key -> !key.startsWith("nomad_")).map(block::unknown).toList();
  }
}
