package io.productify.optimizer.tls;

import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The PEM files for encrypted connections.
 *
 * @param cert certificate of the service, followed by intermediate certificates
 * @param key private key of this certificate
 * @param clientCa certificate authorities of clients, if clients need a certificate
 */
record TlsFiles(Path cert, Path key, Optional<Path> clientCa) {

  private static final String PREFIX = "optimizer.tls.";
  static final String CERT_FILE = PREFIX + "cert-file";
  static final String KEY_FILE = PREFIX + "key-file";
  static final String CLIENT_CA_FILE = PREFIX + "client-ca-file";
  static final String PORT = PREFIX + "port";

  /**
   * Reads the configuration; empty if connections are not encrypted.
   *
   * @throws IllegalArgumentException if the certificate or the key is missing
   */
  static Optional<TlsFiles> of(OptimizerConfig.TlsKeys keys) {
    if (Stream.of(keys.certFile(), keys.keyFile(), keys.clientCaFile(), keys.port())
        .allMatch(Optional::isEmpty)) {
      return Optional.empty();
    }
    if (keys.port().isPresent() && keys.clientCaFile().isPresent()) {
      throw new IllegalArgumentException(
          "%s leaves a port that asks for no certificate: unset it or %s"
              .formatted(PORT, CLIENT_CA_FILE));
    }
    return Optional.of(
        new TlsFiles(
            required(CERT_FILE, keys.certFile()),
            required(KEY_FILE, keys.keyFile()),
            keys.clientCaFile()));
  }

  private static Path required(String key, Optional<Path> file) {
    return file.orElseThrow(() ->
        new IllegalArgumentException(
            key + " is unset: TLS needs both " + CERT_FILE + " and " + KEY_FILE));
  }

  List<Path> all() {
    return Stream.concat(Stream.of(cert, key), clientCa.stream()).toList();
  }
}
