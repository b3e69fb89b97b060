package io.productify.optimizer.view.baseline;

import java.util.OptionalInt;

/**
 * KEDA's rule for a queue: an HPA that takes the higher count of a trigger on the length and one on
 * the rate. An order may double the count, or add four.
 */
public final class QueueLength implements Autoscaler {

  private static final int MIN_RAMP = 4;

  private final PodAutoscaler hpa = new PodAutoscaler(NamedSettings.parse("hpa:target=1"));
  private final double length;
  private final double utilization;

  /**
   * @param length the backlog of one worker, in the unit of {@link Snapshot#waiting}
   * @param utilization the arrivals of one worker, as a share of its capacity; infinite without
   *     this trigger
   */
  public QueueLength(double length, double utilization) {
    this.length = length;
    this.utilization = utilization;
  }

  @Override
  public OptionalInt decide(Snapshot now) {
    double wanted = Math.max(now.waiting() / length, now.arriving() / utilization);
    // An average value is divided by all replicas, also those that start.
    return hpa
        .decide(
            new Snapshot(now.epochSecond(), now.asked(), wanted, now.asked(), 0, now.newestStep()))
        .stream()
        .map(count -> Math.min(count, now.asked() + Math.max(MIN_RAMP, now.asked())))
        .findAny();
  }
}
