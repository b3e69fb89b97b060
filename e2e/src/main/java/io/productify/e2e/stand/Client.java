package io.productify.e2e.stand;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** An open-loop client: it sends each request when it is due, however slow the answers are. */
public final class Client implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final Supplier<String> addresses;
  private final Patience patience;
  private final Queue<CompletableFuture<Answer>> sent = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  /**
   * How long a client tries.
   *
   * @param timeout of each attempt
   * @param retries how often a request that was not served is sent again at once
   */
  public record Patience(Duration timeout, int retries) {}

  private Client(Supplier<String> addresses, Patience patience) {
    this.addresses = addresses;
    this.patience = patience;
  }

  /** Starts to send a request at each of these times, which ascend. */
  public static Client start(String address, Iterator<Instant> arrivals) {
    return start(address, arrivals, new Patience(TIMEOUT, 0), () -> "");
  }

  static Client start(
      String address, Iterator<Instant> arrivals, Patience patience, Supplier<String> queries) {
    Client client = new Client(() -> address + queries.get(), patience);
    Thread.ofPlatform().daemon().name("client of " + address).start(() -> client.send(arrivals));
    return client;
  }

  private void send(Iterator<Instant> arrivals) {
    try {
      while (arrivals.hasNext() && !ended.isDone()) {
        Instant due = arrivals.next();
        HttpRequest request =
            HttpRequest.newBuilder(URI.create(addresses.get())).timeout(patience.timeout).build();
        while (Instant.now().isBefore(due)) {
          LockSupport.parkNanos(Duration.between(Instant.now(), due).toNanos());
        }
        sent.add(
            lastStatus(request, patience.retries).thenApply(status -> new Answer(due, status)));
      }
    } finally {
      close();
    }
  }

  private static CompletableFuture<Integer> lastStatus(HttpRequest request, int retries) {
    return HTTP.sendAsync(request, BodyHandlers.discarding())
        .handle((answer, failure) -> failure == null ? answer.statusCode() : 0)
        .thenCompose(status ->
            status / 100 == 2 || retries == 0
                ? CompletableFuture.completedFuture(status)
                : lastStatus(request, retries - 1));
  }

  /** Returns the answers in the order of the requests, up to the first one that is still open. */
  public List<Answer> answers() {
    return sent.stream().takeWhile(CompletableFuture::isDone).map(CompletableFuture::join).toList();
  }

  /** Waits until the last request is sent and every request has ended; returns all answers. */
  public List<Answer> allAnswers() {
    ended.join();
    return sent.stream().map(CompletableFuture::join).toList();
  }

  /** Sends no more requests. */
  @Override
  public void close() {
    ended.complete(true);
  }
}
