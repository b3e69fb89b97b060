package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.capacity.CapacityLearner;
import io.productify.optimizer.learn.capacity.StartupTime;
import io.productify.optimizer.learn.cpu.LearnedCpu;
import io.productify.optimizer.learn.outcomes.Abandonment;
import io.productify.optimizer.learn.outcomes.Intervals;
import io.productify.optimizer.learn.outcomes.ShedLoad;
import io.productify.optimizer.learn.queue.LearnedQueue;
import io.productify.optimizer.learn.resource.LearnedDemands;
import io.productify.optimizer.learn.trial.Contention;
import io.productify.optimizer.learn.trial.ScaleUpTest;
import io.productify.optimizer.plan.safety.Rollback;
import io.productify.optimizer.plan.safety.SafetyState;
import io.productify.optimizer.plan.safety.UtilizationGuard;
import io.productify.optimizer.plan.safety.VanishedLoad;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * All that the stage {@code learn} knows of an application. No part is changed once it is in here.
 *
 * @param recalled whether the history was asked for a capacity
 * @param shed not saved
 */
public record Learned(
    Intervals intervals,
    StartupTime startup,
    CapacityLearner capacity,
    boolean recalled,
    LearnedQueue queue,
    Abandonment abandonment,
    ShedLoad shed,
    SafetyState safety,
    LearnedCpu cpu,
    LearnedDemands demands) {

  /** Before the first request. */
  public static final Learned NONE =
      new Learned(
          Intervals.NONE,
          StartupTime.UNKNOWN,
          new CapacityLearner(),
          false,
          LearnedQueue.NONE,
          Abandonment.UNKNOWN,
          ShedLoad.NONE,
          SafetyState.NONE,
          LearnedCpu.NONE,
          LearnedDemands.NONE);

  /** The adapters convert documents of earlier versions before they are loaded. */
  private static final String VERSION = "replica.version";

  private static final int CURRENT_VERSION = 3;

  /** The history is asked for a capacity until the application is so old. */
  private static final int RECALL_SECONDS = 900;

  /** Tells whether the history would give an older application its baseline. */
  boolean lacksHours(Instant now) {
    return capacity.lacksHours()
        && now.getEpochSecond() - intervals.firstEpochSecond() > LocalCalendar.HOUR_SECONDS;
  }

  boolean mayRecall(Instant now) {
    long first = Math.max(intervals.firstEpochSecond(), capacity.approachEpochSecond());
    return !recalled && (first == 0 || now.getEpochSecond() - first < RECALL_SECONDS);
  }

  /** Returns what still holds when the load counts other requests. The history is asked again. */
  public Learned forOtherRequests(Instant now) {
    return new Learned(
        intervals.renewedAt(now.getEpochSecond()),
        startup,
        NONE.capacity,
        false,
        NONE.queue,
        NONE.abandonment,
        NONE.shed,
        NONE.safety,
        NONE.cpu,
        NONE.demands);
  }

  public Rollback rollback() {
    return safety.rollback();
  }

  public VanishedLoad vanished() {
    return safety.vanished();
  }

  public Learned with(SafetyState next) {
    return new Learned(
        intervals, startup, capacity, recalled, queue, abandonment, shed, next, cpu, demands);
  }

  Learned with(LearnedCpu next) {
    return new Learned(
        intervals, startup, capacity, recalled, queue, abandonment, shed, safety, next, demands);
  }

  Learned with(LearnedDemands next) {
    return new Learned(
        intervals, startup, capacity, recalled, queue, abandonment, shed, safety, cpu, next);
  }

  Learned with(Intervals read, StartupTime started, LearnedQueue next) {
    return new Learned(
        read, started, capacity, recalled, next, abandonment, shed, safety, cpu, demands);
  }

  Learned with(NewestInterval newest) {
    return new Learned(
        newest.intervals(),
        newest.startup(),
        capacity,
        recalled,
        queue,
        newest.abandonment(),
        shed,
        safety,
        cpu,
        demands);
  }

  public Learned with(StartupTime started, CapacityLearner next) {
    return new Learned(
        intervals, started, next, recalled, queue, abandonment, shed, safety, cpu, demands);
  }

  /** Returns a number that changes whenever the state is worth saving again. */
  public int revision() {
    return Objects.hash(
        intervals.firstEpochSecond(),
        startup.seconds(),
        startup.slow().days(),
        capacity.revision(),
        queue.revision(),
        rollback().revision(),
        vanished().vanished(),
        safety.deaths().revision(),
        safety.contention().hold(),
        safety.contention().trial().to(),
        safety.utilization().test().replicas(),
        safety.utilization().test().backoff(),
        cpu.revision(),
        demands.revision());
  }

  /** Adds the state to a document. An application without outcomes has next to none. */
  public void save(Checkpoint document) {
    vanished().save(document.part("safety"));
    if (safety.deaths().survived() > 0 || safety.deaths().diedEpochSecond() > 0) {
      safety.deaths().exchange(document.part("safety.deaths"));
    }
    if (safety.contention().hold().seconds() > 0) {
      safety.contention().exchange(document.part("safety.contention"));
    }

    if (cpu.revision() != NONE.cpu.revision()) {
      cpu.exchange(document.part("cpu"));
    }
    if (!safety.utilization().test().equals(ScaleUpTest.NONE)) {
      safety.utilization().exchange(document.part("cpu.saturation"));
    }
    if (!demands.equals(NONE.demands)) {
      demands.exchange(document.part("resources"));
    }
    if (intervals.firstEpochSecond() > 0
        || !startup.seconds().isEmpty()
        || capacity.revision() != NONE.capacity.revision()) {
      document.whole(VERSION, CURRENT_VERSION);
      intervals.save(document);
      capacity.copy().exchange(document.part("replica"));
      startup.exchange(document.part("replica"));
      document.flag("replica.recalled", recalled);
      queue.exchange(document.part("worker"));
      abandonment.exchange(document.part("outcomes.abandoned"));
      rollback().exchange(document.part("safety"));
    }
  }

  /**
   * Returns the state of a document, with what only this instance knows: its open order, a later
   * rollback, and the counts that it has seen.
   */
  public Learned load(Checkpoint document) {
    CapacityLearner stored = new CapacityLearner();
    stored.exchange(document.part("replica"));

    return new Learned(
        intervals.load(document),
        new StartupTime(List.of(), startup.order(), startup.slow())
            .exchange(document.part("replica")),
        stored,
        document.flag("replica.recalled", false),
        NONE.queue.exchange(document.part("worker")),
        Abandonment.UNKNOWN.exchange(document.part("outcomes.abandoned")),
        ShedLoad.NONE,
        new SafetyState(
            Rollback.NONE.exchange(document.part("safety")).keeping(rollback()),
            vanished().load(document.part("safety")),
            safety.deaths().exchange(document.part("safety.deaths")),
            safety.memory(),
            Contention.NONE.exchange(document.part("safety.contention")),
            new UtilizationGuard(
                    safety.utilization().counts(),
                    ScaleUpTest.NONE,
                    true,
                    safety.utilization().calm())
                .exchange(document.part("cpu.saturation")),
            safety.established()),
        NONE.cpu.exchange(document.part("cpu")),
        NONE.demands.exchange(document.part("resources")));
  }
}
