package io.productify.optimizer.simulation.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.simulation.Timeline;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays the worlds of the search under an HPA, once alone and once assisted. */
class AssistSearchTest {

  /** Two runs of a world differ by this share of the losses, and of all requests, by chance. */
  private static final double NOISE_OF_LOSSES = 0.1;

  private static final double NOISE_OF_REQUESTS = 1e-4;

  /** The mean multiple of the replica-hours stays below this. */
  private static final double MOST_COST = 1.5;

  record Pair(long seed, double sent, double lostAlone, double lostAssisted, double cost) {

    static Pair of(long seed) {
      World world = NoisyWorlds.of(World.of(seed));
      double target = seed % 2 == 0 ? 0.5 : 0.7;
      String length = World.SECONDS + "s";
      Timeline alone = world.scenario().underAnHpa(target, length);
      Timeline assisted = world.scenario().assisting(target).start().play(length);
      return new Pair(
          seed,
          alone.total(step -> step.traffic().sent()),
          alone.lost(),
          assisted.lost(),
          assisted.replicaHours() / alone.replicaHours());
    }

    boolean isWorse() {
      return lostAssisted > (1 + NOISE_OF_LOSSES) * lostAlone + NOISE_OF_REQUESTS * sent;
    }
  }

  @Test
  @Tag("slow")
  @Tag("nightly")
  void clientsLoseNoMoreThanUnderTheHpaAlone() {
    long first = Long.getLong("simulation.seed", 1);
    List<Pair> pairs =
        LongStream.range(first, first + Integer.getInteger("simulation.seeds", 6))
            .parallel()
            .mapToObj(Pair::of)
            .toList();

    System.out.printf(
        Locale.ROOT,
        "assist%nworse in %d of %d; %.0f lost requests instead of %.0f, at %.2f times the replica-hours%n",
        pairs.stream().filter(Pair::isWorse).count(),
        pairs.size(),
        pairs.stream().mapToDouble(Pair::lostAssisted).sum(),
        pairs.stream().mapToDouble(Pair::lostAlone).sum(),
        pairs.stream().mapToDouble(Pair::cost).average().orElseThrow());
    pairs.stream().filter(Pair::isWorse).forEach(System.out::println);
    assertThat(pairs.stream().filter(Pair::isWorse)).hasSizeLessThanOrEqualTo(pairs.size() / 50);
    assertThat(pairs.stream().mapToDouble(Pair::cost).average().orElseThrow())
        .isLessThan(MOST_COST);
  }
}
