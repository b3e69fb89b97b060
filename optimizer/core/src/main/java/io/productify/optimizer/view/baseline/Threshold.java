package io.productify.optimizer.view.baseline;

import io.productify.optimizer.plan.engine.policy.SettingType;
import java.util.ArrayDeque;
import java.util.OptionalInt;

/**
 * The strategy {@code threshold} of the Nomad Autoscaler with two checks: one scales up if the
 * utilization is at least {@code up}, the other scales down if it is below {@code down}. A check
 * acts when {@code within_bounds_trigger} samples in a row are within its bounds. It changes the
 * running count by a percentage, rounded up.
 */
public final class Threshold implements Autoscaler {

  private final double up;
  private final double down;
  private final double upPercentage;
  private final double downPercentage;
  private final int trigger;
  private final ArrayDeque<Double> samples = new ArrayDeque<>();

  public Threshold(NamedSettings settings) {
    settings.requireKeys(
        "up", "down", "up_percentage", "down_percentage", "within_bounds_trigger", "cooldown");
    SettingType utilization = SettingType.number(0, 100);
    up = settings.get("up", utilization, 0.8).doubleValue();
    down = settings.get("down", utilization, 0.6).doubleValue();
    upPercentage = settings.get("up_percentage", SettingType.positive(10_000), 25).doubleValue();
    downPercentage = settings.get("down_percentage", SettingType.positive(100), 10).doubleValue();
    trigger = settings.get("within_bounds_trigger", SettingType.whole(1, 1000), 5).intValue();
    if (down >= up) {
      throw new IllegalArgumentException(
          "%s: down must be below up, were %s and %s".formatted(settings.text(), down, up));
    }
  }

  @Override
  public OptionalInt decide(Snapshot snapshot) {
    if (!snapshot.hasLoad()) {
      return OptionalInt.empty();
    }
    samples.addLast(snapshot.utilization());
    if (samples.size() > trigger) {
      samples.removeFirst();
    }
    if (samples.stream().filter(sample -> sample >= up).count() >= trigger) {
      return changed(snapshot.running(), upPercentage);
    }
    if (samples.stream().filter(sample -> sample < down).count() >= trigger) {
      return changed(snapshot.running(), -downPercentage);
    }
    return OptionalInt.empty();
  }

  private static OptionalInt changed(int running, double percentage) {
    return OptionalInt.of(Autoscaler.wholeReplicas(running * (1 + percentage / 100)));
  }
}
