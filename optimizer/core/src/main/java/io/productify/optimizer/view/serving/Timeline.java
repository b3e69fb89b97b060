package io.productify.optimizer.view.serving;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.pipeline.CollectedLoad;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.view.baseline.Autoscaler;
import io.productify.optimizer.view.baseline.Comparison;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The last 24 hours of one application: mean load and replicas of each minute, and unusual events.
 * With steps above a minute it keeps each step. Thread-safe.
 */
public final class Timeline {

  private static final int MOST_EVENTS = 20;

  /** A load of this many times the upper band is an event. */
  private static final double SURPRISE = 1.15;

  /** An event within this time of the last one of its kind is the same event. */
  private static final int SAME_EVENT_SECONDS = 1800;

  private final int slotSeconds;
  private final int daySlots;
  private final Ring load;
  private final Ring replicas;
  private final ArrayDeque<Event> events = new ArrayDeque<>();
  private long newestSlot;
  private long measuredUntil;
  private int counted;
  private int running;
  private boolean wasReset;
  private boolean wasRefused;
  private @Nullable PlanProjection plan;
  private @Nullable Allocation size;
  private double lastPerReplica = Double.NaN;
  private CapacityHistory capacities = CapacityHistory.NONE;

  /**
   * Something that explains a change of load or replicas.
   *
   * @param epochSecond when it happened, or will happen
   * @param kind surprise, deploy, refused, capacity or calendar
   * @param text a few words for an operator
   */
  public record Event(long epochSecond, String kind, String text) {}

  /**
   * A part of the timeline. Unknown values are {@code NaN}.
   *
   * @param grid beginning of each step
   * @param load requests per second
   * @param replicas running replicas
   * @param perReplica requests per second that one of them served
   */
  public record Past(TimeGrid grid, double[] load, double[] replicas, double[] perReplica) {

    /** Returns the steps with known load and replicas, for a replay. */
    public Comparison replayed(Limits limits, int startupSeconds) {
      double[] demand = new double[load.length];
      Arrays.setAll(demand, i -> Double.isNaN(replicas[i]) ? Double.NaN : load[i] / perReplica[i]);
      // Rounded down, in favour of the rules.
      return new Comparison(
          demand, grid.stepSeconds(), limits, startupSeconds / grid.stepSeconds());
    }
  }

  /**
   * Sums over the minutes with known load and replicas.
   *
   * @param hours length of these minutes
   * @param replicaHours replica-hours that ran
   * @param fixedHours replica-hours of the allowed count that is nearest to the peak
   * @param requests requests that came
   * @param missed requests for which no replica had capacity
   */
  public record Totals(
      double hours, double replicaHours, double fixedHours, double requests, double missed) {

    /** The sums of no minute. */
    public static final Totals NONE = new Totals(0, 0, 0, 0, 0);

    /** Adds the sums of another application. */
    public Totals plus(Totals other) {
      return new Totals(
          Math.max(hours, other.hours),
          replicaHours + other.replicaHours,
          fixedHours + other.fixedHours,
          requests + other.requests,
          missed + other.missed);
    }

    /**
     * Returns the share of a fixed count's replica-hours that was saved; {@code NaN} in the first
     * hour.
     */
    public double saved() {
      return hours < 1 ? Double.NaN : 1 - replicaHours / fixedHours;
    }
  }

  Timeline(int stepSeconds) {
    slotSeconds = stepSeconds * ((60 + stepSeconds - 1) / stepSeconds);
    daySlots = LocalCalendar.DAY_SECONDS / slotSeconds;
    load = new Ring(daySlots);
    replicas = new Ring(daySlots);
  }

  /** Adds the time since the last decision. */
  synchronized void add(Decision decision, PlanProjection projection) {
    long now = projection.grid().startEpochSecond();
    int current = decision.request().counts().current();
    if (plan != null && now - plan.grid().endEpochSecond() <= ServingState.LONGEST_WAIT_SECONDS) {
      addReplicas(plan, now, current);
      noteChanges(decision, plan, now);
    }
    noteOrders(decision.request(), now);
    decision.capacity().ifPresent(this::noteDrop);
    advance(now - 1);
    decision
        .load()
        .ifPresentOrElse(
            expected -> addLoad(expected.collected().load()),
            () ->
                decision
                    .ruleInput()
                    .ifPresent(seen ->
                        seen.signals()
                            .of(Signal.REQUEST_RATE)
                            .ifPresent(rate -> load.set(newestSlot, rate))));
    size =
        current == 0
            ? size
            : decision.load().map(seen -> seen.collected().allocation()).orElse(null);
    lastPerReplica =
        decision
            .loadProblem()
            .map(posed -> posed.replica().requestsPerSecond())
            .orElse(lastPerReplica);
    running = current;
    plan = projection;
  }

  /** Only requests tell the count. Between two of them it follows the plan, within both counts. */
  private void addReplicas(PlanProjection followed, long now, int current) {
    for (long at = followed.grid().startEpochSecond();
        at < now;
        at += followed.grid().stepSeconds()) {
      advance(at);
      int planned = followed.replicas()[followed.stepAt(at)];
      int count =
          Math.max(Math.min(running, current), Math.min(Math.max(running, current), planned));
      replicas.set(
          newestSlot,
          counted == 0 ? count : (replicas.get(newestSlot) * counted + count) / (counted + 1));
      counted++;
    }
  }

  private void addLoad(MeasuredLoad window) {
    TimeGrid grid = window.grid();
    int perSlot = slotSeconds / grid.stepSeconds();
    // A sample that seemed odd at first may have been confirmed since.
    long first = Math.max(measuredUntil - 4L * slotSeconds, grid.startEpochSecond()) / slotSeconds;
    for (long slot = Math.max(first, newestSlot + 1 - daySlots); slot <= newestSlot; slot++) {
      // A sample is the rate of the step before it.
      int from = grid.nearestIndex(slot * slotSeconds) + 1;
      double sum = 0;
      int samples = 0;
      for (int i = Math.max(0, from); i < Math.min(grid.length(), from + perSlot); i++) {
        if (Double.isFinite(window.samples()[i])) {
          sum += window.samples()[i];
          samples++;
          measuredUntil = grid.epochSecondAt(i);
        }
      }
      load.set(slot, sum / samples);
    }
  }

  private void noteDrop(Capacity capacity) {
    capacity
        .drop()
        .filter(drop ->
            events.stream()
                .noneMatch(known ->
                    known.kind().equals("capacity") && known.epochSecond() == drop.epochSecond()))
        .ifPresent(drop -> {
          capacities = capacities.with(drop.epochSecond(), drop.before());
          append(
              new Event(
                  drop.epochSecond(),
                  "capacity",
                  "%s serves %d %% less"
                      .formatted(
                          drop.release() ? "Release: a replica" : "A replica",
                          Math.round(100 * (1 - capacity.requestsPerSecond() / drop.before())))));
        });
  }

  /** A caller reports a reset or a refusal in every request until it ends. */
  private void noteOrders(PlanRequest request, long now) {
    PlanRequest.Reported reported = request.reported();
    int current = request.counts().current();
    if (reported.countReset() && !wasReset) {
      int count = current + request.counts().pending();
      append(new Event(now, "deploy", "Deploy or failure reset the count to " + count));
    }
    if (reported.orderRefused() && !wasRefused) {
      note(now, "refused", "Scale-up refused or delayed: still %d replicas".formatted(current));
    }
    wasReset = reported.countReset();
    wasRefused = reported.orderRefused();
  }

  private void noteChanges(Decision decision, PlanProjection before, long now) {
    PlanRequest.Counts counts = decision.request().counts();
    int asked = counts.current() + counts.pending();
    int fewest = Math.min(running, Arrays.stream(before.replicas()).min().orElse(0));
    boolean reset = decision.request().reported().countReset();
    if (!reset && asked < fewest && decision.mode() == Mode.SERVE) {
      note(now, "deploy", "Count fell to %d without a plan".formatted(asked));
    }
    if (decision.load().isEmpty() || before.load().length == 0) {
      return;
    }
    CollectedLoad collected = decision.load().get().collected();
    if (size != null && counts.current() > 0 && !size.equals(collected.allocation())) {
      note(now, "deploy", "Deploy: new size of a replica");
      capacities = lastPerReplica > 0 ? capacities.with(now, lastPerReplica) : capacities;
    }
    int step = before.stepAt(now - 1);
    double expected = before.load()[step];
    double rate = collected.load().latest();
    if (now > before.grid().startEpochSecond()
        && expected >= 1
        && rate > SURPRISE * before.high()[step]) {
      note(
          now,
          "surprise",
          "Load %d %% above forecast".formatted(Math.round(100 * (rate / expected - 1))));
    }
  }

  private void note(long now, String kind, String text) {
    if (events.stream()
        .noneMatch(last ->
            last.kind().equals(kind)
                && (kind.equals("surprise") || last.text().equals(text))
                && now - last.epochSecond() < SAME_EVENT_SECONDS)) {
      append(new Event(now, kind, text));
    }
  }

  private void append(Event event) {
    events.addLast(event);
    if (events.size() > MOST_EVENTS) {
      events.removeFirst();
    }
  }

  /** Makes the slot of a moment the newest one, and forgets the slots of a day before. */
  private void advance(long epochSecond) {
    long slot = epochSecond / slotSeconds;
    for (long next = Math.max(newestSlot, slot - daySlots) + 1; next <= slot; next++) {
      load.set(next, Double.NaN);
      replicas.set(next, Double.NaN);
      counted = 0;
    }
    newestSlot = Math.max(newestSlot, slot);
  }

  /** Returns the time before a moment, at most 24 hours, given what a replica serves now. */
  synchronized Past before(Instant now, Duration length, double perReplica) {
    int slots = (int) Math.max(1, length.toSeconds() / slotSeconds);
    long first = (now.getEpochSecond() - 1) / slotSeconds + 1 - slots;
    Past past =
        new Past(
            new TimeGrid(first * slotSeconds, slotSeconds, slots),
            new double[slots],
            new double[slots],
            new double[slots]);
    for (int i = 0; i < slots; i++) {
      boolean kept = first + i <= newestSlot && first + i > newestSlot - daySlots;
      past.load()[i] = kept ? load.get(first + i) : Double.NaN;
      past.replicas()[i] = kept ? replicas.get(first + i) : Double.NaN;
      past.perReplica()[i] = capacities.at((first + i) * slotSeconds, perReplica);
    }
    return past;
  }

  /**
   * Returns the sums of the 24 hours before a moment. Copies nothing, because it runs for every
   * application.
   */
  synchronized Totals totals(Instant now, double perReplica, Limits limits) {
    int slots = 0;
    double ran = 0;
    double peak = 0;
    double came = 0;
    double missed = 0;
    long last = Math.max(newestSlot, (now.getEpochSecond() - 1) / slotSeconds);
    long first = last + 1 - daySlots;
    int index = load.indexOf(first);
    for (long slot = first; slot <= newestSlot; slot++, index = load.next(index)) {
      double rate = load.at(index);
      double count = replicas.at(index);
      if (!Double.isNaN(rate + count)) {
        slots++;
        ran += count;
        double each = capacities.at(slot * slotSeconds, perReplica);
        peak = Math.max(peak, rate / each);
        came += rate;
        missed += Math.max(0, rate - count * each);
      }
    }
    double hours = (double) slots * slotSeconds / 3600;
    int fixed = limits.clamp(Autoscaler.wholeReplicas(peak));
    return new Totals(
        hours, ran * slotSeconds / 3600, fixed * hours, came * slotSeconds, missed * slotSeconds);
  }

  synchronized List<Event> events() {
    return List.copyOf(events);
  }

  /** Returns the time of the newest sample of the load; empty if there was none. */
  public synchronized Optional<Instant> measuredAt() {
    return Optional.of(measuredUntil).filter(at -> at > 0).map(Instant::ofEpochSecond);
  }
}
