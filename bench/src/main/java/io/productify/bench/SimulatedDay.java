package io.productify.bench;

import io.productify.optimizer.simulation.Run;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Timeline;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.Locale;

/**
 * Plays the days of one application that is planned every 30 s, request by request after a week of
 * history, and prints the processor time of each day. The first also pays for the JIT compiler.
 */
public final class SimulatedDay {

  private SimulatedDay() {}

  public static void main(String[] arguments) {
    play("a thread pool", shop());
    play(
        "an unbounded queue",
        shop()
            .service(
                new ServiceProfile().queue(ServiceProfile.UNBOUNDED).workVaries(0.9).timeout(10)));
    play(
        "a JVM on Kubernetes",
        shop().onKubernetes().startup(120).service(new ServiceProfile().warmUp(120)));
    play(
        "three hours at a rate limiter",
        shop().with(Fault.RATE_LIMITED.of(600).at("10h").lasting("3h")));
  }

  private static Scenario shop() {
    return new Scenario().load(Scenario.shop(120)).history("7d");
  }

  private static void play(String name, Scenario scenario) {
    Run run = scenario.start();
    Timeline both = new Timeline();
    double[] seconds = new double[2];
    for (int day = 0; day < seconds.length; day++) {
      double before = processorSeconds();
      long end = run.simulation().epochSecond() + 86_400;
      while (run.simulation().epochSecond() < end) {
        both.add(run.step());
      }
      seconds[day] = processorSeconds() - before;
    }
    System.out.printf(
        Locale.ROOT,
        "%-30s %.3f %% good, %.0f replica-hours; the two days took %.1f and %.1f s%n",
        name,
        both.good(),
        both.replicaHours(),
        seconds[0],
        seconds[1]);
  }

  /** Returns the time of all threads, with compiler and garbage collector. */
  private static double processorSeconds() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1000.0;
  }
}
