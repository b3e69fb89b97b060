package io.productify.optimizer.adapters.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.settings.LoadSourceFile;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.queue.Backlog;
import io.productify.optimizer.learn.queue.Partitions;
import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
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
import java.util.concurrent.atomic.AtomicInteger;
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
import org.junit.jupiter.params.provider.CsvSource;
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
          "kafka:lagging",
          "sidekiq:orders",
          "sidekiq:collected",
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
          .forEach((prefix, name) -> {
            String labels = "{%s,consumer_name=%s,is_consumer_leader=true}".formatted(copy, name);
            line(prefix + "_consumer_delivered_consumer_seq" + labels, 1e6, 8);
            line(prefix + "_consumer_num_ack_pending" + labels, 20, 0);
            line(prefix + "_consumer_num_pending" + labels, 3980, 2);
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
          .forEach((host, tasks) ->
              line("celery_worker_tasks_active{hostname=%s,%s}".formatted(host, copy), tasks, 0));
    }
    // Worker c is at its first job, and d is idle.
    Map.of("a", 51, "b", 21, "c", 1, "d", 5)
        .forEach((worker, jobs) ->
            line(
                "sidekiq_job_latency_seconds_count{queue=videos,instance=" + worker + "}",
                jobs,
                0));
    Map.of("a", 50, "b", 20, "d", 5)
        .forEach((worker, jobs) ->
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
    line("kafka_consumergroup_group_offset{group=lagging,topic=t,partition=0}", 1e6, 8);
    line("kafka_consumergroup_group_lag{group=lagging,topic=t,partition=0}", 4000, 2);
    line("ruby_sidekiq_jobs_total{queue=collected,job_name=Mail}", 1e6, 8);
    line("ruby_sidekiq_queue_backlog{queue=collected}", 4000, 2);
    writeRabbitMq();
    writeCelery();
    series.to(prometheus);
    vertx = Vertx.vertx();
    settings =
        new PrometheusSettings(
            new Endpoint(prometheus.url(), Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
            new WindowSettings(15, 10, 6000),
            SeriesSettings.defaults());
  }

  private static void writeRabbitMq() {
    line("rabbitmq_queue_messages{queue=limited}", 1000, 0);
    line("rabbitmq_queue_messages_unacked{queue=limited}", 10, 0);
    line("rabbitmq_queue_messages_acked_total{queue=limited}", 1e6, 8);
    line("rabbitmq_queue_exchange_messages_published_total{queue=limited,exchange=a}", 1e6, 12);
    line("rabbitmq_queue_exchange_messages_published_total{queue=limited,exchange=b}", 1e6, 8);
    line("rabbitmq_queue_messages{queue=events}", 1e5, 4);
    line("rabbitmq_queue_messages_acked_total{queue=events}", 1e5, 4);
    line("rabbitmq_queue_info{queue=events,queue_type=rabbit_stream_queue}", 1, 0);
    Map.of("prod", 3, "staging", 5)
        .forEach((namespace, rate) -> {
          String labels = "{queue=shared,vhost=/,namespace=%s}".formatted(namespace);
          line("rabbitmq_queue_messages" + labels, 0, 0);
          line("rabbitmq_queue_messages_acked_total" + labels, 1e6, rate);
        });
  }

  /**
   * The exporter has forgotten the tasks of bulk: its old worker and a new one finish them under
   * the default name. The worker of reports has counters of 0 there.
   */
  private static void writeCelery() {
    String succeeded = "celery_task_succeeded_total{queue_name=%s,hostname=%s,name=%s}";
    String sent = "celery_task_sent_total{queue_name=%s,hostname=web,name=%s}";
    line("celery_queue_length{queue_name=bulk}", 12_000, -6);
    line(sent.formatted("bulk", "import"), 30_000, 0);
    line(succeeded.formatted("bulk", "old", "import"), 164, 0);
    line(succeeded.formatted("celery", "old", "import"), 1e5, 4);
    line(succeeded.formatted("celery", "new", "import"), 1e5, 2);
    line("celery_queue_length{queue_name=celery}", 0, 0);
    line(sent.formatted("celery", "mail"), 1e5, 1);
    line(succeeded.formatted("celery", "mailer", "mail"), 1e5, 1);
    line(succeeded.formatted("celery", "reporter", "report"), 0, 0);
    line("celery_worker_tasks_active{hostname=reporter}", 18, 0);
    line("celery_queue_length{queue_name=urgent}", 0, 0);
    line(sent.formatted("urgent", "alert"), 1e5, 4);
    line(succeeded.formatted("urgent", "alerter", "alert"), 1e4, 1);
    line("celery_queue_length{queue_name=unnamed}", 50, 0);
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
    Partitions partitions() {
      return Partitions.of(queue, new Partitions.Workers(120)).orElseThrow();
    }

    Backlog backlog() {
      return partitions().total();
    }
  }

  private static ScalingTarget target(String load, String namespace) {
    return ScalingTarget.of(
        "",
        new Identity(load, namespace, "", Optional.of(NamedLoad.parse(load, "")), List.of()),
        "");
  }

  private static Read read(String load) {
    return read(target(load, ""));
  }

  private static Read read(ScalingTarget target) {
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
  @FieldSource("LOADS")
  void theHistoryHasTheFinishedItemsAndTheirTimeOnlyIfTheBacklogHasThoseInProgress(String load) {
    try (PrometheusSignals signals =
        new PrometheusSignals(vertx, settings, SignalSettings.defaults(), () -> {})) {
      UsageHistory past =
          signals
              .outcomes(
                  target(load, ""),
                  Optional.empty(),
                  TimeGrid.endingAt(NOW.minusSeconds(300), 300, 2))
              .toCompletableFuture()
              .join();

      assertThat(past.points(Usage.FINISHED)).containsOnly(8.0);
      assertThat(past.has(Usage.RESPONSE_SECONDS)).isEqualTo(load.matches("(rabbitmq|nats):.*"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"sidekiq:videos", "celery:videos"})
  void workersWithLongItemsAreBusyThoughNoItemWaits(String load) {
    Read read = read(load);

    assertThat(read.backlog().items()).isEqualTo(3);
    assertThat(
            new QueueState(read.partitions(), 3600, 16, Capacity.Basis.LIMIT, 0.25, 100, false)
                .busy(4))
        .isEqualTo(3);
  }

  @Test
  void aPartitionIsStuckOnlyWhileOthersMove() {
    assertThat(read("kafka:stuck").partitions().remarks())
        .contains("2000 items are in stuck partitions, and get no worker");
    assertThat(read("kafka:stuck").backlog().items()).isEqualTo(2000);
    assertThat(read("kafka:stopped").backlog().items()).isEqualTo(4000);
  }

  @Test
  void theLargestTopicLimitsTheWorkersAndAPartitionWithoutACommitKeepsOne() {
    assertThat(Stream.of("kafka:stopped", "kafka:orders").map(load -> read(load).queue().broker()))
        .extracting(QueueReading.Broker::partitions, QueueReading.Broker::outlivesWorkers)
        .containsExactly(tuple(2, true), tuple(2, false));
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

  @Test
  void theBrokersCounterShowsTheArrivalsAndTheDroppedItems() {
    Read read = read("rabbitmq:limited");

    assertThat(read.arrivals()).isEqualTo(20);
    assertThat(read.backlog().late(300, 120)).isCloseTo(3600, within(1.0));
  }

  @Test
  void aQueueIsReadInTheNamespaceOfItsWorkersOrElseSaidToSpanSeveral() {
    Read own = read(target("rabbitmq:shared", "prod"));
    Read elsewhere = read(target("rabbitmq:shared", "workers"));

    assertThat(List.of(own.arrivals(), own.history())).containsOnly(3.0);
    assertThat(own.queue().remarks()).isEmpty();
    assertThat(elsewhere.arrivals()).isEqualTo(8);
    assertThat(elsewhere.queue().remarks())
        .singleElement()
        .asString()
        .contains("namespace is prod or staging");
  }

  @Test
  void tasksWhoseQueueTheExporterHasForgottenCountWhereTheyWereSent() {
    assertThat(read("celery:bulk").backlog().done(-60, 0)).isEqualTo(360);
    assertThat(read("celery:celery").arrivals()).isEqualTo(1);
  }

  @Test
  void theDefaultQueueHoldsNoTasksOfOtherWorkers() {
    assertThat(read("celery:celery").backlog().items()).isZero();
  }

  @Test
  void tasksThatWereSentAndShowNowhereAreABacklogOfUnknownLateness() {
    Read read = read("celery:urgent");

    assertThat(read.arrivals()).isEqualTo(4);
    assertThat(read.partitions().undecided()).isGreaterThan(2000);
  }

  /** Each has a query of its own in its first step, and after that they share one of each kind. */
  @Test
  void queuesAreReadTogetherAndAsTheyAreAlone() {
    List<ScalingTarget> targets =
        Stream.of(
                "celery:orders",
                "celery:bulk",
                "celery:celery",
                "kafka:stuck",
                "kafka:stopped",
                "kafka:orders")
            .map(load -> target(load, ""))
            .toList();
    AtomicInteger answers = new AtomicInteger();
    try (PrometheusMetricsSource source =
        new PrometheusMetricsSource(vertx, settings, answers::incrementAndGet)) {
      for (int ago = 30; ago >= 0; ago -= 15) {
        answers.set(0);
        for (ScalingTarget target : targets) {
          Instant now = NOW.minusSeconds(ago);
          MetricsWindow window =
              source
                  .read(new MetricsQuery(target, 2, now, MetricsSource.Size.REPORTED, false))
                  .toCompletableFuture()
                  .join()
                  .window();
          Read together =
              new Read(
                  window.level(Series.REQUEST_RATE).orElseThrow(),
                  0,
                  source.readQueue(target, 900, now).toCompletableFuture().join());
          if (ago == 0) {
            Read alone = read(target);
            assertThat(together.arrivals()).isEqualTo(alone.arrivals());
            assertThat(together.partitions().deadlines(300))
                .isEqualTo(alone.partitions().deadlines(300));
          }
        }
      }
    }
    assertThat(answers).hasValue(2);
  }

  @ParameterizedTest
  @CsvSource({
    "rabbitmq:unacknowledged, queue_delivery_metrics",
    "celery:unnamed, task_send_sent_event",
    "rabbitmq:events, is a stream"
  })
  void doctorFailsAndNamesTheSetting(String load, String remedy) {
    assertThat(run(1, new Doctor(Clock.fixed(NOW, ZoneOffset.UTC)), load)).contains(remedy);
  }

  private static String run(Object command, String... options) {
    return run(0, command, options);
  }

  private static String run(int exitCode, Object command, String... options) {
    StringWriter out = new StringWriter();
    assertThat(
            new CommandLine(command)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(
                    Stream.concat(Stream.of("--prometheus=" + prometheus.url()), Stream.of(options))
                        .toArray(String[]::new)))
        .as("%s", out)
        .isEqualTo(exitCode);
    return out.toString().replaceAll(" +", " ");
  }

  @Test
  void doctorAndReportFindThem() {
    Clock clock = Clock.fixed(NOW, ZoneOffset.UTC);

    assertThat(run(new Doctor(clock)))
        .contains(LOADS)
        .contains("kafka:orders 8.0", "rabbitmq:unacknowledged 0.0", "max_wait = \"2m\"")
        .contains("rabbitmq:shared namespace=prod 3.0")
        .doesNotContain("rabbitmq:events");
    assertThat(run(new Doctor(clock), "kafka:stuck", "--platform=kubernetes"))
        .contains("backlog 2000 items", "2000 items are in stuck partitions", "maxWait: \"2m\"");
    assertThat(run(new Report(clock), "--queries-per-second=1000", "--out=" + directory))
        .contains(LOADS)
        .contains("add --match 'sidekiq:orders=WORKLOAD'");
    assertThat(LOADS.stream().map(load -> NamedLoad.parse(load, "").source()))
        .hasSameElementsAs(
            LoadSourceFile.SHIPPED.stream()
                .filter(LoadSource::isQueue)
                .map(LoadSource::name)
                .toList());
  }
}
