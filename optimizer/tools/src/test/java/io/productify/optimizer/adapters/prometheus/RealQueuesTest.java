package io.productify.optimizer.adapters.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.queue.Backlog;
import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.tools.doctor.Doctor;
import io.productify.optimizer.tools.report.Report;
import io.vertx.mutiny.core.Vertx;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * The shipped queues on a real store, from written series. In each, 10 items arrive and 8 are done
 * in a second, and 4,000 wait at the end.
 */
@Tag("real-prometheus")
@ParameterizedClass
@MethodSource(Store.TESTED)
class RealQueuesTest {
  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");
  static final List<String> LOADS =
      List.of(
          "rabbitmq:orders",
          "rabbitmq:detailed",
          "nats:orders",
          "nats:prefixed",
          "kafka:orders",
          "sidekiq:orders",
          "celery:orders");

  @TempDir private static Path directory;
  private static RealPrometheus prometheus;
  private static Vertx vertx;
  private static PrometheusSettings settings;
  private static RemoteWrite series;

  @Parameter Store store;

  @BeforeParameterizedClassInvocation
  static void start(Store store) throws IOException, InterruptedException {
    prometheus = RealPrometheus.receiving(store, directory);
    series = new RemoteWrite(NOW);
    // The broker restarts two minutes before the end.
    write(
        "rabbitmq_queue_messages_acked_total{queue=orders}",
        second -> second > -120 ? 8 * (second + 120) : 1e6 + 8 * second);
    line("rabbitmq_queue_messages{queue=orders}", 4000, 2);
    line("rabbitmq_detailed_queue_messages_acked_total{queue=detailed}", 1e6, 8);
    line("rabbitmq_detailed_queue_messages{queue=detailed}", 4000, 2);
    line("rabbitmq_queue_messages{queue=unacknowledged}", 0, 0);
    for (String copy : List.of("instance=a", "instance=b")) {
      Map.of("jetstream", "orders", "nats", "prefixed")
          .forEach(
              (prefix, name) -> {
                String labels =
                    "{%s,consumer_name=%s,is_consumer_leader=true}".formatted(copy, name);
                line(prefix + "_consumer_delivered_consumer_seq" + labels, 1e6, 9);
                line(prefix + "_consumer_num_ack_pending" + labels, 2000, 1);
                line(prefix + "_consumer_num_pending" + labels, 2000, 1);
              });
      for (int partition = 0; partition < 2; partition++) {
        partition("orders", partition + "," + copy, 4);
        partition("stuck", partition + "," + copy, 4 * partition);
        partition("stopped", partition + "," + copy, 0);
      }
      line("sidekiq_jobs_executed_total{queue=orders," + copy + "}", 1e6, 4);
      line("sidekiq_jobs_waiting_count{queue=orders," + copy + "}", 4000, 2);
      line("sidekiq_jobs_waiting_count{queue=videos," + copy + "}", 0, 0);
      line("celery_queue_length{queue_name=videos," + copy + "}", 0, 0);
      for (String host : List.of("one", "two", "three", "idle")) {
        line(
            "celery_task_succeeded_total{queue_name=videos,hostname=%s,%s}".formatted(host, copy),
            0,
            0);
      }
      Map.of("one", 1, "two", 1, "three", 1, "idle", 0, "foreign", 9)
          .forEach(
              (host, tasks) ->
                  line(
                      "celery_worker_tasks_active{hostname=%s,%s}".formatted(host, copy),
                      tasks,
                      0));
    }
    // Worker c is at its first job, and d is idle.
    Map.of("a", 51, "b", 21, "c", 1, "d", 5)
        .forEach(
            (worker, jobs) ->
                line(
                    "sidekiq_job_latency_seconds_count{queue=videos,instance=" + worker + "}",
                    jobs,
                    0));
    Map.of("a", 50, "b", 20, "d", 5)
        .forEach(
            (worker, jobs) ->
                line("sidekiq_jobs_executed_total{queue=videos,instance=" + worker + "}", jobs, 0));
    line(
        "kafka_consumergroup_current_offset{consumergroup=orders,topic=retries,partition=0}",
        -1,
        0);
    line("kafka_consumergroup_lag{consumergroup=orders,topic=retries,partition=0}", -1, 0);
    line("celery_task_succeeded_total{queue_name=orders}", 1e6, 7);
    line("celery_task_failed_total{queue_name=orders}", 1e6, 1);
    line("celery_queue_length{queue_name=orders}", 4000, 2);
    line("sidekiq_jobs_waiting_count{queue=partial}", 4000, 2);
    line("sidekiq_jobs_executed_total{queue=partial,instance=a}", 1e6, 4);
    series.sample("sidekiq_jobs_executed_total{queue=partial,instance=lost}", -90, 100);
    line("up{instance=lost}", 0, 0);
    line("rabbitmq_queue_messages_acked_total{queue=blinking}", 1e6, 8);
    write(
        "rabbitmq_queue_messages{queue=blinking}", second -> second == -60 ? 0 : 4000 + 2 * second);
    series.to(prometheus);
    vertx = Vertx.vertx();
    settings =
        new PrometheusSettings(
            new Endpoint(prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
            new WindowSettings(15, 10, 600),
            SeriesSettings.defaults());
  }

  private static void partition(String group, String number, double done) {
    String labels = "{consumergroup=%s,topic=t,partition=%s}".formatted(group, number);
    line("kafka_consumergroup_current_offset" + labels, 1e6, done);
    line("kafka_consumergroup_lag" + labels, 2000, 1);
  }

  private static void line(String name, double last, double slope) {
    write(name, second -> last + slope * second);
  }

  private static void write(String name, IntToDoubleFunction value) {
    for (int second = -1800; second <= 0; second += 15) {
      series.sample(name, second, value.applyAsDouble(second));
    }
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    vertx.closeAndAwait();
    prometheus.close();
  }

  private record Read(double arrivals, double history, QueueReading queue) {
    Backlog backlog() {
      return Backlog.of(queue).orElseThrow();
    }
  }

  private static Read read(String load) {
    ScalingTarget target =
        ScalingTarget.of(
            "", new Identity("app", "", "", Optional.of(NamedLoad.parse(load, "")), List.of()), "");
    try (PrometheusMetricsSource source = new PrometheusMetricsSource(vertx, settings, () -> {})) {
      return new Read(
          source
              .read(new MetricsQuery(target, 2, NOW))
              .toCompletableFuture()
              .join()
              .window()
              .level(Series.REQUEST_RATE)
              .orElseThrow(),
          source
              .history(target, TimeGrid.endingAt(NOW.minusSeconds(300), 300, 2))
              .toCompletableFuture()
              .join()
              .level(Series.REQUEST_RATE)
              .orElseThrow(),
          source.readQueue(target, 900, NOW).toCompletableFuture().join());
    }
  }

  @ParameterizedTest
  @FieldSource("LOADS")
  void arrivalsBacklogAndWaitAreRead(String load) {
    Read read = read(load);

    assertThat(List.of(read.arrivals(), read.history())).containsOnly(10.0);
    assertThat(read.queue().doubt()).isEmpty();
    assertThat(read.backlog().items()).isEqualTo(4000);
    assertThat(read.backlog().waitSeconds()).isCloseTo(400, within(0.01));
    // The wait grows by a fifth of a second in each, so it passed 380 s a hundred seconds ago.
    assertThat(read.backlog().late(300, 380)).isCloseTo(1000, within(10.0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sidekiq:videos", "celery:videos"})
  void workersWithLongItemsAreBusyThoughNoItemWaits(String load) {
    Read read = read(load);

    assertThat(read.backlog().items()).isEqualTo(3);
    assertThat(
            new QueueState(
                    read.backlog(),
                    read.queue().broker(),
                    3600,
                    16,
                    Capacity.Basis.LIMIT,
                    0.25,
                    100,
                    false)
                .busy(4))
        .isEqualTo(3);
  }

  @Test
  void aPartitionIsStuckOnlyWhileOthersMove() {
    assertThat(read("kafka:stuck").queue().stuckNow()).isEqualTo(2000);
    assertThat(read("kafka:stuck").backlog().items()).isEqualTo(2000);
    assertThat(read("kafka:stopped").backlog().items()).isEqualTo(4000);
  }

  @Test
  void theLargestTopicLimitsTheWorkersAndAPartitionWithoutACommitKeepsOne() {
    assertThat(read("kafka:stopped").queue().broker())
        .isEqualTo(new QueueReading.Broker(2, 10, true));
    assertThat(read("kafka:orders").queue().broker())
        .isEqualTo(new QueueReading.Broker(2, 10, false));
  }

  @Test
  void aWorkerThatIsNotScrapedPutsTheQueueInDoubt() {
    assertThat(read("sidekiq:partial").queue().doubt())
        .contains("a target that counts finished items cannot be scraped");
  }

  @Test
  void oneSampleOfZeroErasesNoWait() {
    assertThat(read("rabbitmq:blinking").backlog().waitSeconds()).isCloseTo(400, within(0.01));
  }

  @Test
  void aQueueWithoutItsCounterIsInDoubt() {
    assertThat(read("rabbitmq:unacknowledged").queue().doubt())
        .contains("no finished item is counted in rabbitmq_queue_messages_acked_total");
  }

  private static String run(Object command, String... options) {
    StringWriter out = new StringWriter();
    assertThat(
            new CommandLine(command)
                .setOut(new PrintWriter(out))
                .execute(
                    Stream.concat(Stream.of("--prometheus=" + prometheus.url()), Stream.of(options))
                        .toArray(String[]::new)))
        .isZero();
    return out.toString().replaceAll(" +", " ");
  }

  @Test
  void doctorAndReportFindThem() {
    Clock clock = Clock.fixed(NOW, ZoneOffset.UTC);

    assertThat(run(new Doctor(clock)))
        .contains(LOADS)
        .contains("kafka:orders 8.0", "rabbitmq:unacknowledged 0.0", "max_wait = \"2m\"");
    assertThat(run(new Doctor(clock), "kafka:stuck", "--platform=kubernetes"))
        .contains("backlog 2000 items", "2000 items are in stuck ones", "maxWait: \"2m\"");
    assertThat(run(new Report(clock), "--queries-per-second=1000", "--out=" + directory))
        .contains(LOADS)
        .contains("it is a queue");
    assertThat(LOADS.stream().map(load -> NamedLoad.parse(load, "").source()))
        .hasSameElementsAs(
            LoadSourceFile.SHIPPED.stream()
                .filter(LoadSource::isQueue)
                .map(LoadSource::name)
                .toList());
  }
}
