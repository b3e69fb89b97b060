package io.productify.kubernetes.reconcile;

import io.productify.client.Decision;
import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.control.Follower;
import io.productify.control.Moment;
import io.productify.control.Plan;
import io.productify.control.Result;
import io.productify.control.State;
import io.productify.control.Surplus;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.PodAutoscaler;
import io.productify.kubernetes.cluster.Target;
import io.productify.kubernetes.cluster.Workload;
import io.productify.kubernetes.reconcile.NotReady.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * START HERE. Reads the workload of one resource, lets the {@link Follower} find its count, and
 * writes that. One thread uses it at a time.
 */
final class Reconciler {

  private final Controller.Setup setup;
  private final Reporter reporter;
  private final Conflicts conflicts;

  private final Answers answers;
  private State state = State.NONE;
  private Optional<Workload> lastRead = Optional.empty();

  private Optional<Instant> restoredAt = Optional.empty();
  private Optional<Observer> observer;
  private Assistant assistant;
  private Optional<PodAutoscaler> assisted = Optional.empty();
  private Autoscaler lastSeen;

  Reconciler(Autoscaler resource, Controller.Setup setup, Counters counters) {
    Json status = setup.cluster().status(resource);
    this.setup = setup;
    this.reporter = new Reporter(status, setup, counters);
    this.conflicts = new Conflicts(setup);
    this.answers = new Answers(setup);
    this.assistant = new Assistant(setup, Assistance.savedIn(status));
    this.lastSeen = resource;
    this.observer =
        Observation.of(status).map(saved -> new Observer(saved, setup.clock().instant()));
    if (status.has("desiredReplicas")) {
      state =
          FollowerInput.follower(resource, Optional.empty(), setup.stabilization())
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

  void explainLoad(String reason) {
    reporter.explainLoad(reason);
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
      requireNoRival(resource, now);
      workload = Optional.of(read(resource));
      Pass pass = pass(resource, workload.get(), now);
      observe(pass);
      if (!pass.standsBy() && restore(pass)) {
        conflicts.end();
        return setup.planner().interval();
      }
      status = pass.standsBy() ? standBy(pass) : scale(pass);
      conflicts.end();
    } catch (Failure failure) {
      Optional<Duration> retry = conflicts.quietRetry(failure);
      if (retry.isPresent()) {
        return retry.get();
      }
      NotReady cause = NotReady.of(failure);
      answers.forget();
      state = (cause.reason().yields() ? state.released() : state).withoutPlan().unplanned(now);
      status = Statuses.notReady(resource, workload, state.desired(), cause);
    }
    publish(resource, status, now);
    return answers.untilNext(status, now.time());
  }

  private void publish(Autoscaler resource, Status status, Moment now) {
    reporter.publish(
        resource,
        status.with(observer.map(Observer::account), assisted.map(assistant::assistance)),
        now.time());
  }

  private Pass pass(Autoscaler resource, Workload workload, Moment now) {
    assisted =
        resource.assists() ? Optional.of(assistant.find(resource, now.time())) : Optional.empty();
    assisted
        .flatMap(scaler -> assistant.notice(scaler, now.time()))
        .ifPresent(text -> reporter.overwritten(resource, text));
    return new Pass(
        resource,
        FollowerInput.follower(resource, assisted, setup.stabilization()),
        workload,
        assisted,
        Pause.of(resource)
            .filter(any -> !resource.observes())
            .or(() -> assisted.flatMap(scaler -> assistant.pause(scaler, workload, now.time()))),
        now);
  }

  /** Forgets the workload and the plan if the resource has changed. */
  private void begin(Autoscaler resource, Instant now) {
    if (!resource.equals(lastSeen)) {
      lastRead = Optional.empty();
      answers.forget();
      restoredAt = Optional.empty();
    }
    if (resource.assists() != lastSeen.assists()) {
      assistant = new Assistant(setup, Surplus.NONE);
    }
    assisted = Optional.empty();
    lastSeen = resource;
    observer =
        observer
            .or(() -> Optional.of(new Observer(Observation.beginning(now), now)))
            .filter(any -> resource.observes());
    observer.ifPresent(one -> one.advanceTo(now, setup.planner().interval()));
  }

  private void requireNoRival(Autoscaler resource, Moment now) {
    Optional<String> rival = setup.cluster().rival(resource);
    if (rival.isPresent()) {
      if (setup.cluster().podAutoscalers(resource.target()).stream()
          .anyMatch(PodAutoscaler::isOfKeda)) {
        Workload workload = read(resource);
        state =
            FollowerInput.follower(resource, Optional.empty(), setup.stabilization())
                .besideAnother(
                    state, FollowerInput.workload(resource, workload, workload.replicas()), now);
      }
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
    // An HPA leaves a workload at 0 alone, whatever its minimum.
    boolean stopped =
        pass.assisted()
            .map(scaler ->
                !scaler.isScaledObject()
                    && pass.workload().replicas() == 0
                    && scaler.minimum().own() > 0)
            .orElseGet(() -> pass.follower().suspension(state, pass.seen()).isPresent());
    if (!pass.standsBy() && stopped) {
      throw new NotReady(
          Reason.SCALED_TO_ZERO,
          pass.resource().target()
              + " was set to 0 by something else: scale it to 1, and scaling goes on");
    }
  }

  /** Undoes a lower count, such as that of a manifest, without waiting for the optimizer. */
  private boolean restore(Pass pass) {
    OptionalInt count =
        pass.assisted()
            .map(assistant::resetFrom)
            .orElseGet(() -> pass.follower().resetFrom(state, pass.seen()));
    if (count.isEmpty()) {
      return false;
    }
    if (pass.assisted().isPresent()) {
      write(pass, count.getAsInt());
    } else {
      enforce(pass, count.getAsInt());
    }
    reporter.restored(pass, count.getAsInt());
    return true;
  }

  /**
   * Each write causes an event, so a fight with another tool is slowed to one write in an interval.
   */
  private void enforce(Pass pass, int count) {
    if (restoredAt.filter(time -> answers.isRecent(time, pass.now().time())).isPresent()) {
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
    state =
        observer.isPresent()
            ? pass.follower().besideAnother(state, pass.seen(), pass.now())
            : pass.follower().standingBy(state, pass.seen(), pass.now());
    Optional<Decision> decision = answers.newest();
    if (failure.isPresent() && observer.isPresent()) {
      throw failure.get();
    }
    observer.ifPresent(one ->
        one.follow(
            pass.follower(), decision.orElseThrow(), pass.workload().replicas(), pass.now()));
    return Statuses.standingBy(pass, state.desired(), decision, failure);
  }

  private void keep(Pass pass, Pause pause) {
    int wanted = pause.replicas().orElseThrow();
    int count =
        pass.assisted()
            .map(scaler -> Math.max(pass.ownMinimum(), Math.min(wanted, scaler.max())))
            .orElse(wanted);
    if (count != pass.count()) {
      enforce(pass, count);
      reporter.paused(pass, count, pause);
    }
    // A pause at 0 ends with its annotation, whoever has set that count.
    state = pass.follower().applied(state, count, pass.now());
  }

  private Status scale(Pass pass) {
    Optional<NotReady> failure = plan(pass);
    if (failure.isPresent()
        && state.role() != State.Role.IN_CHARGE
        && pass.count() < pass.follower().limits().min()
        && setup
            .planner()
            .wouldRaise(pass.request(Optional.empty(), assisted.map(assistant::assistance)))) {
      state = state.inCharge();
    }
    Result result = follow(pass, failure);
    state = result.next();
    if (result.count() < pass.count()) {
      // If this controller dies or the answer is lost, the lower count must be known as ours.
      publish(pass.resource(), status(pass, result, failure), pass.now());
      removeTheLeastBusyFirst(pass, pass.workload().replicas() - result.count());
    }
    if (pass.valueFor(result.count()) != pass.value()) {
      write(pass, result.count());
      reporter.scaled(pass, result, answers.newest());
    }
    return status(pass, result, failure);
  }

  /** No count depends on it. Only a ReplicaSet chooses its pods by a cost. */
  private void removeTheLeastBusyFirst(Pass pass, int surplus) {
    Target target = pass.resource().target();
    if (!setup.podDeletionCost() || !target.kind().equals("Deployment") || surplus <= 0) {
      return;
    }
    try {
      setup
          .cluster()
          .removeFirst(target, pass.workload(), setup.planner().leastBusyPods(target), surplus);
    } catch (Failure failure) {
      setup
          .log()
          .warn(
              pass.resource().name() + " deletion cost",
              "Kubernetes chooses the pods to remove by itself: " + Failure.explain(failure));
    }
  }

  /** An optimizer that only observes, or has the application switched off, keeps no minimum. */
  private Result follow(Pass pass, Optional<NotReady> failure) {
    Result result =
        pass.follower()
            .follow(state, pass.seen(), failure.map(Failure::explain).orElse(""), pass.now());
    return pass.assisted().isPresent()
            && answers.newest().filter(made -> made.plan().onlyObserves()).isPresent()
        ? new Result(pass.ownMinimum(), result.cause(), List.of(), result.next())
        : result;
  }

  /** Gives the follower a plan, or returns why there is none. */
  private Optional<NotReady> plan(Pass pass) {
    Moment now = pass.now();
    try {
      if (!answers.isFresh(pass.resource(), now.time()) || state.needsPlan(now)) {
        state = state.withoutPlan();
        PlanRequest request =
            pass.request(observer.map(Observer::account), assisted.map(assistant::assistance));
        state = state.keeping(answers.ask(request), now);
      }
    } catch (NotReady cause) {
      return Optional.of(cause);
    } finally {
      assisted.ifPresent(any -> assistant.account(pass, answers.newest()));
    }
    return answers
        .newest()
        .map(Decision::plan)
        .filter(Plan::isBlind)
        .map(plan -> new NotReady(Reason.NO_PLAN, plan.origin().reason()));
  }

  private Status status(Pass pass, Result result, Optional<NotReady> failure) {
    return failure
        .map(cause ->
            Statuses.notReady(
                pass.resource(), Optional.of(pass.workload()), state.desired(), cause))
        .orElseGet(() ->
            Statuses.planned(
                pass.resource(),
                pass.workload(),
                result.with(state),
                answers.newest().orElseThrow()));
  }

  private void write(Pass pass, int count) {
    if (pass.assisted().isPresent()) {
      assistant.write(pass, count);
    } else {
      lastRead = Optional.empty();
      setup.cluster().scale(pass.workload(), count);
    }
    state = pass.follower().applied(state, count, pass.now());
  }
}
