package io.productify.optimizer.forecast.fit;

import io.productify.optimizer.forecast.CalendarCursor;
import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;

/**
 * Removes the calendar's events from a load before models are fitted, and adds them to the
 * forecast. During an event the rate is the usual rate times the event's multiplier.
 */
final class EventScaling {

  private final LocalCalendar calendar;

  EventScaling(LocalCalendar calendar) {
    this.calendar = calendar;
  }

  /** Returns the task as it would be without events. */
  ForecastTask usual(ForecastTask task) {
    if (calendar.events().isEmpty()) {
      return task;
    }
    LoadWindow load = task.load();
    return task.with(
        new LoadWindow(load.grid(), usual(load.grid(), load.requestsPerSecond())),
        new ForecastTask.Past(usual(task.past().history()), calendar));
  }

  /** A history without events stays the same object, so that its profile is not fitted again. */
  private LoadHistory usual(LoadHistory history) {
    if (history.isEmpty()) {
      return history;
    }
    double[] rates = history.requestsPerSecond();
    double[] usual = usual(history.grid(), rates);
    return Arrays.equals(rates, usual) ? history : new LoadHistory(history.grid(), usual);
  }

  /** Returns rates as they would be without events. */
  double[] usual(TimeGrid grid, double[] rates) {
    CalendarCursor cursor = calendar.cursor();
    double[] usual = new double[rates.length];
    Arrays.setAll(usual, i -> rates[i] / cursor.multiplier(grid.epochSecondAt(i)));
    return usual;
  }

  /** Returns a forecast of the usual load with the coming events added. */
  Forecast withEvents(Forecast usual, TimeGrid window) {
    if (calendar.events().isEmpty()) {
      return usual;
    }
    CalendarCursor cursor = calendar.cursor();
    double[] multipliers = new double[usual.horizonSteps()];
    Arrays.setAll(
        multipliers, step -> cursor.multiplier(window.epochSecondAt(window.length() + step)));
    Forecast scaled = usual.changed(multipliers.length, step -> rate -> rate * multipliers[step]);
    return usual
        .model()
        .fitted()
        .map(fitted -> scaled.with(scaled(fitted, multipliers)))
        .orElse(scaled);
  }

  /** Errors grow in proportion to the load. */
  private static Forecast.Fitted scaled(Forecast.Fitted fitted, double[] multipliers) {
    double[] errors = fitted.meanAbsoluteErrors().clone();
    Arrays.setAll(errors, step -> errors[step] * multipliers[step]);
    return new Forecast.Fitted(fitted.sinceEpochSecond(), errors);
  }
}
