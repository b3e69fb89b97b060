package io.productify.kubernetes.reconcile;

import io.productify.client.Json;
import io.productify.control.Follower;
import io.productify.control.Limits;
import io.productify.control.Platform;
import io.productify.control.Stabilizer.Side;
import io.productify.control.Stabilizer.Stabilization;
import io.productify.control.Workload.Condition;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.PodAutoscaler;
import io.productify.kubernetes.cluster.Workload;
import java.time.Duration;
import java.util.Optional;

/** Translates a resource and its target for the follower. */
final class FollowerInput {

  private FollowerInput() {}

  /**
   * @param ofNodeShare the stabilization of a share of the nodes, unless it has its own
   */
  static Follower follower(
      Autoscaler resource, Optional<PodAutoscaler> assisted, Stabilization ofNodeShare) {
    Stabilization usual = resource.followsNodes() ? ofNodeShare : Stabilization.OFF;
    return new Follower(
        resource.assists() ? Platform.ASSIST : Platform.KUBERNETES,
        limits(resource, assisted),
        new Stabilization(
            side(resource.spec().at("behavior/scaleUp"), usual.up()),
            side(resource.spec().at("behavior/scaleDown"), usual.down())),
        resource.generation());
  }

  /** The limits of an assisted autoscaler come first. */
  static Limits limits(Autoscaler resource, Optional<PodAutoscaler> assisted) {
    if (assisted.isEmpty()) {
      return new Limits(Math.min(resource.min(), resource.max()), resource.max());
    }
    int own = assisted.get().minimum().own();
    int max = Math.max(own, Math.min(resource.max(), assisted.get().max()));
    int min = Math.max(own, (int) resource.spec().number("minReplicas"));
    return new Limits(Math.min(min, max), max);
  }

  /**
   * @param count the one that the controller writes
   */
  static io.productify.control.Workload workload(Autoscaler resource, Workload target, int count) {
    boolean switchedOff = resource.spec().text("load/parameters/enabled").equals("false");
    return io.productify.control.Workload.setTo(count, Math.min(count, target.running()))
        .with(Condition.ROLLING_OUT, target.rollingOut())
        .with(Condition.PAUSED, target.paused() || switchedOff);
  }

  private static Side side(Json own, Side usual) {
    return new Side(
        (int) own.decimal("tolerancePercent").orElse(usual.tolerancePercent()),
        own.has("stabilizationWindowSeconds")
            ? Duration.ofSeconds(own.number("stabilizationWindowSeconds"))
            : usual.window());
  }
}
