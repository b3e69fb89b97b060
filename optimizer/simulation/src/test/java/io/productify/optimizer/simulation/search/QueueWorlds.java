package io.productify.optimizer.simulation.search;

import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.BrokerProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.LongToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Draws the worlds whose replicas are workers of a queue, on RabbitMQ or Kafka. */
final class QueueWorlds {

  private static final List<Fault> OF_ANY_QUEUE =
      List.of(
          Fault.SURGE,
          Fault.RELEASE,
          Fault.FAILING_DEPENDENCY,
          Fault.SLOW_DEPENDENCY,
          Fault.SHARED_LIMIT,
          Fault.REPLICA_CRASH,
          Fault.BATCH,
          Fault.PURGE,
          Fault.LONG_ITEMS);

  private QueueWorlds() {}

  /**
   * The facts by which the workers of a queue are judged.
   *
   * @param throughput items per second of one worker without events
   * @param showsDrops whether the series tell dropped items
   * @param countsDone whether they tell finished items, without which no worker may go
   * @param countsArrivals whether they tell the items that come
   */
  record Workers(
      int maxWaitSeconds,
      double throughput,
      boolean showsDrops,
      boolean countsDone,
      boolean countsArrivals) {}

  static World of(long seed) {
    World.Draw draw = new World.Draw(new SplittableRandom(seed));
    double peak = draw.of(5, 20, 100, 240);
    int slots = draw.of(1, 4, 10);
    int needed = draw.of(3, 6, 20);
    double work = Math.min(10, slots * 0.8 * needed / peak);
    needed = (int) Math.ceil(peak * work / slots / 0.8);
    int maxWait = draw.of(60, 120, 120, 600);
    int startup = draw.of(15, 60, 120);
    int max = needed * draw.of(2, 4, needed < 10 ? 8 : 3);
    boolean kafka = draw.of(true, false);
    boolean countsDone = kafka || draw.random().nextInt(8) > 0;
    boolean countsArrivals = kafka || (countsDone && draw.of(true, false));
    BrokerProfile broker =
        kafka
            ? kafka(draw, max, maxWait)
            : rabbitMq(draw, peak).countsDone(countsDone).countsArrivals(countsArrivals);
    LongToDoubleFunction shop = Scenario.shop(peak);
    int firstSecond = draw.random().nextInt(86_400);
    LongToDoubleFunction load =
        draw.of(true, false) ? second -> peak : second -> shop.applyAsDouble(firstSecond + second);
    int min = draw.of(0, 1, 2);
    UnaryOperator<Scenario> platform =
        draw.of(same -> same, Scenario::withDeployments, Scenario::onKubernetes);
    int scrapeSeconds = draw.of(5, 15, 15, 30);
    int offsetSeconds = draw.random().nextInt(15);
    String history = draw.of("2m", "10m", "2h", "25h");
    return new World(
        seed,
        () ->
            platform
                .apply(new Scenario().queue(maxWait + "s").broker(broker).seed(seed))
                .service(new ServiceProfile().workers(slots, work))
                .load(load)
                .startup(startup)
                .limits(min, max)
                .scrapes(scrapeSeconds, offsetSeconds)
                .history(history),
        load,
        max,
        1,
        startup,
        0,
        0,
        World.events(draw, kinds(kafka), new World.Sizes(peak, work, startup)),
        Optional.of(
            new Workers(
                maxWait, slots / work, countsArrivals && !kafka, countsDone, countsArrivals)),
        false,
        World.SECONDS);
  }

  /** There is a partition for each consumer of the most workers. */
  private static BrokerProfile kafka(World.Draw draw, int max, int maxWaitSeconds) {
    int consumers = draw.of(1, 1, 3);
    return new BrokerProfile()
        .partitions(max * consumers)
        .consumersEach(consumers)
        .commitsEvery(Math.min(maxWaitSeconds / 4, draw.of(1, 5, 5, 30)));
  }

  private static BrokerProfile rabbitMq(World.Draw draw, double peak) {
    return draw.<UnaryOperator<BrokerProfile>>of(
            same -> same,
            same -> same,
            broker -> broker.lengthLimit(peak * draw.of(10, 30, 120)),
            broker -> broker.timeToLive(draw.of(20, 45, 300)))
        .apply(new BrokerProfile());
  }

  /** The events of the queue come twice as often as those of its surroundings. */
  private static Fault[] kinds(boolean kafka) {
    List<Fault> own = new ArrayList<>(OF_ANY_QUEUE);
    own.addAll(kafka ? List.of(Fault.HOT_PARTITION, Fault.LEFT_TOPIC) : List.of(Fault.HELD_ITEMS));
    return Stream.of(own, own, EnumSet.range(Fault.FULL_CLUSTER, Fault.FAILOVER))
        .flatMap(Collection::stream)
        .toArray(Fault[]::new);
  }
}
