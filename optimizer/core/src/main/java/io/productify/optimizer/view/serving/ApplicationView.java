package io.productify.optimizer.view.serving;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.cpu.CpuFigures;
import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.plan.request.PlanRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * The last day and the next minutes of an application, as of its newest answer.
 *
 * @param timeline load, replicas and events so far
 * @param projection forecast and plan
 * @param condition the trouble that the answer shows
 * @param options the options of the request, to repeat it with other values
 * @param reported the facts that came with it
 * @param startupSeconds time from starting a replica until it serves
 * @param perReplica requests per second that one replica serves; empty if unknown
 * @param unservedByDay see {@link Headroom#unservedByDay}; empty without a service level
 * @param calendar the calendar of the application
 * @param capacity empty unless it is learned
 */
public record ApplicationView(
    Timeline timeline,
    PlanProjection projection,
    Optional<Condition> condition,
    PlanRequest.Options options,
    PlanRequest.Reported reported,
    int startupSeconds,
    OptionalDouble perReplica,
    double[] unservedByDay,
    LocalCalendar calendar,
    boolean startupLearned,
    Optional<Capacity> capacity,
    Counting counting) {

  /**
   * The requests that are in neither load nor error budget, or in the wrong place.
   *
   * @param rateLimited requests per second that a rate limiter refuses
   * @param blindSpots which requests the source counts otherwise than their clients saw them
   * @param queue the items that wait, if the load is a queue
   * @param cpu the use of the replicas, if that is the load
   * @param model the first tokens, if the load is that of model servers
   * @param unit that of the load; empty if none was read
   * @param advice what a limit would save, if the policy states none
   */
  public record Counting(
      double rateLimited,
      List<String> blindSpots,
      Optional<QueueState.Figures> queue,
      Optional<CpuFigures> cpu,
      Optional<FirstTokens> model,
      Optional<String> unit,
      Optional<String> advice) {

    static Counting of(Decision decision) {
      return new Counting(
          decision.load().map(load -> load.lesson().remarks().rateLimited()).orElse(0.0),
          decision.load().map(load -> load.lesson().remarks().blindSpots()).orElse(List.of()),
          decision.queue(),
          decision.cpu(),
          FirstTokens.of(decision),
          decision.unit(),
          decision.advice());
    }
  }

  /** Adds a decision to a timeline. */
  static ApplicationView of(Decision decision, Timeline timeline) {
    PlanProjection projection = PlanProjection.of(decision);
    timeline.add(decision, projection);
    return new ApplicationView(
        timeline,
        projection,
        Condition.of(decision, projection),
        decision.request().options(),
        decision.request().reported(),
        decision.parameters().startupDelaySteps() * decision.stepSeconds(),
        decision.loadProblem().stream()
            .mapToDouble(posed -> posed.replica().requestsPerSecond())
            .filter(rate -> rate > 0 && Double.isFinite(rate))
            .findAny(),
        decision
            .loadProblem()
            .flatMap(posed -> posed.terms().headroom())
            .map(Headroom::unservedByDay)
            .orElse(new double[0]),
        decision
            .load()
            .map(load -> load.collected().load().past().calendar())
            .orElse(LocalCalendar.UTC),
        decision.parameters().isStartupLearned(),
        decision.capacity(),
        Counting.of(decision));
  }

  /** Returns the story after a later decision. A late answer keeps what was known of the load. */
  ApplicationView then(Decision decision) {
    ApplicationView next = of(decision, timeline);
    return decision.problem().isPresent()
        ? next
        : new ApplicationView(
            timeline,
            next.projection,
            next.condition,
            next.options,
            next.reported,
            startupSeconds,
            perReplica,
            unservedByDay,
            calendar,
            startupLearned,
            capacity,
            counting);
  }

  /** Returns the time before a moment, at most 24 hours. */
  public Timeline.Past past(Instant now, Duration length) {
    return timeline.before(now, length, perReplica.orElse(Double.NaN));
  }

  /** Returns the sums of the last 24 hours; none if the capacity of a replica is unknown. */
  public Timeline.Totals totals(Instant now) {
    return perReplica.isEmpty()
        ? Timeline.Totals.NONE
        : timeline.totals(now, perReplica.getAsDouble(), projection.limits());
  }

  /** Returns the events from a day ago to the end of the plan, oldest first. */
  public List<Timeline.Event> events(Instant now) {
    return Stream.concat(timeline.events().stream(), calendar.events().stream().map(this::planned))
        .filter(event -> event.epochSecond() > now.getEpochSecond() - LocalCalendar.DAY_SECONDS)
        .filter(event -> event.epochSecond() <= projection.grid().endEpochSecond())
        .sorted(Comparator.comparingLong(Timeline.Event::epochSecond))
        .toList();
  }

  private Timeline.Event planned(LocalCalendar.Event event) {
    String text =
        event.leastReplicas() > 0
            ? "Calendar: at least %d replicas".formatted(event.leastReplicas())
            : "Calendar: %s times the load".formatted(event.multiplier());
    return new Timeline.Event(
        event.start().atZone(calendar.zone()).toEpochSecond(), "calendar", text);
  }
}
