package io.productify.e2e.stand;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** Celery on Redis, with celery-exporter. Each worker is a process, whose tasks call the test. */
final class Celery implements Broker {

  /** The exporter asks the workers twice in a scrape, and waits a second each time. */
  static final Duration SCRAPE = Duration.ofSeconds(3);

  private final Scene scene;
  private final int metricsPort = FreePorts.next();
  private final int senderPort = FreePorts.next();
  private final AtomicInteger started = new AtomicInteger();
  private final Map<String, String> environment;
  private volatile LongConsumer work = item -> {};

  Celery(Scene scene) throws IOException {
    this.scene = scene;
    int redis = FreePorts.next();
    int tasks = FreePorts.next();
    String url = "redis://127.0.0.1:" + redis;
    environment =
        Map.of(
            "BROKER_URL",
            url,
            "WORK_URL",
            "http://127.0.0.1:" + tasks,
            "PYTHONPATH",
            scene.parts().home().resolve("e2e/workers").toString(),
            "PYTHONDONTWRITEBYTECODE",
            "1");
    scene
        .start(
            "redis",
            List.of("redis-server", "--bind", "127.0.0.1", "--port", "" + redis, "--save", ""),
            Map.of())
        .awaitLine(0, "Ready to accept");
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), tasks), 0);
    ExecutorService threads = Executors.newCachedThreadPool();
    server.createContext("/", this::work);
    server.setExecutor(threads);
    server.start();
    scene.own(threads::shutdownNow);
    scene.own(() -> server.stop(0));
    python(
            "exporter",
            "-c",
            "from src.cli import cli; cli()",
            "--broker-url=" + url,
            "--host=127.0.0.1",
            "--port=" + metricsPort)
        .awaitLine(0, "Started celery-exporter");
    python("sender", "-m", "orders", "" + senderPort).awaitLine(0, "^listening");
  }

  private ChildProcess python(String name, String... arguments) {
    String python = scene.parts().home().resolve("e2e/.parts/workers/bin/python").toString();
    return scene.start(
        name, Stream.concat(Stream.of(python), Stream.of(arguments)).toList(), environment);
  }

  private void work(HttpExchange exchange) throws IOException {
    try (exchange) {
      work.accept(Long.parseLong(exchange.getRequestURI().getPath().substring(1)));
      exchange.sendResponseHeaders(204, -1);
    }
  }

  @Override
  public String source() {
    return "celery";
  }

  @Override
  public int metricsPort() {
    return metricsPort;
  }

  @Override
  public Client connect() throws IOException {
    Socket sender = new Socket(InetAddress.getLoopbackAddress(), senderPort);
    List<ChildProcess> worker = new ArrayList<>();
    return new Client() {
      @Override
      public void publish(long item) throws IOException {
        sender.getOutputStream().write((item + "\n").getBytes(StandardCharsets.US_ASCII));
        if (sender.getInputStream().read() < 0) {
          throw new IOException("the sender has ended");
        }
      }

      @Override
      public void take(LongConsumer each) {
        work = each;
        if (worker.isEmpty()) {
          String name = "worker-" + started.incrementAndGet();
          worker.add(
              python(
                  name,
                  "-m",
                  "celery",
                  "-A",
                  "orders",
                  "worker",
                  "-E",
                  "--concurrency=1",
                  "--hostname=celery@" + name));
        }
        LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
      }

      @Override
      public void close() {
        worker.forEach(ChildProcess::stop);
        try {
          sender.close();
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    };
  }
}
