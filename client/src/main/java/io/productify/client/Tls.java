package io.productify.client;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The PEM files for https to the optimizer.
 *
 * @param caFile the only certificates to trust; absent for the machine's own
 * @param client the caller's own certificate, if the optimizer requires one
 * @param names the settings that name the files
 * @param serverName the name that a server at an IP address has in its certificate
 */
public record Tls(
    Optional<Path> caFile, Optional<Client> client, Names names, Optional<String> serverName) {

  /** The machine's certificates, and no client certificate. */
  public static final Tls DEFAULT = new Tls(Optional.empty(), Optional.empty());

  /** The names of the three settings, for messages. */
  public record Names(String caFile, String clientCert, String clientKey) {

    public static final Names KEYS =
        new Names("optimizer_ca_file", "optimizer_client_cert", "optimizer_client_key");
  }

  /** Creates the files that a configuration names by its keys. */
  public Tls(Optional<Path> caFile, Optional<Client> client) {
    this(caFile, client, Names.KEYS);
  }

  public Tls(Optional<Path> caFile, Optional<Client> client, Names names) {
    this(caFile, client, names, Optional.empty());
  }

  /** Returns all files. */
  List<Path> files() {
    return Stream.concat(
            caFile.stream(), client.stream().flatMap(own -> Stream.of(own.certFile, own.keyFile)))
        .toList();
  }

  /**
   * The caller's own certificate.
   *
   * @param certFile the certificate, followed by intermediate ones
   * @param keyFile its private key, without a password
   */
  public record Client(Path certFile, Path keyFile) {}
}
