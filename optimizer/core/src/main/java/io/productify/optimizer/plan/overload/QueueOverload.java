package io.productify.optimizer.plan.overload;

import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.capacity.Conditions;
import io.productify.optimizer.learn.capacity.ReplicaKnowledge;
import io.productify.optimizer.learn.capacity.ServingReplicas;
import io.productify.optimizer.learn.capacity.StartupTime;
import io.productify.optimizer.learn.capacity.Trial;
import io.productify.optimizer.learn.capacity.WorkerCapacity;
import io.productify.optimizer.learn.headroom.Measurement;
import io.productify.optimizer.learn.queue.Backlog;
import io.productify.optimizer.learn.queue.QueuePlan;
import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The stage {@code overload} for a queue: books the late items, and passes the work to the learners
 * of capacity and startup time.
 */
final class QueueOverload {

  /** A backlog whose newest sample is older than so many steps is not known. */
  private static final int FRESH_STEPS = 2;

  private final PlanningContext context;
  private final OverloadSignals signals;
  private final CountedItems items;
  private final Backlog backlog;
  private final ReplicaKnowledge known;
  private final WorkerCapacity learner;
  private final QueuePlan.Timing timing;
  private final int maxWaitSeconds;
  private final int running;
  private final long end;
  private final long now;

  QueueOverload(PlanningContext context, OverloadSignals signals, CountedItems items) {
    this.context = context;
    this.signals = signals;
    this.items = items;
    this.backlog = items.backlog();
    this.known = items.state().replicas();
    this.learner = items.state().workers().copy();
    this.timing = CountedItems.timing(context, backlog);
    this.maxWaitSeconds = context.parameters().maxWaitSeconds().orElseThrow();
    this.running = context.request().counts().current();
    this.end = backlog.endEpochSecond();
    this.now = context.now().getEpochSecond();
  }

  Overload detect(Fleet fleet, OverloadState state) {
    long since = end - known.untilEpochSecond();
    boolean begins = known.untilEpochSecond() == 0 || since <= -CountedItems.LONGEST_SECONDS;
    int seconds =
        begins || !items.quality().allowsFit()
            ? 0
            : (int) Math.max(0, Math.min(CountedItems.LONGEST_SECONDS, since));
    ReplicaKnowledge next = next(begins || seconds > 0);
    learn(next.serving(), seconds, fleet);
    QueueState queue = queue();
    // Items from before the first plan were promised nothing.
    int promised =
        (int)
            Math.max(
                0, Math.min(seconds, Math.abs(end - next.firstEpochSecond()) - maxWaitSeconds));
    double late = backlog.late(promised, maxWaitSeconds);
    double stuck =
        Math.max(0, items.reading().stuckAt(end) - items.reading().stuckAt(end - promised));
    Measurement measurement =
        new Measurement(
            Optional.of(
                    new Measurement.Requests(
                        0,
                        backlog.arrived(-promised - maxWaitSeconds, -maxWaitSeconds) + stuck,
                        late + stuck,
                        0,
                        queue.inVain() ? 0 : late))
                .filter(any -> seconds > 0),
            Optional.empty(),
            Optional.of(queue.lateShare(timing.reactionSeconds())),
            true,
            Optional.empty());
    return new Overload(
        Optional.empty(),
        0,
        DataQuality.ofInput(doubt()),
        state,
        Optional.of(
            new Overload.Findings(
                Optional.empty(),
                measurement,
                0,
                0,
                items.state().with(next).with(learner),
                remarks(),
                Optional.of(queue))));
  }

  /** The counts are kept from the last booked sample on. */
  private ReplicaKnowledge next(boolean booked) {
    StartupTime startup =
        known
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
    return new ReplicaKnowledge(
        known.capacity(),
        startup,
        known
            .serving()
            .with(serving, items.reading().grid().endEpochSecond(), Trial.DEADLINE_SECONDS),
        known.firstEpochSecond() == 0 ? end : known.firstEpochSecond(),
        booked ? end : known.untilEpochSecond(),
        known.recalled());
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
            around.fewest() >= (rebalance > 0 ? 1 : Trial.RELIEVED) * around.most(),
            items.budgetLeft()
                && !context.request().reported().observed()
                && running > fleet.limits().min(),
            maxWaitSeconds,
            Conditions.SETTLING_SECONDS + timing.startupSeconds());
    if (running > 0 && backlog.isWhole(2 * step)) {
      int span =
          backlog.done(-2 * step, 0) >= WorkerCapacity.MIN_ITEMS
              ? 2 * step
              : Trial.DEADLINE_SECONDS;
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
    double typed = signals.capacity();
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
            ? learner.maxWorkers(running, signals.requestsPerSecond(), now)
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
