package io.productify.optimizer.app;

import io.productify.optimizer.adapters.milp.MilpEngine;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.pipeline.DecisionListener;
import io.productify.optimizer.pipeline.Shadows;
import io.productify.optimizer.pipeline.SignalCollector;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.NoPlanException;
import io.productify.optimizer.plan.safety.SafetyShell;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.wiring.EngineWiring;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.quarkus.arc.All;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** The beans of the engines, their shadows and the commit. */
@Singleton
record EngineBeans(OptimizerConfig config) {

  @Produces
  @Singleton
  MilpEngine milp() {
    return EngineWiring.newMilp();
  }

  @Produces
  @Singleton
  EngineRegistry registry(MilpEngine milp) {
    EngineRegistry registry = EngineWiring.registry(config, EngineWiring.engines(milp, milp));
    if (usesSolver(config)) {
      try {
        milp.loadSolver();
      } catch (NoPlanException e) {
        Logger.getLogger(EngineBeans.class).warn(e.getMessage() + ": milp plans without it");
      }
    }
    return registry;
  }

  /** Tells whether a configured engine needs the solver, so that no request should wait for it. */
  private static boolean usesSolver(OptimizerConfig config) {
    return Stream.concat(Stream.of(config.engine()), config.canary().engine().stream())
        .map(String::strip)
        .anyMatch(Set.of("milp", "hybrid")::contains);
  }

  @Produces
  @Singleton
  ShadowThreads shadowThreads(
      EngineRegistry registry, SignalCollector signals, ApplicationRegistry states) {
    // Shadows have engines of their own, so that a solver that hangs does not block a request.
    MilpEngine milp = EngineWiring.newMilp();
    List<Engine> shadows =
        EngineWiring.engines(milp, milp).stream()
            .filter(engine -> registry.roles().shadows().contains(engine.name()))
            .toList();
    return new ShadowThreads(shadows, engine -> signals.forShadow(engine, states));
  }

  void close(@Disposes ShadowThreads threads) {
    threads.close();
  }

  @Produces
  @Singleton
  Committer committer(
      ShadowThreads threads, ApplicationRegistry states, @All List<DecisionListener> all) {
    List<DecisionListener> listeners = new ArrayList<>(all);
    if (!threads.lanes().isEmpty()) {
      listeners.add(new Shadows(threads.lanes(), DecisionListener.all(all), System::nanoTime));
    }
    return new Committer(EngineWiring.mode(config), DecisionListener.all(listeners), states);
  }

  @Produces
  @Singleton
  SafetyShell shell(MilpEngine milp) {
    return new SafetyShell(milp);
  }
}
