package io.productify.optimizer.demo;

import io.productify.optimizer.api.Evidence;
import io.productify.optimizer.api.Planner;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.Recorder;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.tools.replay.Replay;
import io.productify.optimizer.view.baseline.Comparison;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.quarkus.runtime.annotations.CommandLineArguments;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Singleton;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The demo's day with its simulated installation. In the demo, that installation answers the
 * console's previews, because it has the day's load.
 */
@Singleton
@Typed(DemoShop.class)
public final class DemoShop implements Planner.Optimizer, Evidence {

  private final ZoneOffset zone;
  private final Day day;
  private final Replay replay;
  private volatile double[] played = {};

  DemoShop(
      OptimizerConfig config,
      Committer committer,
      Recorder recorder,
      @CommandLineArguments String[] arguments) {
    this.zone = ZoneOffset.of(config.timezone().orElseThrow());
    this.day = new Day(zone, !List.of(arguments).contains(Demo.NO_OUTAGE));
    this.replay = day.replay(committer);
    replay.installation(0).record(recorder);
  }

  /** Tells whether the service was started by the command {@code demo}. */
  public static boolean isPlayed(String[] arguments) {
    return List.of(arguments).contains(Demo.NAME);
  }

  ZoneOffset zone() {
    return zone;
  }

  Day day() {
    return day;
  }

  Replay replay() {
    return replay;
  }

  /** Takes the replicas of the steps that have been played. */
  void show(double[] replicas) {
    played = replicas;
  }

  @Override
  public Optional<FleetSource> store() {
    return Optional.empty();
  }

  @Override
  public Optional<Comparison.Ways> simulated() {
    return Optional.of(played)
        .filter(replicas -> Day.STEP.multipliedBy(replicas.length).toHours() >= 1)
        .map(day::beside);
  }

  @Override
  public CompletionStage<Decision> answer(PlanRequest request, long arrivedNanos) {
    return CompletableFuture.supplyAsync(() -> replay.installation(0).preview(request));
  }
}
