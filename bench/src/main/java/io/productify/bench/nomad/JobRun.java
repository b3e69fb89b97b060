package io.productify.bench.nomad;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.management.OperatingSystemMXBean;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.stand.Client;
import io.productify.e2e.stand.Job;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The answers, orders and replicas of one job in an {@link Hour}. */
final class JobRun {
  private final OptimizerService optimizer;
  private final Job job;
  private final Client client;
  private final Hour hour;
  private final NavigableMap<Instant, Job.Order> orders = new TreeMap<>();
  private final Map<Instant, Job.Life> lives = new HashMap<>();

  JobRun(OptimizerService optimizer, Job job, Client client, Hour hour) {
    this.optimizer = optimizer;
    this.job = job;
    this.client = client;
    this.hour = hour;
  }

  String name() {
    return job.file().name();
  }

  /** Returns whether all requests that were due before a time have ended. */
  boolean isAnsweredUntil(Instant time) {
    return client.answers().stream().anyMatch(answer -> !answer.due().isBefore(time));
  }

  /** Reads orders and replicas before Nomad forgets them. */
  void readNomad() {
    job.orders().forEach(order -> orders.put(order.time(), order));
    job.lives().forEach(life -> lives.put(life.start(), life));
  }

  /** Returns the score of a minute, the first of which is 1. */
  Score minute(int minute) {
    return between(hour.after(minute - 1), hour.after(minute));
  }

  private Score between(Instant from, Instant to) {
    return Score.between(client.answers(), List.copyOf(lives.values()), from, to);
  }

  int countAt(Instant time) {
    Map.Entry<Instant, Job.Order> last = orders.lowerEntry(time);
    return last == null ? job.file().count() : last.getValue().to();
  }

  /** Returns a line for each change of the count. */
  String changes() {
    return orders.values().stream()
        .map(order ->
            String.format(
                Locale.ROOT,
                "minute %4.1f  %2d to %2d  %s%n",
                hour.minuteOf(order.time()),
                order.from(),
                order.to(),
                order.reason()))
        .collect(Collectors.joining());
  }

  void printResult() {
    Score whole = between(hour.begin(), hour.end());
    System.out.printf(
        Locale.ROOT,
        "%n%s%n  client         %.3f %% good of %d requests, %d lost%n  optimizer      %s%n",
        name(),
        whole.goodPercent(),
        whole.sent(),
        whole.bad(),
        claim());
    System.out.printf(
        Locale.ROOT,
        "  replicas       %.0f minutes%n  longest harm   %d minutes%n",
        whole.replicaSeconds() / 60,
        Score.longestHarm(
            IntStream.rangeClosed(1, hour.minutes()).mapToObj(this::minute).toList()));
    hour.phases().forEach(this::printPhase);
  }

  /** Prints the losses, the incidents and the counts of a steady load. */
  void printIncidents() {
    Score whole = between(hour.begin(), hour.end());
    System.out.printf(
        Locale.ROOT,
        "%n%s%n  requests       %d, %d lost after their retries%n  incidents      %d%n",
        name(),
        whole.sent(),
        whole.bad(),
        Score.incidents(IntStream.rangeClosed(1, hour.minutes()).mapToObj(this::minute).toList()));
    System.out.printf(
        Locale.ROOT,
        "  count          first %d, lowest %d, last %d%n  replicas       %.0f minutes%n  last reason    %s%n",
        job.file().count(),
        orders.headMap(hour.end()).values().stream()
            .mapToInt(Job.Order::to)
            .reduce(job.file().count(), Math::min),
        countAt(hour.end()),
        whole.replicaSeconds() / 60,
        reason());
  }

  /** Returns the reason of the optimizer's newest plan for a job behind Traefik. */
  String reason() {
    try {
      return optimizer.ask("/applications/-/" + name() + "@nomad").path("reason").asText();
    } catch (UncheckedIOException e) {
      return "the optimizer did not respond: " + e.getCause();
    }
  }

  private void printPhase(Hour.Phase phase) {
    Instant from = hour.startOf(phase);
    Instant to = hour.endOf(phase);
    List<Integer> counts = new ArrayList<>(List.of(countAt(from)));
    orders.subMap(from, to).values().forEach(order -> counts.add(order.to()));
    System.out.printf(
        "  %-14s counts %s, %d lost%n", phase.name(), counts, between(from, to).bad());
  }

  private String claim() {
    JsonNode level;
    try {
      level = optimizer.ask("/applications?q=" + name()).at("/applications/0/service_level");
    } catch (UncheckedIOException e) {
      // The client's result is worth printing without it.
      return "did not respond: " + e.getCause();
    }
    JsonNode served = level.path("served");
    return served.isNumber()
        ? String.format(Locale.ROOT, "%.3f %% good  %s", served.asDouble(), level)
        : "claims no share  " + level;
  }

  static void printMinute(Hour hour, int minute, List<JobRun> runs) {
    Instant end = hour.after(minute);
    System.out.printf(
        Locale.ROOT,
        "minute %2d  %-7s %4.1f requests/s",
        minute,
        hour.phaseAt(end).name(),
        runs.get(0).minute(minute).sent() / 60.0);
    // This is the mean since the last call, so the first minute has none.
    double busy = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getCpuLoad();
    System.out.printf("  machine %3s %% busy", minute > 1 ? Math.round(100 * busy) : "?");
    for (JobRun run : runs) {
      System.out.printf(
          "  | %s: %4d lost, count %2d", run.name(), run.minute(minute).bad(), run.countAt(end));
    }
    System.out.println();
  }
}
