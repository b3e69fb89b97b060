package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.learn.resource.ModelCapacity;
import io.productify.optimizer.learn.resource.ModelWindow;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.source.ModelSeries;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.reason.ModelReason;
import io.productify.optimizer.plan.reason.Sized;
import io.productify.optimizer.plan.request.SpareReplicas;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;

/**
 * Model servers need the replicas that compute the tokens of their requests at the target
 * utilization.
 *
 * @param tokens those per second that the arriving requests need, at each point of the window
 * @param each the tokens per second of one replica
 * @param hitRate the share of the prompt tokens that warm prefix caches hold
 * @param spare those that the policy adds to the count
 */
record ModelNeed(
    LoadWindow tokens,
    double each,
    Optional<ModelCapacity> model,
    double hitRate,
    SpareReplicas spare,
    MetricsWindow window)
    implements Need {

  /** The default tolerance of an HPA. The need varies by about this much from noise alone. */
  private static final double LEAST_TOLERANCE = 0.1;

  /**
   * Where prompts are too long for the SLO, following the load closely gains nothing. At the least
   * tolerance, a fleet of twenty then changed about 90 times a day.
   */
  private static final double TOLERANCE_WITH_LONG_PROMPTS = 0.5;

  /** One overload, or some cold starts, can spend this share of the error budget. */
  private static final double LOW_BUDGET = 0.5;

  /** With so much more room than the target has, about a quarter as many first tokens are late. */
  private static final double MOST_RESERVE = 0.2;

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
   * The target utilization has the room for a rise, so the headroom rule that serves is often one
   * that only follows the newest load. A model server starts too slowly to catch up with a daily
   * rise that way. So it is requested for the forecast, early enough for the lag of the mean load,
   * and to fill its prefix cache. The rise counts for more, because cold replicas compute whole
   * prompts.
   */
  @Override
  public Headroom room(Headroom headroom, Forecast forecast, Fleet fleet) {
    int ahead =
        (int) (ModelWindow.LAG_SECONDS + hitRate * ModelSeries.WARM_UP_SECONDS)
            / tokens.grid().stepSeconds();
    int last = forecast.horizonSteps() - 1;
    IntToDoubleFunction coming =
        step -> {
          double rise = forecast.median(Math.min(last, step + ahead)) - forecast.median(step);
          return forecast.median(step) + (1 + hitRate) * Math.max(0, rise);
        };
    double reserve = reserve(headroom.slo());
    Headroom needed =
        headroom
            .atLeast(coming, "the forecast")
            .atLeast(
                step -> (1 + reserve) * coming.applyAsDouble(step),
                "the forecast and more, because the error budget is low");
    double tolerance = tolerance(headroom.slo());
    double present = each * (fleet.withPending() - spare.within(fleet.withPending()));
    return needed.atLeast(
        step -> withTolerance(needed.requestsPerSecond()[step], present, tolerance),
        "a load that may return, and replicas that are costly to start");
  }

  /**
   * Returns the room that wins back a part of the error budget. The target alone would spend nearly
   * all of it on ordinary traffic, and leave nothing for an overload.
   */
  private double reserve(SloStatus slo) {
    double lacking = 1 - slo.budgetLeft() / LOW_BUDGET;
    return lacking > 0 && !hasTooLongPrompts() ? MOST_RESERVE * Math.min(1, lacking) : 0;
  }

  /**
   * Returns the load to plan for. Each change leaves some room, so that noise does not cause the
   * next one at once: it is at least a tenth of the replicas, a scale-up adds at least half of
   * {@link #leastTolerance}, and a scale-down keeps half of the tolerance.
   *
   * @param present the tokens per second that the present replicas compute
   */
  private double withTolerance(double load, double present, double tolerance) {
    double change = each * Math.max(1, Math.rint(LEAST_TOLERANCE * present / each));
    if (load > present) {
      double half = each * Math.rint(leastTolerance() / 2 * present / each);
      return Math.max(load, present + Math.max(change - each / 2, half));
    }
    if (load > present - each) {
      return load;
    }
    return present - change < (1 + tolerance) * load ? present : (1 + tolerance / 2) * load;
  }

  /**
   * Returns the share by which the replicas may exceed the need before any is removed. It grows
   * with the prefix cache that a removal loses. A cold replica can be overloaded for minutes, so
   * with a low error budget it is the extra work of such a replica, up to double the need.
   */
  private double tolerance(SloStatus slo) {
    return Math.max(
        leastTolerance(),
        slo.budgetLeft() < LOW_BUDGET ? Math.min(1, hitRate / (1 - hitRate)) : hitRate / 2);
  }

  private double leastTolerance() {
    return hasTooLongPrompts() ? TOLERANCE_WITH_LONG_PROMPTS : LEAST_TOLERANCE;
  }

  /** Tells whether the prompts are so long that no count meets the SLO. */
  boolean hasTooLongPrompts() {
    return model.filter(known -> known.late().isOutOfReach()).isPresent();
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
