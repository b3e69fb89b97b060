package io.productify.swarm.metrics;

import io.productify.client.Failure;
import io.productify.client.Http;
import io.productify.client.Log;
import io.productify.timeout.FixedTimeout;
import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Reads all instances of cAdvisor, or of Traefik, side by side. A name such as {@code
 * tasks.cadvisor} stands for all its addresses. An instance that hangs is not waited for again
 * until it has answered. Thread-safe.
 */
public final class Scraper {

  private static final Duration LIMIT = FixedTimeout.ofSeconds(5);
  private static final int LONGEST_LINE_BYTES = 1 << 20;

  private final List<URI> urls;
  private final Log log;
  private final ExecutorService threads = Executors.newCachedThreadPool();

  /** The instances behind each configured URL. */
  private final Map<URI, Map<URI, Instance>> instances = new ConcurrentHashMap<>();

  private final Set<URI> resolving = ConcurrentHashMap.newKeySet();

  public Scraper(List<URI> urls, Log log) {
    this.urls = urls;
    this.log = log;
  }

  /**
   * Starts to read, and completes when the instances that answered last time have answered again.
   */
  public CompletableFuture<Void> scrape() {
    return all(
        urls.stream()
            .filter(resolving::add)
            .map(url ->
                CompletableFuture.supplyAsync(() -> resolved(url), threads)
                    .whenComplete((found, failure) -> resolving.remove(url))
                    .thenCompose(found -> all(found.stream().map(Instance::scrape)))));
  }

  private static CompletableFuture<Void> all(Stream<CompletableFuture<Void>> parts) {
    return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new));
  }

  private List<Instance> resolved(URI url) {
    Map<URI, Instance> known = instances.getOrDefault(url, Map.of());
    Map<URI, Instance> found = new HashMap<>();
    try {
      addresses(url)
          .forEach(
              address -> found.put(address, known.getOrDefault(address, new Instance(address))));
    } catch (UnknownHostException e) {
      log.warn(url.toString(), "the name has no address: is the service on a network of swarmctl?");
    }
    instances.put(url, found);
    return List.copyOf(found.values());
  }

  /** IPv4 only, so that an instance with two addresses counts once. */
  private static Stream<URI> addresses(URI url) throws UnknownHostException {
    String name = url.getAuthority().split(":", 2)[0];
    if (!name.startsWith("tasks.")) {
      return Stream.of(url);
    }
    return Arrays.stream(InetAddress.getAllByName(name))
        .filter(address -> address.getAddress().length == 4)
        .map(address -> URI.create(url.toString().replace(name, address.getHostAddress())));
  }

  /**
   * Returns the newest answer of each instance; {@link Exposition#NONE} for one that has none since
   * a time.
   */
  List<Exposition> answers(Instant since) {
    return urls.stream()
        .map(url -> instances.getOrDefault(url, Map.of()).values())
        .flatMap(found ->
            found.isEmpty()
                ? Stream.of(Exposition.NONE)
                : found.stream().map(instance -> instance.newest))
        .map(answer -> answer.readAt() < since.toEpochMilli() ? Exposition.NONE : answer)
        .toList();
  }

  private final class Instance {
    private final URI url;
    private final AtomicBoolean reading = new AtomicBoolean();
    private volatile Exposition newest = Exposition.NONE;
    private volatile boolean failed;

    Instance(URI url) {
      this.url = url;
    }

    CompletableFuture<Void> scrape() {
      CompletableFuture<Void> none = CompletableFuture.allOf();
      CompletableFuture<Void> read =
          reading.compareAndSet(false, true)
              ? CompletableFuture.runAsync(this::read, threads)
              : none;
      return failed ? none : read;
    }

    private void read() {
      try {
        HttpURLConnection connection = Http.open(url, LIMIT);
        connection.setRequestProperty("Accept", "text/plain");
        try (BufferedReader in =
            new BufferedReader(
                new InputStreamReader(
                    new Bounded(connection.getInputStream()), StandardCharsets.UTF_8))) {
          newest = newest.next(in.lines(), System.currentTimeMillis());
        }
        failed = false;
        log.mended(url.toString());
      } catch (IOException | UncheckedIOException | Failure e) {
        newest = Exposition.NONE;
        failed = true;
        log.warn(url.toString(), Failure.explain(new Failure("its metrics cannot be read", e)));
      } finally {
        reading.set(false);
      }
    }
  }

  /** Ends an answer that never ends, or whose line never does. */
  private static final class Bounded extends FilterInputStream {
    private final long deadline = System.nanoTime() + LIMIT.toNanos();
    private int line;

    Bounded(InputStream in) {
      super(in);
    }

    /** Returns 0, because the HTTP client's own method buffers the whole answer. */
    @Override
    public int available() {
      return 0;
    }

    @Override
    public int read(byte[] bytes, int from, int most) throws IOException {
      int count = super.read(bytes, from, most);
      for (int i = from; i < from + count; i++) {
        line = bytes[i] == '\n' ? 0 : line + 1;
      }
      if (line > LONGEST_LINE_BYTES || System.nanoTime() - deadline > 0) {
        throw new IOException("the response is too long");
      }
      return count;
    }
  }
}
