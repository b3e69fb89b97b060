package io.productify.client;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP client of one configuration. It is created at its first use, so that an idle caller
 * stays small, and replaced when its TLS files change. If the new files are invalid, the previous
 * client stays.
 */
public final class RenewedHttpClient implements Supplier<HttpClient> {

  private final Tls tls;
  private final Duration connectLimit;
  private final Executor executor;
  private final Consumer<String> warn;
  private final ReentrantLock looking = new ReentrantLock();
  private List<String> read;
  private Optional<SSLContext> context;
  private @Nullable HttpClient client;

  /**
   * Reads the files for the first time, and fails with {@link TlsFiles.InvalidException}.
   *
   * @param tls the files
   * @param connectLimit the time to open a connection, with its handshake
   * @param executor threads that handle answers
   * @param warn receives one warning if changed files are invalid
   */
  public RenewedHttpClient(
      Tls tls, Duration connectLimit, Executor executor, Consumer<String> warn) {
    this.connectLimit = connectLimit;
    this.tls = tls;
    this.executor = executor;
    this.warn = warn;
    // Taken before the files are read, so that a change in between is noticed next time.
    this.read = versions();
    this.context = TlsFiles.context(tls);
  }

  private List<String> versions() {
    return tls.files().stream().map(RenewedHttpClient::version).toList();
  }

  /** Returns time, size and inode of a file, which change with its content. */
  private static String version(Path file) {
    try {
      BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
      return found.lastModifiedTime().toMillis() + " " + found.size() + " " + found.fileKey();
    } catch (IOException e) {
      return "unreadable";
    }
  }

  /** Returns the client for the newest valid files. May read them, which can block. */
  @Override
  public HttpClient get() {
    // Only one thread reads the files; the others use the current client meanwhile.
    if (looking.tryLock()) {
      try {
        renew();
      } finally {
        looking.unlock();
      }
    }
    return current();
  }

  private void renew() {
    List<String> now = versions();
    if (now.equals(read)) {
      return;
    }
    read = now;
    try {
      replace(TlsFiles.context(tls));
    } catch (TlsFiles.InvalidException e) {
      warn.accept("the previous certificates stay in use: " + e.getMessage());
    }
  }

  private synchronized void replace(Optional<SSLContext> renewed) {
    context = renewed;
    client = null;
  }

  private synchronized HttpClient current() {
    client = Objects.requireNonNullElseGet(client, this::create);
    return client;
  }

  private HttpClient create() {
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(connectLimit)
            .executor(executor);
    context.ifPresent(builder::sslContext);
    tls.serverName()
        .ifPresent(name -> {
          SSLParameters named = new SSLParameters();
          named.setServerNames(List.of(new SNIHostName(name)));
          builder.sslParameters(named);
        });
    return builder.build();
  }
}
