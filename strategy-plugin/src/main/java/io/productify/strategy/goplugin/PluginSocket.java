package io.productify.strategy.goplugin;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The UNIX socket, in a directory that the launcher creates. Only this user (or the host's group)
 * can enter it, because the connection has no authentication. A restarted JVM uses the same path.
 */
public final class PluginSocket {

  private static final int LONGEST_PATH = 107;

  private final Path directory;
  private final HostOffer offer;

  private PluginSocket(Path directory, HostOffer offer) {
    this.directory = directory;
    this.offer = offer;
  }

  /** Uses {@code directory} and deletes the socket of a previous JVM. */
  public static PluginSocket in(Path directory, HostOffer offer) throws HandshakeException {
    PluginSocket socket = new PluginSocket(directory.toAbsolutePath(), offer);
    int length = socket.path().toString().getBytes(StandardCharsets.UTF_8).length;
    if (length > LONGEST_PATH) {
      throw new HandshakeException(
          "The socket's path may have "
              + LONGEST_PATH
              + " bytes, "
              + socket.path()
              + " has "
              + length
              + ": set PLUGIN_UNIX_SOCKET_DIR to a shorter directory.");
    }
    socket.delete();
    return socket;
  }

  /** Returns the socket's path. */
  public Path path() {
    return pathIn(directory);
  }

  /** Returns the path of the socket of a launcher's directory. */
  public static Path pathIn(Path directory) {
    return directory.resolve("s");
  }

  UnixDomainSocketAddress address() {
    return UnixDomainSocketAddress.of(path());
  }

  /** Returns the line that tells the host where the server listens, without its end. */
  String handshakeLine() {
    return offer.handshakeLine(path());
  }

  /** Restricts access to this user, or to this user and the host's group. */
  void restrict() throws HandshakeException {
    try {
      if (offer.socketGroup().isPresent()) {
        String group = offer.socketGroup().get();
        share(path(), group, "rw-rw----");
        share(directory, group, "rwxr-x---");
      } else {
        Files.setPosixFilePermissions(path(), PosixFilePermissions.fromString("rw-------"));
      }
    } catch (IOException e) {
      throw new HandshakeException("The access to socket " + path() + " cannot be set.", e);
    }
  }

  private static void share(Path file, String group, String permissions) throws IOException {
    if (group.chars().allMatch(Character::isDigit)) {
      Files.setAttribute(file, "unix:gid", Integer.parseInt(group));
    } else {
      GroupPrincipal principal =
          file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByGroupName(group);
      Files.getFileAttributeView(file, PosixFileAttributeView.class).setGroup(principal);
    }
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
  }

  /** Deletes the socket; logs a warning if that fails. */
  public void delete() {
    try {
      Files.deleteIfExists(path());
    } catch (IOException e) {
      System.getLogger(PluginSocket.class.getName())
          .log(System.Logger.Level.WARNING, "cannot delete " + path());
    }
  }
}
