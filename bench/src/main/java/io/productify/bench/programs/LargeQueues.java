package io.productify.bench.programs;

import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.SampleWriter;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans queues of 2,000 series every 15 s within the default time limits, and measures the
 * processor time of a plan in Prometheus. Each queue is in three servers: one for the plans, one
 * for a plain query of the same series, and one that nobody asks, whose time is subtracted.
 */
public final class LargeQueues {

  private static final int STEP_SECONDS = 15;
  private static final int PAST_SECONDS = 5 * 3600;
  private static final int WORKERS = 20;
  private static final int EARLIER_REQUESTS = 10;

  private static final List<Line> SMALL_QUEUE =
      List.of(
          new Line("rabbitmq_queue_messages", "queue=small", 0),
          new Line("rabbitmq_queue_messages_acked_total", "queue=small", 10));

  private LargeQueues() {}

  /** A series that grows by some items in a second. */
  private record Line(String metric, String labels, double slope) {}

  private record Queue(String load, List<Line> series, String plainQuery) {}

  private record Server(ChildProcess process, String address) {}

  private record Contest(
      Queue queue, OptimizerService optimizer, Server planned, Server plain, Server idle) {}

  /** Each of 20 workers has four counters for each of 25 kinds of tasks. */
  private static Queue celery(String name) {
    List<Line> series =
        new ArrayList<>(List.of(new Line("celery_queue_length", "queue_name=" + name, 0)));
    List<String> counters = List.of("succeeded", "failed", "retried", "sent");
    for (int number = 0; number < WORKERS * 25; number++) {
      String labels =
          "queue_name=%s,hostname=w%d,name=task%d"
              .formatted(name, number % WORKERS, number / WORKERS);
      counters.forEach(kind ->
          series.add(
              new Line(
                  "celery_task_%s_total".formatted(kind), labels, kind.startsWith("s") ? 0.2 : 0)));
    }
    return new Queue(
        "celery:" + name,
        series,
        counters.stream()
            .map(kind ->
                "sum(rate(celery_task_%s_total{queue_name=\"%s\"}[1m]))".formatted(kind, name))
            .collect(Collectors.joining(" + ")));
  }

  private static Queue kafka() {
    List<Line> series = new ArrayList<>();
    for (int partition = 0; partition < 1000; partition++) {
      String labels = "consumergroup=orders,topic=orders,partition=" + partition;
      series.add(new Line("kafka_consumergroup_current_offset", labels, 0.2));
      series.add(new Line("kafka_consumergroup_lag", labels, 0));
    }
    return new Queue(
        "kafka:orders",
        series,
        "sum(rate(kafka_consumergroup_current_offset{consumergroup=\"orders\"}[1m])) + sum(kafka_consumergroup_lag{consumergroup=\"orders\"})");
  }

  /**
   * Measures.
   *
   * @param arguments the minutes of the measurement, which begins after two others
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    int rounds = Integer.parseInt(arguments[0]) * 60 / STEP_SECONDS;
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "bench-large-queues")) {
      long until = Instant.now().getEpochSecond() + (long) rounds * STEP_SECONDS + 600;
      List<Contest> contests = new ArrayList<>();
      for (Queue queue : List.of(celery("orders"), celery("celery"), kafka())) {
        contests.add(begin(scene, queue, until));
      }
      play(contests, 120 / STEP_SECONDS);
      List<long[]> before = contests.stream().map(LargeQueues::millis).toList();
      int failed = play(contests, rounds);
      for (int i = 0; i < contests.size(); i++) {
        long[] now = millis(contests.get(i));
        double plan = (double) (now[0] - before.get(i)[0]) / rounds;
        double plain = (double) (now[1] - before.get(i)[1]) / rounds;
        Bench.print(
            contests.get(i).queue().load(),
            String.format(
                Locale.ROOT,
                "a plan %.1f ms, a plain query %.1f ms: %.1f times",
                plan,
                plain,
                plan / plain));
      }
      Bench.print("requests without a plan", failed);
    }
    // The HTTP client's threads would stay for a while.
    System.exit(0);
  }

  private static Contest begin(Scene scene, Queue queue, long until)
      throws IOException, InterruptedException {
    List<Server> servers = new ArrayList<>();
    Scene own = scene;
    for (String role : List.of("planned", "plain", "idle")) {
      own =
          scene.own(
              new Scene(
                  scene.parts(), "bench-%s-%s".formatted(queue.load().replace(':', '-'), role)));
      servers.add(filled(own, queue, until));
    }
    OptimizerService optimizer =
        OptimizerService.start(
            own,
            Bench.TOKEN,
            Map.of(
                "OPTIMIZER_PROMETHEUS_URL",
                servers.get(0).address(),
                "OPTIMIZER_SCRAPE_INTERVAL_SECONDS",
                "" + STEP_SECONDS,
                "OPTIMIZER_PLAN_PLAN_LOOKAHEAD_SECONDS",
                "600"));
    Contest contest = new Contest(queue, optimizer, servers.get(0), servers.get(1), servers.get(2));
    // The queue is not the first application of this optimizer.
    for (int request = 0; request < EARLIER_REQUESTS; request++) {
      plan(optimizer, "rabbitmq:small");
      TimeUnit.MILLISECONDS.sleep(500);
    }
    long start = System.nanoTime();
    boolean planned = plan(optimizer, queue.load());
    Bench.print(
        queue.load() + ", first request",
        "%s after %d ms"
            .formatted(planned ? "a plan" : "no plan", (System.nanoTime() - start) / 1_000_000));
    return contest;
  }

  /** The samples of the whole run are written at once, so that no write is measured. */
  private static Server filled(Scene scene, Queue queue, long until)
      throws IOException, InterruptedException {
    String host = "127.0.0.1:" + FreePorts.next();
    Server server = new Server(WrittenFleet.emptyPrometheus(scene, host), "http://" + host);
    SampleWriter writer = new SampleWriter(server.address());
    long first = (Instant.now().getEpochSecond() - PAST_SECONDS) / STEP_SECONDS * STEP_SECONDS - 5;
    List<Line> all = Stream.concat(SMALL_QUEUE.stream(), queue.series().stream()).toList();
    for (int number = 0; number < all.size(); number++) {
      Line line = all.get(number);
      SampleWriter.Series series =
          writer.series(line.metric(), "job=exporter,instance=one," + line.labels());
      for (long second = first; second < until; second += STEP_SECONDS) {
        series.add(second, Math.floor(line.slope() * (double) (second - first)));
      }
      if (number % 100 == 0) {
        writer.write();
      }
    }
    writer.write();
    return server;
  }

  /** Returns the requests that got no plan. */
  private static int play(List<Contest> contests, int rounds)
      throws IOException, InterruptedException {
    int failed = 0;
    long start = System.nanoTime();
    for (int round = 1; round <= rounds; round++) {
      for (Contest contest : contests) {
        failed += plan(contest.optimizer(), contest.queue().load()) ? 0 : 1;
        Http.get(
            contest.plain().address()
                + "/api/v1/query?query="
                + URLEncoder.encode(contest.queue().plainQuery(), StandardCharsets.UTF_8));
      }
      TimeUnit.NANOSECONDS.sleep(
          start + TimeUnit.SECONDS.toNanos((long) round * STEP_SECONDS) - System.nanoTime());
    }
    return failed;
  }

  private static boolean plan(OptimizerService optimizer, String load) throws IOException {
    String body =
        """
        {"check": {"name": "load", "source": "prometheus", "load": "%s"}, "current_replicas": %d,
         "min_replicas": 1, "max_replicas": 100, "plan_interval_seconds": 15,
         "overrides": {"service_level": 99, "max_wait": "2m"}}
        """
            .formatted(load, WORKERS);
    return Throughput.isPlan(Http.postJson(optimizer.address() + "/optimize", Bench.TOKEN, body));
  }

  /** Returns the processor time of the servers of plans and of plain queries. */
  private static long[] millis(Contest contest) {
    long idle = StoreGuest.millis(contest.idle().process());
    return new long[] {
      StoreGuest.millis(contest.planned().process()) - idle,
      StoreGuest.millis(contest.plain().process()) - idle
    };
  }
}
