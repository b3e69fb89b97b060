package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.cpu.CpuFigures;
import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.learn.resource.ModelCapacity;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.reason.Sized;
import java.util.Optional;

/** The way in which the count follows from a forecast, for one kind of load. */
public sealed interface Need permits RequestNeed, QueueNeed, CpuNeed, ModelNeed {

  /** Returns the load that a replica serves; empty if its policy or size must tell. */
  Optional<Double> perReplica();

  /** Returns the part of the load that does not depend on the count. */
  default MeasuredLoad work(MeasuredLoad load) {
    return load;
  }

  /** Returns the replicas within the limits of this kind. */
  default Fleet limited(Fleet fleet) {
    return fleet;
  }

  /** Returns the most replicas that can get any work. */
  default int mostUseful() {
    return Integer.MAX_VALUE;
  }

  /** Returns the room that the replicas must have, given the headroom of the load. */
  Headroom room(Headroom headroom, Forecast forecast, Fleet fleet);

  /** Returns the beginning of the reason: the load, the count, and the promise. */
  String explain(Sized plan);

  /** Returns the capacity of a replica that serves requests, if it is learned. */
  default Optional<Capacity> capacity() {
    return Optional.empty();
  }

  default Optional<QueueState> queue() {
    return Optional.empty();
  }

  default Optional<CpuFigures> cpu() {
    return Optional.empty();
  }

  /** Returns the unit of the load. */
  default String unit() {
    return cpu().map(CpuFigures::unit).orElse(queue().isPresent() ? "items/s" : "requests/s");
  }

  default Optional<ModelCapacity> model() {
    return Optional.empty();
  }

  /** Returns the series of model servers. */
  default Optional<MetricsWindow> modelSeries() {
    return Optional.empty();
  }

  /** Tells whether fewer replicas are being tried. */
  default boolean probes() {
    return false;
  }
}
