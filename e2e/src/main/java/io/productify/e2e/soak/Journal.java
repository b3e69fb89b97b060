package io.productify.e2e.soak;

import com.google.errorprone.annotations.FormatMethod;
import io.productify.e2e.soak.Fault.Impact;
import java.io.PrintStream;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The log of a run: the current fault, the failures, and the figures for the report. */
final class Journal {
  private final PrintStream out;
  private final Workload clock;
  private final String logs;
  private final Map<Kind, Integer> failures = new LinkedHashMap<>();
  private final Map<Fault, Integer> faults = new EnumMap<>(Fault.class);
  private final Map<Fault, Double> slowest = new EnumMap<>(Fault.class);
  private final Map<Fault, Long> withoutPlanDuring = new EnumMap<>(Fault.class);
  private final Map<Fault, Long> withoutPlanAfter = new EnumMap<>(Fault.class);
  private final Map<String, Long> withoutPlanByReason = new TreeMap<>();
  private final Map<String, Long> mostMib = new TreeMap<>();

  /** Failures of one kind after one fault; only the first is printed. */
  private record Kind(String what, String after, double second) {}

  private @Nullable Fault latest;
  private double began;
  private double mended;
  private double silentUntil;
  private boolean isRecovered;

  /** Writes to the stream; a failure names the directory of the logs. */
  Journal(PrintStream out, Workload clock, String logs) {
    this.out = out;
    this.clock = clock;
    this.logs = logs;
  }

  synchronized void began(Fault fault) {
    latest = fault;
    began = clock.now();
    mended = Double.POSITIVE_INFINITY;
    isRecovered = false;
    if (fault.impact().isSilence()) {
      silent();
    }
    faults.merge(fault, 1, Integer::sum);
  }

  synchronized void mended() {
    mended = clock.now();
  }

  /** The fault is over, and there are plans again. */
  synchronized void recovered() {
    double recovered = clock.now();
    isRecovered = true;
    silentUntil = Math.min(silentUntil, recovered);
    if (latest != null) {
      slowest.merge(latest, recovered - mended, Math::max);
      line("%-34s for %4.1f s, back after %4.1f s", latest, mended - began, recovered - mended);
    }
  }

  /** Returns for how many seconds the load has been unknown; 0 while it is known. */
  synchronized double inDoubtFor() {
    boolean inDoubt = latest != null && latest.impact().isDoubt() && Double.isInfinite(mended);
    return inDoubt ? clock.now() - began : 0;
  }

  /** Returns whether the optimizer can plan. */
  synchronized boolean allWell() {
    return latest == null || latest.impact() == Impact.NONE || isRecovered;
  }

  /** Returns whether a fault allowed late answers at some moment since then. */
  synchronized boolean silentSince(double second) {
    return silentUntil > second;
  }

  /** Allows late answers until there are plans again. */
  synchronized void silent() {
    silentUntil = Double.POSITIVE_INFINITY;
  }

  /** Notes a failure; only the first of its kind after a fault is printed. */
  synchronized void fail(String what, String expectedAndSeen) {
    Kind kind = new Kind(what, latest == null ? "the start" : latest.toString(), began);
    if (failures.merge(kind, 1, Integer::sum) == 1) {
      line(
          "FAILED %s, %.0f s after %s: %s; logs in %s",
          what, clock.now() - began, kind.after(), expectedAndSeen, logs);
    }
  }

  /** Notes evaluations for which the plugin had no plan. */
  synchronized void withoutPlan(String reason, long evaluations) {
    withoutPlanByReason.merge(reason, evaluations, Long::sum);
    if (latest != null) {
      (Double.isInfinite(mended) ? withoutPlanDuring : withoutPlanAfter)
          .merge(latest, evaluations, Long::sum);
    }
  }

  synchronized void memory(String process, long mib) {
    mostMib.merge(process, mib, Math::max);
  }

  synchronized boolean failed() {
    return !failures.isEmpty();
  }

  /** Writes the tables of the run, and the failures. */
  synchronized void report(String run) {
    out.printf(
        "%n%s%n%n| fault | times | slowest recovery | evaluations without a plan during it | after it |%n|---|--:|--:|--:|--:|%n",
        run);
    faults.forEach((fault, times) ->
        out.printf(
            Locale.ROOT,
            "| %s | %d | %.1f s | %d | %d |%n",
            fault,
            times,
            slowest.getOrDefault(fault, Double.NaN),
            withoutPlanDuring.getOrDefault(fault, 0L),
            withoutPlanAfter.getOrDefault(fault, 0L)));
    out.printf("%n| reason | evaluations without a plan, with those of the start |%n|---|--:|%n");
    withoutPlanByReason.forEach((reason, count) -> out.printf("| %s | %d |%n", reason, count));
    out.printf("%n| process | resident at most |%n|---|--:|%n");
    mostMib.forEach((process, mib) -> out.printf("| %s | %d MiB |%n", process, mib));
    failures.forEach((kind, times) ->
        out.printf(
            Locale.ROOT,
            "%nFAILED %d times: %s, after %s of second %.0f",
            times,
            kind.what(),
            kind.after(),
            kind.second()));
    out.printf("%n%s%n", failures.isEmpty() ? "everything held" : "the soak test FAILED");
    out.flush();
  }

  @FormatMethod
  void line(String format, Object... values) {
    out.printf(
        Locale.ROOT, "second %4.0f  %s%n", clock.now(), String.format(Locale.ROOT, format, values));
    out.flush();
  }
}
