package io.productify.optimizer.adapters.recording;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.learn.objectives.Objectives;
import io.productify.optimizer.learn.objectives.PastCapacity;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.load.ResourceUse;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.quality.ReadingRules;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.MetricsCollector;
import io.productify.optimizer.pipeline.PlanningPipeline;
import io.productify.optimizer.pipeline.ShortReason;
import io.productify.optimizer.pipeline.Sizer;
import io.productify.optimizer.plan.engine.PlanProblem.NodeTarget;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * All that one decision was made from, beside the state of its application, and its answer.
 *
 * <p>The keys of a recording are the names of the fields in the core. A value may gain a number, a
 * flag, a list or an optional. Any other change needs a conversion in {@link #read}, and each
 * change raises {@code Lines.NEWEST_VERSION}. The {@link State} may change freely, because each
 * segment also has the document that a restart would read.
 *
 * @param synced whether the store had told the decisions of other instances
 */
public record Frame(
    DecisionStamp stamp,
    PlanRequest request,
    Settings settings,
    boolean synced,
    Readings readings,
    Answer answer) {

  /** Removes the readings that only frames up to version 2 have. */
  private static final List<Map<String, ?>> RETIRED =
      List.of(
          Map.of("readings", Collections.singletonMap("cpuPercent", null)),
          Map.of("readings", Map.of("past", Collections.singletonMap("shown", null))));

  /** Reads the tree of a frame, also one that an earlier release has written. */
  static Frame read(Object tree) {
    return TreeReader.read(
        RETIRED.stream().reduce(tree, Patch::apply, (one, _) -> one), Frame.class);
  }

  /**
   * The settings of the stages. Addresses and credentials belong to the adapters, and are not among
   * them.
   */
  public record Settings(
      String engine,
      Decision.Mode mode,
      Map<Parameter, Object> configured,
      int stepSeconds,
      ReadingRules rules,
      MetricsCollector.Defaults defaults,
      Sizer sizer,
      boolean surgeGuard,
      LocalCalendar calendar,
      PolicyCatalog policies,
      Source source) {
    static Settings of(PlanningPipeline stages, PlanningContext context) {
      MetricsCollector collector = stages.collector();
      MetricsSource source = collector.sources().windows();
      ScalingTarget target = context.target();
      return new Settings(
          context.route().engine(),
          stages.committer().mode(),
          stages.settings().configured(),
          stages.settings().stepSeconds(),
          collector.rules(),
          collector.defaults(),
          stages.sizer(),
          stages.forecaster().surgeGuard(),
          collector.sources().calendars().apply(target.name()),
          stages
              .resolver()
              .policies()
              .catalog()
              .get()
              .narrowedTo(target, context.request().options().policy()),
          new Source(
              source.countsErrors(target),
              source.seesOverload(target),
              source.isQueue(target),
              source.firstTokenSeconds(target)));
    }
  }

  /** The traits of the source of the load. */
  public record Source(
      boolean countsErrors,
      boolean seesOverload,
      boolean queue,
      OptionalDouble firstTokenSeconds) {}

  /**
   * The answers of the ports; each is empty if it was not asked for, or did not come.
   *
   * @param forecast is an input, because fits end at times that no replay could repeat
   */
  public record Readings(
      Optional<MetricsSource.MetricsReading> load,
      Optional<QueueReading> queue,
      Optional<MetricsWindow> witness,
      List<ResourceUse> resources,
      Past past,
      Optional<Objectives> objectives,
      Optional<SignalReading> signals,
      Optional<NodeTarget> nodes,
      Optional<Forecast> forecast) {}

  /** The readings of the last days and weeks. */
  public record Past(
      LoadHistory requests,
      LoadHistory cpu,
      Optional<String> doubt,
      Optional<PastCapacity> capacity) {}

  /** The planned counts and their reasons; no counts if the request failed. */
  public record Answer(List<Integer> counts, String shortReason, String reason) {
    public static Answer of(Decision decision) {
      return new Answer(
          Arrays.stream(decision.plan().desired()).boxed().toList(),
          ShortReason.of(decision),
          decision.reason());
    }
  }

  Frame with(Answer other) {
    return new Frame(stamp, request, settings, synced, readings, other);
  }
}
