package io.productify.bench.programs;

import io.productify.bench.programs.StoreGuest.Figure;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;

/**
 * Plans each application of a fleet every 15 s, after a start and after a restart. It counts the
 * answers, and measures the processor time of a plan in Prometheus and in the optimizer.
 */
public final class StoreLoad {

  private static final int APPLICATIONS = 2000;
  private static final int MINUTES = 4;
  private static final int REQUESTS_PER_MINUTE = APPLICATIONS * 60 / WrittenService.STEP_SECONDS;

  private final WrittenFleet unread;
  private final StoreGuest guest;

  private StoreLoad(Scene scene, Scene own) throws IOException, InterruptedException {
    this.unread = new WrittenFleet(scene, APPLICATIONS);
    this.guest = new StoreGuest(own, new WrittenFleet(own, APPLICATIONS));
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Parts parts = Parts.fromSystemProperties();
    try (Scene scene = new Scene(parts, "bench-restart-unread")) {
      StoreLoad bench = new StoreLoad(scene, scene.own(new Scene(parts, "bench-restart")));
      bench.measure();
      bench.guest.restart();
      System.out.println("after a restart:");
      bench.measure();
    }
    // The HTTP client's threads would stay for a while.
    System.exit(0);
  }

  private void measure() throws IOException {
    System.out.printf(
        "%d requests a minute; processor time of one in ms%n%-8s %7s %10s %8s %15s %7s %14s %8s%n",
        REQUESTS_PER_MINUTE,
        "minute",
        "store",
        "optimizer",
        "its JIT",
        "without a plan",
        "failed",
        "without a fit",
        "changes");
    long start = System.nanoTime();
    Map<Figure, Long> before = guest.sums(unread);
    for (int minute = 0; minute < MINUTES; minute++) {
      playMinute(start + TimeUnit.MINUTES.toNanos(minute));
      Map<Figure, Long> after = guest.sums(unread);
      print(minute + 1, before, after);
      before = after;
    }
    Bench.print("peak resident memory of the optimizer", guest.peakMebibytes() + " MiB");
  }

  /** Sends each request at its time, whether or not the ones before are answered. */
  private void playMinute(long startNanos) {
    for (int i = 0; i < REQUESTS_PER_MINUTE; i++) {
      long due = startNanos + i * TimeUnit.MINUTES.toNanos(1) / REQUESTS_PER_MINUTE;
      while (due - System.nanoTime() > 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      guest.ask(i % APPLICATIONS);
    }
  }

  private static void print(int minute, Map<Figure, Long> before, Map<Figure, Long> after) {
    double requests = REQUESTS_PER_MINUTE;
    ToLongFunction<Figure> grown =
        figure -> after.getOrDefault(figure, 0L) - before.getOrDefault(figure, 0L);
    System.out.printf(
        Locale.ROOT,
        "%-8d %7.2f %10.2f %8.2f %15d %7d %14d %8d%n",
        minute,
        grown.applyAsLong(Figure.STORE_MILLIS) / requests,
        grown.applyAsLong(Figure.OPTIMIZER_MILLIS) / requests,
        grown.applyAsLong(Figure.COMPILER_MILLIS) / requests,
        grown.applyAsLong(Figure.WITHOUT_A_PLAN),
        grown.applyAsLong(Figure.FAILED),
        grown.applyAsLong(Figure.WITHOUT_A_FIT),
        grown.applyAsLong(Figure.CHANGES));
  }
}
