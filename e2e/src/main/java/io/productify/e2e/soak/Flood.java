package io.productify.e2e.soak;

import io.productify.e2e.parts.Http;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients that use up connections, memory or processor time of the optimizer until they are closed.
 */
final class Flood implements AutoCloseable {
  private static final int CONNECTIONS = 450;
  private static final int BODY_BYTES = 1 << 20;
  private static final int GUESSERS = 4;
  private static final int UNAUTHORIZED = 401;
  private static final long PAUSE_NANOS = Duration.ofMillis(5).toNanos();

  private final ExecutorService threads;

  private Flood(int clients, Runnable client) {
    threads = Executors.newFixedThreadPool(clients);
    for (int i = 0; i < clients; i++) {
      threads.execute(client);
    }
  }

  /** Opens connections that send half of a request head. */
  static Flood ofHalfRequests(int port) {
    byte[] head = "POST /optimize HTTP/1.1\r\nHost: localho".getBytes(StandardCharsets.US_ASCII);
    return new Flood(1, () -> keepSending(port, ByteBuffer.wrap(head)));
  }

  /** Sends requests without a token: all but the last byte of 1 MB. */
  static Flood ofHugeBodies(int port) {
    byte[] head =
        "POST /optimize HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n"
            .formatted(BODY_BYTES)
            .getBytes(StandardCharsets.US_ASCII);
    ByteBuffer request = ByteBuffer.allocateDirect(head.length + BODY_BYTES - 1);
    request.put(head).rewind();
    return new Flood(1, () -> keepSending(port, request));
  }

  /** Sends hundreds of requests per second with wrong tokens. */
  static Flood ofWrongTokens(String optimizer) {
    return new Flood(GUESSERS, () -> guess(optimizer + "/optimize"));
  }

  /**
   * Keeps connections open that have each sent the same request. It replaces those that the
   * optimizer closes, at most 200 a second: more would use up the processor instead of the memory.
   */
  private static void keepSending(int port, ByteBuffer request) {
    ExecutorService connections = Executors.newVirtualThreadPerTaskExecutor();
    Semaphore missing = new Semaphore(CONNECTIONS);
    while (!Thread.currentThread().isInterrupted()) {
      if (missing.tryAcquire()) {
        connections.execute(() -> {
          sendAndHold(port, request.duplicate());
          missing.release();
        });
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    connections.shutdownNow();
  }

  private static void sendAndHold(int port, ByteBuffer request) {
    try (SocketChannel connection =
        SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
      connection.write(request);
      Channels.newInputStream(connection).transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // The optimizer has refused or closed it, or the flood is over.
    }
  }

  private static void guess(String url) {
    for (int i = 0; !Thread.currentThread().isInterrupted() && !isTaken(url, "guess-" + i); i++) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private static boolean isTaken(String url, String token) {
    try {
      return Http.postJson(url, token, "{}").statusCode() != UNAUTHORIZED;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
