package io.productify.optimizer.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.DecisionListener;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ErrorCode;
import io.productify.optimizer.pipeline.ShadowPlan;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import io.productify.optimizer.plan.safety.SafePlan.EngineFault;
import io.productify.optimizer.view.serving.ServingState;
import io.productify.optimizer.view.serving.ServingStates;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Metrics and log lines of decisions. Counters start at 0 when the service starts, so that
 * Prometheus sees their first increase.
 */
@Singleton
public final class DecisionMetrics implements DecisionListener {

  private static final Logger LOG = Logger.getLogger(DecisionMetrics.class);

  /** Label of the time for all stages together. */
  private static final String TOTAL = "total";

  private static final int MAX_LOGGED = 1000;
  private static final int LONGEST_WARNING = 300;

  private static final Duration[] BUCKETS = {
    Duration.ofMillis(1),
    Duration.ofMillis(3),
    Duration.ofMillis(10),
    Duration.ofMillis(30),
    Duration.ofMillis(100),
    Duration.ofMillis(300),
    Duration.ofSeconds(1),
    Duration.ofSeconds(2)
  };

  private final MeterRegistry meters;

  /**
   * Has the meters of applications. In a composite registry each would exist twice, which is 15 kB
   * for an application.
   */
  private final MeterRegistry scraped;

  private final Map<String, Timer> timers = new ConcurrentHashMap<>();
  private final Map<Series, Counter> missing = new ConcurrentHashMap<>();

  private final ServingStates book;
  private final PolicyMeters policies;
  private final Set<String> logged =
      Collections.synchronizedSet(
          Collections.newSetFromMap(BoundedMap.leastRecentlyUsed(MAX_LOGGED)));

  /**
   * By group and application. When there are too many, the least recently served one loses its
   * series.
   */
  private final Map<List<String>, ApplicationMeters> applications;

  DecisionMetrics(
      MeterRegistry meters, OptimizerConfig config, EngineRegistry engines, ServingStates book) {

    this.meters = meters;
    this.scraped =
        meters instanceof CompositeMeterRegistry all && all.getRegistries().size() == 1
            ? all.getRegistries().iterator().next()
            : meters;
    this.book = book;
    this.policies = new PolicyMeters(scraped, config.servingCapacity());
    this.applications =
        BoundedMap.leastRecentlyUsed(config.servingCapacity(), ApplicationMeters::remove);
    Arrays.stream(Stage.values()).map(Stage::label).forEach(this::timer);
    timer(TOTAL);
    Series.exported().stream().forEach(this::missing);
    Arrays.stream(Correction.Kind.values()).forEach(this::corrections);
    Arrays.stream(Plan.Note.Kind.values()).filter(DecisionMetrics::isRemark).forEach(this::remarks);
    engines.names().forEach(this::replaced);
    for (String shadow : engines.roles().shadows()) {
      for (ShadowPlan.Outcome outcome : ShadowPlan.Outcome.values()) {
        shadowPlans(shadow, outcome);
      }
    }
  }

  @Override
  public void decided(Decision decision) {
    ScalingTarget target = decision.request().target();
    Optional<ServingState> state = book.state(target.group(), target.app());
    synchronized (applications) {
      applications
          .computeIfAbsent(key(target), _ -> new ApplicationMeters(scraped, decision))
          .show(decision, state);
    }
    state.ifPresent(policies::asked);
    decision
        .load()
        .ifPresent(load -> absent(load.collected().present()).forEach(Counter::increment));
    if (decision.plan().fallback()) {
      replaced(decision.route().engine()).increment();
    }
    decision.plan().corrections().forEach(each -> corrections(each.kind()).increment());
    for (Plan.Note note : decision.plan().notes()) {
      if (isRemark(note.kind())) {
        remarks(note.kind()).increment();
      }
      if (note.kind() == Plan.Note.Kind.PRICES_RAISED) {
        warn("%s in group '%s': %s".formatted(target.app(), target.group(), note.text()));
      }
    }
  }

  /** Logs a warning once. After {@value #MAX_LOGGED} others it may be logged again. */
  public void warn(String warning) {
    if (logged.add(warning)) {
      LOG.warn(
          warning.length() > LONGEST_WARNING
              ? warning.substring(0, LONGEST_WARNING) + "..."
              : warning);
    }
  }

  private Stream<Counter> absent(Set<Series> present) {
    return Series.exported().stream()
        .filter(series -> !present.contains(series))
        .map(this::missing);
  }

  /** Counts the missing request rate, which is the only required series. */
  @Override
  public void failed(DecisionSummary failure) {
    if (failure.error().equals(Optional.of(ErrorCode.VALIDATION_FAILED))) {
      warn(failure.target().name() + ": " + failure.reason());
    }
    ScalingTarget target = failure.target();
    book.state(target.group(), target.app())
        .ifPresent(state -> {
          ifShown(target, own -> own.showRequest(state));
          policies.asked(state);
        });
    if (failure.error().filter(ErrorCode.METRICS_UNAVAILABLE::equals).isPresent()) {
      missing(Series.REQUEST_RATE).increment();
    }
  }

  @Override
  public void shadowed(ShadowPlan shadow) {
    shadowPlans(shadow.engine(), shadow.outcome()).increment();
    double desired =
        shadow.planned().stream().findFirst().map(Integer::doubleValue).orElse(Double.NaN);
    ifShown(shadow.target(), own -> own.showShadow(shadow.engine(), desired));
  }

  @Override
  public void removed(ScalingTarget target, Instant now) {
    policies.removed(target, now);
    removeMeters(target.group(), target.app());
  }

  @Override
  public void forgotten(String group, String app) {
    policies.remove(group, app);
    removeMeters(group, app);
  }

  private void removeMeters(String group, String app) {
    synchronized (applications) {
      Optional.ofNullable(applications.remove(List.of(group, app)))
          .ifPresent(ApplicationMeters::remove);
    }
  }

  /** Changes the meters of an application, unless it has none or has lost them. */
  private void ifShown(ScalingTarget target, Consumer<ApplicationMeters> change) {
    synchronized (applications) {
      Optional.ofNullable(applications.get(key(target))).ifPresent(change);
    }
  }

  private static List<String> key(ScalingTarget target) {
    return List.of(target.group(), target.app());
  }

  /** Logs a fault of an engine once, because it may occur with every request. */
  @Override
  public void engineFailed(EngineFault fault) {
    if (logged.add(fault.engine() + " " + fault.cause().getClass().getName())) {
      LOG.errorf(
          fault.cause(),
          "engine %s failed; further failures of this kind are counted and not logged",
          fault.engine());
    }
  }

  @Override
  public void timed(Map<Stage, Double> stageMillis) {
    stageMillis.forEach((stage, millis) -> timer(stage.label()).record(duration(millis)));
    timer(TOTAL).record(duration(stageMillis.values().stream().mapToDouble(time -> time).sum()));
  }

  private static Duration duration(double millis) {
    return Duration.ofNanos(Math.round(millis * 1e6));
  }

  private Timer timer(String stage) {
    return timers.computeIfAbsent(stage, this::newTimer);
  }

  private Timer newTimer(String stage) {
    return Timer.builder("pfy_optimizer_stage")
        .description("duration of each stage of a planning request, and of all together (total)")
        .tag("stage", stage)
        .serviceLevelObjectives(BUCKETS)
        .register(meters);
  }

  private Counter missing(Series series) {
    return missing.computeIfAbsent(series, this::newMissing);
  }

  private Counter newMissing(Series series) {
    return Counter.builder("pfy_optimizer_missing_series")
        .description("requests for which a series was missing")
        .tag("series", label(series))
        .register(meters);
  }

  private Counter replaced(String engine) {
    return Counter.builder("pfy_ml_engine_fallback")
        .description("plans that the rescue engine or the fallback policy replaced")
        .tag("engine", engine)
        .register(meters);
  }

  private Counter corrections(Correction.Kind kind) {
    return Counter.builder("pfy_safety_corrections")
        .description("plans that the safety shell changed, by rule")
        .tag("kind", label(kind))
        .register(meters);
  }

  /** Tells whether a note is about a compromise, and not only about the reason of a plan. */
  private static boolean isRemark(Plan.Note.Kind kind) {
    return kind != Plan.Note.Kind.GROUNDS
        && kind != Plan.Note.Kind.OVERRULED
        && kind != Plan.Note.Kind.NO_CHANGE;
  }

  private Counter remarks(Plan.Note.Kind kind) {
    return Counter.builder("pfy_optimizer_plan_remarks")
        .description("plans with a compromise, by kind")
        .tag("kind", label(kind))
        .register(meters);
  }

  private Counter shadowPlans(String engine, ShadowPlan.Outcome outcome) {
    return Counter.builder("pfy_shadow_plans")
        .description("plans of shadow engines, by outcome")
        .tag("engine", engine)
        .tag("outcome", outcome.label())
        .register(meters);
  }

  private static String label(Enum<?> kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }
}
