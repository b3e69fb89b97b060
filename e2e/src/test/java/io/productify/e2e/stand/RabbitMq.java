package io.productify.e2e.stand;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.MessageProperties;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * RabbitMQ with its plugin for Prometheus. Its statistics are refreshed three times in a scrape, as
 * they are by default.
 */
final class RabbitMq implements Broker {
  private final Scene scene;
  private final Map<String, Object> arguments;
  private final Path programs;
  private final int port = FreePorts.next();
  private final int metricsPort = FreePorts.next();
  private final Map<String, String> environment = new TreeMap<>();
  private ChildProcess process;

  RabbitMq(Scene scene) {
    this(scene, Map.of());
  }

  /**
   * @param arguments those of the queue, such as a length limit
   */
  RabbitMq(Scene scene, Map<String, Object> arguments) {
    this.scene = scene;
    this.arguments = arguments;
    this.programs = scene.parts().home().resolve("e2e/.parts/conda-rabbitmq-server/bin");
    String configuration =
        """
        listeners.tcp.1 = 127.0.0.1:%d
        prometheus.tcp.ip = 127.0.0.1
        prometheus.tcp.port = %d
        prometheus.return_per_object_metrics = true
        collect_statistics_interval = 333
        """
            .formatted(port, metricsPort);
    environment.putAll(
        Map.of(
            "PATH",
            programs + ":" + System.getenv("PATH"),
            "HOME",
            scene.directory().toString(),
            "ERL_EPMD_ADDRESS",
            "127.0.0.1",
            "ERL_EPMD_PORT",
            "" + FreePorts.next(),
            "ERL_FLAGS",
            "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}"));
    Map.of(
            "NODENAME",
            "test@localhost",
            "DIST_PORT",
            FreePorts.next(),
            "MNESIA_BASE",
            scene.path("data"),
            "LOG_BASE",
            scene.path("log"),
            "LOGS",
            "-",
            "CONFIG_FILE",
            scene.write("rabbitmq.conf", configuration),
            "ENABLED_PLUGINS_FILE",
            scene.write("plugins", "[rabbitmq_prometheus]."))
        .forEach((key, value) -> environment.put("RABBITMQ_" + key, value.toString()));
    // Erlang would start its port mapper as a daemon, and leave it running.
    scene.start("epmd", List.of(programs.resolve("epmd").toString()), environment);
    start();
  }

  private void start() {
    process =
        scene.start(
            "rabbitmq", List.of(programs.resolve("rabbitmq-server").toString()), environment);
    process.awaitLine(0, "Server startup complete");
  }

  void restart() {
    process.signal("TERM");
    process.awaitExit();
    start();
  }

  int port() {
    return port;
  }

  @Override
  public String source() {
    return "rabbitmq";
  }

  @Override
  public int metricsPort() {
    return metricsPort;
  }

  @Override
  public Client connect() throws Exception {
    ConnectionFactory factory = new ConnectionFactory();
    factory.setUri("amqp://127.0.0.1:" + port);
    factory.setAutomaticRecoveryEnabled(false);
    Connection connection = factory.newConnection();
    Channel channel = connection.createChannel();
    channel.queueDeclare(QUEUE, true, false, false, arguments);
    channel.basicQos(PREFETCH);
    return new Client() {
      private final BlockingQueue<Delivery> prefetched = new LinkedBlockingQueue<>();
      private boolean consumes;

      @Override
      public void publish(long item) throws IOException {
        channel.basicPublish(
            "",
            QUEUE,
            MessageProperties.MINIMAL_PERSISTENT_BASIC,
            ByteBuffer.allocate(Long.BYTES).putLong(item).array());
      }

      @Override
      public void take(LongConsumer work) throws IOException, InterruptedException {
        if (!consumes) {
          consumes = true;
          channel.basicConsume(QUEUE, (tag, item) -> prefetched.add(item), tag -> {});
        }
        Delivery item = prefetched.poll(100, TimeUnit.MILLISECONDS);
        if (!channel.isOpen()) {
          throw new IOException("the broker has closed the channel");
        }
        if (item != null) {
          work.accept(ByteBuffer.wrap(item.getBody()).getLong());
          channel.basicAck(item.getEnvelope().getDeliveryTag(), false);
        }
      }

      @Override
      public void close() {
        connection.abort();
      }
    };
  }
}
