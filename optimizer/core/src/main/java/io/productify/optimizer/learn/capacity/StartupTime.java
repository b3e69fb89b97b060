package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.Outcomes;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The time from an order until its replicas take their share of the requests: the median of the
 * last five orders. One order is followed at a time. Immutable.
 *
 * @param seconds the times of these orders, the newest last
 * @param order the order whose replicas may still start
 */
public record StartupTime(List<Integer> seconds, Optional<Order> order, SlowStarts slow) {

  /** Before the first order. */
  public static final StartupTime UNKNOWN =
      new StartupTime(List.of(), Optional.empty(), SlowStarts.NONE);

  private static final int ORDERS = 5;

  /** Replicas that take longer to run have waited for something else. */
  private static final int LONGEST_SECONDS = 1800;

  /** Replicas that have run for so long are warm, even if the load is not shared evenly. */
  private static final int LONGEST_WARM_UP_SECONDS = 600;

  /**
   * An order of more replicas.
   *
   * @param runningEpochSecond since when all of them run; 0 until then
   */
  public record Order(long epochSecond, int from, int to, long runningEpochSecond) {}

  /** Returns the learned time. Until an order has ended it is that of the slow starts, or empty. */
  public OptionalInt learnedSeconds() {
    if (seconds.isEmpty() && slow.seconds() > 0) {
      return OptionalInt.of(slow.seconds());
    }
    return seconds.stream()
        .mapToInt(Integer::intValue)
        .sorted()
        .skip(seconds.size() / 2)
        .findFirst();
  }

  /**
   * Returns the time by which a rise must be ordered earlier than the usual start asks.
   *
   * @param precisionSeconds a wait is measured too long by up to this time
   */
  public int leadSeconds(int precisionSeconds) {
    int longer = slow.seconds() - learnedSeconds().orElse(slow.seconds());
    return longer > precisionSeconds ? longer : 0;
  }

  /**
   * Follows an order, unless an earlier one is open. If a part of it is taken back, the rest keeps
   * its time, because those replicas go on starting.
   */
  public StartupTime answered(int running, int wanted, long epochSecond) {
    Optional<Order> next =
        order
            .map(open ->
                running < wanted && wanted < open.to()
                    ? new Order(open.epochSecond(), open.from(), wanted, 0)
                    : open)
            .filter(open -> wanted >= open.to() && open.epochSecond() <= epochSecond)
            .or(() ->
                Optional.of(new Order(epochSecond, running, wanted, 0))
                    .filter(fresh -> wanted > running));
    return new StartupTime(seconds, next, slow);
  }

  /** Follows the running and the ordered count for the {@link SlowStarts}. */
  public StartupTime waiting(int running, int wanted, long epochSecond) {
    return new StartupTime(
        seconds, order, slow.after(running, epochSecond).ordered(running, wanted, epochSecond));
  }

  /** Drops the open order, because its time is not that of a start. */
  public StartupTime withoutOrder() {
    return new StartupTime(seconds, Optional.empty(), slow);
  }

  /**
   * Ends the open order if its replicas serve.
   *
   * @param typedSeconds the time that the policy gives, which holds where none is measured
   */
  public StartupTime after(
      int running, Outcomes.Replicas measured, long epochSecond, int typedSeconds) {
    if (order.isEmpty() || epochSecond <= order.get().epochSecond()) {
      return this;
    }
    Order open = order.get();
    int age = (int) Math.min(Integer.MAX_VALUE, epochSecond - open.epochSecond());
    if (age > LONGEST_SECONDS + (running < open.to() ? 0 : LONGEST_WARM_UP_SECONDS)) {
      return withoutOrder();
    }
    if (running < open.to()) {
      return this;
    }
    long since = open.runningEpochSecond() > 0 ? open.runningEpochSecond() : epochSecond;
    if (measured.serving().orElse(0) >= open.to()) {
      return ended(Math.max(1, age - measured.completeSeconds().orElse(0)));
    }
    boolean warm =
        measured.serving().isPresent()
            ? epochSecond - since >= LONGEST_WARM_UP_SECONDS
            : age >= typedSeconds;
    return warm
        ? ended((int) (since - open.epochSecond()))
        : new StartupTime(
            seconds,
            Optional.of(new Order(open.epochSecond(), open.from(), open.to(), since)),
            slow);
  }

  private StartupTime ended(int took) {
    return new StartupTime(
        Stream.concat(seconds.stream().skip(seconds.size() / ORDERS), Stream.of(took)).toList(),
        Optional.empty(),
        slow);
  }

  /** Returns the running replicas without those that warm up. */
  public int serving(int running, Outcomes.Replicas measured) {
    return order
        .map(open -> Math.min(running, Math.max(open.from(), measured.serving().orElse(0))))
        .orElse(running);
  }

  public StartupTime exchange(Checkpoint state) {
    return new StartupTime(
        state
            .rows("startup_seconds", 1, seconds.stream().map(took -> new double[] {took}))
            .map(took -> (int) took[0])
            .filter(took -> took > 0)
            .toList(),
        order,
        slow.exchange(state));
  }
}
