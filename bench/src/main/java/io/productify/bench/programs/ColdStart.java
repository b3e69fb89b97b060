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
 * Plans each application of a fleet every 15 s, after a start with an empty store and after a
 * restart. It counts the answers, and measures the processor time of a plan.
 */
public final class ColdStart {

  private static final int MINUTES = 3;
  private static final int FIRST_PLANS = 3;

  private final int applications;
  private final int requestsPerMinute;
  private final StoreGuest guest;

  private ColdStart(int applications, StoreGuest guest) {
    this.applications = applications;
    this.requestsPerMinute = applications * 60 / WrittenService.STEP_SECONDS;
    this.guest = guest;
  }

  /**
   * Measures.
   *
   * @param arguments the number of applications
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    int applications = Integer.parseInt(arguments[0]);
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "bench-cold-start")) {
      StoreGuest guest = new StoreGuest(scene, new WrittenFleet(scene, applications));
      ColdStart bench = new ColdStart(applications, guest);
      bench.measure("with an empty store");
      guest.restart();
      bench.measure("after a restart");
      for (int number = 0; number < FIRST_PLANS; number++) {
        bench.firstPlan(number);
      }
    }
    // The HTTP client's threads would stay for a while.
    System.exit(0);
  }

  private void firstPlan(int number) {
    long start = System.nanoTime();
    guest.restart();
    long ready = System.nanoTime();
    boolean planned = guest.ask(number).join();
    System.out.printf(
        Locale.ROOT,
        "ready after %.1f s, and %s %.2f s later%n",
        (ready - start) / 1e9,
        planned ? "the first plan" : "no plan",
        (System.nanoTime() - ready) / 1e9);
  }

  private void measure(String title) throws IOException {
    System.out.printf(
        "%s: %d requests a minute; processor time of one in ms%n%-8s %10s %10s %8s %15s %7s %14s %8s%n",
        title,
        requestsPerMinute,
        "minute",
        "Prometheus",
        "optimizer",
        "its JIT",
        "without a plan",
        "failed",
        "without a fit",
        "changes");
    long start = System.nanoTime();
    Map<Figure, Long> before = guest.sums();
    for (int minute = 0; minute < MINUTES; minute++) {
      playMinute(start + TimeUnit.MINUTES.toNanos(minute));
      Map<Figure, Long> after = guest.sums();
      print(minute + 1, before, after);
      before = after;
    }
    Bench.print("peak resident memory of the optimizer", guest.peakMebibytes() + " MiB");
  }

  /** Sends each request at its time, whether or not the ones before are answered. */
  private void playMinute(long startNanos) {
    for (int i = 0; i < requestsPerMinute; i++) {
      long due = startNanos + i * TimeUnit.MINUTES.toNanos(1) / requestsPerMinute;
      while (due - System.nanoTime() > 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      var _ = guest.ask(i % applications);
    }
  }

  private void print(int minute, Map<Figure, Long> before, Map<Figure, Long> after) {
    double requests = requestsPerMinute;
    ToLongFunction<Figure> grown =
        figure -> after.getOrDefault(figure, 0L) - before.getOrDefault(figure, 0L);
    System.out.printf(
        Locale.ROOT,
        "%-8d %10.2f %10.2f %8.2f %15d %7d %14d %8d%n",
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
