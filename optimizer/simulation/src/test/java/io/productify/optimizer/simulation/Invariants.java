package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.learning.Incident;
import io.productify.optimizer.plan.learning.Learned;
import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.Traffic;
import io.productify.optimizer.state.StateRecord;
import java.util.Arrays;
import java.util.stream.Stream;

/** The properties that hold in every step of every scenario. Each method is one of them. */
final class Invariants {

  /**
   * A rate outlives its last sample by up to 3.5 scrapes of 30 s, and then a plan has 30 s left.
   */
  private static final int NOTICE_SECONDS = 240;

  private final Installation installation;
  private final Events events;
  private final Limits limits;

  private int ready;
  private int countWhenFull;
  private long fullSinceEpochSecond;
  private long blindSeconds;
  private long trialSeconds;
  private boolean trying;
  private Checkpoint saved = Checkpoint.read("");
  private long savedVersion;
  private double savedRequests;
  private double requests;
  private double failed;

  private double peak;
  private double failedPeak;

  Invariants(Installation installation, Limits limits) {
    this.installation = installation;
    this.events = installation.events();
    this.limits = limits;
  }

  void check(Step step) {
    limitsHold(step);
    noCountFallsInDoubt(step);
    step.decision()
        .filter(decision -> decision.capacity().isPresent())
        .ifPresent(decision -> {
          noScaleDownExceedsTheAllowedLoad(decision);
          fullReplicasGetMore(decision);
        });
    everyTrialEndsByTheClock(step);
    noSavedStateIsLost(step);
    nothingIsBookedTwice(step);
    ready = step.ready();
  }

  /** Tells whether more replicas have lately not helped, or have made it worse. */
  private static boolean areUseless(Decision decision) {
    Learned learned = decision.load().orElseThrow().lesson().next();
    long now = decision.stamp().now().getEpochSecond();
    return learned.safety().utilization().test().isPaused(now)
        || learned.safety().contention().most(now) < Integer.MAX_VALUE
        || decision.incident().filter(harm -> harm.outlook() != Incident.Outlook.OPEN).isPresent();
  }

  /** A load that retries or free requests inflate is not the present one. */
  private void noScaleDownExceedsTheAllowedLoad(Decision decision) {
    String name = "no scale-down exceeds the allowed load";
    int running = decision.request().counts().current();
    int count = decision.desired()[0];
    if (count >= running || count <= 1 || areUseless(decision)) {
      return;
    }
    Capacity capacity = decision.capacity().orElseThrow();
    double idle = capacity.measured().idleRate(0.3);
    double allowed =
        decision
            .parameters()
            .capacityPerReplica(1)
            .orElse(Math.max(idle, capacity.requestsPerSecond()));
    if (!decision.load().orElseThrow().lesson().quality().has(DataQuality.Defect.INCIDENT)) {
      assertThat(decision.load().orElseThrow().collected().load().latest() / count)
          .as(name)
          .isLessThanOrEqualTo(1.001 * allowed);
    }
    assertThat(capacity.measured().resources())
        .as(name)
        .allMatch(each -> each.utilization() * running / count <= 1.001 * each.ceiling());
  }

  private void fullReplicasGetMore(Decision decision) {
    long now = decision.stamp().now().getEpochSecond();
    boolean full =
        decision.capacity().orElseThrow().measured().resources().stream()
            .anyMatch(each -> each.utilization() >= Resource.FULL);
    int count = decision.desired()[0];
    if (!full || areUseless(decision) || count >= limits.ceiling() || count > countWhenFull) {
      countWhenFull = full && count > decision.request().counts().current() ? 0 : count;
      fullSinceEpochSecond = now;
    }
    assertThat(now - fullSinceEpochSecond)
        .as("seconds in which full replicas get no more")
        .isLessThanOrEqualTo(NOTICE_SECONDS);
  }

  private void limitsHold(Step step) {
    step.decision()
        .ifPresent(decision ->
            assertThat(Arrays.stream(decision.desired()))
                .as("limits hold")
                .allMatch(count -> count == limits.clamp(count)));
  }

  /** The doubt is both the one that the optimizer names, and the one that it should have. */
  private void noCountFallsInDoubt(Step step) {
    long now = step.epochSecond();
    boolean blind =
        events.has(Fault.PROMETHEUS_AWAY, now)
            || events.amount(Fault.LOST_SCRAPES, now).orElse(0)
                >= installation.scrapes().setup().proxies();
    blindSeconds = blind ? blindSeconds + step.seconds() : 0;
    step.decision()
        .filter(decision ->
            blindSeconds > NOTICE_SECONDS
                || decision.served().doubt().isPresent()
                || decision.fallback())
        .ifPresent(decision ->
            assertThat(Arrays.stream(decision.desired()))
                .as("no count falls in doubt")
                .allMatch(count -> count >= decision.request().counts().current()));
  }

  /**
   * A round has ten minutes, and twice a minute and the startup time. Only more replicas begin
   * another, or a harm that lasts while none can come.
   */
  private void everyTrialEndsByTheClock(Step step) {
    trialSeconds =
        trying
                && step.ready() <= ready
                && Stream.of(Fault.STORE_AWAY, Fault.FULL_CLUSTER, Fault.REFUSED_ORDERS)
                    .noneMatch(fault -> events.has(fault, step.epochSecond()))
            ? trialSeconds + step.seconds()
            : 0;
    step.decision()
        .filter(decision -> decision.load().isPresent())
        .ifPresent(decision -> {
          trying =
              (step.tries().orElseThrow() && step.ready() < 0.95 * limits.ceiling())
                  || decision
                      .load()
                      .orElseThrow()
                      .lesson()
                      .need()
                      .queue()
                      .filter(QueueState::inVain)
                      .isPresent();
          long patience =
              60L + (long) decision.parameters().startupDelaySteps() * decision.stepSeconds();
          assertThat(trying ? trialSeconds : 0)
              .as("every trial ends by the clock")
              .isLessThanOrEqualTo(600 + 3 * patience + NOTICE_SECONDS);
        });
  }

  /** Each version descends from the one before, and whoever can read the store answers from it. */
  private void noSavedStateIsLost(Step step) {
    String name = "no saved state is lost";
    StateRecord.Document stored = installation.store().document(installation.target());
    if (stored.version() > savedVersion) {
      Checkpoint next = Checkpoint.read(stored.text());
      double booked =
          next.rows("headroom.budget.load", 1, Stream.empty()).mapToDouble(slot -> slot[0]).sum();
      long first = saved.whole("replica.first", 0);
      assertThat(first).as(name).isIn(0L, next.whole("replica.first", 0));
      assertThat(next.whole("replica.until", 0))
          .as(name)
          .isGreaterThanOrEqualTo(saved.whole("replica.until", 0));
      assertThat(booked).as(name).isGreaterThanOrEqualTo(savedRequests);
      saved = next;
      savedVersion = stored.version();
      savedRequests = booked;
    }
    step.decision()
        .filter(any -> !events.has(Fault.STORE_AWAY, step.epochSecond()))
        .flatMap(Decision::slo)
        .ifPresent(slo ->
            assertThat(slo.windowRequests())
                .as(name)
                .isGreaterThanOrEqualTo(savedRequests * (1 - 1e-6)));
  }

  /** A rate is extrapolated from its samples, which may add 2 % and a minute of the highest one. */
  private void nothingIsBookedTwice(Step step) {
    String name = "nothing is booked twice";
    step.decision()
        .flatMap(Decision::slo)
        .ifPresent(slo -> {
          double bad = slo.windowRequests() * (100 - slo.served()) / 100;
          assertThat(slo.windowRequests())
              .as(name)
              .isLessThanOrEqualTo(1.02 * requests + 60 * peak);
          assertThat(bad).as(name).isLessThanOrEqualTo(1.02 * failed + 60 * failedPeak + 100);
          assertThat(slo.windowRequests() * slo.measured().orElseThrow().lost() / 100)
              .as(name)
              .isLessThanOrEqualTo(1.001 * bad + 1);
        });
    Traffic.Counted counted = step.traffic().counted();
    double refused = counted.clientErrors().refused();
    double bad = counted.failed() + counted.clientErrors().abandoned() + refused;
    requests += step.seconds() * (counted.requests() + refused);
    failed += step.seconds() * bad;
    peak = Math.max(peak, counted.requests() + refused);
    failedPeak = Math.max(failedPeak, bad);
  }
}
