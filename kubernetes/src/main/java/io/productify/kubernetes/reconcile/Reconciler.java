package io.productify.kubernetes.reconcile;

import io.productify.client.Decision;
import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.control.Follower;
import io.productify.control.Moment;
import io.productify.control.Plan;
import io.productify.control.Result;
import io.productify.control.State;
import io.productify.kubernetes.cluster.ApiFailure;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Workload;
import io.productify.kubernetes.reconcile.NotReady.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * START HERE. Reads the workload of one resource, lets the {@link Follower} find its count, and
 * writes that. One thread uses it at a time.
 */
final class Reconciler {

  /** The wait after a write has met a newer version of the workload. */
  private static final Duration AFTER_CONFLICT = Duration.ofMillis(200);

  private final Controller.Setup setup;
  private final Reporter reporter;

  private State state = State.NONE;
  private Optional<Workload> lastRead = Optional.empty();
  private Optional<Answer> answer = Optional.empty();
  private Optional<Instant> restoredAt = Optional.empty();
  private Optional<Observer> observer;
  private Autoscaler lastSeen;

  /** The decision behind the follower's plan. */
  private record Answer(Decision decision, Instant madeAt) {}

  Reconciler(Autoscaler resource, Controller.Setup setup, Counters counters) {
    Json status = setup.cluster().status(resource);
    this.setup = setup;
    this.reporter = new Reporter(status, setup, counters);
    this.lastSeen = resource;
    this.observer =
        Observation.of(status).map(saved -> new Observer(saved, setup.clock().instant()));
    if (status.has("desiredReplicas")) {
      state =
          FollowerInput.follower(resource, setup.stabilization())
              .resume(
                  (int) status.number("desiredReplicas"),
                  status.number("observedGeneration") == resource.generation(),
                  Moment.of(setup.clock().instant()));
    }
  }

  boolean isFor(Autoscaler resource) {
    return lastSeen.uid().equals(resource.uid());
  }

  boolean isReady() {
    return reporter.isReady();
  }

  void reportStop(Autoscaler resource) {
    reporter.stopped(resource);
  }

  /** Returns the time until it must run again. Fails if the status cannot be written. */
  Duration reconcile(Autoscaler resource) {
    Moment now = Moment.of(setup.clock().instant().truncatedTo(ChronoUnit.MILLIS));
    Optional<Workload> workload = Optional.empty();
    Status status;
    begin(resource, now.time());
    try {
      requireNoRival(resource);
      workload = Optional.of(read(resource));
      Follower follower = FollowerInput.follower(resource, setup.stabilization());
      Optional<Pause> pause = Pause.of(resource).filter(any -> !resource.observes());
      Pass pass = new Pass(resource, follower, workload.get(), pause, now);
      observe(pass);
      if (!pass.standsBy() && restore(pass)) {
        return setup.planner().interval();
      }
      status = pass.standsBy() ? standBy(pass) : scale(pass);
    } catch (Failure failure) {
      if (failure instanceof ApiFailure refusal && refusal.isConflict()) {
        return AFTER_CONFLICT;
      }
      NotReady cause = NotReady.of(failure);
      answer = Optional.empty();
      state = (cause.reason().yields() ? state.released() : state).withoutPlan().unplanned(now);
      status = Statuses.notReady(resource, workload, state.desired(), cause);
    }
    reporter.publish(resource, status.with(observer.map(Observer::account)), now.time());
    return untilNext(status, now.time());
  }

  /** Forgets the workload and the plan if the resource has changed. */
  private void begin(Autoscaler resource, Instant now) {
    if (!resource.equals(lastSeen)) {
      lastRead = Optional.empty();
      answer = Optional.empty();
      restoredAt = Optional.empty();
    }
    lastSeen = resource;
    observer =
        observer
            .or(() -> Optional.of(new Observer(Observation.beginning(now), now)))
            .filter(any -> resource.observes());
    observer.ifPresent(one -> one.advanceTo(now, setup.planner().interval()));
  }

  private void requireNoRival(Autoscaler resource) {
    Optional<String> rival = setup.cluster().rival(resource);
    if (rival.isPresent()) {
      throw new NotReady(
          Reason.CONFLICTING_AUTOSCALER,
          "%s also scales %s: delete one of the two".formatted(rival.get(), resource.target()));
    }
  }

  private Workload read(Autoscaler resource) {
    Workload workload = setup.cluster().workload(resource, lastRead);
    lastRead = Optional.of(workload);
    reporter.follow(workload);
    return workload;
  }

  private void observe(Pass pass) {
    state = pass.follower().observe(state, pass.seen(), pass.now());
    if (!pass.standsBy() && pass.follower().suspension(state, pass.seen()).isPresent()) {
      throw new NotReady(
          Reason.SCALED_TO_ZERO,
          pass.resource().target()
              + " was set to 0 by something else: scale it to 1, and scaling goes on");
    }
  }

  /** Undoes a lower count, such as that of a manifest, without waiting for the optimizer. */
  private boolean restore(Pass pass) {
    OptionalInt count = pass.follower().resetFrom(state, pass.seen());
    if (count.isEmpty()) {
      return false;
    }
    enforce(pass, count.getAsInt());
    reporter.restored(pass.resource(), pass.workload(), count.getAsInt());
    return true;
  }

  /**
   * Each write causes an event, so a fight with another tool is slowed to one write in an interval.
   */
  private void enforce(Pass pass, int count) {
    if (restoredAt.filter(time -> isRecent(time, pass.now().time())).isPresent()) {
      throw new NotReady(
          Reason.COUNT_CONTESTED,
          "something keeps changing the count of %s: make it leave replicas alone"
              .formatted(pass.resource().target()));
    }
    write(pass, count);
    restoredAt = Optional.of(pass.now().time());
  }

  private Status standBy(Pass pass) {
    pass.pause()
        .filter(pause -> pause.replicas().isPresent())
        .ifPresent(pause -> keep(pass, pause));
    Optional<NotReady> failure = plan(pass);
    state = pass.follower().standingBy(state, pass.seen(), pass.now());
    Optional<Decision> decision = answer.map(Answer::decision);
    if (failure.isPresent() && observer.isPresent()) {
      throw failure.get();
    }
    observer.ifPresent(
        one ->
            one.follow(
                pass.follower(), decision.orElseThrow(), pass.workload().replicas(), pass.now()));
    return Statuses.standingBy(pass, state.desired(), decision);
  }

  private void keep(Pass pass, Pause pause) {
    int count = pause.replicas().orElseThrow();
    if (count != pass.workload().replicas()) {
      enforce(pass, count);
      reporter.paused(pass.resource(), pass.workload(), pause);
    }
    // A pause at 0 ends with its annotation, whoever has set that count.
    state = pass.follower().applied(state, count, pass.now());
  }

  private Status scale(Pass pass) {
    Optional<NotReady> failure = plan(pass);
    if (failure.isPresent()
        && state.role() != State.Role.IN_CHARGE
        && pass.workload().replicas() < pass.resource().min()
        && setup.planner().wouldRaise(pass.request(Optional.empty()))) {
      state = state.inCharge();
    }
    Result result =
        pass.follower()
            .follow(state, pass.seen(), failure.map(Failure::explain).orElse(""), pass.now());
    state = result.next();
    if (result.count() < pass.workload().replicas()) {
      // If this controller dies or the answer is lost, the lower count must be known as ours.
      reporter.publish(pass.resource(), status(pass, result, failure), pass.now().time());
    }
    if (result.count() != pass.workload().replicas()) {
      write(pass, result.count());
      reporter.scaled(pass.resource(), pass.workload(), result, answer.map(Answer::decision));
    }
    return status(pass, result, failure);
  }

  /**
   * Gives the follower a plan, or returns why there is none. A plan from the load lasts for the
   * interval. With a new one after each event, a scale would cause the next, and the ramp would not
   * hold.
   */
  private Optional<NotReady> plan(Pass pass) {
    Autoscaler resource = pass.resource();
    Moment now = pass.now();
    answer =
        answer
            .filter(last -> resource.followsLoad())
            .filter(last -> isRecent(last.madeAt(), now.time()) && !state.needsPlan(now));
    try {
      if (answer.isEmpty()) {
        state = state.withoutPlan();
        Decision decision =
            setup
                .planner()
                .plan(pass.request(observer.map(Observer::account)), setup.cluster()::nodes);
        answer = Optional.of(new Answer(decision, now.time()));
        state = state.keeping(decision.plan(), now);
      }
    } catch (NotReady cause) {
      return Optional.of(cause);
    }
    return Optional.of(answer.get().decision().plan())
        .filter(Plan::isBlind)
        .map(plan -> new NotReady(Reason.NO_PLAN, plan.origin().reason()));
  }

  private Status status(Pass pass, Result result, Optional<NotReady> failure) {
    return failure
        .map(
            cause ->
                Statuses.notReady(
                    pass.resource(), Optional.of(pass.workload()), state.desired(), cause))
        .orElseGet(
            () ->
                Statuses.planned(
                    pass.resource(),
                    pass.workload(),
                    result.with(state),
                    answer.orElseThrow().decision()));
  }

  private void write(Pass pass, int count) {
    lastRead = Optional.empty();
    setup.cluster().scale(pass.workload(), count);
    state = pass.follower().applied(state, count, pass.now());
  }

  private boolean isRecent(Instant time, Instant now) {
    return !now.isBefore(time) && now.isBefore(expiry(time));
  }

  private Instant expiry(Instant madeAt) {
    return madeAt.plus(setup.planner().interval());
  }

  /** It runs again when the plan expires, or earlier at the end of a stabilization window. */
  private Duration untilNext(Status status, Instant now) {
    Instant expiry = expiry(answer.map(Answer::madeAt).orElse(now));
    Instant due =
        status.scaling().flatMap(Status.Scaling::ends).filter(expiry::isAfter).orElse(expiry);
    Duration wait = Duration.between(setup.clock().instant(), due);
    return Collections.min(List.of(wait, setup.planner().interval()));
  }
}
