package io.productify.bench;

import io.productify.optimizer.simulation.Run;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Timeline;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.NoiseProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.Locale;

/**
 * Plays the days of one application that is planned every 30 s, request by request after a week of
 * history, without a stated limit, with one, and beside HPAs. It also prints the processor time of
 * each day without one. The first also pays for the JIT compiler.
 */
public final class SimulatedDay {

  private static final int DAYS = 2;

  private SimulatedDay() {}

  public static void main(String[] arguments) {
    System.out.println(
        "good requests and replica-hours\n| service | without a limit | with the rate of a load test | HPA at 70 % | best HPA | processor seconds of each day |");
    play("a thread pool", shop());
    play(
        "an unbounded queue",
        shop().service(noisy().queue(ServiceProfile.UNBOUNDED).workVaries(0.9).timeout(10)));
    play("a JVM on Kubernetes", shop().onKubernetes().startup(120).service(noisy().warmUp(120)));
    play(
        "three hours at a rate limiter",
        shop().with(Fault.RATE_LIMITED.of(600).at("10h").lasting("3h")));
  }

  private static Scenario shop() {
    return new Scenario().load(Scenario.shop(120)).history("7d").service(noisy());
  }

  private static ServiceProfile noisy() {
    return new ServiceProfile().awaits(0.1).noise(NoiseProfile.ordinary());
  }

  private static void play(String name, Scenario scenario) {
    Run run = scenario.start();
    Timeline both = new Timeline();
    double[] seconds = new double[DAYS];
    for (int day = 0; day < DAYS; day++) {
      double before = processorSeconds();
      long end = run.simulation().epochSecond() + 86_400;
      while (run.simulation().epochSecond() < end) {
        both.add(run.step());
      }
      seconds[day] = processorSeconds() - before;
    }
    String stated = cell(scenario.loadTested().start().play(DAYS + "d"));
    scenario.history("10m");
    System.out.printf(
        Locale.ROOT,
        "| %s | %s | %s | %s | %s | %.1f, %.1f |%n",
        name,
        cell(both),
        stated,
        cell(hpa(scenario, 70)),
        bestHpa(scenario),
        seconds[0],
        seconds[1]);
  }

  /** Returns the HPA with the highest target that keeps the promise, in steps of five points. */
  private static String bestHpa(Scenario scenario) {
    for (int percent = 90; percent >= 10; percent -= 5) {
      Timeline days = hpa(scenario, percent);
      if (days.good() >= 99.9) {
        return "%s (at %d %%)".formatted(cell(days), percent);
      }
    }
    return "none";
  }

  private static Timeline hpa(Scenario scenario, int percent) {
    Timeline days = new Timeline();
    scenario
        .earlierUtilization(percent / 100.0)
        .withoutOptimizer()
        .dropWhile(step -> step.epochSecond() < Scenario.ORIGIN)
        .takeWhile(step -> step.epochSecond() < Scenario.ORIGIN + DAYS * 86_400)
        .forEach(days::add);
    return days;
  }

  private static String cell(Timeline days) {
    return String.format(Locale.ROOT, "%.3f %%, %.0f", days.good(), days.replicaHours());
  }

  /** Returns the time of all threads, with compiler and garbage collector. */
  private static double processorSeconds() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1000.0;
  }
}
