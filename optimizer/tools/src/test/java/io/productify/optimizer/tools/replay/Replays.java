package io.productify.optimizer.tools.replay;

import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.Hold;
import io.productify.optimizer.plan.engine.Hybrid;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.Reactive;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.view.baseline.NamedSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Replays under the prices 1, 20, 0.5 and 0.1, counts 1 to 40. */
final class Replays {

  static final Map<Parameter, Object> PARAMETERS =
      Map.of(
          Parameter.SLA_SOFT,
          20.0,
          Parameter.SLA_HARD,
          20.0,
          Parameter.STARTUP_COST,
          0.5,
          Parameter.SHUTDOWN_COST,
          0.1,
          Parameter.CARRY_COST,
          20.0,
          Parameter.MAX_SCALE_UP,
          40,
          Parameter.MAX_SCALE_DOWN,
          40);

  static final Limits LIMITS = new Limits(1, 40);

  static final EngineRegistry ENGINES =
      new EngineRegistry(
          List.of(
              new ExactEngine(),
              new Proportional(),
              new Hold(),
              new Reactive(),
              new Hybrid(new ExactEngine())),
          EngineRegistry.Roles.only("exact"));

  private Replays() {}

  static Replay.Setup setup(int evaluationSeconds, int startupSeconds) {
    return setup(evaluationSeconds, startupSeconds, false);
  }

  static Replay.Setup setup(int evaluationSeconds, int startupSeconds, boolean carried) {
    return new Replay.Setup(
        evaluationSeconds,
        startupSeconds,
        LIMITS,
        carried,
        ENGINES,
        PARAMETERS,
        75,
        Service.IDEAL,
        Replay.Model.DEFAULT);
  }

  static Contender engine(String name, int cacheSeconds) {
    return Contender.engine(
        NamedSettings.parse(name),
        new PlanRequest.Options(cacheSeconds, Optional.of(name), Map.of()));
  }

  /** Returns a baseline as the command line names it. */
  static Contender baseline(String text) {
    return Contender.baseline(NamedSettings.parse(text));
  }

  static ReplayReport run(PlayedTrace played, Replay.Setup setup, List<Contender> contenders) {
    return new Replay(played, setup, contenders, () -> 0).run(steps -> {});
  }
}
