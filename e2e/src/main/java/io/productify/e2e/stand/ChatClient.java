package io.productify.e2e.stand;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** An open-loop client of a model, which reads each stream of tokens to its end. */
final class ChatClient implements AutoCloseable {

  /** The lengths of prompts and answers are uniform from half of these means to 1.5 times them. */
  static final int MEAN_PROMPT = 1000;

  static final int MEAN_ANSWER = 100;

  /** The model has more tokens than these. Prompts are random, so that no cache holds them. */
  private static final int VOCABULARY = 900;

  private static final int TIMEOUT_MILLIS = 60_000;

  private final ExecutorService readers = Executors.newCachedThreadPool();
  private final List<CompletableFuture<Response>> sent = new CopyOnWriteArrayList<>();
  private final Random random = new Random(1);
  private final URI address;

  /**
   * @param firstToken the time until it came; empty if none did
   * @param complete whether the server has ended it at the requested length
   */
  record Response(Optional<Duration> firstToken, boolean complete) {}

  ChatClient(String address) {
    this.address = URI.create(address);
  }

  /** Sends requests by a Poisson process, and returns at its end. */
  void sendUntil(Instant end, ToDoubleFunction<Instant> perSecond) {
    for (Instant due = after(Instant.now(), perSecond);
        due.isBefore(end);
        due = after(due, perSecond)) {
      String request = request();
      while (Instant.now().isBefore(due)) {
        LockSupport.parkNanos(Duration.between(Instant.now(), due).toNanos());
      }
      Instant time = due;
      sent.add(CompletableFuture.supplyAsync(() -> read(request, time), readers));
    }
  }

  private Instant after(Instant last, ToDoubleFunction<Instant> perSecond) {
    return last.plusNanos((long) (1e9 * random.nextExponential() / perSecond.applyAsDouble(last)));
  }

  private String request() {
    String prompt =
        random
            .ints(length(MEAN_PROMPT), 0, VOCABULARY)
            .mapToObj(Integer::toString)
            .collect(Collectors.joining(","));
    return "{\"model\":\"chat\",\"stream\":true,\"max_tokens\":%d,\"prompt\":[%s]}"
        .formatted(length(MEAN_ANSWER), prompt);
  }

  private int length(int mean) {
    return mean / 2 + random.nextInt(mean + 1);
  }

  /** Each request has a connection of its own, so that none fails on one that is being closed. */
  private BufferedReader post(String request) throws IOException {
    URLConnection connection = address.toURL().openConnection(Proxy.NO_PROXY);
    connection.setRequestProperty("Content-Type", "application/json");
    connection.setRequestProperty("Connection", "close");
    connection.setReadTimeout(TIMEOUT_MILLIS);
    connection.setDoOutput(true);
    try (OutputStream body = connection.getOutputStream()) {
      body.write(request.getBytes(StandardCharsets.UTF_8));
    }
    return new BufferedReader(
        new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
  }

  private Response read(String request, Instant due) {
    Optional<Duration> firstToken = Optional.empty();
    boolean complete = false;
    try (BufferedReader stream = post(request)) {
      for (String line = stream.readLine(); line != null; line = stream.readLine()) {
        if (line.contains("\"choices\"")) {
          complete = line.contains("\"finish_reason\":\"length\"");
          firstToken = firstToken.or(() -> Optional.of(Duration.between(due, Instant.now())));
        }
      }
    } catch (IOException e) {
      System.out.println("a request has failed: " + e);
    }
    return new Response(firstToken, complete);
  }

  /** Waits for the end of every stream. */
  List<Response> responses() {
    return sent.stream().map(CompletableFuture::join).toList();
  }

  @Override
  public void close() {
    readers.shutdownNow();
  }
}
