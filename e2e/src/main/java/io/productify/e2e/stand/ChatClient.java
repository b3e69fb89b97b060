package io.productify.e2e.stand;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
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
import java.util.stream.Stream;

/** An open-loop client of a model, which reads each stream of tokens to its end. */
final class ChatClient implements AutoCloseable {

  /** The lengths of prompts and answers are uniform from half of these means to 1.5 times them. */
  static final int MEAN_PROMPT = 1000;

  static final int MEAN_ANSWER = 100;

  /** The model has more tokens than these. Prompts are random, so that no cache holds them. */
  private static final int VOCABULARY = 900;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final ExecutorService readers = Executors.newCachedThreadPool();
  private final List<CompletableFuture<Response>> sent = new CopyOnWriteArrayList<>();
  private final Random random = new Random(1);
  private final URI address;

  /**
   * @param firstToken the time until it came; empty if none did
   * @param complete whether the server has ended it at the requested length
   */
  record Response(Instant sent, Optional<Duration> firstToken, boolean complete) {}

  ChatClient(String address) {
    this.address = URI.create(address);
  }

  /** Sends requests by a Poisson process, and returns at its end. */
  void sendUntil(Instant end, ToDoubleFunction<Instant> perSecond) {
    for (Instant due = after(Instant.now(), perSecond);
        due.isBefore(end);
        due = after(due, perSecond)) {
      HttpRequest request = request();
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

  private HttpRequest request() {
    String prompt =
        random
            .ints(length(MEAN_PROMPT), 0, VOCABULARY)
            .mapToObj(Integer::toString)
            .collect(Collectors.joining(","));
    return HttpRequest.newBuilder(address)
        .header("Content-Type", "application/json")
        .timeout(Duration.ofMinutes(1))
        .POST(
            HttpRequest.BodyPublishers.ofString(
                "{\"model\":\"chat\",\"stream\":true,\"max_tokens\":%d,\"prompt\":[%s]}"
                    .formatted(length(MEAN_ANSWER), prompt)))
        .build();
  }

  private int length(int mean) {
    return mean / 2 + random.nextInt(mean + 1);
  }

  private Response read(HttpRequest request, Instant due) {
    Optional<Duration> firstToken = Optional.empty();
    boolean complete = false;
    try (Stream<String> lines = http.send(request, BodyHandlers.ofLines()).body()) {
      Iterator<String> tokens = lines.filter(line -> line.contains("\"choices\"")).iterator();
      while (tokens.hasNext()) {
        complete = tokens.next().contains("\"finish_reason\":\"length\"");
        firstToken = firstToken.or(() -> Optional.of(Duration.between(due, Instant.now())));
      }
    } catch (IOException | UncheckedIOException e) {
      return new Response(due, firstToken, false);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return new Response(due, firstToken, complete);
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
