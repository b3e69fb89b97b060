package io.productify.optimizer.api.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.productify.optimizer.adapters.json.DecisionBody;
import io.productify.optimizer.api.plan.AheadBody;
import io.productify.optimizer.api.plan.AssistBody;
import io.productify.optimizer.api.plan.BacklogBody;
import io.productify.optimizer.api.plan.CpuBody;
import io.productify.optimizer.api.plan.ObservationBody;
import io.productify.optimizer.api.plan.OptimizeRequest;
import io.productify.optimizer.api.plan.SignalsBody;
import io.productify.optimizer.api.serving.QualityBody;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.view.baseline.Comparison;
import io.productify.optimizer.view.serving.ApplicationView;
import io.productify.optimizer.view.serving.PlanProjection;
import io.productify.optimizer.view.serving.ServingState;
import io.productify.optimizer.view.serving.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code GET /applications/{group}/{app}}.
 *
 * @param summary the application with its last 24 hours
 * @param plannedAt time of the newest answer; null if every request failed
 * @param measuredAt time of the newest sample of the load; null if there was none
 * @param loadNow that sample, as the reason states it; null unless the newest request has read it
 * @param timezone that of the times in its reasons
 * @param shortReason the newest decision and its one deciding cause
 * @param timed whether response times are measured
 * @param reason the reason of the newest answer, or of the failure after it
 * @param observing whether plans are only recorded
 * @param recommended the count that it would run now; missing unless it observes, and has a plan
 * @param observation missing unless the caller has sent one
 * @param assist missing unless the answers become the minimum of another autoscaler
 * @param startupSeconds time from starting a replica until it serves; null if every request failed
 * @param startupLearned whether that time was learned
 * @param capacity missing unless it is learned
 * @param advice the line that states a limit, its likely saving, and what must be true for it;
 *     missing if the policy has one, or if none would save replicas
 * @param queue missing unless the load is a queue
 * @param cpu missing unless the load is CPU
 * @param model missing unless the load is that of model servers, whose capacity is measured
 * @param rateLimited requests per second that a rate limiter refuses; they are no load, and spend
 *     no error budget
 * @param blindSpots which requests the source of the load counts otherwise than their clients saw
 *     them
 * @param unservedByDay share of the load that was not served on each day (UTC) of the promise, up
 *     to the day of the newest answer
 * @param compared the last 24 hours with other ways to scale; null in the first hour, and for a
 *     queue or model servers
 * @param request the newest answered request, to repeat it with {@code dry_run=true}
 */
public record ApplicationBody(
    String asOf,
    ApplicationSummary summary,
    @Nullable String plannedAt,
    @Nullable String measuredAt,
    @Nullable Double loadNow,
    String timezone,
    String shortReason,
    String reason,
    @Schema(description = "The parts of the reason, each with a label.")
        List<DecisionBody.DetailBody> reasonDetails,
    boolean timed,
    boolean observing,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer recommended,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ObservationBody observation,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable AssistBody assist,
    @Nullable Integer startupSeconds,
    boolean startupLearned,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable CapacityBody capacity,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String advice,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable BacklogBody queue,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable CpuBody cpu,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ModelServersBody model,
    @Schema(
            description = "That of all loads and capacities here. Missing if no load was read.",
            enumeration = {"requests/s", "items/s", "tokens/s", "cores", "GHz"})
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable String unit,
    double rateLimited,
    List<String> blindSpots,
    List<EventBody> events,
    List<@Nullable Double> unservedByDay,
    @Nullable ComparedBody compared,
    QualityBody accuracy,
    @Schema(description = "Whether the inputs of its plans are kept for a recording.")
        boolean recorded,
    @Nullable Map<String, Object> request) {

  private static final Duration DAY = Duration.ofDays(1);

  /** Something that explains a change of load or replicas. */
  public record EventBody(
      String at,
      @Schema(enumeration = {"surprise", "deploy", "refused", "calendar", "capacity"}) String kind,
      String text) {

    static EventBody of(Timeline.Event event) {
      return new EventBody(AheadBody.time(event.epochSecond()), event.kind(), event.text());
    }
  }

  /**
   * The same load with three ways to scale.
   *
   * @param hours length of the load
   * @param actual the replicas that ran
   * @param reactive the cheapest reactive rule that keeps the promise; if the replicas that ran did
   *     not keep it, the cheapest that serves as much as they did
   * @param fixed the allowed count that is nearest to the peak
   */
  public record ComparedBody(
      double hours, ResultBody actual, ResultBody reactive, ResultBody fixed) {

    static @Nullable ComparedBody of(
        ApplicationView view, Instant now, Optional<SloStatus> promise) {
      double promised = promise.map(SloStatus::serviceLevel).orElse(100.0);
      double hours = view.totals(now).hours();
      if (hours < 1
          || view.counting().queue().isPresent()
          || view.counting().model().isPresent()
          || !promise.map(SloStatus::isKnown).orElse(true)) {
        return null;
      }
      Timeline.Past past = view.past(now, DAY);
      Comparison day = past.replayed(view.projection().limits(), view.startupSeconds());
      Comparison.Result actual = day.of("actual", past.replicas());
      return of(
          new Comparison.Ways(
              hours, actual, day.bestRule(Math.min(promised, actual.served())), day.fixedCount()));
    }

    static ComparedBody of(Comparison.Ways ways) {
      return new ComparedBody(
          ways.hours(),
          ResultBody.of(ways.actual()),
          ResultBody.of(ways.reactive()),
          ResultBody.of(ways.fixed()));
    }
  }

  /**
   * The result of one way to scale.
   *
   * @param served share of the load that its replicas had the capacity for, percent
   */
  public record ResultBody(String name, double replicaHours, double served) {

    static ResultBody of(Comparison.Result result) {
      return new ResultBody(result.name(), result.replicaHours(), result.served());
    }
  }

  static ApplicationBody of(ServingState state, Instant now) {
    return of(state, now, Optional.empty(), true);
  }

  /**
   * @param simulated the comparison of a simulated service, which needs no estimate
   */
  static ApplicationBody of(
      ServingState state, Instant now, Optional<Comparison.Ways> simulated, boolean recorded) {
    Optional<ApplicationView> view = state.view();

    boolean observing = state.observes();
    return new ApplicationBody(
        now.toString(),
        ApplicationSummary.of(state, now, DAY),
        state.answer().map(last -> last.stamp().now().toString()).orElse(null),
        view.flatMap(told -> told.timeline().measuredAt()).map(Instant::toString).orElse(null),
        state.newest().load().map(load -> ApplicationSummary.known(load.observed())).orElse(null),
        view.map(told -> told.calendar().zone().normalized().getId())
            .filter(zone -> !zone.equals("Z"))
            .orElse("UTC"),
        state.newest().shortReason(),
        state.newest().reason(),
        DecisionBody.DetailBody.of(state.newest().reason()),
        state
            .load()
            .flatMap(DecisionSummary::load)
            .filter(load -> load.present().contains(Series.RESPONSE_TIME))
            .isPresent(),
        observing,
        state
            .projection(now)
            .filter(any -> observing)
            .map(PlanProjection::recommended)
            .orElse(null),
        view.flatMap(told -> told.reported().observation()).map(ObservationBody::of).orElse(null),
        view.flatMap(told -> told.reported().assist()).map(AssistBody::of).orElse(null),
        view.map(ApplicationView::startupSeconds).orElse(null),
        view.filter(ApplicationView::startupLearned).isPresent(),
        view.flatMap(ApplicationView::capacity).map(CapacityBody::of).orElse(null),
        view.flatMap(told -> told.counting().advice()).orElse(null),
        view.flatMap(told -> told.counting().queue()).map(BacklogBody::of).orElse(null),
        view.flatMap(told -> told.counting().cpu()).map(CpuBody::of).orElse(null),
        view.flatMap(told -> told.counting().model()).map(ModelServersBody::of).orElse(null),
        view.flatMap(told -> told.counting().unit()).orElse(null),
        view.map(told -> told.counting().rateLimited()).orElse(0.0),
        view.map(told -> told.counting().blindSpots()).orElse(List.of()),
        view.stream().flatMap(told -> told.events(now).stream()).map(EventBody::of).toList(),
        ApplicationSummary.known(view.map(ApplicationView::unservedByDay).orElse(new double[0])),
        simulated
            .map(ComparedBody::of)
            .or(() -> view.map(told -> ComparedBody.of(told, now, state.slo())))
            .orElse(null),
        QualityBody.of(state.quality()),
        recorded,
        view.map(told -> request(state.answer().orElseThrow(), told)).orElse(null));
  }

  private static Map<String, String> check(DecisionSummary answer) {
    Identity identity = answer.target().identity();
    Map<String, String> check = new TreeMap<>();
    check.put("namespace", identity.namespace());
    check.put("job", identity.job());
    check.put("load", identity.load().map(NamedLoad::text).orElse(""));
    check.put("load_matchers", LabelMatcher.text(identity.matchers()));
    check.put("query", identity.load().filter(NamedLoad::isQuery).map(NamedLoad::name).orElse(""));
    check.values().removeIf(String::isEmpty);
    check.put("name", answer.check().name());
    check.put("source", answer.check().source());
    check.put("group", answer.target().group());
    check.put("metric_app_name", identity.name());
    check.put("task", answer.target().replicas().task());
    answer
        .target()
        .placement()
        .ifPresent(place ->
            check.putAll(
                Map.of(
                    "policy_id",
                    place.policyId(),
                    "nomad_namespace",
                    place.namespace(),
                    "nomad_job",
                    place.job(),
                    "nomad_group",
                    place.group())));
    return check;
  }

  private static Map<String, Object> request(DecisionSummary answer, ApplicationView view) {
    PlanRequest.Options options = view.options();
    Map<String, Object> overrides = new TreeMap<>(options.policy());
    options.overrides().forEach((parameter, value) -> overrides.put(parameter.key(), value));
    Map<String, Object> request =
        new TreeMap<>(
            Map.of(
                "check",
                check(answer),
                "current_replicas",
                answer.counts().current(),
                "pending_replicas",
                answer.counts().pending(),
                "min_replicas",
                answer.counts().limits().min(),
                "max_replicas",
                answer.counts().limits().max(),
                "cache_size",
                options.cacheSeconds(),
                "engine",
                answer.method().route().engine(),
                "overrides",
                overrides));
    view.reported().signals().ifPresent(signals -> request.put("signals", SignalsBody.of(signals)));
    view.reported()
        .allocation()
        .ifPresent(size -> request.put("allocation", OptimizeRequest.AllocationBody.of(size)));
    view.reported().assist().ifPresent(facts -> request.put("assist", AssistBody.of(facts)));
    return request;
  }
}
