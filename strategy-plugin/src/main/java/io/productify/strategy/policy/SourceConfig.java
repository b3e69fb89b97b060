package io.productify.strategy.policy;

import io.productify.client.Tls;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The {@code config} of the agent's {@code apm} block. The keys are those of the agent's own driver
 * for Prometheus.
 *
 * @param address base address of Prometheus
 * @param headers headers of every request, by name; they may hold secrets
 * @param tls the certificates to trust
 */
public record SourceConfig(URI address, Map<String, String> headers, Tls tls) {

  /** Names this configuration in an {@link InvalidConfigException}. */
  public static final String WHERE = "the agent's apm block";

  private static final String HEADER = "header_";
  // The JDK's client sets the excluded headers itself.
  private static final Pattern HEADER_NAME =
      Pattern.compile(
          "(?!(?i:connection|content-length|expect|host|upgrade)$)[A-Za-z0-9_.-]{1,128}");
  private static final Pattern HEADER_VALUE = Pattern.compile("[\\x20-\\x7e]{1,8192}");

  public SourceConfig {
    headers = Map.copyOf(headers);
  }

  /** Returns the configuration, or throws an exception that names all mistakes and no secret. */
  public static SourceConfig parse(Map<String, String> values) throws InvalidConfigException {
    ConfigBlock block = new ConfigBlock(values);
    Optional<URI> address = block.text("address").flatMap(OptimizerKeys::parseUrl);
    if (address.isEmpty()) {
      block.mistake("address " + OptimizerKeys.URL_RULE + ", such as http://127.0.0.1:9090");
    }
    Map<String, String> headers = headers(block);
    Tls tls = new Tls(AgentConfigParser.readableFile(block, "ca_cert"), Optional.empty());
    if (block.truth("skip_verify").orElse(false)) {
      block.mistake("skip_verify is not supported: name the certificate to trust in ca_cert");
    }
    AgentConfigParser.warnings(block).forEach(block::mistake);
    if (!block.mistakes().isEmpty()) {
      throw new InvalidConfigException(WHERE, block.mistakes());
    }
    return new SourceConfig(address.orElseThrow(), headers, tls);
  }

  private static Map<String, String> headers(ConfigBlock block) {
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (String key : block.keysStarting(HEADER)) {
      String name = key.substring(HEADER.length());
      String value = block.text(key).orElse("");
      if (HEADER_NAME.matcher(name).matches() && HEADER_VALUE.matcher(value).matches()) {
        headers.put(name, value);
      } else {
        block.mistake(key + " must name a header that a client may set, with a value in ASCII");
      }
    }
    Optional<String> user = block.text("basic_auth_user");
    Optional<String> password = block.text("basic_auth_password");
    if (user.isPresent() || password.isPresent()) {
      byte[] pair = (user.orElse("") + ":" + password.orElse("")).getBytes(StandardCharsets.UTF_8);
      if (headers.put("Authorization", "Basic " + Base64.getEncoder().encodeToString(pair))
          != null) {
        block.mistake("header_Authorization and basic_auth_user are both set: remove one");
      }
    }
    return headers;
  }

  @Override
  public String toString() {
    return address.toString();
  }
}
