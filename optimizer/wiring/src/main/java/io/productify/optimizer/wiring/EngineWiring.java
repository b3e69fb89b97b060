package io.productify.optimizer.wiring;

import io.productify.optimizer.adapters.milp.MilpEngine;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.pipeline.nodes.NodeShareEngine;
import io.productify.optimizer.plan.engine.Canary;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.Hold;
import io.productify.optimizer.plan.engine.Hybrid;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.Reactive;
import io.productify.optimizer.plan.engine.UnknownEngineException;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Builds the engines, and decides by the configuration which one plans, serves or runs as shadow.
 */
public final class EngineWiring {

  private static final String CANARY = "optimizer.canary.";

  private EngineWiring() {}

  public static MilpEngine newMilp() {
    return new MilpEngine(ExactEngine.asStarter(), System::nanoTime);
  }

  /** Returns new engines for a backtest, where {@code hybrid} makes the same plans faster. */
  public static List<Engine> freshForBacktest() {
    return engines(newMilp(), new ExactEngine());
  }

  public static List<Engine> engines(MilpEngine milp, Engine plannerOfHybrid) {
    return List.of(
        milp,
        new ExactEngine(),
        new Proportional(),
        new Hold(),
        new Reactive(),
        new NodeShareEngine(),
        new Hybrid(plannerOfHybrid));
  }

  /**
   * Reads which engine plans by default, as the canary, and as shadows.
   *
   * @throws IllegalArgumentException if a value is invalid; the message names the key
   */
  public static EngineRegistry registry(OptimizerConfig config, List<Engine> engines) {
    String preferred = known("optimizer.engine", config.engine(), engines);
    Set<String> shadows =
        stripped(config.shadow().engines()).stream()
            .map(name -> known("optimizer.shadow.engines", name, engines))
            .collect(Collectors.toSet());
    Optional<Canary> canary = canary(config.canary(), engines);
    return new EngineRegistry(engines, new EngineRegistry.Roles(preferred, canary, shadows));
  }

  private static Optional<Canary> canary(OptimizerConfig.CanaryKeys keys, List<Engine> engines) {
    if (keys.engine().isEmpty()) {
      requireUnset("percent", keys.percent());
      requireUnset("always", keys.always());
      requireUnset("never", keys.never());
      return Optional.empty();
    }
    String engine = known(CANARY + "engine", keys.engine().get(), engines);
    try {
      return Optional.of(
          new Canary(
              engine, keys.percent().orElse(0.0), stripped(keys.always()), stripped(keys.never())));
    } catch (IllegalArgumentException e) {
      // The message begins with the component, which has the name of the key.
      throw new IllegalArgumentException(CANARY + e.getMessage());
    }
  }

  private static void requireUnset(String key, Optional<?> value) {
    if (value.isPresent()) {
      throw new IllegalArgumentException(
          CANARY + key + " needs " + CANARY + "engine, which is unset");
    }
  }

  private static Set<String> stripped(Optional<Set<String>> names) {
    return names.orElse(Set.of()).stream().map(String::strip).collect(Collectors.toSet());
  }

  private static String known(String key, String name, List<Engine> engines) {
    List<String> names = engines.stream().map(Engine::name).sorted().toList();
    if (!names.contains(name.strip())) {
      throw new IllegalArgumentException(
          key + ": " + new UnknownEngineException(name, names).getMessage());
    }
    return name.strip();
  }

  public static Mode mode(OptimizerConfig config) {
    String name = config.mode().strip();
    return Arrays.stream(Mode.values())
        .filter(mode -> mode.label().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "optimizer.mode must be serve or observe, was " + config.mode()));
  }
}
