package io.productify.optimizer.simulation.service;

import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.view.baseline.Snapshot;
import java.util.ArrayDeque;
import java.util.SplittableRandom;
import java.util.function.LongToDoubleFunction;

/**
 * Workers that take the items of a queue in their order, played second by second. Arrivals are
 * random, and the work of an item is constant. An item is lost to its client when its time has run
 * out. Of the faults of a service it plays surges, releases and those of dependencies.
 */
public final class QueueService implements SimulatedService {

  /** The work that waits is given in steps of this length. */
  private static final int STEP_SECONDS = 15;

  private final Setup setup;
  private final ServiceProfile worker;
  private final LongToDoubleFunction load;
  private final Events events;

  /** The sum of the arrivals at the end of each of the last seconds. */
  private final ArrayDeque<Double> arrivals = new ArrayDeque<>();

  private final ArrayDeque<Taken> inProgress = new ArrayDeque<>();
  private double arrived;
  private double taken;
  private double done;
  private double due;
  private double newestRate;
  private int workers;
  private long stoppedUntil;

  /**
   * A queue, and the promise by which its items are late.
   *
   * @param partitions 0 for RabbitMQ; else the broker is Kafka, whose rebalance takes ten seconds
   */
  public record Setup(int maxWaitSeconds, int partitions, long seed) {

    public String source() {
      return partitions > 0 ? "kafka" : "rabbitmq";
    }

    private QueueReading.Broker broker() {
      return new QueueReading.Broker(partitions, partitions > 0 ? 10 : 0, true);
    }
  }

  private record Taken(double sum, long doneEpochSecond) {}

  /**
   * @param worker has the slots of a worker, and the time of an item
   */
  public QueueService(
      Setup setup, ServiceProfile worker, LongToDoubleFunction load, Events events) {
    this.setup = setup;
    this.worker = worker;
    this.load = load;
    this.events = events;
  }

  @Override
  public Traffic play(long epochSecond, int seconds, int ready) {
    stoppedUntil =
        ready == workers || arrived == 0
            ? stoppedUntil
            : epochSecond + setup.broker().rebalanceSeconds();
    workers = ready;
    double itemSeconds =
        worker.workSeconds / events.amount(Fault.RELEASE, epochSecond).orElse(1)
            + events.amount(Fault.SLOW_DEPENDENCY, epochSecond).orElse(0);
    double pace =
        (1 - events.amount(Fault.FAILING_DEPENDENCY, epochSecond).orElse(0))
            * Math.min(
                setup.broker().effective(ready) * worker.workers / itemSeconds,
                events.amount(Fault.SHARED_LIMIT, epochSecond).orElse(Double.POSITIVE_INFINITY));
    double mean =
        load.applyAsDouble(epochSecond) * events.amount(Fault.SURGE, epochSecond).orElse(1);
    SplittableRandom random = new SplittableRandom(setup.seed() * 1_000_003 + epochSecond);
    double arrivedBefore = arrived;
    double doneBefore = done;
    double late = 0;
    for (long now = epochSecond; now < epochSecond + seconds; now++) {
      arrived += ReplicaModel.count(mean, 0, random);
      taken = Math.min(arrived, taken + (now < stoppedUntil ? 0 : pace));
      inProgress.add(new Taken(Math.floor(taken), now + (long) Math.ceil(itemSeconds)));
      late += finish(now);
    }
    newestRate = (arrived - arrivedBefore) / seconds;
    return new Traffic(
        new Traffic.Counted(
            newestRate, late / seconds, Double.NaN, new double[] {(done - doneBefore) / seconds}),
        newestRate,
        late / seconds);
  }

  /** Ends a second, and returns the items whose time has run out in it. */
  private double finish(long now) {
    while (!inProgress.isEmpty() && inProgress.element().doneEpochSecond() <= now) {
      done = inProgress.remove().sum();
    }
    arrivals.add(arrived);
    double dueBefore = due;
    due = arrivals.size() > setup.maxWaitSeconds() ? arrivals.remove() : 0;
    return Math.max(0, due - Math.max(dueBefore, done));
  }

  @Override
  public Snapshot snapshot(long epochSecond, int ready, int asked) {
    return new Snapshot(
        epochSecond,
        ready,
        (arrivals.isEmpty() ? load.applyAsDouble(epochSecond) : newestRate) / worker.throughput(),
        asked,
        (arrived - done) / worker.throughput() / STEP_SECONDS,
        0);
  }

  /** The one bucket has the items that are done, after any time. */
  @Override
  public double[] bucketBounds() {
    return new double[] {Double.MAX_VALUE};
  }
}
