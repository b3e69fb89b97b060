package io.productify.optimizer.headroom;

import io.productify.optimizer.forecast.CalendarCursor;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.metrics.MetricsWindow;
import io.productify.optimizer.metrics.TimeGrid;
import java.util.Arrays;
import java.util.Optional;

/**
 * Learns how much headroom one application needs: after each request, every {@link HeadroomRule}
 * plans the steps that have passed, and the cheapest one that kept the service level serves. Before
 * the first request they do the same over the load of the last weeks. Not thread-safe.
 */
final class HeadroomLearner {

  private static final int HOUR_SECONDS = 3600;
  private static final int DAY_SECONDS = 86_400;

  /** With less history, the headroom is a guess. */
  private static final int LEARNED_DAYS = 2;

  /** Least headroom until then: the load is this share of the capacity. */
  private static final double LEARNING_UTILIZATION = 0.6;

  /** Steps of an answer that are played; a longer answer repeats the last one. */
  private static final int MOST_PLAYED = 16;

  /** Without any load for so long, an application may have no replica. */
  private static final int IDLE_SECONDS = 900;

  /** A forecast below this share of the highest load is none. */
  private static final double NO_LOAD = 1e-3;

  /** The share of the error budget that the choice of a rule leaves. */
  private static final double RESERVE = 0.25;

  /** Bounds of the misses that a rule may have, as a multiple of the promised ones. */
  private static final double LEAST_SPENDING = 0.3;

  private static final double MOST_SPENDING = 3.0;

  /**
   * Weight of the records of the long history. It is small because its forecasts are simpler, and
   * because coarse steps hide short peaks.
   */
  private static final double HISTORY_WEIGHT = 0.05;

  private final ErrorBook errors = new ErrorBook();
  private final HourPattern pattern = new HourPattern();
  private final DailyPeaks peaks = new DailyPeaks();
  private final RuleRecords records = new RuleRecords();
  private final ErrorBudget budget = new ErrorBudget();
  private Optional<Outlook> before = Optional.empty();
  private int stepSeconds;
  private long newestEpochSecond;
  private long knownSinceEpochSecond = Long.MAX_VALUE;
  private long billedEpochSecond;
  private boolean historyPlayed;
  private int running;
  private long chosenHour = Long.MIN_VALUE;
  private double chosenLevel;
  private HeadroomRule chosen = HeadroomRule.ALL.get(0);

  /** Hour of the last state that was saved or restored; without one, of the first request. */
  private long savedHour = Long.MIN_VALUE;

  /** Whether a state was saved or restored. */
  private boolean stored;

  /** Tells whether there was no request yet, or none since a state was restored. */
  boolean isNew() {
    return stepSeconds == 0;
  }

  /**
   * Returns the state once an hour, to be saved. The first one waits for the next hour, because a
   * slow store may still return what was known before a restart.
   */
  Optional<String> due() {
    long hour = Math.floorDiv(newestEpochSecond, HOUR_SECONDS);
    if (savedHour == Long.MIN_VALUE) {
      savedHour = hour;
    }
    if (hour <= savedHour) {
      return Optional.empty();
    }
    savedHour = hour;
    stored = true;
    return Optional.of(state().text());
  }

  private SavedState state() {
    SavedState state = new SavedState();
    exchange(state);
    return state;
  }

  /** Saves everything that must survive a restart, or takes over what was saved. */
  private void exchange(SavedState state) {
    newestEpochSecond = state.whole(newestEpochSecond);
    knownSinceEpochSecond = state.whole(knownSinceEpochSecond);
    errors.exchange(state);
    pattern.exchange(state);
    peaks.exchange(state);
    records.exchange(state);
    budget.exchange(state);
  }

  /**
   * Takes over a saved state, unless a state of the same hour or a later one is known. A state of
   * another version is ignored.
   */
  void restore(String text) {
    Optional<SavedState> state = SavedState.read(text, state().size());
    if (state.isEmpty()) {
      return;
    }
    long hour = Math.floorDiv(state.get().first(), HOUR_SECONDS);
    if (stored && hour <= savedHour) {
      return;
    }
    exchange(state.get());
    records.start(1);
    savedHour = hour;
    stored = true;
    stepSeconds = 0;
    chosenHour = Long.MIN_VALUE;
  }

  /** Returns a learner that knows the restored state, if there is one. */
  HeadroomLearner copy() {
    HeadroomLearner copy = new HeadroomLearner();
    if (stored) {
      copy.restore(state().text());
    }
    return copy;
  }

  /** Learns from the steps since the last request. */
  void observe(HeadroomTask task) {
    TimeGrid grid = task.window().grid();
    long passed = (grid.endEpochSecond() - billedEpochSecond) / grid.stepSeconds();
    // A clock that was set back far would otherwise stop the learning for as long.
    boolean otherTime = grid.stepSeconds() != stepSeconds || passed < -grid.length();
    if (otherTime || (!historyPlayed && isLong(task.past().history()))) {
      playPast(task);
    } else if (passed > 0 && passed < grid.length()) {
      bill(task, (int) passed);
    }
    billedEpochSecond = otherTime || passed > 0 ? grid.endEpochSecond() : billedEpochSecond;
    if (task.certain()) {
      learn(task);
    }
    running = task.running();
  }

  private static boolean isLong(LoadHistory history) {
    return history.length() * (long) history.stepSeconds() >= DAY_SECONDS;
  }

  /**
   * Adds the steps since the last request to the error budget. The count is assumed to have changed
   * evenly, because a long plan has many steps.
   */
  private void bill(HeadroomTask task, int passed) {
    double from = running == 0 ? task.running() : running;
    double change = (task.running() - from) / passed;
    double[] rates = task.window().requestsPerSecond();
    for (int k = 0; k < passed; k++) {
      double rate = Math.max(task.leastOffered(), rates[rates.length - passed + k]);
      if (Double.isFinite(rate)) {
        double count = Math.floor(from + Math.min(change * k, change * (k + 1)));
        double served = count * task.perReplica();
        double missed = stepSeconds * Math.max(0, rate - served);
        double atFault = stepSeconds * Math.max(0, Math.min(rate, task.mostServed()) - served);
        budget.add(billedEpochSecond, rate * stepSeconds, missed, atFault);
      }
    }
  }

  /**
   * Plays the rules over the load of the last weeks, then over the window. With a restored state,
   * only over the part of the window that came after it was saved.
   */
  private void playPast(HeadroomTask task) {
    boolean restored = isNew() && stored;
    historyPlayed = restored || isLong(task.past().history());
    long since = restored ? newestEpochSecond : Long.MIN_VALUE;
    LoadHistory history = task.past().history();
    TimeGrid grid = task.window().grid();
    if (!restored && isLong(history)) {
      play(task, new LoadWindow(history.grid(), history.requestsPerSecond()), since);
      records.start(
          HISTORY_WEIGHT * Math.min(1, (double) grid.stepSeconds() / history.stepSeconds()));
    }
    LoadWindow window = task.window().fromFirstSample();
    play(task, window, since);
    long known =
        Math.max(
            (long) window.observations() * window.grid().stepSeconds(),
            (long) history.observations() * history.stepSeconds());
    knownSinceEpochSecond = Math.min(knownSinceEpochSecond, grid.endEpochSecond() - known);
    running = task.running();
  }

  /** Plays the rules over a load; they learn nothing from the steps until a time. */
  private void play(HeadroomTask task, LoadWindow load, long untilEpochSecond) {
    int step = load.grid().stepSeconds();
    double[] rates = MetricsWindow.filled(load.requestsPerSecond());
    int startup =
        (int) Math.ceil((double) task.startupSteps() * task.window().grid().stepSeconds() / step);
    restart(load, Math.max(untilEpochSecond, load.grid().startEpochSecond()));
    PastForecasts forecasts = new PastForecasts(rates, step, startup + 1);
    int hour = Math.max(1, HOUR_SECONDS / step);
    for (int i = 0; i < rates.length - 1; i++) {
      double[] medians = forecasts.at(i);
      if (i >= hour) {
        int from = i + 1 - hour;
        double[] newest = Arrays.copyOfRange(rates, from, i + 1);
        // No rule is judged by a load that was not measured.
        newest[hour - 1] = load.requestsPerSecond()[i];
        TimeGrid grid = new TimeGrid(load.grid().epochSecondAt(from), step, hour);
        learn(task.at(new LoadWindow(grid, newest), medians, startup));
      }
    }
  }

  /** Begins with another series: what waits for its steps is dropped, the records stay. */
  private void restart(LoadWindow load, long sinceEpochSecond) {
    errors.start(load.requestsPerSecond());
    before = Optional.empty();
    stepSeconds = load.grid().stepSeconds();
    newestEpochSecond = sinceEpochSecond;
  }

  /** Learns from the steps that have passed, and remembers the outlook for the next ones. */
  private void learn(HeadroomTask task) {
    LoadWindow window = task.window();
    long end = window.grid().endEpochSecond();
    long passed = (end - newestEpochSecond) / stepSeconds;
    if (passed <= 0) {
      return;
    }
    double[] rates = window.requestsPerSecond();
    double usual = Outlook.usual(window);
    records.fade(end);
    boolean followed = passed <= task.answerSteps() + MOST_PLAYED;
    for (int i = (int) Math.max(0, rates.length - passed); i < rates.length; i++) {
      if (followed && before.isPresent()) {
        int step = (int) (passed - (rates.length - i));
        records.play(task, before.get(), step, rates[i]);
      }
      if (Double.isFinite(rates[i])) {
        came(window.grid().epochSecondAt(i), rates[i], usual);
      }
    }
    newestEpochSecond = end;
    errors.remember(Math.floorDiv(end, stepSeconds) + 1, task.medians());
    int steps = task.startupSteps() + Math.min(MOST_PLAYED, task.answerSteps());
    before = Optional.of(outlook(task, steps));
  }

  /**
   * Learns the load of a step.
   *
   * @param usual usual load of the last hour
   */
  private void came(long endEpochSecond, double rate, double usual) {
    errors.observe(Math.floorDiv(endEpochSecond, stepSeconds), rate);
    if (usual > 0) {
      pattern.observe(endEpochSecond, stepSeconds, rate / usual);
    }
    peaks.observe(endEpochSecond, rate);
  }

  private Outlook outlook(HeadroomTask task, int steps) {
    return Outlook.of(task, new Outlook.Known(errors, pattern, peaks), steps);
  }

  /** Returns the headroom that a rule asks for, one value for each forecast step. */
  Headroom headroom(HeadroomTask task, HeadroomRule rule) {
    TimeGrid grid = task.window().grid();
    boolean learning =
        grid.endEpochSecond() - knownSinceEpochSecond < (long) LEARNED_DAYS * DAY_SECONDS;
    double guess = learning ? task.window().latest() / LEARNING_UTILIZATION : 0;
    CalendarCursor calendar = task.past().calendar().cursor();
    double multiplier = calendar.multiplier(grid.endEpochSecond());
    Outlook outlook = outlook(task, task.medians().length);
    double[] needed = new double[outlook.steps()];
    for (int step = 0; step < needed.length; step++) {
      double asked = Math.max(guess, outlook.need(rule, step));
      if (calendar.multiplier(grid.epochSecondAt(grid.length() + step)) > multiplier) {
        // Only the forecast knows of the event.
        asked = Math.max(asked, task.medians()[step]);
      }
      boolean none = asked <= task.perReplica() && idle(task, step);
      needed[step] = none ? 0 : Math.max(Double.MIN_NORMAL, asked);
    }
    return new Headroom(
        needed, budget.promise(task.serviceLevel(), task.windowDays(), learning), rule.text());
  }

  /** Returns the rule that serves, which is chosen anew every hour. */
  HeadroomRule rule(HeadroomTask task) {
    long hour = Math.floorDiv(task.window().grid().endEpochSecond(), HOUR_SECONDS);
    if (hour != chosenHour || task.serviceLevel() != chosenLevel) {
      chosen = choose(task);
      chosenHour = hour;
      chosenLevel = task.serviceLevel();
    }
    return chosen;
  }

  /** Chooses a rule by the records so far and the error budget. */
  HeadroomRule choose(HeadroomTask task) {
    double left = 1 - budget.used(task.serviceLevel(), task.windowDays());
    double spending = Math.max(LEAST_SPENDING, Math.min(MOST_SPENDING, 1 + left - RESERVE));
    return records.choose(100 - spending * (100 - task.serviceLevel()));
  }

  private boolean idle(HeadroomTask task, int step) {
    double[] rates = task.window().requestsPerSecond();
    int points = Math.max(1, IDLE_SECONDS / task.window().grid().stepSeconds());
    return rates.length >= points
        && Arrays.stream(rates, rates.length - points, rates.length).allMatch(rate -> rate == 0)
        && task.medians()[step] <= NO_LOAD * peaks.highest();
  }
}
