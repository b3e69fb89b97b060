package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.resource.ModelCapacity;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.reason.ModelReason;
import io.productify.optimizer.plan.reason.Sized;
import java.util.Optional;

/**
 * Model servers need the replicas that compute the tokens of their requests at the target
 * utilization.
 *
 * @param tokens those per second that the arriving requests need, at each point of the window
 * @param each the tokens per second of one replica
 */
record ModelNeed(
    LoadWindow tokens, double each, Optional<ModelCapacity> model, MetricsWindow window)
    implements Need {
  @Override
  public Optional<MetricsWindow> modelSeries() {
    return Optional.of(window);
  }

  @Override
  public Optional<Double> perReplica() {
    return Optional.of(each);
  }

  /** The history of model servers has their tokens already. */
  @Override
  public MeasuredLoad work(MeasuredLoad load) {
    double[] samples = tokens.requestsPerSecond();
    return new MeasuredLoad(
        load.grid(), MetricsWindow.filled(samples), samples, load.past(), load.quality());
  }

  /** Without a replica there is no series that could start one again. */
  @Override
  public Fleet limited(Fleet fleet) {
    return fleet.withAtLeastOne();
  }

  /**
   * In its first days an application may have a headroom rule that only follows the newest load. A
   * model server starts too slowly to catch up with a rise that way.
   */
  @Override
  public Headroom room(Headroom headroom, Forecast forecast, Fleet fleet) {
    return headroom.atLeast(forecast::median, "the forecast");
  }

  @Override
  public String unit() {
    return ModelCapacity.UNIT;
  }

  @Override
  public String explain(Sized plan) {
    return ModelReason.of(plan, model);
  }
}
