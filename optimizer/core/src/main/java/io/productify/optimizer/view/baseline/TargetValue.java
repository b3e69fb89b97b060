package io.productify.optimizer.view.baseline;

import io.productify.optimizer.plan.engine.policy.SettingType;
import java.util.OptionalInt;

/**
 * The strategy {@code target-value} of the Nomad Autoscaler, as documented:
 *
 * <pre>
 *   factor = utilization / target
 *   count  = ceil(running * factor)    if |factor - 1| > threshold
 * </pre>
 *
 * It adds at most {@code max_scale_up} and removes at most {@code max_scale_down} replicas at once.
 * Without replicas the factor is the count. Utilization is the newest load divided by the capacity
 * of the running replicas; it may exceed 1.
 */
public final class TargetValue implements Autoscaler {

  private final double target;
  private final double threshold;
  private final int maxScaleUp;
  private final int maxScaleDown;

  public TargetValue(NamedSettings settings) {
    settings.requireKeys("target", "threshold", "max_scale_up", "max_scale_down", "cooldown");
    target = settings.get("target", SettingType.positive(100), 0.7).doubleValue();
    threshold = settings.get("threshold", SettingType.number(0, 100), 0.01).doubleValue();
    SettingType replicas = SettingType.whole(0, Integer.MAX_VALUE);
    maxScaleUp = settings.get("max_scale_up", replicas, Integer.MAX_VALUE).intValue();
    maxScaleDown = settings.get("max_scale_down", replicas, Integer.MAX_VALUE).intValue();
  }

  @Override
  public OptionalInt decide(Snapshot snapshot) {
    int running = snapshot.running();
    double factor = snapshot.utilization() / target;
    if (!snapshot.hasLoad() || (running > 0 && Math.abs(factor - 1) <= threshold)) {
      return OptionalInt.empty();
    }
    int wanted = Autoscaler.wholeReplicas(Math.max(1, running) * factor);
    long highest = (long) running + maxScaleUp;
    long lowest = (long) running - maxScaleDown;
    return OptionalInt.of((int) Math.max(lowest, Math.min(highest, wanted)));
  }
}
