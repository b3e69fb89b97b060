package io.productify.bench.programs;

import io.productify.bench.programs.StoreGuest.Figure;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;

/**
 * Plans each application of a fleet every 15 s, and measures the processor time of a plan in
 * Prometheus and in the optimizer. Those that are compared run at the same time, each with a
 * Prometheus of its own.
 */
public final class StoreLoad {

  private static final int ROUNDS_PER_MINUTE = 60 / WrittenService.STEP_SECONDS;

  private final Scene scene;
  private final int applications;

  private final WrittenFleet unread;

  /** The sums of each guest at the end of each minute. */
  private final Map<StoreGuest, List<Map<Figure, Long>>> sums = new LinkedHashMap<>();

  private StoreLoad(Scene scene, int applications) throws IOException, InterruptedException {
    this.scene = scene;
    this.applications = applications;

    this.unread = new WrittenFleet(scene, applications);
  }

  /**
   * Measures.
   *
   * @param arguments applications, minutes before the measurement, its minutes, and perhaps {@code
   *     restart} to do it all again after one
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Parts parts = Parts.fromSystemProperties();
    try (Scene scene = new Scene(parts, "bench-stores-" + arguments[0])) {
      StoreLoad bench = new StoreLoad(scene, Integer.parseInt(arguments[0]));
      boolean restarts = arguments.length > 3 && arguments[3].equals("restart");
      if (!restarts) {
        bench.add("plain", parts, (own, fleet) -> StoreGuest.plain(fleet));
      }
      bench.add("this", parts, (own, fleet) -> StoreGuest.optimizer("this build", own, fleet));
      bench.measure(Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
      if (restarts) {
        bench.sums.keySet().forEach(StoreGuest::restart);
        bench.sums.values().forEach(List::clear);
        System.out.println("after a restart:");
        bench.measure(Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
      }
    }
    // The HTTP client's threads would stay for a while.
    System.exit(0);
  }

  private void add(String name, Parts parts, BiFunction<Scene, WrittenFleet, StoreGuest> guest)
      throws IOException, InterruptedException {
    Scene own = scene.own(new Scene(parts, "bench-stores-%d-%s".formatted(applications, name)));
    sums.put(guest.apply(own, new WrittenFleet(own, applications)), new ArrayList<>());
  }

  private void measure(int before, int minutes) throws IOException {
    System.out.printf(
        "%d applications; processor time of a request in ms%n%-8s %-14s %7s %10s %8s %15s %7s %14s %8s%n",
        applications,
        "minutes",
        "",
        "store",
        "optimizer",
        "its JIT",
        "without a plan",
        "failed",
        "without a fit",
        "changes");
    long start = System.nanoTime();
    keepSums();
    for (int minute = 0; minute < before + minutes; minute++) {
      playMinute(start + TimeUnit.MINUTES.toNanos(minute));
      keepSums();
      print(minute, minute + 1);
    }
    System.out.println();
    print(before, before + minutes);
    sums.keySet()
        .forEach(guest ->
            guest
                .peakMebibytes()
                .ifPresent(
                    peak -> Bench.print("peak resident memory of " + guest.name, peak + " MiB")));
  }

  /** Sends each request at its time, whether or not the ones before are answered. */
  private void playMinute(long startNanos) {
    List<StoreGuest> guests = List.copyOf(sums.keySet());
    int requests = ROUNDS_PER_MINUTE * applications * guests.size();
    for (int i = 0; i < requests; i++) {
      long due = startNanos + i * TimeUnit.MINUTES.toNanos(1) / requests;
      while (due - System.nanoTime() > 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      guests.get(i % guests.size()).ask(i / guests.size() % applications);
    }
  }

  private void keepSums() throws IOException {
    for (Map.Entry<StoreGuest, List<Map<Figure, Long>>> guest : sums.entrySet()) {
      guest.getValue().add(guest.getKey().sums(unread));
    }
  }

  private void print(int from, int until) {
    double requests = (double) (until - from) * ROUNDS_PER_MINUTE * applications;
    sums.forEach((guest, minutes) -> {
      ToLongFunction<Figure> grown =
          figure ->
              minutes.get(until).getOrDefault(figure, 0L)
                  - minutes.get(from).getOrDefault(figure, 0L);
      System.out.printf(
          Locale.ROOT,
          "%-8s %-14s %7.2f %10.2f %8.2f %15d %7d %14d %8d%n",
          from + " to " + until,
          guest.name,
          grown.applyAsLong(Figure.STORE_MILLIS) / requests,
          grown.applyAsLong(Figure.OPTIMIZER_MILLIS) / requests,
          grown.applyAsLong(Figure.COMPILER_MILLIS) / requests,
          grown.applyAsLong(Figure.WITHOUT_A_PLAN),
          grown.applyAsLong(Figure.FAILED),
          grown.applyAsLong(Figure.WITHOUT_A_FIT),
          grown.applyAsLong(Figure.CHANGES));
    });
  }
}
