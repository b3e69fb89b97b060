package io.productify.optimizer.view.decisions;

import io.productify.optimizer.forecast.accuracy.ForecastHealth;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.Circumstances;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ErrorCode;
import io.productify.optimizer.plan.engine.EngineRegistry.EngineRoute;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanRequest.Check;
import io.productify.optimizer.plan.request.Stage;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;

/** Decisions for tests. */
public final class Decisions {

  /** Time of decision 0. */
  public static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  private Decisions() {}

  /** Returns a query for all decisions. */
  public static DecisionQuery all(int limit) {
    return new DecisionQuery(
        Optional.empty(),
        Optional.empty(),
        DecisionQuery.Span.ALL,
        Optional.empty(),
        Optional.empty(),
        limit);
  }

  /** Returns the id of the n-th decision. */
  public static String id(int n) {
    return String.format(Locale.ROOT, "%012x-%016x", NOON.toEpochMilli() + n * 1000L, n);
  }

  /** Returns a decision {@code n} seconds after noon, from 3 replicas to {@code planned}. */
  public static DecisionSummary planned(int n, int planned) {
    return of(n, ScalingTarget.of("web", "shop", "server"), planned);
  }

  /** Returns a decision with every field that a row has. */
  public static DecisionSummary of(int n, ScalingTarget target, int planned) {
    return of(n, target, planned, Mode.SERVE);
  }

  /** Returns a decision in a mode. */
  public static DecisionSummary of(int n, ScalingTarget target, int planned, Mode mode) {
    return new DecisionSummary(
        new DecisionStamp(id(n), NOON.plusSeconds(n)),
        target,
        new Check("load", "prometheus", new PluginSamples("", List.of())),
        new PlanRequest.Counts(3, 1, new Limits(1, 20)),
        OptionalInt.of(4),
        new DecisionSummary.Method(
            new EngineRoute("milp", EngineRoute.Origin.CANARY),
            mode,
            "0123456789abcdef",
            Map.of(Stage.METRICS, 12.125, Stage.FORECAST, 0.5, Stage.SOLVE, 4.25)),
        Optional.of(
            new DecisionSummary.Answer(
                15,
                List.of(planned, planned),
                Collections.nCopies(41, planned),
                false,
                List.of("max", "ramp_up"),
                List.of(),
                Optional.empty(),
                "",
                new Circumstances(0.25, List.of("pause", "deploy")))),
        Optional.of(
            new DecisionSummary.Load(
                250.25,
                260.5,
                310.125,
                new ForecastHealth("diurnal", OptionalDouble.of(0.25)),
                15.5,
                5,
                81,
                Optional.empty(),
                Set.of(),
                Optional.of(new SloStatus(99.9, 7, 99.94, 0.4, true)))),
        new DecisionSummary.Triggers(
            Optional.of("cooldown"), OptionalDouble.of(0.35), Optional.of("at max")),
        "250 requests/s now, rise to 310 by 14:05 (upper 330): 5 replicas, 81.0 requests/s each",
        Optional.empty(),
        List.of());
  }

  /** Returns a decision that was made for another count of running replicas. */
  public static DecisionSummary running(int current, DecisionSummary made) {
    return changed(
        made,
        new PlanRequest.Counts(current, 0, made.counts().limits()),
        made.answer(),
        made.reason());
  }

  public static DecisionSummary withReason(String reason, DecisionSummary made) {
    return changed(made, made.counts(), made.answer(), reason);
  }

  /** Returns a decision before which a share of the requests has failed. */
  public static DecisionSummary afterFailures(int n, double share) {
    DecisionSummary made = planned(n, 3);
    DecisionSummary.Answer answer =
        new DecisionSummary.Answer(
            15,
            List.of(3),
            List.of(3),
            false,
            List.of(),
            List.of(),
            Optional.empty(),
            "",
            new Circumstances(share, List.of()));
    return changed(made, made.counts(), Optional.of(answer), made.reason());
  }

  private static DecisionSummary changed(
      DecisionSummary made,
      PlanRequest.Counts counts,
      Optional<DecisionSummary.Answer> answer,
      String reason) {
    return new DecisionSummary(
        made.stamp(),
        made.target(),
        made.check(),
        counts,
        made.askedBefore(),
        made.method(),
        answer,
        made.load(),
        made.triggers(),
        reason,
        made.error(),
        made.shadows());
  }

  /** Returns a request that found no metrics, {@code n} seconds after noon. */
  public static DecisionSummary failed(int n) {
    return new DecisionSummary(
        new DecisionStamp(id(n), NOON.plusSeconds(n)),
        ScalingTarget.of("web", "shop", "server"),
        new Check("load", "prometheus", new PluginSamples("", List.of())),
        new PlanRequest.Counts(3, 1, new Limits(1, 20)),
        OptionalInt.of(4),
        new DecisionSummary.Method(
            new EngineRoute("milp", EngineRoute.Origin.CONFIGURATION), Mode.SERVE, "", Map.of()),
        Optional.empty(),
        Optional.empty(),
        DecisionSummary.Triggers.NONE,
        "metrics unavailable: connection refused (pfy_total_requests)",
        Optional.of(ErrorCode.METRICS_UNAVAILABLE),
        List.of());
  }
}
