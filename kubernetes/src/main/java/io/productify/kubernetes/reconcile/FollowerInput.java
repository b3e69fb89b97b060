package io.productify.kubernetes.reconcile;

import io.productify.client.Json;
import io.productify.control.Follower;
import io.productify.control.Limits;
import io.productify.control.Platform;
import io.productify.control.Stabilizer.Side;
import io.productify.control.Stabilizer.Stabilization;
import io.productify.control.Workload.Condition;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Workload;
import java.time.Duration;

/** Translates a resource and its target for the follower. */
final class FollowerInput {

  private FollowerInput() {}

  /**
   * @param ofNodeShare the stabilization of a share of the nodes, unless it has its own
   */
  static Follower follower(Autoscaler resource, Stabilization ofNodeShare) {
    Stabilization usual = resource.followsNodes() ? ofNodeShare : Stabilization.OFF;
    return new Follower(
        Platform.KUBERNETES,
        new Limits(Math.min(resource.min(), resource.max()), resource.max()),
        new Stabilization(
            side(resource.spec().at("behavior/scaleUp"), usual.up()),
            side(resource.spec().at("behavior/scaleDown"), usual.down())),
        resource.generation());
  }

  static io.productify.control.Workload workload(Autoscaler resource, Workload target) {
    boolean switchedOff = resource.spec().text("load/parameters/enabled").equals("false");
    return io.productify.control.Workload.setTo(target.replicas(), target.running())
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
