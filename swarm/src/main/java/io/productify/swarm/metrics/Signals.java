package io.productify.swarm.metrics;

import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Service;
import io.productify.swarm.docker.Task;
import io.productify.swarm.labels.Labels;
import io.productify.swarm.metrics.Exposition.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** The measurements of one cycle. A signal that cannot be measured is left out; it is never 0. */
public final class Signals {

  /** Nothing was measured. */
  public static final Signals NONE = new Signals(List.of(), List.of());

  /** Time for which a failed task counts, as on Nomad. */
  private static final Duration RECENTLY = Duration.ofMinutes(5);

  /** A scheduling period takes 100 ms, which is 10 % of a second. */
  private static final int PERCENT_OF_A_PERIOD = 10;

  /** A slower answer counts in the next cycle. */
  private static final long PATIENCE_MILLIS = 1000;

  private final Map<Exposition.Key, Exposition.Sum> containers = new HashMap<>();
  private final List<Exposition> proxies;

  Signals(List<Exposition> cadvisors, List<Exposition> proxies) {
    cadvisors.forEach(answer -> containers.putAll(answer.series()));
    this.proxies = proxies;
  }

  /** Reads both sources once. Answers from before a time do not count. */
  public static Signals read(Scraper cadvisor, Instant since, Scraper traefik) {
    CompletableFuture.allOf(cadvisor.scrape(), traefik.scrape())
        .thenApply(done -> true)
        .completeOnTimeout(false, PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
        .join();
    return new Signals(cadvisor.answers(since), traefik.answers(since));
  }

  /**
   * Returns the signals of a service by their names in the optimizer's API.
   *
   * @param warmUp age below which a replica gives no signal
   */
  public Map<String, Double> of(Service service, Cluster cluster, Instant now, Duration warmUp) {
    Map<String, Double> signals = new TreeMap<>();
    Labels labels = new Labels(service);
    List<Task> serving = cluster.tasksOf(service).filter(Task::serves).toList();
    List<Task> warm =
        serving.stream()
            .filter(task -> warmUp.isZero() || !task.since().plus(warmUp).isAfter(now))
            .toList();
    signals.put("measured", (double) over(serving, this::cpus).getCount());
    if (warm.size() < serving.size()) {
      signals.put("warming_up", (double) (serving.size() - warm.size()));
    }
    addUse(signals, service, cluster, warm);
    addTraffic(signals, labels.apps());
    long failed =
        cluster
            .tasksOf(service)
            .filter(task -> task.failed() && task.since().isAfter(now.minus(RECENTLY)))
            .count();
    signals.put("failed", (double) failed);
    signals.put("queued", (double) cluster.queued(service, labels.pool()));
    if (cluster.machineWouldHelp(service, labels.pool())) {
      signals.put("room", (double) cluster.room(service));
    }
    signals.values().removeIf(value -> !Double.isFinite(value));
    return signals;
  }

  private void addUse(
      Map<String, Double> signals, Service service, Cluster cluster, List<Task> serving) {
    ToDoubleFunction<Task> ofNode = task -> 100 * memoryBytes(task) / nodeBytes(task, cluster);
    double limit = (double) service.limit().memoryBytes();
    DoubleSummaryStatistics cpu = over(serving, task -> 100 * cpus(task) / service.cpus());
    put(signals, "cpu", cpu);
    put(signals, "node_memory", over(serving, ofNode));
    // Without a limit, the memory of the node is the limit.
    put(
        signals,
        "limit_memory",
        over(serving, limit > 0 ? task -> 100 * memoryBytes(task) / limit : ofNode));
    signals.put(
        "throttle",
        mean(
            over(
                serving,
                task ->
                    Math.min(100, PERCENT_OF_A_PERIOD * rate(Metric.THROTTLED_PERIODS, task)))));
  }

  /** While one instance of Traefik is silent, the sum of the others would be too low. */
  private void addTraffic(Map<String, Double> signals, List<String> apps) {
    if (!allProxiesAnswer()) {
      return;
    }
    sums(Metric.CONNECTIONS, apps)
        .mapToDouble(Exposition.Sum::value)
        .reduce(Double::sum)
        .ifPresent(open -> signals.put("connections", open));
    OptionalDouble requests = rates(Metric.REQUESTS, apps).reduce(Double::sum);
    if (requests.isPresent()) {
      signals.put("request_rate", requests.getAsDouble());
      signals.put("error_rate", rates(Metric.ERRORS, apps).sum());
      rates(Metric.RESPONSE_SECONDS, apps)
          .reduce(Double::sum)
          .ifPresent(seconds ->
              signals.put("response_ms", 1000 * seconds / rates(Metric.RESPONSES, apps).sum()));
    }
  }

  private boolean allProxiesAnswer() {
    return proxies.stream().allMatch(answer -> answer.readAt() > 0);
  }

  /** Tells whether it is known that no proxy counts the connections of a service. */
  public boolean lacksConnections() {
    return allProxiesAnswer()
        && proxies.stream()
            .flatMap(answer -> answer.series().keySet().stream())
            .noneMatch(key -> key.metric() == Metric.CONNECTIONS);
  }

  private Stream<Exposition.Sum> sums(Metric metric, List<String> apps) {
    return apps.stream()
        .map(app -> new Exposition.Key(metric, Exposition.inTraefik3(app)))
        .flatMap(
            key -> proxies.stream().flatMap(answer -> Stream.ofNullable(answer.series().get(key))));
  }

  private DoubleStream rates(Metric metric, List<String> apps) {
    return sums(metric, apps).mapToDouble(Exposition.Sum::rate);
  }

  /** Returns the cores that a task uses; {@code NaN} if it is not measured. */
  public double cpus(Task task) {
    return rate(Metric.CPU_SECONDS, task);
  }

  private double rate(Metric metric, Task task) {
    Exposition.Sum sum = containers.get(new Exposition.Key(metric, task.id()));
    return sum == null ? Double.NaN : sum.rate();
  }

  /** Returns the memory that a task uses; {@code NaN} if it is not measured. */
  public double memoryBytes(Task task) {
    Exposition.Sum sum = containers.get(new Exposition.Key(Metric.MEMORY_BYTES, task.id()));
    return sum == null ? Double.NaN : sum.value();
  }

  private static double nodeBytes(Task task, Cluster cluster) {
    return cluster.nodes().stream()
        .filter(node -> node.id().equals(task.nodeId()))
        .mapToDouble(node -> (double) node.size().memoryBytes())
        .findAny()
        .orElse(Double.NaN);
  }

  private static DoubleSummaryStatistics over(List<Task> tasks, ToDoubleFunction<Task> value) {
    return tasks.stream().mapToDouble(value).filter(Double::isFinite).summaryStatistics();
  }

  private static double mean(DoubleSummaryStatistics values) {
    return values.getCount() == 0 ? Double.NaN : values.getAverage();
  }

  private static void put(
      Map<String, Double> signals, String name, DoubleSummaryStatistics values) {
    signals.put("average_" + name, mean(values));
    signals.put("max_" + name, values.getMax());
  }
}
