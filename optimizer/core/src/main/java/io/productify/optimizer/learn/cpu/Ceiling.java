package io.productify.optimizer.learn.cpu;

import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.learn.capacity.AllowedLoad;
import io.productify.optimizer.learn.capacity.TrackRecord;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.learn.resource.Work;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;

/**
 * The {@link AllowedLoad} in cores, where CPU is the load.
 *
 * @param request the cores that are 100 %
 * @param limit the cores at which a replica is full; infinite if none is known
 */
public record Ceiling(double cores, Basis basis, double request, double limit) {

  private static final double PERCENTILE = 99;

  /** The source of a ceiling. */
  public enum Basis {
    TYPED,
    /** Warm replicas have run at it. */
    HISTORY,
    /** The autoscaler that ran before has aimed at it. */
    TARGET,
    /** Less than a day is known. */
    DEFAULT,
    /** The limit has lowered one of the others. */
    LIMIT;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The settings, as shares of the request.
   *
   * @param target that of the autoscaler which ran before
   */
  public record Typed(OptionalDouble ceiling, OptionalDouble target) {}

  /**
   * Returns the ceiling that applies.
   *
   * @param track has no served load until a day is known
   */
  public static Ceiling of(Typed typed, TrackRecord track, double request, double limit) {
    double assumed = request * typed.target.orElse(track.served() > 0 ? 0 : Resource.USUAL_TARGET);
    double stated = request * typed.ceiling.orElse(Double.POSITIVE_INFINITY);
    // Its only cap is a lasting one, so the time does not matter.
    AllowedLoad allowed =
        track.allowed(
            new AllowedLoad.Given(stated, assumed, Resource.HIGHEST_UTILIZATION * limit),
            Work.UNKNOWN,
            0);
    Basis basis = allowed.isLowered() ? Basis.LIMIT : basis(typed, track.served() / request);
    return new Ceiling(allowed.rate(), basis, request, limit);
  }

  private static Basis basis(Typed typed, double learnedShare) {
    if (typed.ceiling.isPresent()) {
      return Basis.TYPED;
    }
    if (learnedShare > typed.target.orElse(0)) {
      return Basis.HISTORY;
    }
    return typed.target.isPresent() ? Basis.TARGET : Basis.DEFAULT;
  }

  /**
   * Returns the cores that warm replicas have run at; 0 with less than a day of history. Replicas
   * that plans have added meanwhile take it no lower than the default.
   *
   * @param firstCount the replicas before the first plan that was followed; 0 if there was none
   */
  public static double learned(
      LoadHistory history, CpuWindow window, int firstCount, double request) {
    double[] load = history.requestsPerSecond();
    double[] each =
        IntStream.range(0, load.length)
            .mapToDouble(i -> load[i] / history.replicas().at(history.grid().epochSecondAt(i)))
            .filter(Double::isFinite)
            .toArray();
    if ((long) each.length * history.stepSeconds() < LocalCalendar.DAY_SECONDS) {
      return 0;
    }
    double unscaled =
        firstCount == 0 ? 0 : new Percentile().evaluate(load, PERCENTILE) / firstCount;
    // The means of the history hide the bursts of a service with few requests.
    double ran =
        Math.max(new Percentile().evaluate(each, PERCENTILE), window.burstingCores(PERCENTILE));
    return Math.max(ran, Math.min(Resource.USUAL_TARGET * request, unscaled));
  }

  /**
   * Returns the ceiling as a share of what a replica may use. The target of an autoscaler has its
   * headroom included.
   */
  public double usedShare() {
    return basis == Basis.TARGET
        ? Math.min(Resource.HIGHEST_UTILIZATION, cores / (Double.isFinite(limit) ? limit : request))
        : 1;
  }

  public double percentOf(double someCores) {
    return 100 * someCores / request;
  }
}
