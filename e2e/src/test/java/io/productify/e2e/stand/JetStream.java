package io.productify.e2e.stand;

import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.StreamConfiguration;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/** NATS with a stream, a pull consumer, and its exporter. */
final class JetStream implements Broker {
  private final Scene scene;
  private final int port = FreePorts.next();
  private final int monitoringPort = FreePorts.next();
  private final int metricsPort = FreePorts.next();
  private ChildProcess process;

  JetStream(Scene scene) throws Exception {
    this.scene = scene;
    start();
    Connection connection = open();
    connection
        .jetStreamManagement()
        .addStream(StreamConfiguration.builder().name("shop").subjects(QUEUE).build());
    connection
        .jetStreamManagement()
        .addOrUpdateConsumer(
            "shop",
            ConsumerConfiguration.builder()
                .durable(QUEUE)
                .filterSubject(QUEUE)
                .ackWait(Duration.ofSeconds(5))
                .build());
    connection.close();
    scene.start(
        "exporter",
        List.of(
            scene.parts().home().resolve("e2e/.parts/prometheus-nats-exporter").toString(),
            "-addr=127.0.0.1",
            "-port=" + metricsPort,
            "-jsz=all",
            "http://127.0.0.1:" + monitoringPort),
        Map.of());
  }

  private void start() {
    process =
        scene.start(
            "nats",
            List.of(
                "/usr/sbin/nats-server",
                "-js",
                "-a=127.0.0.1",
                "-p=" + port,
                "-m=" + monitoringPort,
                "-sd=" + scene.path("data")),
            Map.of());
    process.awaitLine(0, "Server is ready");
  }

  private Connection open() throws IOException, InterruptedException {
    return Nats.connect(
        Options.builder()
            .server("nats://127.0.0.1:" + port)
            .noReconnect()
            .connectionTimeout(Duration.ofSeconds(50))
            .errorListener(new ErrorListener() {})
            .build());
  }

  /** It would be back between two scrapes, so it stays away for some. */
  void restart() {
    process.signal("INT");
    process.awaitExit();
    LockSupport.parkNanos(Duration.ofSeconds(5).toNanos());
    start();
  }

  @Override
  public String source() {
    return "nats";
  }

  @Override
  public int metricsPort() {
    return metricsPort;
  }

  @Override
  public Client connect() throws Exception {
    Connection connection = open();
    JetStreamSubscription consumer =
        connection.jetStream().subscribe(QUEUE, PullSubscribeOptions.bind("shop", QUEUE));
    return new Client() {
      @Override
      public void publish(long item) {
        connection.publish(QUEUE, ByteBuffer.allocate(Long.BYTES).putLong(item).array());
      }

      @Override
      public void take(LongConsumer work) {
        for (Message item : consumer.fetch(PREFETCH, Duration.ofMillis(200))) {
          work.accept(ByteBuffer.wrap(item.getData()).getLong());
          item.ack();
        }
      }

      @Override
      public void close() {
        try {
          connection.close();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
    };
  }
}
