package io.productify.kubernetes.reconcile;

import io.productify.client.Json;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.strategy.stabilizer.Stabilizer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** The tolerance and the stabilization windows of one resource. One thread uses it at a time. */
final class Stabilization {

  private final Stabilizer.Stabilization ofNodeShare;
  private Optional<Stabilizer.State> state = Optional.empty();

  /**
   * The count to apply.
   *
   * @param scaling what the status says of it
   */
  record Verdict(int count, Status.Scaling scaling) {}

  Stabilization(Stabilizer.Stabilization ofNodeShare) {
    this.ofNodeShare = ofNodeShare;
  }

  /** Takes over from another controller: a scale-down waits for a whole window from now. */
  void resume(Autoscaler resource, Instant now) {
    state =
        Optional.of(
            new Stabilizer.State(
                resource.generation(), OptionalLong.of(nanos(now)), OptionalLong.empty()));
  }

  /** Notes a reconciliation without a count, which delays a scale-down. */
  void unseen(Instant now) {
    state = state.map(known -> known.unseen(nanos(now)));
  }

  /** The first count, and the first after a change of the spec, are followed at once. */
  Verdict observe(Autoscaler resource, int planned, int replicas, Instant now) {
    Stabilizer.Stabilization usual =
        resource.followsNodes() ? ofNodeShare : Stabilizer.Stabilization.OFF;
    Stabilizer.Stabilization sides =
        new Stabilizer.Stabilization(
            side(resource.spec().at("behavior/scaleUp"), usual.up()),
            side(resource.spec().at("behavior/scaleDown"), usual.down()));
    Stabilizer.Verdict verdict =
        new Stabilizer(sides, resource.generation()).observe(state, planned, replicas, nanos(now));
    // Such a count stays free until it is applied, which a rollout or a conflict may delay.
    if (planned == replicas
        || state.filter(known -> known.rules().equals(resource.generation())).isPresent()) {
      state = Optional.of(verdict.state());
    }
    if (verdict.hold().isEmpty() || !resource.allows(replicas)) {
      return new Verdict(planned, Status.Scaling.at(planned, "settled at " + planned));
    }
    Status.Scaling held =
        verdict
            .hold()
            .flatMap(Stabilizer.Hold::ends)
            .map(wait -> Status.Scaling.after(planned, now.plus(wait)))
            .orElseGet(() -> Status.Scaling.at(replicas, planned + " is within the tolerance"));
    return new Verdict(replicas, held);
  }

  private static Stabilizer.Side side(Json own, Stabilizer.Side usual) {
    return new Stabilizer.Side(
        (int) own.decimal("tolerancePercent").orElse(usual.tolerancePercent()),
        own.has("stabilizationWindowSeconds")
            ? Duration.ofSeconds(own.number("stabilizationWindowSeconds"))
            : usual.window());
  }

  private static long nanos(Instant time) {
    return Duration.between(Instant.EPOCH, time).toNanos();
  }
}
