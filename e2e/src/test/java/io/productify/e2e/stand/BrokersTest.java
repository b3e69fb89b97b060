package io.productify.e2e.stand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Workers on a real broker follow the optimizer through a burst, and on RabbitMQ and NATS through a
 * restart of the broker. Each item carries the time at which it was sent, and these times judge the
 * late share that the optimizer reports.
 */
@Tag("nomad")
class BrokersTest {
  private static final String TOKEN = "token";

  private static final Duration WORK = Duration.ofMillis(50);
  private static final int ITEMS_PER_SECOND = 30;
  private static final int MAX_WORKERS = 5;

  /** The nanoseconds until an item was done, by the time at which it was sent. */
  private final Map<Long, Long> waited = new ConcurrentHashMap<>();

  private final AtomicInteger sent = new AtomicInteger();
  private final AtomicInteger paced = new AtomicInteger();
  private final AtomicInteger burst = new AtomicInteger();
  private Duration maxWait = Duration.ofSeconds(10);
  private Duration scrape = Duration.ofSeconds(1);
  private volatile int workers = 2;
  private volatile boolean ended;
  private JsonNode plan = new ObjectMapper().missingNode();

  private interface Task {
    void run(Broker.Client client) throws Exception;
  }

  @Test
  void aBacklogOnRabbitMqIsReadAndWorkedOff() {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "rabbitmq-backlog")) {
      Broker broker = new RabbitMq(scene);
      BiConsumer<String, BooleanSupplier> followUntil = start(scene, broker);
      burst.set(100);
      followUntil.accept("the plan sees all items", () -> plan.at("/queue/backlog").asInt() == 100);
      startWorkers(broker);
      followUntil.accept(
          "the plan sees them done",
          () -> waited.size() >= 100 && plan.at("/queue/backlog").asInt(-1) == 0);
      assertThat(waited).hasSize(100);
    }
  }

  @Test
  @Tag("nightly")
  void onRabbitMq() {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "rabbitmq")) {
      RabbitMq broker = new RabbitMq(scene);
      play(scene, broker, 2000, broker::restart);
    }
  }

  @Test
  @Tag("nightly")
  void onNats() throws Exception {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "nats")) {
      JetStream broker = new JetStream(scene);
      play(scene, broker, 2000, broker::restart);
    }
  }

  /** The promise leaves room for the rebalance that the plan counts on. */
  @Test
  @Tag("nightly")
  void onKafka() throws Exception {
    maxWait = Duration.ofSeconds(30);
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "kafka")) {
      play(scene, new Kafka(scene), 4500, () -> {});
    }
  }

  @Test
  @Tag("nightly")
  void onCelery() throws Exception {
    maxWait = Duration.ofSeconds(30);
    scrape = Celery.SCRAPE;
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "celery")) {
      play(scene, new Celery(scene), 4500, () -> {});
    }
  }

  @Test
  @Tag("nightly")
  void itemsBeyondALengthLimitOnRabbitMqAreReportedAsLate() {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "rabbitmq-limit")) {
      Broker broker = new RabbitMq(scene, Map.of("x-max-length", 200));
      BiConsumer<String, BooleanSupplier> followUntil = begin(scene, broker);
      burst.set(2000);
      followUntil.accept("all items have left", this::isOver);

      double dropped = 100 - 100.0 * waited.size() / sent.get();
      assertThat(dropped).isGreaterThan(30);
      followUntil.accept("the drops are reported", () -> reportedPercent() > dropped - 5);
      assertThat(reportedPercent()).as("%s", plan).isCloseTo(dropped, within(5.0));
    }
  }

  /** Starts optimizer and sender, and returns a wait during which the plans are followed. */
  private BiConsumer<String, BooleanSupplier> start(Scene scene, Broker broker) {
    OptimizerService optimizer =
        OptimizerService.reading(
            scene,
            TOKEN,
            PrometheusServer.start(scene, "prometheus", broker.metricsPort(), scrape),
            Map.of());

    scene.own(() -> ended = true);
    keepRunning(broker, () -> true, this::send);
    return (what, condition) ->
        Await.until(what, () -> follow(optimizer, broker) && condition.getAsBoolean());
  }

  private void startWorkers(Broker broker) {
    IntStream.range(0, MAX_WORKERS)
        .forEach(number ->
            keepRunning(broker, () -> number < workers, client -> client.take(this::work)));
  }

  /** Returns when a steady load has begun. */
  private BiConsumer<String, BooleanSupplier> begin(Scene scene, Broker broker) {
    BiConsumer<String, BooleanSupplier> followUntil = start(scene, broker);
    startWorkers(broker);
    // Kafka has no series before a commit.
    burst.set(50);
    followUntil.accept("there is a plan", () -> waited.size() >= 50);
    waited.clear();
    sent.set(0);
    paced.set(50 * ITEMS_PER_SECOND);
    followUntil.accept("the load is steady", () -> waited.size() > 15 * ITEMS_PER_SECOND);
    return followUntil;
  }

  private void play(Scene scene, Broker broker, int items, Runnable fault) {
    BiConsumer<String, BooleanSupplier> followUntil = begin(scene, broker);
    burst.set(items);
    followUntil.accept(
        "items are late at the maximum",
        () -> workers == MAX_WORKERS && latePercent() > 0 && burst.get() == 0);
    fault.run();
    followUntil.accept("all items are done", () -> isOver() && workers < MAX_WORKERS);

    System.out.printf(
        "%s: %.1f %% of %d items were late, the optimizer reports %.1f %%%n",
        broker.source(), latePercent(), waited.size(), reportedPercent());
    assertThat(reportedPercent()).as("%s", plan).isCloseTo(latePercent(), within(5.0));
  }

  /** An exporter that has lost an event shows its item for some minutes. */
  private boolean isOver() {
    return paced.get() + burst.get() == 0
        && plan.at("/queue/backlog").asInt() < Broker.PREFETCH * MAX_WORKERS
        && System.nanoTime() - Collections.max(waited.keySet())
            > maxWait.plus(scrape.multipliedBy(3)).toNanos();
  }

  private double reportedPercent() {
    return 100 - plan.at("/service_level/served").asDouble(Double.NaN);
  }

  private double latePercent() {
    return 100.0
        * (double) waited.values().stream().filter(nanos -> nanos > maxWait.toNanos()).count()
        / waited.size();
  }

  private void send(Broker.Client client) throws Exception {
    AtomicInteger left = burst.get() > 0 ? burst : paced;
    if (left.get() > 0) {
      client.publish(System.nanoTime());
      left.decrementAndGet();
      sent.incrementAndGet();
    }
    LockSupport.parkNanos(burst.get() > 0 ? 0 : Duration.ofSeconds(1).toNanos() / ITEMS_PER_SECOND);
  }

  private void work(long sentNanos) {
    LockSupport.parkNanos(WORK.toNanos());
    waited.put(sentNanos, System.nanoTime() - sentNanos);
  }

  /** Repeats a task on a connection of its own, which ends whenever the task is not wanted. */
  private void keepRunning(Broker broker, BooleanSupplier wanted, Task task) {
    new Thread(
            () -> {
              for (; !ended; LockSupport.parkNanos(Duration.ofMillis(500).toNanos())) {
                try (Broker.Client client = wanted.getAsBoolean() ? broker.connect() : null) {
                  while (client != null && !ended && wanted.getAsBoolean()) {
                    task.run(client);
                  }
                } catch (Exception expected) {
                  // The broker restarts.
                }
              }
            })
        .start();
  }

  /** Asks for a plan once a second and follows it; false without one. */
  private boolean follow(OptimizerService optimizer, Broker broker) {
    LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    String request =
        """
        {"check": {"name": "load", "source": "prometheus", "load": "%s:%s"}, "current_replicas": %d, "min_replicas": 1, "max_replicas": %d,
         "plan_interval_seconds": 1, "overrides": {"service_level": 99, "max_wait": "%ds"}}
        """
            .formatted(broker.source(), Broker.QUEUE, workers, MAX_WORKERS, maxWait.toSeconds());
    try {
      plan =
          new ObjectMapper()
              .readTree(Http.postJson(optimizer.address() + "/optimize", TOKEN, request).body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    workers = plan.at("/desired/0").asInt(workers);
    return plan.has("queue");
  }
}
