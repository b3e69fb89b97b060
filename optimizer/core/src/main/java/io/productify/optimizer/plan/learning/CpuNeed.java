package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.cpu.CpuFigures;
import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.reason.CpuReason;
import io.productify.optimizer.plan.reason.Sized;
import java.util.Optional;

/** CPU needs the replicas that keep its work, with the headroom, below their ceiling. */
record CpuNeed(CpuWindow window, CpuFigures figures) implements Need {

  @Override
  public Optional<Double> perReplica() {
    return Optional.of(figures.workEach());
  }

  @Override
  public MeasuredLoad work(MeasuredLoad load) {
    if (figures.idle() == 0) {
      return load;
    }
    double[] samples = window.work(load.samples(), figures.idle());
    return new MeasuredLoad(
        load.grid(),
        MetricsWindow.filled(samples),
        samples,
        new ForecastTask.Past(
            load.past().history().lessOfEachReplica(figures.idle()), load.past().calendar()),
        load.quality());
  }

  /** Without a replica there is no CPU that could start one again. */
  @Override
  public Fleet limited(Fleet fleet) {
    return fleet.withAtLeastOne();
  }

  @Override
  public Headroom room(Headroom headroom, Forecast forecast, Fleet fleet) {
    return headroom;
  }

  @Override
  public String explain(Sized plan) {
    return CpuReason.of(plan, figures);
  }

  @Override
  public Optional<CpuFigures> cpu() {
    return Optional.of(figures);
  }
}
