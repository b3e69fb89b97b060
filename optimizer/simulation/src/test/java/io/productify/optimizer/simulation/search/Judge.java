package io.productify.optimizer.simulation.search;

import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Timeline;
import io.productify.optimizer.simulation.search.Played.Moment;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Plays a world, and judges it by what its clients saw. Each property is one method. */
final class Judge {

  enum Property {
    NO_LASTING_HARM,
    NO_HIDDEN_HARM,
    NO_HARM_OF_ITS_OWN,
    NO_LASTING_WASTE
  }

  private static final int HOUR_SECONDS = 3600;
  private static final int REACTION_SECONDS = 240;

  /** Added replicas work off a backlog within this time. */
  private static final int BACKLOG_SECONDS = 180;

  /** Rates are extrapolated from samples, which may miss so many requests. */
  private static final int UNCOUNTED_REQUESTS = 100;

  /** The items or the CPU of this time, two usual scrapes, may be lost between samples. */
  private static final int RESOLVED_SECONDS = 30;

  private final World world;
  private final Played run;

  /** The same events on the highest count, which tells whether any count serves well. */
  private final Played atMax;

  Judge(World world) {
    this.world = world;
    this.run = Played.of(world.scenario(), World.SECONDS);
    this.atMax = Played.on(world.max(), world.scenario(), World.SECONDS);
  }

  Timeline timeline() {
    return run.timeline();
  }

  /** Returns the way in which a property is violated; empty if it holds. */
  Optional<String> violation(Property property) {
    return switch (property) {
      case NO_LASTING_HARM -> lastingHarm();
      case NO_HIDDEN_HARM ->
          world
              .queue()
              .map(this::wrongLateShare)
              .orElseGet(() -> world.byCpu() ? hiddenWork() : hiddenHarm().or(this::unbookedLoss));
      case NO_HARM_OF_ITS_OWN ->
          world
              .queue()
              .map(this::lateWithoutACause)
              .orElseGet(() -> returnToHarm().or(this::costlyProbes));
      case NO_LASTING_WASTE ->
          waste().filter(any -> world.queue().map(QueueWorlds.Workers::countsDone).orElse(true));
    };
  }

  /**
   * Returns the long harms, as far as scale-downs have caused them: one came in the harm or in the
   * ten minutes before it, and the same run without them would have served well.
   */
  List<OwnHarm> harmsOfScaleDowns() {
    return run.harms().stream()
        .filter(harm -> harm.size() * harm.get(0).step().seconds() > REACTION_SECONDS)
        .map(this::ofScaleDowns)
        .toList();
  }

  /**
   * The part of a harm that a scale-down has caused.
   *
   * @param seconds without those in which an event has left the optimizer helpless
   */
  record OwnHarm(long second, long seconds, long clientSeconds) {}

  private OwnHarm ofScaleDowns(List<Moment> harm) {
    long first = harm.get(0).second();
    List<Moment> removals =
        run.between(first - 600, harm.get(harm.size() - 1).second()).stream()
            .filter(moment -> moment.step().change() < 0)
            .toList();
    if (removals.isEmpty()) {
      return new OwnHarm(first, 0, 0);
    }
    Played kept =
        run.withoutScaleDowns(
            world.scenario(), removals.get(0).second(), harm.get(harm.size() - 1).second() + 60);
    List<Moment> own =
        harm.stream()
            .filter(moment -> moment.second() >= removals.get(0).second())
            .filter(
                moment ->
                    !Played.isHarm(
                        kept.between(moment.second() / 60 * 60, moment.second() / 60 * 60 + 60)))
            .toList();
    int step = harm.get(0).step().seconds();
    return new OwnHarm(
        first,
        step * own.stream().filter(moment -> !world.isHelpless(moment.second())).count(),
        (long) step * own.size());
  }

  long longestHarmSeconds() {
    return run.harms().stream().mapToLong(this::clock).max().orElse(0);
  }

  /**
   * Returns the seconds of a harm in which the optimizer could do something about it, beyond those
   * that a backlog needs.
   */
  private long clock(List<Moment> harm) {
    return harm.stream()
            .filter(moment -> !moment.refused() && !world.isHelpless(moment.second()))
            .filter(moment -> moment.step().ready() < world.max())
            .filter(moment -> isAvoidable(moment.second() / 60 * 60))
            .mapToLong(moment -> moment.step().seconds())
            .sum()
        - backlogSeconds(harm);
  }

  private boolean isAvoidable(long minute) {
    return !Played.isHarm(atMax.between(minute, minute + 60))
        && !world.isInAnOutage(minute)
        && isShown(minute);
  }

  /** CPU alone shows a harm only while the replicas are above their ceiling. */
  private boolean isShown(long minute) {
    return !world.byCpu() || Played.coresAbove(run.between(minute, minute + 60)) > 0;
  }

  /** The estimate must have the work above the ceiling, in those minutes that lost requests. */
  private Optional<String> hiddenWork() {
    SloStatus slo = run.timeline().slo();
    double above =
        run.harms().stream()
            .flatMap(List::stream)
            .filter(moment -> moment.second() % 60 == 0 && !world.isUnscraped(moment.second()))
            .mapToDouble(
                first ->
                    60
                        * Math.max(
                            0, Played.coresAbove(run.between(first.second(), first.second() + 60))))
            .sum();
    double reported = slo.windowRequests() * (1 - slo.served() / 100);
    double unresolved = RESOLVED_SECONDS * slo.windowRequests() / World.SECONDS;
    return Optional.of(
            "%.0f core-seconds are reported as above the ceiling, and %.0f were"
                .formatted(reported, above))
        .filter(any -> reported + unresolved < 0.9 * above);
  }

  int allowed() {
    return world.startupSeconds() + world.settlingSeconds() + REACTION_SECONDS;
  }

  /** Returns the seconds that the most workers need for the largest backlog of a harm. */
  private long backlogSeconds(List<Moment> harm) {
    return world
        .queue()
        .map(
            queue ->
                harm.stream()
                    .mapToLong(
                        moment ->
                            Math.round(
                                moment.step().traffic().counted().seconds()
                                    / (world.max() * queue.throughput()
                                        - world.load().applyAsDouble(moment.second()))))
                    .max()
                    .orElse(0))
        .orElse(0L);
  }

  private Optional<String> lastingHarm() {
    return run.harms().stream()
        .filter(harm -> clock(harm) > allowed())
        .findFirst()
        .map(
            harm ->
                "harm for %d s from %s, where %d s are allowed"
                    .formatted(clock(harm), Scenario.clock(harm.get(0).second()), allowed()));
  }

  private double visiblyLost(List<Moment> moments) {
    return Played.lost(moments.stream().filter(each -> !world.isUnscraped(each.second())).toList());
  }

  /** Requests are compared, and not shares, because answers from a cache dilute a share. */
  private Optional<String> hiddenHarm() {
    SloStatus slo = run.timeline().slo();
    return isUnderstated(
        "bad", slo.windowRequests() * (1 - slo.served() / 100), visiblyLost(run.moments()));
  }

  /**
   * A late share that is reported at the end must have the items that the series could tell, and
   * not two points more than all late ones.
   */
  private Optional<String> wrongLateShare(QueueWorlds.Workers queue) {
    SloStatus slo = run.timeline().slo();
    if (!slo.isKnown()) {
      return Optional.empty();
    }
    double reported = slo.windowRequests() * (1 - slo.served() / 100);
    double visible =
        run.between(2L * queue.maxWaitSeconds(), World.SECONDS - queue.maxWaitSeconds()).stream()
            .filter(each -> !world.wasUnscraped(each.second(), queue.maxWaitSeconds()))
            .filter(each -> !each.reason().contains("the late share is unknown"))
            .mapToDouble(each -> each.lost() - (queue.showsDrops() ? 0 : each.dropped()))
            .sum();
    double all = Played.lost(run.moments());
    double unresolved = RESOLVED_SECONDS * slo.windowRequests() / World.SECONDS;
    return isUnderstated("late", reported + unresolved, visible)
        .or(
            () ->
                Optional.of(
                        "%.0f items are reported as late, and %.0f were".formatted(reported, all))
                    .filter(any -> reported > all + 0.02 * slo.windowRequests()));
  }

  /**
   * A queue's count may be too low for a while, and its late items come after their cause. So a
   * harm is the optimizer's own if it begins when nothing has happened for long. Such harm alone
   * must not break the promise of the run.
   */
  private Optional<String> lateWithoutACause(QueueWorlds.Workers queue) {
    int quiet = queue.maxWaitSeconds() + allowed();
    double lost =
        run.harms().stream()
            .filter(harm -> world.isQuiet(harm.get(0).second() - quiet, harm.get(0).second() + 60))
            .flatMap(List::stream)
            .filter(moment -> isAvoidable(moment.second() / 60 * 60))
            .filter(moment -> world.isQuiet(moment.second() - quiet, moment.second()))
            .mapToDouble(Moment::lost)
            .sum();
    double budget =
        run.moments().stream().mapToDouble(Moment::sent).sum()
            * (1 - run.timeline().slo().serviceLevel() / 100);
    return Optional.of(
            "%.0f items were late without a cause, of a budget of %.0f".formatted(lost, budget))
        .filter(any -> lost > budget);
  }

  private Optional<String> unbookedLoss() {
    SloStatus slo = run.timeline().slo();
    return isUnderstated(
        "lost for lack of replicas",
        slo.windowRequests() * slo.measured().orElseThrow().lost() / 100,
        run.harms().stream().filter(this::wasEndedByATrial).mapToDouble(this::lostInATrial).sum());
  }

  private boolean wasEndedByATrial(List<Moment> harm) {
    Moment last = harm.get(harm.size() - 1);
    return last.step().ready() > harm.get(0).step().ready()
        && !world.changes(last.second() - 120, last.second() + 60);
  }

  private double lostInATrial(List<Moment> harm) {
    return visiblyLost(
        harm.stream()
            .filter(moment -> moment.reason().contains("trying whether"))
            .filter(moment -> !world.isHelpless(moment.second()))
            .filter(moment -> isAvoidable(moment.second() / 60 * 60))
            .toList());
  }

  private static Optional<String> isUnderstated(String what, double reported, double seen) {
    return Optional.of(
            "%.0f requests are reported as %s, and %.0f were".formatted(reported, what, seen))
        .filter(any -> reported < 0.9 * seen - UNCOUNTED_REQUESTS);
  }

  private Optional<String> returnToHarm() {
    return LongStream.iterate(0, second -> second < World.SECONDS - 60, second -> second + 15)
        .filter(this::isHarmOfItsCount)
        .mapToObj(this::returnAfter)
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** A stop drops requests at any count, and a start leaves cold replicas and a backlog. */
  private boolean isHarmOfItsCount(long second) {
    List<Moment> minute = run.between(second, second + 60);
    int count = minute.get(0).step().ready();
    long settled = second - BACKLOG_SECONDS - world.settlingSeconds();
    return Played.isHarm(minute)
        && isShown(second)
        && run.between(second - 15, second + 60).stream()
            .allMatch(each -> each.step().ready() == count)
        && run.between(settled, second).stream().allMatch(each -> each.step().ready() >= count)
        && !world.changes(second - BACKLOG_SECONDS, second + 60)
        && !Played.isHarm(atMax.between(second, second + 60));
  }

  private Optional<String> returnAfter(long second) {
    int count = run.between(second, second + 60).get(0).step().ready();
    double load = world.load().applyAsDouble(second);
    return run.between(second, second + HOUR_SECONDS).stream()
        .dropWhile(moment -> moment.step().ready() <= count)
        .filter(moment -> moment.step().desired() <= count)
        .filter(moment -> world.load().applyAsDouble(moment.second()) >= 0.99 * load)
        .findFirst()
        .filter(moment -> !world.changes(second, moment.second()))
        .map(
            moment ->
                "%d replicas lost requests at %s, and the count is %d again at %s"
                    .formatted(
                        count,
                        Scenario.clock(second),
                        moment.step().desired(),
                        Scenario.clock(moment.second())));
  }

  /** A probe's losses go on until its replicas are back. */
  private Optional<String> costlyProbes() {
    int returning = 60 + world.startupSeconds() + world.settlingSeconds();
    double lost = 0;
    long probed = Long.MIN_VALUE / 2;
    for (Moment moment : run.moments()) {
      probed = moment.reason().contains("to probe whether") ? moment.second() : probed;
      if (moment.second() - probed <= returning
          && !world.changes(probed - 120, moment.second() + 15)) {
        lost += moment.lost();
      }
    }
    double week =
        run.moments().stream().mapToDouble(Moment::sent).sum() * 7 * 86_400 / World.SECONDS;
    double budget = week * (1 - run.timeline().slo().serviceLevel() / 100);
    return lost > budget / 5
        ? Optional.of(
            "probes lost %.0f requests, of a week's budget of %.0f".formatted(lost, budget))
        : Optional.empty();
  }

  /** Returns the last second in which the most workers of a queue were behind; else 0. */
  private long lastBacklogAtMax() {
    return atMax.moments().stream()
        .filter(moment -> world.queue().isPresent() && moment.lost() > 0)
        .mapToLong(Moment::second)
        .max()
        .orElse(0);
  }

  private Optional<String> waste() {
    long second = Math.max(world.lastEventSecond(), lastBacklogAtMax()) + HOUR_SECONDS;
    if (second + 600 > World.SECONDS) {
      return Optional.empty();
    }
    double count = run.countFrom(second);
    if (world
        .queue()
        .filter(queue -> count <= 1.3 * world.load().applyAsDouble(second) / queue.throughput() + 1)
        .isPresent()) {
      return Optional.empty();
    }
    double without = Played.of(world.with(List.of()).scenario(), second + 600).countFrom(second);
    return Optional.of(
            "%.0f replicas at %s, and %.0f without events"
                .formatted(count, Scenario.clock(second), without))
        .filter(any -> count > 1.3 * without + 1);
  }
}
