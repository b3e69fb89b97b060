package io.productify.bench;

import io.productify.optimizer.simulation.AssistedHpa;
import io.productify.optimizer.simulation.Run;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Timeline;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.NoiseProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * Plays the days of one application that is planned every 30 s, request by request after a week of
 * history, without a stated limit, with one, and beside HPAs. It also prints the processor time of
 * each day without one. The first also pays for the JIT compiler. With the argument {@code assist}
 * it compares that mode instead.
 */
public final class SimulatedDay {

  private static final int DAYS = 2;

  private SimulatedDay() {}

  public static void main(String[] arguments) {
    if (List.of(arguments).contains("assist")) {
      playAssisted();
      return;
    }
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

  private static void playAssisted() {
    System.out.println(
        "| service | HPA at 70 % | assisted | assisted at the advised target | serve |");
    assist("a JVM", () -> shop().onKubernetes().startup(120).service(noisy().warmUp(120)));
    assist("a burst", () -> shop().onKubernetes().with(Fault.SURGE.of(2).at("36h").lasting("20m")));
  }

  /** The advice is that of the run with the unchanged target. */
  private static void assist(String name, Supplier<Scenario> scenario) {
    String length = DAYS + "d";
    Run unchanged = scenario.get().assisting(0.7).start();
    String assisted = cell(unchanged.play(length));
    double advised = ((AssistedHpa) unchanged.agent().autoscaler()).advisedTarget();
    System.out.printf(
        Locale.ROOT,
        "| %s | %s | %s | %s (at %.0f %%) | %s |%n",
        name,
        cell(scenario.get().underAnHpa(0.7, length)),
        assisted,
        cell(scenario.get().assisting(advised).start().play(length)),
        100 * advised,
        cell(scenario.get().start().play(length)));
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
