package io.productify.e2e.swarm;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/** Sends requests at a rate, in turn to the addresses of the moment. It waits for no answer. */
final class Load implements AutoCloseable {

  private static final int TICKS_PER_SECOND = 10;

  private final ScheduledExecutorService clock = Executors.newScheduledThreadPool(2);
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private volatile List<String> addresses = List.of();
  private double due;
  private int sent;

  Load(Supplier<List<String>> targets, String path, DoubleSupplier requestsPerSecond) {
    var _ = clock.scheduleWithFixedDelay(() -> addresses = targets.get(), 0, 1, TimeUnit.SECONDS);
    var _ =
        clock.scheduleAtFixedRate(
            () -> send(path, requestsPerSecond.getAsDouble()),
            0,
            1000 / TICKS_PER_SECOND,
            TimeUnit.MILLISECONDS);
  }

  private void send(String path, double requestsPerSecond) {
    List<String> known = addresses;
    for (due += known.isEmpty() ? 0 : requestsPerSecond / TICKS_PER_SECOND; due >= 1; due--) {
      URI url = URI.create(known.get(sent++ % known.size()) + path);
      var _ =
          client.sendAsync(
              HttpRequest.newBuilder(url).timeout(Duration.ofSeconds(2)).build(),
              HttpResponse.BodyHandlers.discarding());
    }
  }

  @Override
  public void close() {
    clock.shutdown();
  }
}
