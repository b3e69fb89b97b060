package io.productify.optimizer.tls;

import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.PropertiesConfigSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * Makes the port of the service accept only TLS, if a file of {@code optimizer.tls} is set. With
 * {@code optimizer.tls.port}, TLS has that port instead, and the other stays plain.
 */
public final class TlsPort implements ConfigSourceFactory {

  /** Overrides {@code application.properties}; the environment overrides it. */
  private static final int ORDINAL = 260;

  private static final String PORT = "quarkus.http.port";
  private static final String DEFAULT_PORT = "8080";

  @Override
  public Iterable<ConfigSource> getConfigSources(ConfigSourceContext keys) {
    boolean encrypted =
        Stream.of(TlsFiles.CERT_FILE, TlsFiles.KEY_FILE, TlsFiles.CLIENT_CA_FILE)
            .anyMatch(key -> value(keys, key).isPresent());
    if (!encrypted) {
      return List.of();
    }
    Optional<String> own = value(keys, TlsFiles.PORT);
    String port = own.or(() -> value(keys, PORT)).orElse(DEFAULT_PORT);
    String plain = own.isPresent() ? "enabled" : "disabled";
    return List.of(
        new PropertiesConfigSource(
            Map.of("quarkus.http.ssl-port", port, "quarkus.http.insecure-requests", plain),
            "TLS on the port of the service",
            ORDINAL));
  }

  private static Optional<String> value(ConfigSourceContext keys, String name) {
    return Optional.ofNullable(keys.getValue(name).getValue()).filter(text -> !text.isBlank());
  }
}
