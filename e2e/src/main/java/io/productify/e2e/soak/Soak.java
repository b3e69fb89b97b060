package io.productify.e2e.soak;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.process.NotInTimeException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/**
 * The soak test: it runs all parts under steady load and injects faults, in an order that the seed
 * determines.
 *
 * @param length how long faults are begun
 * @param interval from the beginning of one fault to that of the next
 * @param applications how many are under load
 * @param seed draws the load, the order of the faults and their lengths
 */
public record Soak(Duration length, Duration interval, int applications, long seed) {
  private static final int USAGE_ERROR = 2;
  private static final int MAX_MINUTES = 24 * 60;
  private static final int MAX_SEED = 100_000;
  private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(30);

  /** One fault in four lasts longer than any plan that was made before it. */
  private static final int ONE_IN_LASTS_LONG = 4;

  /**
   * Runs the test; the exit code is 1 if a check failed.
   *
   * @param arguments minutes, then the seed; without one it is drawn
   */
  public static void main(String[] arguments) {
    int minutes;
    int seed;
    try {
      minutes = number("MINUTES", arguments[0], MAX_MINUTES);
      seed =
          arguments.length > 1
              ? number("SEED", arguments[1], MAX_SEED)
              : 1 + new Random().nextInt(MAX_SEED);
    } catch (IllegalArgumentException e) {
      System.err.println("soak: " + e.getMessage());
      System.exit(USAGE_ERROR);
      return;
    }
    Soak soak = new Soak(Duration.ofMinutes(minutes), Duration.ofSeconds(30), 500, seed);
    System.exit(soak.holds() ? 0 : 1);
  }

  private boolean holds() {
    try {
      return run(Parts.fromSystemProperties(), System.out);
    } catch (NotInTimeException e) {
      System.err.println("soak: " + e.getMessage());
      return false;
    }
  }

  private static int number(String name, String text, int most) {
    if (!text.matches("\\d{1,9}") || Integer.parseInt(text) < 1 || Integer.parseInt(text) > most) {
      throw new IllegalArgumentException(
          "%s must be a whole number from 1 to %d, was '%s'".formatted(name, most, text));
    }
    return Integer.parseInt(text);
  }

  /** Runs the test and returns whether all checks passed. */
  public boolean run(Parts parts, PrintStream out) {
    out.println(this);
    try (Stand stand = new Stand(parts, this, out)) {
      Questions questions = new Questions(stand);
      Watch watch = new Watch(stand);
      stand.each(Duration.ofMillis(200), questions::ask);
      stand.each(Duration.ofSeconds(1), watch::lookAtCounts);
      stand.each(Duration.ofSeconds(1), watch::lookAtFallbacks);
      stand.each(Duration.ofSeconds(5), watch::lookAtMemory);
      breakThings(stand, questions);
      questions.lookForRows(RECOVERY_LIMIT);
      stand.journal.report(this + ": " + questions.summary());
      return !stand.journal.failed();
    }
  }

  @Override
  public String toString() {
    return "%d applications, %d minutes, SEED=%d".formatted(applications, length.toMinutes(), seed);
  }

  private void breakThings(Stand stand, Questions questions) {
    Random random = new Random(seed);
    Deque<Fault> drawn = new ArrayDeque<>();
    List<Fault> possible = possible(stand);
    questions.awaitAllWell(RECOVERY_LIMIT);
    double end = stand.workload.now() + length.toSeconds();
    double next = stand.workload.now();
    while (next < end) {
      sleep(next - stand.workload.now());
      if (drawn.isEmpty()) {
        List<Fault> all = new ArrayList<>(possible);
        Collections.shuffle(all, random);
        drawn.addAll(all);
      }
      double share = 0.3 + 0.3 * random.nextDouble();
      double lasts = interval.toSeconds() * (random.nextInt(ONE_IN_LASTS_LONG) == 0 ? 2 : share);
      endure(drawn.remove(), lasts, stand, questions);
      next = Math.max(next + interval.toSeconds(), stand.workload.now());
    }
  }

  private static List<Fault> possible(Stand stand) {
    List<Fault> possible = new ArrayList<>();
    for (Fault fault : Fault.values()) {
      String missing = fault.missing(stand.machine);
      if (missing.isEmpty()) {
        possible.add(fault);
      } else {
        stand.journal.line("left out: %s, which %s", fault, missing);
      }
    }
    return possible;
  }

  private void endure(Fault fault, double seconds, Stand stand, Questions questions) {
    if (fault == Fault.DISK_FULL) {
      // A store without room may delete its oldest rows.
      questions.lookForRows(RECOVERY_LIMIT);
    }
    Journal journal = stand.journal;
    journal.began(fault);
    double began = stand.workload.now();
    Runnable mend = fault.begin(stand);
    if (fault.isOverAtOnce()) {
      questions.forgive(began);
    } else {
      sleep(seconds);
    }
    journal.mended();
    try {
      mend.run();
      questions.awaitAllWell(RECOVERY_LIMIT);
      journal.recovered();
    } catch (NotInTimeException e) {
      journal.fail("not back", e.explanation());
      // A new optimizer, so that the next fault starts from a working system.
      journal.silent();
      stand.optimizer.kill();
    }
  }

  private static void sleep(double seconds) {
    long until = System.nanoTime() + (long) (seconds * 1e9);
    while (System.nanoTime() < until) {
      LockSupport.parkNanos(until - System.nanoTime());
    }
  }
}
