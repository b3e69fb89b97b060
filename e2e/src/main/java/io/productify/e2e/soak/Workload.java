package io.productify.e2e.soak;

import com.sun.net.httpserver.HttpServer;
import io.productify.e2e.nomad.Cluster;
import io.productify.e2e.process.LocalServer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * The applications under load, and their metrics. Each counter has the time of its value, because a
 * scrape may take long on a busy machine and would show a wrong rate.
 */
final class Workload implements AutoCloseable {
  private static final double RESPONSE_SECONDS = 0.1;
  private static final double CPU_MHZ = 500;
  private static final double MEMORY_BYTES = 256 << 20;

  /** The damage to the series of every third replica, which goes on serving. */
  enum Samples {
    WHOLE,
    LOST,
    /** They come three scrapes late. */
    LATE,
    /** Every eighth count of requests is below the one before. */
    GOING_BACK,
    /** Every eighth scrape, a thousand streams of half an hour have closed. */
    STREAMS_CLOSE
  }

  private static final int LATE_SCRAPES = 3;
  private static final int GLITCH_EVERY = 8;
  private static final double STREAM_SECONDS = 1000 * 1800;

  /** The counters of a replica at one scrape. */
  private record Counted(long millis, double requests, double seconds) {}

  /** The last scrapes of each replica of each application, the newest last. */
  private final Map<Application, List<Deque<Counted>>> replicas = new HashMap<>();

  private volatile Samples samples = Samples.WHOLE;
  private double lastSecond;
  private long scrapes;

  private final List<Application> applications;
  private final Cluster cluster;
  private final HttpServer server;
  private final long start = System.nanoTime();

  /** Serves the metrics of this number of applications; their replicas are those of the cluster. */
  Workload(int count, Random random, Cluster cluster) {
    this.applications =
        IntStream.range(0, count)
            .mapToObj(i ->
                new Application(
                    String.format(Locale.ROOT, "app%03d", i),
                    150 + 650 * random.nextDouble(),
                    900 + 900 * random.nextDouble(),
                    2 * Math.PI * random.nextDouble()))
            .toList();
    this.cluster = cluster;
    server = LocalServer.exporting(this::series);
  }

  List<Application> applications() {
    return applications;
  }

  void deliver(Samples changed) {
    samples = changed;
  }

  int port() {
    return server.getAddress().getPort();
  }

  /** Seconds since the start. */
  double now() {
    return (System.nanoTime() - start) / 1e9;
  }

  private String series() {
    long millis = System.currentTimeMillis();
    double second = now();
    StringBuilder text = new StringBuilder();
    scrapes++;
    applications.forEach(app -> counters(text, app, second, millis));
    lastSecond = second;
    allocations(text, "nomad_client_allocs_cpu_allocated", CPU_MHZ);
    allocations(text, "nomad_client_allocs_memory_allocated", MEMORY_BYTES);
    return text.toString();
  }

  /** The running replicas share the requests since the last scrape. */
  private void counters(StringBuilder text, Application app, double second, long millis) {
    List<Deque<Counted>> all = replicas.computeIfAbsent(app, unknown -> new ArrayList<>());
    int running = (int) Math.max(1, cluster.running(app.group()));
    double share = (app.requests(second) - app.requests(lastSecond)) / running;
    for (int i = 0; i < running; i++) {
      if (i == all.size()) {
        all.add(new ArrayDeque<>(List.of(new Counted(millis, 0, 0))));
      }
      Samples fate = i % 3 == 0 ? samples : Samples.WHOLE;
      boolean glitch = scrapes % GLITCH_EVERY == 0;
      Deque<Counted> scraped = all.get(i);
      Counted before = scraped.getLast();
      double streams = glitch && fate == Samples.STREAMS_CLOSE ? STREAM_SECONDS : 0;
      Counted now =
          new Counted(
              millis,
              before.requests() + share,
              before.seconds() + RESPONSE_SECONDS * share + streams);
      scraped.add(now);
      if (scraped.size() > LATE_SCRAPES + 1) {
        scraped.remove();
      }
      String labels = "{app=\"%1$s\",alloc_id=\"%1$s-%2$d\"} ".formatted(app.name(), i);
      if (glitch && fate == Samples.GOING_BACK) {
        write(text, labels, new Counted(millis, Math.max(0, before.requests() - 1), now.seconds()));
      } else if (fate != Samples.LOST) {
        write(text, labels, fate == Samples.LATE ? scraped.getFirst() : now);
      }
    }
  }

  private static void write(StringBuilder text, String labels, Counted counted) {
    String time = " " + counted.millis() + "\n";
    text.append("pfy_total_requests").append(labels).append(counted.requests()).append(time);
    text.append("pfy_response_time_seconds_count")
        .append(labels)
        .append(counted.requests())
        .append(time);
    text.append("pfy_response_time_seconds_sum")
        .append(labels)
        .append(counted.seconds())
        .append(time);
  }

  private void allocations(StringBuilder text, String name, double value) {
    text.append("# TYPE ").append(name).append(" gauge\n");
    for (Application app : applications) {
      String group = app.group().group();
      for (long i = cluster.running(app.group()); i > 0; i--) {
        text.append(name).append("{task_group=\"").append(group).append("\",task=\"server\"");
        text.append(",alloc_id=\"").append(group).append('-').append(i).append("\"} ");
        text.append(value).append('\n');
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
