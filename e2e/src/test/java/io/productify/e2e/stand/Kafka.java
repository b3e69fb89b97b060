package io.productify.e2e.stand;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/**
 * Kafka with one topic and one consumer group. The series of kafka_exporter come from its admin
 * API, through an exporter of this class.
 */
final class Kafka implements Broker {

  private static final int PARTITIONS = 10;

  private final String address = "127.0.0.1:" + FreePorts.next();
  private final int metricsPort = FreePorts.next();
  private final Admin admin;

  Kafka(Scene scene) throws Exception {
    String configuration =
        scene
            .write(
                "kafka.properties",
                """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://%1$s,CONTROLLER://127.0.0.1:%2$d
                controller.listener.names=CONTROLLER
                controller.quorum.voters=1@127.0.0.1:%2$d
                log.dirs=%3$s
                offsets.topic.replication.factor=1
                offsets.topic.num.partitions=1
                group.initial.rebalance.delay.ms=0
                """
                    .formatted(address, FreePorts.next(), scene.path("data")))
            .toString();
    String cluster = Uuid.randomUuid().toString();
    run(scene, "kafka.tools.StorageTool", "format", "--cluster-id=" + cluster, "-c", configuration)
        .awaitExit();
    run(scene, "kafka.Kafka", configuration);
    admin = Admin.create(Map.<String, Object>of("bootstrap.servers", address));
    scene.own(() -> admin.close(Duration.ZERO));
    admin.createTopics(List.of(new NewTopic(QUEUE, PARTITIONS, (short) 1))).all().get();
    HttpServer exporter =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), metricsPort), 0);
    exporter.createContext("/metrics", this::export);
    exporter.start();
    scene.own(() -> exporter.stop(0));
  }

  private static ChildProcess run(Scene scene, String... program) {
    Stream<String> java =
        Stream.of(
            Path.of(System.getProperty("java.home"), "bin/java").toString(),
            "-Xmx400m",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            scene.parts().home().resolve("e2e/.parts/kafka") + "/*");
    return scene.start(program[0], Stream.concat(java, Stream.of(program)).toList(), Map.of());
  }

  private void export(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] text = series().getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(200, text.length);
      exchange.getResponseBody().write(text);
    } catch (InterruptedException | ExecutionException e) {
      throw new IOException(e);
    }
  }

  /** A group without a commit has no offsets, and a partition without one has -1. */
  private String series() throws InterruptedException, ExecutionException {
    Map<TopicPartition, OffsetAndMetadata> committed =
        admin.listConsumerGroupOffsets(QUEUE).partitionsToOffsetAndMetadata().get();
    if (committed.isEmpty()) {
      return "\n";
    }
    int members =
        admin
            .describeConsumerGroups(List.of(QUEUE))
            .describedGroups()
            .values()
            .iterator()
            .next()
            .get()
            .members()
            .size();
    StringBuilder text =
        new StringBuilder(
            "kafka_consumergroup_members{consumergroup=\"%s\"} %d\n".formatted(QUEUE, members));
    admin
        .listOffsets(
            IntStream.range(0, PARTITIONS)
                .boxed()
                .collect(
                    Collectors.toMap(
                        number -> new TopicPartition(QUEUE, number), any -> OffsetSpec.latest())))
        .all()
        .get()
        .forEach((partition, newest) -> {
          OffsetAndMetadata commit = committed.get(partition);
          String labels =
              "{consumergroup=\"%1$s\",topic=\"%1$s\",partition=\"%2$d\"}"
                  .formatted(QUEUE, partition.partition());
          text.append(
              "kafka_consumergroup_current_offset%s %d\n"
                  .formatted(labels, commit == null ? -1 : commit.offset()));
          text.append(
              "kafka_consumergroup_lag%s %d\n"
                  .formatted(labels, commit == null ? -1 : newest.offset() - commit.offset()));
        });
    return text.toString();
  }

  @Override
  public String source() {
    return "kafka";
  }

  @Override
  public int metricsPort() {
    return metricsPort;
  }

  @Override
  public Client connect() {
    KafkaProducer<Long, Long> producer =
        new KafkaProducer<>(
            Map.<String, Object>of("bootstrap.servers", address),
            new LongSerializer(),
            new LongSerializer());
    KafkaConsumer<Long, Long> consumer =
        new KafkaConsumer<>(
            Map.<String, Object>of(
                "bootstrap.servers",
                address,
                "group.id",
                QUEUE,
                "auto.offset.reset",
                "earliest",
                "auto.commit.interval.ms",
                500,
                "heartbeat.interval.ms",
                500,
                "max.partition.fetch.bytes",
                512,
                "max.poll.records",
                PREFETCH),
            new LongDeserializer(),
            new LongDeserializer());
    return new Client() {
      @Override
      public void publish(long item) {
        var _ = producer.send(new ProducerRecord<>(QUEUE, item, item));
      }

      @Override
      public void take(LongConsumer work) {
        if (consumer.subscription().isEmpty()) {
          consumer.subscribe(List.of(QUEUE));
        }
        ConsumerRecords<Long, Long> items = consumer.poll(Duration.ofMillis(200));
        items.forEach(item -> work.accept(item.value()));
      }

      @Override
      public void close() {
        producer.close();
        consumer.close();
      }
    };
  }
}
