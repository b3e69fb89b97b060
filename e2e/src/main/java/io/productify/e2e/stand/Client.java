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
  private final Duration timeout;
  private final Queue<CompletableFuture<Answer>> sent = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  private Client(Supplier<String> addresses, Duration timeout) {
    this.addresses = addresses;
    this.timeout = timeout;
  }

  /** Starts to send a request at each of these times, which ascend. */
  public static Client start(String address, Iterator<Instant> arrivals) {
    return start(address, arrivals, TIMEOUT, () -> "");
  }

  static Client start(
      String address, Iterator<Instant> arrivals, Duration timeout, Supplier<String> queries) {
    Client client = new Client(() -> address + queries.get(), timeout);
    Thread thread = new Thread(() -> client.send(arrivals), "client of " + address);
    thread.setDaemon(true);
    thread.start();
    return client;
  }

  private void send(Iterator<Instant> arrivals) {
    try {
      while (arrivals.hasNext() && !ended.isDone()) {
        Instant due = arrivals.next();
        HttpRequest request =
            HttpRequest.newBuilder(URI.create(addresses.get())).timeout(timeout).build();
        while (Instant.now().isBefore(due)) {
          LockSupport.parkNanos(Duration.between(Instant.now(), due).toNanos());
        }
        sent.add(
            HTTP.sendAsync(request, BodyHandlers.discarding())
                .handle((answer, failure) -> failure == null ? answer.statusCode() : 0)
                .thenApply(
                    status -> new Answer(due, status, Duration.between(due, Instant.now()))));
      }
    } finally {
      close();
    }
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
