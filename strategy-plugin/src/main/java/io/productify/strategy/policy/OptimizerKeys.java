package io.productify.strategy.policy;

import io.productify.client.HostNames;
import io.productify.strategy.policy.StrategyConfig.Credential;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** Parses the optimizer's URL and token, which both a check and the agent can set. */
final class OptimizerKeys {

  static final String URL = "optimizer_url";
  static final String TOKEN = "optimizer_token";
  static final String TOKEN_FILE = "optimizer_token_file";

  static final String URL_RULE =
      "must be an http or https address with a host, without user, query or fragment";

  private OptimizerKeys() {}

  static Optional<URI> url(ConfigBlock block) {
    Optional<String> text = block.text(URL);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    Optional<URI> url = parseUrl(text.get());
    if (url.isEmpty() && mayHoldSecret(text.get())) {
      block.mistake(URL + " " + URL_RULE);
    } else if (url.isEmpty()) {
      block.reject(URL, URL_RULE);
    }
    return url;
  }

  static Optional<Credential> credential(ConfigBlock block) {
    Optional<String> token = block.text(TOKEN);
    Optional<String> file = block.text(TOKEN_FILE);
    if (token.isPresent() && file.isPresent()) {
      block.mistake(TOKEN + " and " + TOKEN_FILE + " are both set: remove one");
      return Optional.empty();
    }
    if (file.isPresent()) {
      return inFile(block, file.get());
    }
    Optional<Credential> credential = token.flatMap(Credential::of);
    if (token.isPresent() && credential.isEmpty()) {
      block.mistake(TOKEN + " " + Credential.TOKEN_RULE);
    }
    return credential;
  }

  private static Optional<Credential> inFile(ConfigBlock block, String path) {
    try {
      Path file = Path.of(path);
      if (file.isAbsolute()) {
        return Optional.of(Credential.in(file));
      }
    } catch (IOException | InvalidPathException e) {
      // Reported below.
    }
    // A value that is not a path may be the token itself, so the message does not show it.
    if (path.startsWith("/")) {
      block.reject(TOKEN_FILE, Credential.FILE_RULE);
    } else {
      block.mistake(TOKEN_FILE + " " + Credential.FILE_RULE);
    }
    return Optional.empty();
  }

  /** Returns the address, or nothing if {@code text} breaks the rule. */
  static Optional<URI> parseUrl(String text) {
    try {
      URI url = new URI(text);
      boolean web = "http".equalsIgnoreCase(url.getScheme()) || isEncrypted(url);
      boolean bare =
          url.getRawUserInfo() == null && url.getRawQuery() == null && url.getRawFragment() == null;
      return web && bare && HostNames.hasHost(url) && url.getPort() != 0 && url.getPort() <= 65535
          ? Optional.of(url)
          : Optional.empty();
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  // Such an address is not repeated in a message.
  private static boolean mayHoldSecret(String text) {
    return text.contains("@") || text.contains("?");
  }

  private static boolean isEncrypted(URI url) {
    return "https".equalsIgnoreCase(url.getScheme());
  }
}
