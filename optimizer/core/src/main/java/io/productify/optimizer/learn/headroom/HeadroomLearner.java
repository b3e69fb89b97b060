package io.productify.optimizer.learn.headroom;

import static io.productify.optimizer.forecast.LocalCalendar.DAY_SECONDS;
import static io.productify.optimizer.forecast.LocalCalendar.HOUR_SECONDS;
import static io.productify.optimizer.forecast.LocalCalendar.MINUTE_SECONDS;

import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.Optional;

/**
 * Learns how much headroom one application needs: after each request, every {@link HeadroomRule}
 * plans the steps that have passed, and the cheapest one that kept the service level serves. Before
 * the first request they do the same over the load of the last weeks. Not thread-safe.
 */
final class HeadroomLearner {

  /** With less history, the headroom is a guess. */
  private static final int LEARNED_DAYS = 2;

  /** Steps of an answer that are played; a longer answer repeats the last one. */
  private static final int MAX_PLAYED = 16;

  /** The share of the error budget that the choice of a rule leaves. */
  private static final double RESERVE = 0.25;

  /**
   * The misses that a rule may have even if the budget is spent, as a multiple of the promised
   * ones.
   */
  private static final double LEAST_SPENDING = 0.3;

  /**
   * Weight of the records of the long history. It is small because its forecasts are simpler, and
   * because coarse steps hide short peaks.
   */
  private static final double HISTORY_WEIGHT = 0.05;

  private final ResidualHistogram residuals = new ResidualHistogram();
  private final HourPattern pattern = new HourPattern();
  private final DailyPeaks peaks = new DailyPeaks();

  private final RuleScores scores = new RuleScores();
  private final ErrorBudget budget = new ErrorBudget();
  private final ServedLoad served = new ServedLoad(budget);
  private RecurringSpikes spikes = new RecurringSpikes();
  private StabilizationWindow stabilization = new StabilizationWindow(ReferenceLoads.ROWS, 1);

  /** The outlook of the last request. */
  private Optional<ReferenceLoads> lastReferences = Optional.empty();

  private int stepSeconds;
  private long newestEpochSecond;
  private long knownSinceEpochSecond = Long.MAX_VALUE;

  private boolean historyPlayed;

  private long chosenHour = Long.MIN_VALUE;
  private double chosenLevel;
  private HeadroomRule chosen = HeadroomRule.ALL.get(0);

  /** Whether a state was restored. */
  private boolean stored;

  /** Tells whether there was no request yet, or none since a state was restored. */
  boolean isNew() {
    return stepSeconds == 0;
  }

  /**
   * Tells whether the known load lies more than a day in the future, because the clock or the
   * length of a day was changed.
   */
  boolean isAheadOf(HeadroomTask task) {
    return newestEpochSecond - task.window().grid().endEpochSecond() > DAY_SECONDS;
  }

  /** Saves everything that must survive a restart, or takes over what was saved. */
  void exchange(Checkpoint state) {
    newestEpochSecond = state.whole("newest", newestEpochSecond);
    knownSinceEpochSecond = state.whole("known_since", knownSinceEpochSecond);
    historyPlayed = state.flag("history_played", historyPlayed);
    residuals.exchange(state.part("residuals"));
    pattern.exchange(state.part("pattern"));
    peaks.exchange(state.part("peaks"));
    spikes.exchange(state.part("spikes"));
    scores.exchange(state.part("rule"));
    budget.exchange(state.part("budget"));
    served.exchange(state.part("served"));
  }

  /** Takes over a saved state. */
  void restore(Checkpoint state) {
    historyPlayed = true;
    exchange(state);
    scores.start(1);
    stored = true;
    stepSeconds = 0;
    chosenHour = Long.MIN_VALUE;
  }

  /** Returns a learner that knows the restored state, if there is one. */
  HeadroomLearner copy() {
    HeadroomLearner copy = new HeadroomLearner();
    if (stored) {
      Checkpoint state = new Checkpoint();
      exchange(state);
      copy.restore(Checkpoint.read(state.text()));
    }
    return copy;
  }

  /** Learns from the steps since the last request. */
  void observe(HeadroomTask task) {
    TimeGrid grid = task.window().grid();
    if (grid.stepSeconds() != stepSeconds) {
      served.start(task);
      playPast(task);
    } else if (!historyPlayed && isOlder(task.past().history()) && earlierPoints(task) > 0) {
      playPast(task);
    }
    if (!task.quality().has(DataQuality.Defect.UNCONFIRMED)) {
      served.book(task, peaks.highest());
    }

    if (task.quality().has(DataQuality.Defect.INCIDENT)) {
      newestEpochSecond = Math.max(newestEpochSecond, grid.endEpochSecond());
      lastReferences = Optional.empty();
    } else if (task.quality().isComplete()) {
      lastReferences = learn(task, lastReferences);
    }
  }

  /**
   * @param speed days of the budget in one day of the clock
   */
  void book(Booking booking, int speed) {
    budget.book(booking, speed, peaks.highest());
  }

  /** Tells whether a history goes back a day further than the load that was learned. */
  private boolean isOlder(LoadHistory history) {
    return history.grid().startEpochSecond() + DAY_SECONDS <= knownSinceEpochSecond;
  }

  /** Returns the points of the history before the window; 0 for a history of less than a day. */
  private static int earlierPoints(HeadroomTask task) {
    LoadHistory history = task.past().history();
    int before = history.grid().nearestIndex(task.window().grid().startEpochSecond());
    boolean isLong = history.length() * (long) history.stepSeconds() >= DAY_SECONDS;
    return isLong ? Math.max(0, Math.min(history.length(), before)) : 0;
  }

  /**
   * Plays the rules over the load of the last weeks, then over the window. With a restored state,
   * only over the part of the window that came after it was saved.
   */
  private void playPast(HeadroomTask task) {
    boolean restored = isNew() && stored;
    int points = earlierPoints(task);
    historyPlayed = restored ? historyPlayed : points > 0;
    long since = restored ? newestEpochSecond : Long.MIN_VALUE;
    LoadHistory history = task.past().history();
    TimeGrid grid = task.window().grid();
    if (!restored && points > 0) {
      // The history may come after the first request, and jumps are learned in the order of time.
      spikes = new RecurringSpikes();
      TimeGrid earlier =
          new TimeGrid(history.grid().startEpochSecond(), history.stepSeconds(), points);
      play(
          task, new LoadWindow(earlier, Arrays.copyOf(history.requestsPerSecond(), points)), since);
      double fineness =
          (double) Math.max(MINUTE_SECONDS, grid.stepSeconds()) / history.stepSeconds();
      scores.start(HISTORY_WEIGHT * Math.min(1, fineness));
    }
    LoadWindow window = task.window().fromFirstSample();
    play(task, window, since);
    long known =
        Math.max(
            (long) window.observations() * window.grid().stepSeconds(),
            (long) history.observations() * history.stepSeconds());
    knownSinceEpochSecond = Math.min(knownSinceEpochSecond, grid.endEpochSecond() - known);
  }

  /** Plays the rules over a load; they learn nothing from the steps until a time. */
  private void play(HeadroomTask task, LoadWindow load, long untilEpochSecond) {
    int step = load.grid().stepSeconds();
    double[] rates = MetricsWindow.filled(load.requestsPerSecond());
    int startup =
        (int) Math.ceil((double) task.startupSteps() * task.window().grid().stepSeconds() / step);
    restart(load, Math.max(untilEpochSecond, load.grid().startEpochSecond()));

    PastForecasts forecasts = new PastForecasts(rates, step, startup + 1);
    int points = RecurringSpikes.pointsNeeded(step);
    Optional<ReferenceLoads> references = Optional.empty();
    for (int i = 0; i < rates.length - 1; i++) {
      double[] medians = forecasts.at(i);
      int from = Math.max(0, i + 1 - points);
      double[] newest = Arrays.copyOfRange(rates, from, i + 1);
      // No rule is judged by a load that was not measured.
      newest[i - from] = load.requestsPerSecond()[i];
      TimeGrid grid = new TimeGrid(load.grid().epochSecondAt(from), step, newest.length);
      references = learn(task.at(new LoadWindow(grid, newest), medians, startup), references);
    }
    lastReferences = references;
  }

  /** Begins with another series: what waits for its steps is dropped, the records stay. */
  private void restart(LoadWindow load, long sinceEpochSecond) {
    residuals.start(load.requestsPerSecond());
    stepSeconds = load.grid().stepSeconds();
    stabilization = new StabilizationWindow(ReferenceLoads.ROWS, stepSeconds);
    newestEpochSecond = sinceEpochSecond;
  }

  /**
   * Learns from the steps that have passed, and returns the outlook for the next ones.
   *
   * @param before the outlook that planned the steps that have passed
   */
  private Optional<ReferenceLoads> learn(HeadroomTask task, Optional<ReferenceLoads> before) {
    LoadWindow window = task.window();
    long end = window.grid().endEpochSecond();
    long passed = (end - newestEpochSecond) / stepSeconds;
    if (passed <= 0) {
      return before;
    }
    double[] rates = window.requestsPerSecond();
    double usual = ReferenceLoads.usual(window);
    scores.fade(end);
    boolean followed = passed <= task.answerSteps() + MAX_PLAYED;
    for (int i = (int) Math.max(0, rates.length - passed); i < rates.length; i++) {
      long at = window.grid().epochSecondAt(i);
      if (Double.isFinite(rates[i])) {
        spikes.observe(window, i, peaks.highest());
        observeStep(at, rates[i], usual);
      }
      if (followed && before.isPresent()) {
        int step = (int) (passed - (rates.length - i));
        scores.play(task, before.get(), step, spikes.excuses(task, at) ? Double.NaN : rates[i]);
      }
    }
    newestEpochSecond = end;
    residuals.remember(Math.floorDiv(end, stepSeconds) + 1, task.medians());
    int steps = task.startupSteps() + Math.min(MAX_PLAYED, task.answerSteps());
    ReferenceLoads references = references(task, steps);
    stabilization.holdAtLeast(task.pace().returnSteps());
    for (int row = 0; row < ReferenceLoads.ROWS; row++) {
      stabilization.observe(row, end, references.row(row)[task.startupSteps()]);
    }
    return Optional.of(stabilized(references, task));
  }

  /**
   * Learns the load of a step.
   *
   * @param usual usual load of the last hour
   */
  private void observeStep(long endEpochSecond, double rate, double usual) {
    residuals.observe(Math.floorDiv(endEpochSecond, stepSeconds), rate);
    if (usual > 0) {
      pattern.observe(endEpochSecond, stepSeconds, rate / usual);
    }
    peaks.observe(endEpochSecond, rate);
  }

  private ReferenceLoads stabilized(ReferenceLoads references, HeadroomTask task) {
    for (int row = 0; row < ReferenceLoads.ROWS; row++) {
      stabilization.hold(row, references.row(row), task.window().grid(), task.startupSteps());
    }
    return references;
  }

  private ReferenceLoads references(HeadroomTask task, int steps) {
    return ReferenceLoads.of(
        task, new ReferenceLoads.Known(residuals, pattern, peaks, spikes), steps);
  }

  /**
   * Returns the headroom by the rule that serves, which is chosen anew every hour.
   *
   * @param teamLeft share of the error budget that is left by the team's own records
   */
  Headroom serve(HeadroomTask task, double teamLeft, int speed) {
    chosen = rule(task, teamLeft);
    chosenHour = hourOf(task);
    chosenLevel = task.serviceLevel();
    Headroom headroom = preview(task, teamLeft, speed);
    served.planned(
        Arrays.stream(headroom.requestsPerSecond())
            .limit(Math.max(MAX_PLAYED, task.answerSteps()))
            .mapToInt(task::countFor)
            .toArray());
    return headroom;
  }

  /** Returns the same headroom as {@link #serve}, and remembers nothing. */
  Headroom preview(HeadroomTask task, double teamLeft, int speed) {
    Optional<Booking> booking = task.measured().flatMap(Measurement::booking);
    ErrorBudget shown = booking.isPresent() ? budget.copy() : budget;
    booking.ifPresent(newest -> shown.book(newest, speed, peaks.highest()));
    long known = task.window().grid().endEpochSecond() - knownSinceEpochSecond;
    SloStatus kept =
        shown.slo(
            task.serviceLevel(), task.windowDays(), known < (long) LEARNED_DAYS * DAY_SECONDS);
    SloStatus slo =
        task.measured().map(measured -> shown.withCounted(kept, measured.latency())).orElse(kept);
    RequiredCapacity needs =
        new RequiredCapacity(
            task, stabilized(references(task, task.medians().length), task), rule(task, teamLeft));
    double afterLosses =
        task.hasLossMargin()
            ? shown
                .losses(task.windowDays())
                .at(task.serviceLevel(), ReferenceLoads.usual(task.window()) * DAY_SECONDS / speed)
            : 0;
    needs.withMargin(Margin.of(task, slo.learning(), afterLosses));
    needs.forEvents();

    needs.withHysteresis();
    needs.withStartingReplicas();
    needs.noneWhileIdle(peaks.highest());
    return needs.headroom(
        slo.withBudgetAtMost(teamLeft),
        remark(shown, slo, teamLeft),
        shown.unservedByDay(task.windowDays(), task.window().grid().endEpochSecond()));
  }

  ErrorBudget budget() {
    return budget;
  }

  private static String remark(ErrorBudget budget, SloStatus slo, double teamLeft) {
    if (teamLeft < slo.budgetLeft()) {
      return "by the objectives in Sloth";
    }
    return budget.isSpentByANewPeak(slo) ? "the load was higher than any known before" : "";
  }

  private static long hourOf(HeadroomTask task) {
    return Math.floorDiv(task.window().grid().endEpochSecond(), HOUR_SECONDS);
  }

  /** Returns the rule of this hour, else chooses one by the records so far and the error budget. */
  private HeadroomRule rule(HeadroomTask task, double teamLeft) {
    if (hourOf(task) == chosenHour && task.serviceLevel() == chosenLevel) {
      return chosen;
    }
    double left = Math.min(teamLeft, 1 - budget.used(task.serviceLevel(), task.windowDays()));
    double spending = Math.max(LEAST_SPENDING, 1 + left - RESERVE);
    // Against the budget of a few hours, a single episode would choose the rule.
    double ofADay =
        task.measured().flatMap(Measurement::badShare).isPresent()
            ? ReferenceLoads.usual(task.window()) * DAY_SECONDS / task.window().grid().stepSeconds()
            : 0;
    return scores.choose(100 - spending * (100 - task.serviceLevel()), ofADay);
  }
}
