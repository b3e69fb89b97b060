package io.productify.optimizer.simulation.search;

import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.MemoryProfile;
import java.util.SplittableRandom;

/**
 * Gives a {@link World} a harm that no proxy announces. Of four seeds, two count their requests
 * inside the replicas, one has replicas that die of their memory, and one has both.
 */
final class UnseenWorlds {
  private UnseenWorlds() {}

  static World of(long seed) {
    return World.of(
        seed,
        (scenario, profile, workers, knowsADay) -> {
          World.Draw draw = new World.Draw(new SplittableRandom(~seed).split());
          if (seed % 4 != 1) {
            profile.countsInside().exportsPoolSize(draw.of(true, false, false, false));
          }
          if (seed % 2 == 1) {
            profile.memory(
                new MemoryProfile(
                    draw.of(0.1, 0.5), profile.throughput() * draw.of(0.7, 0.8, 0.9)));
          }
          if (draw.of(true, false)) {
            profile.cpu(new CpuProfile().perWorker(0.2).size(workers, workers));
          }
        },
        false);
  }
}
