package io.productify.optimizer.simulation.service;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * All that varies in a healthy service without any event. It begins quiet; each method changes it
 * and returns it. A queue has only the noise of its load and its work.
 */
public final class NoiseProfile {

  /** The quantities that can vary. */
  public enum Of {
    LOAD,
    /** The time for which a request holds a worker. */
    WORK,
    /** The time for which it awaits a partner without one. */
    AWAITING,
    ERRORS
  }

  /**
   * Requests of another kind, which come on top of the load.
   *
   * @param perSecond those that come at every hour, as from a crawler
   * @param share those that come with the load
   * @param work as a multiple of the usual one
   * @param openSeconds the mean time for which a response then stays open, as a download does
   */
  public record Route(double perSecond, double share, double work, double openSeconds) {

    double rate(double load) {
      return perSecond + share * load;
    }
  }

  private final Map<Of, Variation> variations = new EnumMap<>(Of.class);
  final List<Route> routes = new ArrayList<>();

  /** Returns a little of each kind of noise. */
  public static NoiseProfile ordinary() {
    return new NoiseProfile()
        .with(Of.LOAD, Variation.drifting(0.03, 300))
        .with(Of.WORK, Variation.drifting(0.05, 1800).higherByDay(1.1))
        .with(Of.AWAITING, Variation.drifting(0.25, 240).spiking(40, 3).higherByDay(1.8))
        .with(Of.ERRORS, Variation.drifting(0.7, 360).spiking(7, 25))
        .with(new Route(0, 0.001, 1, 30));
  }

  public NoiseProfile with(Of quantity, Variation variation) {
    variations.put(quantity, variation);
    return this;
  }

  public NoiseProfile with(Route route) {
    routes.add(route);
    return this;
  }

  double factor(Of quantity, long seed, long epochSecond) {
    return variations
        .getOrDefault(quantity, Variation.NONE)
        .at(seed + quantity.name().hashCode(), epochSecond);
  }

  /** Returns the requests per second of all routes. */
  public double requests(double load) {
    return load + routes.stream().mapToDouble(route -> route.rate(load)).sum();
  }

  /** Returns the usual requests per second that take as much work as those. */
  public double weighted(double load) {
    return load + routes.stream().mapToDouble(route -> route.work * route.rate(load)).sum();
  }

  @Override
  public String toString() {
    return variations.isEmpty() && routes.isEmpty() ? "quiet" : variations + " " + routes;
  }
}
