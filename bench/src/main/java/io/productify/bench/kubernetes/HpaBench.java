package io.productify.bench.kubernetes;

import io.productify.e2e.kubernetes.ExternalMetrics;
import io.productify.e2e.kubernetes.Installation;
import io.productify.e2e.kubernetes.Mesh;
import io.productify.e2e.kubernetes.Workload;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.RealParts;
import io.productify.e2e.parts.Scene;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.view.baseline.Comparison;
import io.productify.optimizer.view.baseline.NamedSettings;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * {@code make bench NAME=hpa}: plays the same {@link Days} to Deployments that real HPAs scale, and
 * to the backtest's {@code hpa}. All of them see the mean load of the last step.
 */
public final class HpaBench {

  private static final int DAYS = 5;
  private static final int STEP_SECONDS = 5;
  private static final int START_SECONDS = 15;
  private static final int STABILIZATION_SECONDS = 60;
  private static final Limits LIMITS = new Limits(2, 20);
  private static final String BOUNDS =
      "minReplicas: " + LIMITS.min() + ", maxReplicas: " + LIMITS.max();
  private static final List<Integer> TARGET_PERCENTS = List.of(70, 50, 35, 25);

  private final Installation installation;
  private final Map<Workload, List<Sample>> samples = new LinkedHashMap<>();

  /** A workload at the end of a step. */
  private record Sample(Mesh.Totals totals, int ready) {}

  private HpaBench(Installation installation) {
    this.installation = installation;
  }

  public static void main(String[] arguments) throws IOException, GeneralSecurityException {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "bench-hpa")) {
      HpaBench bench =
          new HpaBench(new Installation(scene, Duration.ofSeconds(STEP_SECONDS), Map.of()));
      Days days = bench.play();
      System.out.println(RealParts.line());

      bench.printBacktests(days);
    }
  }

  private Days play() throws IOException, GeneralSecurityException {
    TARGET_PERCENTS.stream()
        .map(percent -> "hpa-" + percent)
        .forEach(name ->
            samples.put(
                installation.deployment(name).create(LIMITS.min(), START_SECONDS),
                new ArrayList<>()));
    samples.keySet().forEach(workload -> workload.awaitReady(LIMITS.min()));
    Days days = new Days(Instant.now(), DAYS);
    samples.keySet().forEach(workload -> installation.mesh.load(workload, days::requestsPerSecond));
    ExternalMetrics.serve(installation.plane, name -> meanRate(days, Instant.now()));
    String behavior =
        ", behavior: {scaleDown: {stabilizationWindowSeconds: " + STABILIZATION_SECONDS + "}}";
    TARGET_PERCENTS.forEach(percent ->
        installation
            .deployment("hpa-" + percent)
            .addHpa(BOUNDS + behavior, Mesh.CAPACITY * percent / 100));
    for (Instant due = days.begin();
        !due.isAfter(days.end());
        due = due.plusSeconds(STEP_SECONDS)) {
      LockSupport.parkNanos(Duration.between(Instant.now(), due).toNanos());
      samples.forEach((workload, own) ->
          own.add(new Sample(installation.mesh.totals(workload), workload.ready())));
    }
    return days;
  }

  /** Returns the mean load of the step that ends at a time. */
  private static double meanRate(Days days, Instant end) {
    return IntStream.range(0, 10 * STEP_SECONDS)
        .mapToObj(
            tenth -> Collections.max(List.of(days.begin(), end.minusMillis(100L * tenth + 50))))
        .mapToDouble(days::requestsPerSecond)
        .average()
        .orElseThrow();
  }

  private static int step(Days days, Instant time) {
    return (int) (Duration.between(days.begin(), time).toSeconds() / STEP_SECONDS);
  }

  private static Mesh.Totals between(List<Sample> own, int from, int to) {
    return own.get(to).totals().minus(own.get(from).totals());
  }

  private void printBacktests(Days days) {
    System.out.println(
        "served share and seconds of ready pods: real HPA | backtest's hpa | mean difference of the counts");
    double[] demand =
        IntStream.rangeClosed(1, step(days, days.end()))
            .mapToDouble(step ->
                meanRate(days, days.begin().plusSeconds((long) step * STEP_SECONDS))
                    / Mesh.CAPACITY)
            .toArray();
    Comparison comparison =
        new Comparison(demand, STEP_SECONDS, LIMITS, START_SECONDS / STEP_SECONDS);
    for (int percent : TARGET_PERCENTS) {
      List<Sample> own =
          Objects.requireNonNull(samples.get(installation.deployment("hpa-" + percent)));
      double[] real = own.stream().skip(1).mapToDouble(Sample::ready).toArray();
      Comparison.Result played =
          comparison.play(
              NamedSettings.parse(
                  "hpa:target=" + percent / 100.0 + ":stabilization=" + STABILIZATION_SECONDS));
      System.out.printf(
          Locale.ROOT,
          "hpa-%-4d %7.3f %% %,7.0f | %7.3f %% %,7.0f | %.2f%n",
          percent,
          between(own, 0, real.length).servedPercent(),
          STEP_SECONDS * Arrays.stream(real).sum(),
          played.served(),
          3600 * played.replicaHours(),
          IntStream.range(0, real.length)
              .mapToDouble(i -> Math.abs(real[i] - played.replicas()[i]))
              .average()
              .orElseThrow());
    }
  }
}
