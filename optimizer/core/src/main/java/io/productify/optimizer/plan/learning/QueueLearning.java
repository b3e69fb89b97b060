package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.capacity.Conditions;
import io.productify.optimizer.learn.capacity.StartupTime;
import io.productify.optimizer.learn.capacity.WorkerCapacity;
import io.productify.optimizer.learn.headroom.Booking;
import io.productify.optimizer.learn.headroom.Measurement;
import io.productify.optimizer.learn.outcomes.Intervals;
import io.productify.optimizer.learn.outcomes.ServingReplicas;
import io.productify.optimizer.learn.queue.Backlog;
import io.productify.optimizer.learn.queue.QueuePlan;
import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Learns from a queue in one plan: books the late items, and passes the work to the learners of
 * capacity and startup time.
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

  /**
   * All that was read.
   *
   * @param quality that of the arrivals
   */
  record Read(
      QueueReading reading,
      Backlog backlog,
      ResponseTimes times,
      boolean budgetLeft,
      DataQuality quality,
      List<String> blindSpots) {}

  private final PlanningContext context;
  private final Learned learned;
  private final Read items;
  private final Backlog backlog;
  private final WorkerCapacity learner;
  private final QueuePlan.Timing timing;
  private final int maxWaitSeconds;
  private final int running;
  private final long end;
  private final long now;

  QueueLearning(PlanningContext context, Learned learned, Read items) {
    this.context = context;
    this.learned = learned;
    this.items = items;
    this.backlog = items.backlog();
    this.learner = learned.workers().copy();
    this.timing = QueueNeed.timing(context, backlog);
    this.maxWaitSeconds = context.parameters().maxWaitSeconds().orElseThrow();
    this.running = context.request().counts().current();
    this.end = backlog.endEpochSecond();
    this.now = context.now().getEpochSecond();
  }

  Lesson lesson(Fleet fleet, MeasuredLoad arrivals) {
    Intervals known = learned.intervals();
    boolean begins = known.beginAt(end);
    int seconds =
        begins || !items.quality().allowsFit()
            ? 0
            : (int) Math.max(0, Math.min(LONGEST_SECONDS, end - known.untilEpochSecond()));
    StartupTime startup =
        learned
            .startup()
            .after(
                running,
                Outcomes.Replicas.UNKNOWN,
                now,
                context.parameters().isStartupTyped() ? timing.startupSeconds() : 0);
    int serving =
        Math.min(
            items.reading().broker().maxWorkers(),
            startup.serving(running, Outcomes.Replicas.UNKNOWN));
    Intervals next =
        known.counting(
            serving, items.reading().grid().endEpochSecond(), RECENT_SECONDS, context.time());
    if (begins || seconds > 0) {
      // A backlog is read back to the last booked item, so it leaves no gap to fetch.
      next =
          next.read(
              Math.min(end, known.untilEpochSecond()),
              end,
              context.time(),
              context.parameters().serviceLevelWindowDays());
    }
    learn(next.serving(), seconds, fleet);
    QueueState queue = queue();
    boolean atMax =
        running >= fleet.limits().ceiling() && arrivals.latest() > running * queue.capacity();
    Booking.Requests due = due(seconds, next.firstEpochSecond(), queue.inVain());
    Booking booking =
        new Booking(
            arrivals.grid().endEpochSecond() - arrivals.stepSeconds(),
            arrivals.latest(),
            due,
            Optional.empty(),
            atMax ? 0 : due.lost());
    return new Lesson(
        learned.with(next, startup, learner),
        new QueueNeed(context, queue),
        List.of(),
        DataQuality.ofInput(doubt()),
        Optional.of(
            new Measurement(
                Optional.of(booking).filter(any -> seconds > 0),
                Optional.of(queue.lateShare(timing.reactionSeconds())),
                true,
                1,
                Optional.empty())),
        new Lesson.Remarks(Optional.empty(), remarks(), items.blindSpots(), 0));
  }

  /**
   * Returns the items whose time ran out in some seconds. Those from before the first plan were
   * promised nothing.
   */
  private Booking.Requests due(int seconds, long firstEpochSecond, boolean inVain) {
    int promised =
        (int) Math.max(0, Math.min(seconds, Math.abs(end - firstEpochSecond) - maxWaitSeconds));
    double late = backlog.late(promised, maxWaitSeconds);
    double stuck =
        Math.max(0, items.reading().stuckAt(end) - items.reading().stuckAt(end - promised));
    return new Booking.Requests(
        0,
        backlog.arrived(-promised - maxWaitSeconds, -maxWaitSeconds) + stuck,
        late + stuck,
        0,
        inVain ? 0 : late);
  }

  private void learn(ServingReplicas all, int seconds, Fleet fleet) {
    int step = backlog.stepSeconds();
    ServingReplicas serving = all.since(end - seconds);
    int rebalance = items.reading().broker().rebalanceSeconds();
    // A sample is up to a step older than its point, and a rebalance stops the work.
    ServingReplicas around = all.since(end - seconds - step - rebalance);
    WorkerCapacity.Situation situation =
        new WorkerCapacity.Situation(
            now,
            Math.min(items.reading().broker().maxWorkers(), fleet.withPending()),
            around.fewest() >= (rebalance > 0 ? 1 : STEADY_COUNT) * around.most(),
            items.budgetLeft()
                && !context.request().reported().observed()
                && running > fleet.limits().min(),
            maxWaitSeconds,
            Conditions.SETTLING_SECONDS + timing.startupSeconds());
    if (running > 0 && backlog.isWhole(2 * step)) {
      int span = backlog.done(-2 * step, 0) >= WorkerCapacity.MIN_ITEMS ? 2 * step : RECENT_SECONDS;
      learner.begin(backlog.done(-span, 0) / span / running);
    }
    if (serving.fewest() > 0
        && serving.areKnownSince(end - seconds)
        && backlog.isWhole(seconds)
        && items.reading().doubt().isEmpty()) {
      for (int until = step - seconds; until <= 0; until += step) {
        double before = backlog.itemsAt(until - step);
        double after = backlog.itemsAt(until);
        learner.observe(
            new WorkerCapacity.Work(
                step,
                backlog.done(until - step, until),
                step * (serving.fewest() + serving.most()) / 2.0,
                step * (before + after) / 2,
                Math.min(before, after)),
            situation);
      }
    }
    learner.follow(situation);
  }

  /** Before any item was finished, a worker is taken to finish one within the promise. */
  private QueueState queue() {
    // Without any count of finished items no trial could judge more workers.
    boolean isCounted = Arrays.stream(items.reading().done()).anyMatch(Double::isFinite);
    double typed = items.times().capacity();
    boolean learned =
        context.parameters().learnsCapacity()
            && learner.capacity() > 0
            && learner.capacity() < typed
            && (learner.isMeasured(now) || Double.isInfinite(typed));
    boolean isTyped = !learned && Double.isFinite(typed);
    return new QueueState(
        backlog,
        items.reading().broker(),
        maxWaitSeconds,
        learned ? learner.capacity() : isTyped ? typed : 1.0 / maxWaitSeconds,
        isTyped
            ? Capacity.Basis.TYPED
            : learner.isMeasured(now) ? Capacity.Basis.LIMIT : Capacity.Basis.LOWER_BOUND,
        learner.itemSeconds(),
        isCounted
            ? learner.maxWorkers(running, items.times().requestsPerSecond(), now)
            : Math.max(1, running),
        learner.isInVain(now));
  }

  private Optional<String> doubt() {
    return items
        .reading()
        .doubt()
        .filter(any -> running > 0)
        .or(
            () ->
                Optional.of("the backlog has no newest sample")
                    .filter(
                        why ->
                            items.reading().grid().endEpochSecond() - end
                                >= (long) FRESH_STEPS * backlog.stepSeconds()));
  }

  private List<String> remarks() {
    return Stream.of(
            Optional.of(items.reading().stuckNow())
                .filter(stuck -> stuck > 0)
                .map("%d items are in stuck partitions, and get no worker"::formatted),
            Optional.of(backlog.stepSeconds())
                .filter(step -> 2 * step > maxWaitSeconds)
                .map("samples every %d s are too few to measure max_wait"::formatted))
        .flatMap(Optional::stream)
        .toList();
  }
}
