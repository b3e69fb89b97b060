package io.productify.optimizer.simulation.search;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.service.NoiseProfile;
import io.productify.optimizer.simulation.service.NoiseProfile.Of;
import io.productify.optimizer.simulation.service.NoiseProfile.Route;
import io.productify.optimizer.simulation.service.ServiceProfile;
import io.productify.optimizer.simulation.service.Variation;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Gives a {@link World} the noise of a real service, and some worlds a trait that hides their
 * overload.
 */
final class NoisyWorlds {

  private NoisyWorlds() {}

  static World of(World quiet) {
    return of(quiet, true);
  }

  /** Adds only the noise, for a world that hides its overload already. */
  static World withoutATrait(World quiet) {
    return of(quiet, false);
  }

  private static World of(World quiet, boolean trait) {
    return quiet.changed(scenario -> {
      World.Draw draw = new World.Draw(new SplittableRandom(quiet.seed()).split().split());
      ServiceProfile profile = scenario.profile();
      profile.noise(noise(draw));
      if (quiet.queue().isEmpty()) {
        addRoute(draw, profile);
        profile.awaits(profile.workSeconds() * draw.of(0.0, 0.5, 2.0));
        if (trait) {
          harden(draw, scenario, quiet.byCpu());
        }
      }
      return scenario;
    });
  }

  /**
   * Returns two days without events that follow three days of history. Every tenth has five times
   * the load.
   */
  static World healthy(long seed) {
    World world = of(World.of(seed)).with(List.of()).larger(seed % 10 == 0 ? 5 : 1);
    return world.changed(scenario -> scenario.history("3d").earlierUtilization(0.5)).forTwoDays();
  }

  private static NoiseProfile noise(World.Draw draw) {
    return new NoiseProfile()
        .with(Of.LOAD, Variation.drifting(draw.of(0.02, 0.04, 0.1), draw.of(60, 600)))
        .with(
            Of.WORK,
            Variation.drifting(draw.of(0.03, 0.06, 0.15), draw.of(300, 2400))
                .higherByDay(draw.of(1.0, 1.2)))
        .with(
            Of.AWAITING,
            Variation.drifting(0.25, draw.of(240, 3600))
                .spiking(draw.of(6, 40), 3)
                .higherByDay(draw.of(1.0, 1.8)))
        .with(
            Of.ERRORS,
            Variation.drifting(draw.of(0.2, 0.7), 600).spiking(draw.of(2, 10), draw.of(5, 25)));
  }

  /** Adds downloads, long polls, exports, monitors or a crawler. */
  private static void addRoute(World.Draw draw, ServiceProfile profile) {
    double each = profile.throughput();
    profile
        .noise()
        .with(
            draw.of(
                new Route(0, 0.002, 1, 45),
                new Route(each / 20, 0, 0.1, 20),
                new Route(0, 0.03, 3, 0),
                new Route(each / 2, 0, 0.05, 0),
                new Route(each / 10, 0, 3, 0)));
  }

  private static void harden(World.Draw draw, Scenario scenario, boolean byCpu) {
    ServiceProfile profile = scenario.profile();
    switch (draw.random().nextInt(10)) {
      case 0 -> profile.queue(profile.throughput() * profile.workSeconds() > 5 ? 0 : 4);
      case 1 -> profile.hidesWaiting();
      case 2 -> profile.failsFast();
      case 3 -> profile.clientsLeave(0.01);
      case 4, 5 -> {
        if (!byCpu && profile.workSeconds() < 0.5) {
          scenario
              .policy(Parameter.LATENCY_MS, profile.workSeconds() < 0.12 ? 1200 : 5000)
              .policy(Parameter.LATENCY_PERCENT, 95);
        }
      }
      default -> {}
    }
  }
}
