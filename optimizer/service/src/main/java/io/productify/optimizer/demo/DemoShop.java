package io.productify.optimizer.demo;

import io.productify.optimizer.api.console.Evidence;
import io.productify.optimizer.api.plan.Planner;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.Recorder;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.simulation.Installation;
import io.productify.optimizer.view.baseline.Comparison;
import io.productify.optimizer.view.serving.ServingStates;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.quarkus.runtime.annotations.CommandLineArguments;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The demo's day with its simulated installation. In the demo, that installation answers the
 * console's previews, because it has the day's load.
 */
@Singleton
@Typed(DemoShop.class)
public final class DemoShop implements Planner.Optimizer, Evidence {

  private final Story story;

  /** A day that the demo can play. */
  sealed interface Story permits ShopDay, ModelDay {
    Installation installation();

    /**
     * Returns the steps so far beside other ways to scale, if the console has such a comparison.
     */
    Optional<Comparison.Ways> compared();

    /**
     * Plays it to its end.
     *
     * @param clock is told the time of each step
     */
    void play(Terminal terminal, Consumer<Instant> clock, ServingStates console);
  }

  DemoShop(
      OptimizerConfig config,
      Committer committer,
      Recorder recorder,
      @CommandLineArguments String[] arguments) {
    List<String> flags = List.of(arguments);
    this.story =
        flags.contains(Demo.LLM)
            ? new ModelDay(committer)
            : new ShopDay(
                ZoneOffset.of(config.timezone().orElseThrow()),
                flags.contains(Demo.OUTAGE),
                committer);
    story.installation().record(recorder);
  }

  /** Tells whether the service was started by the command {@code demo}. */
  public static boolean isPlayed(String[] arguments) {
    return List.of(arguments).contains(Demo.NAME);
  }

  Story story() {
    return story;
  }

  @Override
  public Optional<FleetSource> store() {
    return Optional.empty();
  }

  @Override
  public Optional<Comparison.Ways> simulated() {
    return story.compared();
  }

  @Override
  public CompletionStage<Decision> answer(PlanRequest request, long arrivedNanos) {
    return CompletableFuture.supplyAsync(() -> story.installation().preview(request));
  }
}
