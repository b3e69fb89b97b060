package io.productify.optimizer.demo;

import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.simulation.Installation;
import io.productify.optimizer.tools.replay.Replay;
import io.productify.optimizer.view.baseline.Comparison;
import io.productify.optimizer.view.serving.ServingStates;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Plays the {@link Day} of the shop. */
final class ShopDay implements DemoShop.Story {

  /** Real time of a step, so that a fast machine does not outrun the reader. */
  private static final Duration PACE = Duration.ofMillis(35);

  private final ZoneOffset zone;
  private final Day day;
  private final Replay replay;
  private volatile double[] played = {};

  ShopDay(ZoneOffset zone, boolean outage, Committer committer) {
    this.zone = zone;
    this.day = new Day(zone, outage);
    this.replay = day.replay(committer);
  }

  @Override
  public Installation installation() {
    return replay.installation(0);
  }

  @Override
  public Optional<Comparison.Ways> compared() {
    return Optional.of(played)
        .filter(replicas -> Day.STEP.multipliedBy(replicas.length).toHours() >= 1)
        .map(day::beside);
  }

  @Override
  public void play(Terminal terminal, Consumer<Instant> clock, ServingStates console) {
    DayTable table = new DayTable(terminal, day);
    table.head();
    long began = System.nanoTime();
    replay.run(steps -> {
      clock.accept(Day.START.toInstant(zone).plus(Day.STEP.multipliedBy(steps - 1L)));
      table.row(steps - 1, replicas());
      played = Arrays.copyOf(replicas(), steps);
      LockSupport.parkNanos(began + steps * PACE.toNanos() - System.nanoTime());
    });
    table.summary(replicas(), console.states().get(0).slo().orElseThrow().served());
  }

  private double[] replicas() {
    return Arrays.stream(replay.ledger(0).replicas()).asDoubleStream().toArray();
  }
}
