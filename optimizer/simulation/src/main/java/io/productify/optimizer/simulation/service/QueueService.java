package io.productify.optimizer.simulation.service;

import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.view.baseline.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Workers that take the items of a queue, played second by second. Arrivals are random, and the
 * items of one step take the same time. An item is lost to its client when its time has run out, or
 * when it is dropped. Of the faults of a service it plays surges, releases and those of
 * dependencies.
 */
public final class QueueService implements SimulatedService {

  /** The work that waits is given in steps of this length. */
  private static final int STEP_SECONDS = 15;

  private static final int REBALANCE_SECONDS = 10;

  /** The default of Kafka's {@code max.poll.interval.ms}. */
  private static final int MAX_POLL_SECONDS = 300;

  /** The countdown of a held item. */
  public static final int HELD_SECONDS = 600;

  private final Setup setup;
  private final BrokerProfile broker;
  private final ServiceProfile worker;
  private final LongToDoubleFunction load;
  private final Events events;
  private final List<Partition> partitions;

  /** The items that workers hold beside those of the partitions, by the time when they are due. */
  private final NavigableMap<Long, Double> held = new TreeMap<>();

  private double dueLater;
  private double longEver;
  private double longItems;
  private boolean blocked;
  private double unreadItems = Double.NaN;
  private double newestRate = Double.NaN;
  private int workers;
  private long stoppedUntil;

  /** A queue, and the promise by which its items are late. */
  public record Setup(int maxWaitSeconds, BrokerProfile broker, long seed) {}

  /**
   * @param worker has the slots of a worker, and the time of an item
   */
  public QueueService(
      Setup setup, ServiceProfile worker, LongToDoubleFunction load, Events events) {
    this.setup = setup;
    this.broker = setup.broker();
    this.worker = worker;
    this.load = load;
    this.events = events;
    this.partitions =
        Stream.generate(() -> new Partition(setup.maxWaitSeconds(), broker.timeToLiveSeconds))
            .limit(Math.max(1, broker.partitions))
            .toList();
  }

  public String source() {
    return broker.source();
  }

  private boolean isKafka() {
    return broker.partitions > 0;
  }

  /**
   * The counted seconds are the backlog, as Little's law has it, and the refusals are the drops.
   */
  @Override
  public Traffic play(long epochSecond, int seconds, int ready) {
    if (isKafka() && ready != workers && !Double.isNaN(newestRate)) {
      stoppedUntil = epochSecond + REBALANCE_SECONDS;
    }
    workers = ready;
    double arrivedBefore = sum(Partition::arrived);
    double doneBefore = sum(Partition::done);
    double droppedBefore = sum(Partition::dropped);
    double lost = playEvents(epochSecond, seconds);
    double itemSeconds =
        worker.workSeconds
                * worker.noise.factor(NoiseProfile.Of.WORK, setup.seed(), epochSecond)
                / events.amount(Fault.RELEASE, epochSecond).orElse(1)
            + events.amount(Fault.SLOW_DEPENDENCY, epochSecond).orElse(0);
    double contending = ready / events.amount(Fault.CONTENTION, epochSecond).orElse(ready);
    itemSeconds *= contending > 1 ? contending * Math.sqrt(contending) : 1;
    double slots = Math.max(0, ready * worker.workers - (isKafka() ? 0 : longItems));
    double pace =
        (1 - events.amount(Fault.FAILING_DEPENDENCY, epochSecond).orElse(0))
            * Math.min(
                slots / itemSeconds,
                events.amount(Fault.SHARED_LIMIT, epochSecond).orElse(Double.POSITIVE_INFINITY));
    double mean =
        load.applyAsDouble(epochSecond)
            * events.amount(Fault.SURGE, epochSecond).orElse(1)
            * worker.noise.factor(NoiseProfile.Of.LOAD, setup.seed(), epochSecond);
    double hot = events.amount(Fault.HOT_PARTITION, epochSecond).orElse(0);
    SplittableRandom random = new SplittableRandom(setup.seed() * 1_000_003 + epochSecond);
    for (long now = epochSecond; now < epochSecond + seconds; now++) {
      for (int number = 0; number < partitions.size(); number++) {
        double share = isKafka() ? (1 - hot) / partitions.size() + (number == 0 ? hot : 0) : 1;
        partitions.get(number).put(ReplicaModel.count(mean * share, 0, random));
      }
      work(now < stoppedUntil ? 0 : pace, now + (long) Math.ceil(itemSeconds));
      lost += overflow() + finish(now);
    }
    newestRate = (sum(Partition::arrived) - arrivedBefore) / seconds;

    return new Traffic(
        new Traffic.Counted(
            newestRate,
            lost / seconds,
            backlog(),
            new double[] {(sum(Partition::done) - doneBefore) / seconds},
            new Traffic.ClientErrors(0, (sum(Partition::dropped) - droppedBefore) / seconds, 0)),
        newestRate,
        lost / seconds);
  }

  /** Plays the events that only a queue has, and returns the items that are lost by them. */
  private double playEvents(long now, int seconds) {
    double batch = events.begun(Fault.BATCH, now, seconds);
    double lost = 0;
    for (Partition partition : partitions) {
      partition.put(Math.rint(batch / partitions.size()));
      lost +=
          events.begun(Fault.PURGE, now, seconds) > 0
              ? partition.dropUntil(partition.arrived())
              : 0;
    }
    double running = events.amount(Fault.LONG_ITEMS, now).orElse(0);
    double later = Math.rint(seconds * events.amount(Fault.HELD_ITEMS, now).orElse(0));
    if (later > 0) {
      held.put(now + HELD_SECONDS, later);
    }
    longEver += Math.max(0, running - longItems);
    dueLater += later;
    longItems = running;
    blocked = running > 0 && events.begun(Fault.LONG_ITEMS, now, MAX_POLL_SECONDS) > 0;
    while (!held.isEmpty() && held.firstKey() <= now) {
      double due = held.pollFirstEntry().getValue();
      dueLater -= due;
      partitions.get(0).put(due);
    }
    events
        .amount(Fault.LEFT_TOPIC, now)
        .ifPresent(
            rate -> unreadItems = Math.rint(seconds * rate) + (unreadItems > 0 ? unreadItems : 0));
    return lost;
  }

  /**
   * On Kafka the partitions go to the consumers in turn, and each shares its time among its own. A
   * long item holds up the first partition, and its consumer until the group gives that up.
   */
  private void work(double pace, long doneEpochSecond) {
    if (!isKafka()) {
      partitions.get(0).take(pace, doneEpochSecond);
      return;
    }
    int consumers = workers * broker.consumersEach;
    for (int consumer = blocked ? 1 : 0;
        consumer < Math.min(consumers, partitions.size());
        consumer++) {
      List<Partition> own = new ArrayList<>();
      for (int number = consumer; number < partitions.size(); number += consumers) {
        if (number > 0 || longItems == 0) {
          own.add(partitions.get(number));
        }
      }
      own.sort(Comparator.comparingDouble(Partition::ready));
      double left = pace / consumers;
      for (int i = 0; i < own.size(); i++) {
        left -= own.get(i).take(left / (own.size() - i), doneEpochSecond);
      }
    }
  }

  private double overflow() {
    Partition queue = partitions.get(0);
    double expired =
        broker.timeToLiveSeconds > 0 ? queue.arrivedBefore(broker.timeToLiveSeconds) : 0;
    return queue.dropUntil(Math.max(expired, Math.floor(queue.arrived() - broker.lengthLimit)));
  }

  private double finish(long now) {
    double late = 0;
    for (Partition partition : partitions) {
      late += partition.finish(now);
      if (now % broker.commitSeconds == 0) {
        partition.commit();
      }
    }
    return late;
  }

  private double sum(ToDoubleFunction<Partition> items) {
    return partitions.stream().mapToDouble(items).sum();
  }

  private double backlog() {
    return sum(partition -> partition.ready() + partition.inProgress());
  }

  /** Returns the series of the broker. One that does not exist at present has {@code NaN}. */
  public List<Exported> exported() {
    if (!isKafka()) {
      Partition queue = partitions.get(0);
      return List.of(
          new Exported("queue_backlog", () -> backlog() + dueLater + longItems),
          new Exported("queue_held", () -> queue.inProgress() + dueLater + longItems),
          new Exported(
              "queue_done",
              () -> broker.countsDone ? queue.done() + longEver - longItems : Double.NaN),
          new Exported(
              "queue_arrivals",
              () -> broker.countsArrivals ? queue.arrived() + dueLater + longEver : Double.NaN));
    }
    List<Exported> all = new ArrayList<>();
    all.add(new Exported("queue_consumers", () -> workers * broker.consumersEach));
    for (int number = 0; number < partitions.size(); number++) {
      Partition one = partitions.get(number);
      Map<String, String> labels = Map.of("topic", "orders", "partition", Integer.toString(number));
      all.add(new Exported("queue_backlog", labels, () -> one.arrived() - one.committed()));
      all.add(new Exported("queue_done", labels, one::committed));
    }
    Map<String, String> unread = Map.of("topic", "earlier", "partition", "0");
    all.add(new Exported("queue_backlog", unread, () -> unreadItems));
    all.add(new Exported("queue_done", unread, () -> 0 * unreadItems));
    return List.copyOf(all);
  }

  @Override
  public Snapshot snapshot(long epochSecond, int ready, int asked) {
    return new Snapshot(
        epochSecond,
        ready,
        (Double.isNaN(newestRate) ? load.applyAsDouble(epochSecond) : newestRate)
            / worker.throughput(),
        asked,
        backlog() / worker.throughput() / STEP_SECONDS,
        0);
  }

  /** The one bucket has the items that are done, after any time. */
  @Override
  public double[] bucketBounds() {
    return new double[] {Double.MAX_VALUE};
  }
}
