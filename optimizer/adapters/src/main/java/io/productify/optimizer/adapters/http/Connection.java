package io.productify.optimizer.adapters.http;

import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.ext.web.client.WebClientOptions;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The way to a server: its certificates, ours, and a proxy. Files are PEM.
 *
 * @param caFile certificates to trust instead of the platform's
 * @param certFile our certificate, for a server that asks for one
 * @param keyFile the key of that certificate
 * @param proxy {@code http://host:port} of an HTTP proxy
 */
public record Connection(
    Optional<Path> caFile,
    Optional<Path> certFile,
    Optional<Path> keyFile,
    Optional<String> proxy) {

  /** Java's URI finds no host in a name with an underscore, which Swarm gives its services. */
  private static final String HOST = "([A-Za-z0-9_.-]+)";

  private static final Pattern AUTHORITY = Pattern.compile(HOST + "(:[0-9]{1,5})?");
  private static final Pattern PROXY = Pattern.compile("http://" + HOST + ":([0-9]{1,5})/?");

  /** Returns a direct connection without a certificate of our own. */
  public static Connection trusting(Optional<Path> caFile) {
    return new Connection(caFile, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Tells whether an address is one of HTTP with a host, and has no user. */
  public static boolean isPlainHttp(URI address) {
    String authority = address.getRawAuthority();
    return ("http".equals(address.getScheme()) || "https".equals(address.getScheme()))
        && (address.getHost() == null
            ? authority != null && AUTHORITY.matcher(authority).matches()
            : address.getRawUserInfo() == null);
  }

  /**
   * Refuses a mistake by its key, which has a prefix, and without a value that could hold a
   * password.
   */
  public void requireValid(String prefix) {
    if (certFile.isPresent() != keyFile.isPresent()) {
      throw new IllegalArgumentException(
          "%1$scert-file and %1$skey-file must be set together".formatted(prefix));
    }
    if (proxy.filter(address -> !PROXY.matcher(address).matches()).isPresent()) {
      throw new IllegalArgumentException(
          prefix + "proxy-url must be http://host:port, without user");
    }
    caFile.ifPresent(file -> requireReadable(prefix + "ca-file", file));
    certFile.ifPresent(file -> requireReadable(prefix + "cert-file", file));
    keyFile.ifPresent(file -> requireReadable(prefix + "key-file", file));
  }

  private static void requireReadable(String key, Path file) {
    if (!Files.isReadable(file)) {
      throw new IllegalArgumentException(key + " must be readable, was " + file);
    }
  }

  /** Returns the options of a client that takes this way, and follows no redirect. */
  public WebClientOptions options() {
    WebClientOptions options =
        new WebClientOptions().setUserAgent("productify-optimizer").setFollowRedirects(false);
    caFile.ifPresent(
        file -> options.setTrustOptions(new PemTrustOptions().addCertPath(file.toString())));
    if (certFile.isPresent() && keyFile.isPresent()) {
      options.setKeyCertOptions(
          new PemKeyCertOptions()
              .setCertPath(certFile.get().toString())
              .setKeyPath(keyFile.get().toString()));
    }
    proxy
        .map(PROXY::matcher)
        .filter(Matcher::matches)
        .ifPresent(address ->
            options.setProxyOptions(
                new ProxyOptions()
                    .setHost(address.group(1))
                    .setPort(Integer.parseInt(address.group(2)))));
    return options;
  }
}
