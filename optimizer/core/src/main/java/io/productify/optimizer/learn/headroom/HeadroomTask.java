package io.productify.optimizer.learn.headroom;

import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.TimeGrid;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.DoubleUnaryOperator;

/**
 * The load of an application when a request comes, its forecast, and the terms of the plan.
 *
 * @param window recent load; the next step begins at its last point
 * @param past history and calendar
 * @param medians median forecast of the next steps, requests per second
 * @param pace how soon the count can follow the load
 * @param perReplica requests per second that one replica serves, above 0
 * @param mostServed requests per second that the highest allowed count serves
 * @param serviceLevel promised share of the load, percent
 * @param windowDays days over which the share is measured
 * @param leastOffered requests per second that seem to be asked for, if more wait than are
 *     answered; else 0
 * @param quality of the load
 * @param measured empty if the served share is estimated from load and capacity
 * @param cpuShare present if the load is CPU, which a release or an incident moves too: its ceiling
 *     as a share of what a replica may use
 */
public record HeadroomTask(
    LoadWindow window,
    ForecastTask.Past past,
    double[] medians,
    Pace pace,
    double perReplica,
    double mostServed,
    Replicas replicas,
    double serviceLevel,
    int windowDays,
    double leastOffered,
    DataQuality quality,
    Optional<Measurement> measured,
    OptionalDouble cpuShare) {

  /**
   * The delays with which the count follows the load.
   *
   * @param startupSteps steps until a replica that is ordered now serves, at least 0
   * @param answerSteps steps that the answer covers, at least 1
   * @param orderSteps steps from an order until the next one can take effect; 0 if none blocks
   * @param idleness when the last replica stops
   */
  public record Pace(int startupSteps, int answerSteps, int orderSteps, Idleness idleness) {

    public Pace(int startupSteps, int answerSteps, int orderSteps) {
      this(startupSteps, answerSteps, orderSteps, Idleness.DEFAULT);
    }

    /** Returns the steps until a removed replica may serve again; 0 if no order blocks the next. */
    int returnSteps() {
      return orderSteps == 0 ? 0 : orderSteps + startupSteps;
    }
  }

  /**
   * The present count.
   *
   * @param desired with the replicas that are starting
   */
  public record Replicas(int running, int desired) {}

  int running() {
    return replicas.running();
  }

  int startupSteps() {
    return pace.startupSteps();
  }

  int answerSteps() {
    return pace.answerSteps();
  }

  /** Returns the same terms for another time of the load. */
  HeadroomTask at(LoadWindow other, double[] otherMedians, int otherStartupSteps) {
    return new HeadroomTask(
        other,
        past,
        otherMedians,
        new Pace(otherStartupSteps, 1, 0),
        perReplica,
        mostServed,
        replicas,
        serviceLevel,
        windowDays,
        0,
        DataQuality.COMPLETE,
        measured,
        cpuShare);
  }

  /** Stretches the short days of a demo to 24 hours, so that rules know only one kind of day. */
  HeadroomTask inWholeDays() {
    int speed = past.calendar().speed();
    if (speed == 1) {
      return this;
    }
    TimeGrid grid = window.grid();
    TimeGrid stretched =
        new TimeGrid(grid.startEpochSecond() * speed, grid.stepSeconds() * speed, grid.length());
    double[] rates = window.requestsPerSecond();
    return new HeadroomTask(
        new LoadWindow(stretched, rates),
        new ForecastTask.Past(LoadHistory.fromFirstRate(stretched, rates), LocalCalendar.UTC),
        medians,
        pace,
        perReplica,
        mostServed,
        replicas,
        serviceLevel,
        windowDays,
        leastOffered,
        quality,
        measured,
        cpuShare);
  }

  /** Tells whether the {@link LossMargin} answers single episodes, in the place of the rules. */
  boolean hasLossMargin() {
    return measured.isPresent() || ofCpu();
  }

  boolean ofCpu() {
    return cpuShare.isPresent();
  }

  /** Returns the capacity as a share of what a replica may serve. The rest counts as headroom. */
  double usedShare() {
    return measured.map(Measurement::usedShare).orElse(cpuShare.orElse(1));
  }

  /** Returns the requests per second of a load that are lost if replicas have room for another. */
  double missed(double load, double room) {
    Optional<DoubleUnaryOperator> badShare = measured.flatMap(Measurement::badShare);
    return badShare.isPresent()
        ? load * badShare.get().applyAsDouble(load / room)
        : Math.max(0, load - room / usedShare());
  }

  /** Returns the smallest whole number of replicas that serves a load, at least 1. */
  int countFor(double requestsPerSecond) {
    double servable = requestsPerSecond < mostServed ? requestsPerSecond : mostServed;
    return Math.max(1, (int) Math.ceil(servable / perReplica - ROUNDING));
  }

  private static final double ROUNDING = 1e-9;
}
