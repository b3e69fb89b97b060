package io.productify.optimizer.adapters.nomad;

import io.productify.optimizer.adapters.http.Connection;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The address and the credentials of the Nomad API. Never printed.
 *
 * @param address base address, {@code http://host:port} or {@code https://...}
 * @param token ACL token, if the cluster uses them; read again for each request
 * @param connection certificates
 * @param meta whether the meta data of each node is read, one request a node
 * @param serverName the name in the certificate, if that is not the host of the address
 */
public record NomadAccess(
    String address,
    Supplier<Optional<String>> token,
    Connection connection,
    boolean meta,
    Optional<String> serverName) {

  private static final String SOCKET = "unix://";

  public NomadAccess {
    address = checked(address);
    connection.requireValid("optimizer.nomad.");
  }

  public NomadAccess(
      String address, Supplier<Optional<String>> token, Connection connection, boolean meta) {
    this(address, token, connection, meta, Optional.empty());
  }

  /**
   * A socket in {@code NOMAD_ADDR} cannot be used, but must not stop a start that needs no nodes.
   */
  boolean isSocket() {
    return address.startsWith(SOCKET);
  }

  private static String checked(String address) {
    if (address.startsWith(SOCKET)) {
      return address;
    }
    try {
      if (Connection.isPlainHttp(new URI(address))) {
        return address.replaceAll("/+$", "");
      }
    } catch (URISyntaxException e) {
      throw invalid();
    }
    throw invalid();
  }

  /** The message does not hold the address, which may contain a password. */
  private static IllegalArgumentException invalid() {
    return new IllegalArgumentException(
        "optimizer.nomad.address must be http://host[:port] or https://..., without user");
  }

  @Override
  public String toString() {
    return "NomadAccess[hidden]";
  }
}
