package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.capacity.StartupTime;
import io.productify.optimizer.learn.headroom.Booking;
import io.productify.optimizer.learn.headroom.Measurement;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.learn.outcomes.Intervals;
import io.productify.optimizer.learn.outcomes.ServingReplicas;
import io.productify.optimizer.learn.queue.Backlog;
import io.productify.optimizer.learn.queue.BacklogFloor;
import io.productify.optimizer.learn.queue.LearnedQueue;
import io.productify.optimizer.learn.queue.Partitions;
import io.productify.optimizer.learn.queue.QueuePlan;
import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.learn.queue.SlopeTrial;
import io.productify.optimizer.learn.queue.Untold;
import io.productify.optimizer.learn.queue.WorkerCapacity;
import io.productify.optimizer.learn.trial.Backoff;
import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.safety.Cause;
import io.productify.optimizer.plan.safety.Floor;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Learns from a queue in one plan: books the late items, passes the work to the learners of
 * capacity and startup time, and finds the floor of the backlog.
 */
final class QueueLearning {

  /** After a longer time without a plan, only so much is booked. */
  static final int LONGEST_SECONDS = 3600;

  /** The time before the new samples whose work and counts are looked at too. */
  static final int RECENT_SECONDS = 600;

  /** A backlog whose newest sample is older than so many steps is not known. */
  private static final int FRESH_STEPS = 2;

  /** A rate is measured while the fewest workers are at least this share of the most. */
  private static final double STEADY_COUNT = 0.8;

  /** After dropped items, no backlog may grow for this time at first. */
  private static final int OVERFLOW_SECONDS = 3 * 3600;

  /**
   * All that was read.
   *
   * @param reading has a sample of the backlog
   * @param earlier the capacity by the history, if it was asked for and has come
   * @param quality that of the arrivals
   */
  record Read(
      QueueReading reading,
      ResponseTimes times,
      Optional<LatencyCapacity> earlier,
      boolean budgetLeft,
      DataQuality quality,
      List<String> blindSpots) {}

  private final PlanningContext context;
  private final Learned learned;
  private final Read items;
  private final QueueReading reading;
  private final WorkerCapacity learner;
  private final QueuePlan.Timing timing;
  private final int maxWaitSeconds;
  private final int running;
  private final int consumersEach;
  private final Partitions partitions;
  private final Backlog backlog;

  /** Without a worker it is known that no item is done. */
  private final boolean isCounted;

  private final long end;
  private final long now;

  QueueLearning(PlanningContext context, Learned learned, Read items) {
    this.context = context;
    this.learned = learned;
    this.items = items;
    this.reading = items.reading();
    this.learner = learned.queue().workers().copy();
    this.timing = QueueNeed.timing(context, reading.grid().stepSeconds());
    this.maxWaitSeconds = context.parameters().maxWaitSeconds().orElseThrow();
    this.running = context.request().counts().current();
    this.now = context.now().getEpochSecond();
    this.consumersEach = consumersEach();
    double inProgress = running * Math.max(1, learner.capacity() * learner.itemSeconds());
    this.partitions =
        Partitions.of(
                reading,
                new Partitions.Workers(
                    maxWaitSeconds, consumersEach, inProgress, learner.measured()))
            .orElseThrow();
    this.backlog = partitions.total();
    this.isCounted = reading.countsDone() || running == 0;
    this.end = partitions.endEpochSecond();
  }

  /** Members that start, or that have gone and not timed out yet, would give a wrong number. */
  private int consumersEach() {
    PlanRequest.Counts counts = context.request().counts();
    ServingReplicas lately = learned.intervals().serving().since(now - QueueReading.STEADY_SECONDS);
    boolean steady =
        running > 0
            && counts.pending() == 0
            && (lately.counts().isEmpty()
                || (lately.fewest() == running && lately.most() == running));
    return steady && reading.consumers() > 0 && reading.consumers() % running == 0
        ? reading.consumers() / running
        : learned.queue().consumersEach();
  }

  Lesson lesson(Fleet fleet, MeasuredLoad arrivals) {
    int seconds = newSeconds();
    StartupTime startup =
        learned
            .startup()
            .after(
                running,
                Outcomes.Replicas.UNKNOWN,
                now,
                context.parameters().isStartupTyped() ? timing.startupSeconds() : 0);
    Intervals next = intervals(seconds, startup.serving(running, Outcomes.Replicas.UNKNOWN));
    WorkerCapacity.Situation situation = situation(next.serving(), seconds, fleet);
    learn(next.serving().since(end - seconds), seconds, situation);
    int settled = useful(next.serving().since(end - Trial.SETTLING_SECONDS).fewest());
    ScaleUps scaleUps = new ScaleUps(context, fleet, learned.safety());
    SlopeTrial slope =
        isCounted
            ? LearnedQueue.NONE.slope()
            : learned.queue().slope().after(backlog, settled, situation, scaleUps.allowance());
    QueueState queue = queue(situation.ordered(), slope);

    Optional<WorkerCapacity.Waiting> full =
        partitions
            .work(0, useful(running))
            .filter(learner::areFull)
            .map(WorkerCapacity.Work::waiting);
    Backoff overflow = overflow(full);
    BacklogFloor floor = new BacklogFloor(queue, situation.ordered(), settled, drops(overflow));
    LateItems late =
        new LateItems(context, partitions, isCounted, full.isPresent() && floor.mayBeAtALimit());
    Untold untold = late.after(learned.queue().untold(), seconds);
    long promised = Math.abs(end - next.firstEpochSecond());
    // Items from before the first plan were promised nothing.
    Booking.Requests due =
        late.due((int) Math.max(0, Math.min(seconds, promised - maxWaitSeconds)), queue.inVain());
    Lesson lesson =
        new Lesson(
            learned.with(
                next, startup, new LearnedQueue(learner, consumersEach, overflow, untold, slope)),
            new QueueNeed(context, queue, late.untold(untold, promised)),
            List.of(floor(floor, full, slope)),
            DataQuality.ofInput(doubt()),
            Optional.of(
                new Measurement(
                    Optional.of(booking(due, queue, fleet, arrivals)).filter(any -> seconds > 0),
                    Optional.of(queue.lateShare(timing.reactionSeconds())),
                    true,
                    1,
                    Optional.empty())),
            new Lesson.Remarks(
                Optional.empty(), remarks(), items.blindSpots(), 0, Incident.ofQueue(queue)));
    return scaleUps.addedTo(lesson, learner.trial(), learner.reading(now), false);
  }

  /** Returns the time that is not booked yet. It waits for the older steps that it needs. */
  private int newSeconds() {
    Intervals known = learned.intervals();
    long oldest = Math.max(known.firstEpochSecond(), known.untilEpochSecond() - maxWaitSeconds);
    return known.beginAt(end)
            || !items.quality().allowsFit()
            || reading.unreadEpochSecond() >= oldest
        ? 0
        : (int) Math.max(0, Math.min(LONGEST_SECONDS, end - known.untilEpochSecond()));
  }

  private Intervals intervals(int seconds, int serving) {
    Intervals known = learned.intervals();
    Intervals next =
        known.counting(serving, reading.grid().endEpochSecond(), RECENT_SECONDS, context.time());
    // A backlog is read back to the last booked item, so it leaves no gap to fetch.
    return known.beginAt(end) || seconds > 0
        ? next.read(
            Math.min(end, known.untilEpochSecond()),
            end,
            context.time(),
            context.parameters().serviceLevelWindowDays())
        : next;
  }

  private Backoff overflow(Optional<WorkerCapacity.Waiting> full) {
    Backoff last = learned.queue().overflow();
    return reading.broker().drops() && full.filter(WorkerCapacity.Waiting::overflows).isPresent()
        ? last.repeated(now, OVERFLOW_SECONDS)
        : last;
  }

  private BacklogFloor.Drops drops(Backoff overflow) {
    if (dropsUnseen()) {
      return BacklogFloor.Drops.UNSEEN;
    }
    return overflow.holds(now) ? BacklogFloor.Drops.SEEN : BacklogFloor.Drops.NONE;
  }

  /** The arrivals of full workers are then only a lower bound. */
  private boolean dropsUnseen() {
    return reading.broker().drops() && !reading.countsArrivals();
  }

  private int useful(int workers) {
    return Math.min(partitions.assignment().maxWorkers(), workers);
  }

  private WorkerCapacity.Situation situation(ServingReplicas serving, int seconds, Fleet fleet) {
    int rebalance = reading.broker().rebalanceSeconds();
    // A sample is up to a commit older than its point, and a rebalance stops the work.
    ServingReplicas around = serving.since(end - seconds - partitions.commitSeconds() - rebalance);
    return new WorkerCapacity.Situation(
        now,
        useful(fleet.withPending()),
        around.fewest() >= (rebalance > 0 ? 1 : STEADY_COUNT) * around.most(),
        !context.request().reported().observed() && running > fleet.limits().min(),
        items.budgetLeft(),
        maxWaitSeconds,
        Trial.SETTLING_SECONDS + timing.startupSeconds());
  }

  private void learn(ServingReplicas serving, int seconds, WorkerCapacity.Situation situation) {
    int step = backlog.stepSeconds();
    int shortest = 2 * partitions.commitSeconds();
    int span = backlog.done(-shortest, 0) >= WorkerCapacity.MIN_ITEMS ? shortest : RECENT_SECONDS;
    if (running > 0 && backlog.isWhole(shortest) && !partitions.hasJumped(span)) {
      learner.begin(
          backlog.done(-span, 0) / span / running,
          backlog.shortestResponseSeconds(),
          maxWaitSeconds);
    }
    items.earlier().ifPresent(earlier -> learner.recall(earlier.requestsPerSecond()));
    if (serving.fewest() > 0
        && serving.areKnownSince(end - seconds)
        && backlog.isWhole(seconds)
        && reading.doubt().isEmpty()
        && (situation.counted() || reading.broker().rebalanceSeconds() == 0)) {
      double workers = (useful(serving.fewest()) + useful(serving.most())) / 2.0;
      for (int until = step - seconds; until <= 0; until += step) {
        partitions.work(until, workers).ifPresent(work -> learner.observe(work, situation));
      }
    }
    learner.follow(situation);
  }

  /** Before any item was finished, a worker is taken to finish one within the promise. */
  private QueueState queue(int ordered, SlopeTrial slope) {
    double typed = items.times().capacity();
    boolean isLearned =
        context.parameters().learnsCapacity()
            && learner.capacity() > 0
            && learner.capacity() < typed
            && (learner.isMeasured(now) || Double.isInfinite(typed));
    boolean isTyped = !isLearned && Double.isFinite(typed);
    return new QueueState(
        partitions,
        maxWaitSeconds,
        isLearned ? learner.capacity() : isTyped ? typed : 1.0 / maxWaitSeconds,
        isTyped
            ? Capacity.Basis.TYPED
            : learner.isMeasured(now) ? Capacity.Basis.LIMIT : Capacity.Basis.LOWER_BOUND,
        learner.itemSeconds(),
        isCounted
            ? learner.maxWorkers(
                running,
                dropsUnseen() ? Double.POSITIVE_INFINITY : items.times().requestsPerSecond(),
                Double.isFinite(typed),
                now)
            : Math.max(Math.max(1, ordered), slope.test().replicas()),
        isCounted ? learner.isInVain(now) : slope.test().isPaused(now));
  }

  private Floor floor(BacklogFloor floor, Optional<WorkerCapacity.Waiting> full, SlopeTrial slope) {
    if (isCounted && (floor.queue().inVain() || full.isEmpty())) {
      return new Floor(floor.withRoom(running), Cause.DROPPED_ITEMS);
    }
    int workers =
        isCounted
            ? floor.whileFull(running, timing.reactionSeconds(), full.orElseThrow().nearlyLate())
            : useful(slope.test().replicas());
    return new Floor(workers, Cause.CATCHING_UP, "they work off a backlog");
  }

  private Booking booking(
      Booking.Requests due, QueueState queue, Fleet fleet, MeasuredLoad arrivals) {
    boolean atMax =
        running >= useful(fleet.limits().ceiling())
            && arrivals.latest() > running * queue.capacity();
    return new Booking(
        arrivals.grid().endEpochSecond() - arrivals.stepSeconds(),
        arrivals.latest(),
        due,
        Optional.empty(),
        atMax ? 0 : due.lost(),
        0);
  }

  private Optional<String> doubt() {
    return reading
        .doubt()
        .filter(any -> running > 0)
        .or(() ->
            Optional.of("the backlog has no newest sample")
                .filter(why ->
                    reading.grid().endEpochSecond() - end
                        >= (long) FRESH_STEPS * backlog.stepSeconds()));
  }

  private List<String> remarks() {
    return Stream.concat(partitions.remarks().stream(), reading.remarks().stream()).toList();
  }
}
