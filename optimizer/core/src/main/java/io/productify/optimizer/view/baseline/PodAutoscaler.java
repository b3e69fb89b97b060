package io.productify.optimizer.view.baseline;

import io.productify.optimizer.plan.engine.policy.SettingType;
import java.util.ArrayDeque;
import java.util.OptionalInt;

/**
 * The HorizontalPodAutoscaler of Kubernetes, as documented:
 *
 * <pre>
 *   recommendation = ceil(ready * utilization / target)    if |utilization / target - 1| > tolerance,
 *                    else the current count
 *   count          = the highest recommendation of the stabilization window, where that is lower
 * </pre>
 *
 * <p>Scaling up is not limited: the default policy of Kubernetes allows to double the count, or to
 * add four pods, every 15 seconds.
 */
public final class PodAutoscaler implements Autoscaler {

  private final double target;
  private final double tolerance;
  private final int stabilizationSeconds;
  private final ArrayDeque<Recommendation> window = new ArrayDeque<>();

  private record Recommendation(long epochSecond, int count) {}

  public PodAutoscaler(NamedSettings settings) {
    settings.requireKeys("target", "tolerance", "stabilization");
    target = settings.get("target", SettingType.positive(100), 0.7).doubleValue();
    tolerance = settings.get("tolerance", SettingType.number(0, 100), 0.1).doubleValue();
    stabilizationSeconds = settings.cooldown("stabilization", 300);
  }

  @Override
  public OptionalInt decide(Snapshot snapshot) {
    if (!snapshot.hasLoad()) {
      return OptionalInt.empty();
    }
    long now = snapshot.epochSecond();
    int newest = recommended(snapshot);
    window.addLast(new Recommendation(now, newest));
    while (window.getFirst().epochSecond() < now - stabilizationSeconds) {
      window.removeFirst();
    }
    if (newest >= snapshot.asked()) {
      return OptionalInt.of(newest);
    }
    int highest = window.stream().mapToInt(Recommendation::count).max().orElse(newest);
    return OptionalInt.of(Math.min(snapshot.asked(), highest));
  }

  private int recommended(Snapshot snapshot) {
    double ratio = snapshot.utilization() / target;
    return Math.abs(ratio - 1) <= tolerance
        ? snapshot.asked()
        : Autoscaler.wholeReplicas(Math.max(1, snapshot.running()) * ratio);
  }
}
