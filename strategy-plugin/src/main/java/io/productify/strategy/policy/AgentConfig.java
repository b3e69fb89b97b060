package io.productify.strategy.policy;

import io.productify.client.HostNames;
import io.productify.client.Tls;
import io.productify.strategy.policy.StrategyConfig.Credential;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The agent-level configuration of the plugin.
 *
 * @param optimizerUrl the optimizer for checks that do not set one
 * @param credential the token for checks that set neither one nor another address
 * @param insecureAllowed whether a token may be sent unencrypted to another machine
 * @param tls files for https
 * @param logLevel name of the lowest level to log
 * @param metrics address of the metrics endpoint, not resolved; absent if it is off
 * @param stateDirectory keeps what the checks need without a plan over a restart
 * @param warnings settings that are valid but probably a mistake
 */
public record AgentConfig(
    Optional<URI> optimizerUrl,
    Optional<Credential> credential,
    boolean insecureAllowed,
    Tls tls,
    String logLevel,
    Optional<InetSocketAddress> metrics,
    Optional<Path> stateDirectory,
    List<String> warnings) {

  /** The configuration before the agent has sent one. */
  public static final AgentConfig NONE =
      new AgentConfig(
          Optional.empty(),
          Optional.empty(),
          false,
          Tls.DEFAULT,
          "debug",
          Optional.empty(),
          Optional.empty(),
          List.of());

  /**
   * Returns the mistakes of {@code next} that would break checks that work with this configuration.
   *
   * @param checks their strategy blocks; if empty, one check without an optimizer is assumed
   */
  public List<String> mistakesOf(AgentConfig next, Collection<Map<String, String>> checks) {
    TreeSet<String> mistakes = new TreeSet<>();
    for (Map<String, String> check :
        checks.isEmpty() ? List.of(Map.<String, String>of()) : checks) {
      ConfigBlock block = new ConfigBlock(check);
      if (optimizerMistake(block).isEmpty()) {
        next.optimizerMistake(block).ifPresent(mistakes::add);
      }
      if (hasToken(block) && !next.hasToken(block)) {
        mistakes.add(
            "optimizer_token is missing, and some checks do not set one: set it or"
                + " optimizer_token_file here, or OPTIMIZER_TOKEN");
      }
    }
    return List.copyOf(mistakes);
  }

  /** Returns the mistake if a check cannot use its address with its token. */
  Optional<String> optimizerMistake(ConfigBlock check) {
    Optional<URI> url = OptimizerKeys.url(check).or(this::optimizerUrl);
    if (url.isEmpty()) {
      return Optional.of(
          "optimizer_url is missing: set it in the check's strategy block, in the agent's plugin"
              + " configuration or as OPTIMIZER_URL");
    }
    if (credential.isPresent() && !hasOwnToken(check) && isAnother(url.get())) {
      return Optional.of(
          "optimizer_url differs from the agent's, whose token goes only to its own address: set"
              + " optimizer_token or optimizer_token_file in the check, or remove its optimizer_url");
    }
    return hasToken(check) && !insecureAllowed && !HostNames.isPrivate(url.get())
        ? Optional.of(
            "optimizer_url = \""
                + url.get()
                + "\" would send the token unencrypted to another machine: use https, or set"
                + " optimizer_allow_insecure = true in the agent's plugin configuration")
        : Optional.empty();
  }

  private boolean isAnother(URI url) {
    return optimizerUrl
        .filter(own -> !own.resolve("/").equals(url.resolve("/")) || !path(own).equals(path(url)))
        .isPresent();
  }

  private static String path(URI url) {
    return url.getRawPath().replaceAll("/+$", "");
  }

  private boolean hasToken(ConfigBlock check) {
    return credential.isPresent() || hasOwnToken(check);
  }

  private static boolean hasOwnToken(ConfigBlock check) {
    return check.text(OptimizerKeys.TOKEN).isPresent()
        || check.text(OptimizerKeys.TOKEN_FILE).isPresent();
  }
}
