package io.productify.optimizer.simulation.search;

import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Timeline;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.search.Played.Moment;
import io.productify.optimizer.simulation.service.Traffic;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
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

  private final Harms harms;

  Judge(World world) {
    this(world, Played.of(world.scenario(), World.SECONDS));
  }

  Judge(World world, Played run) {
    this.world = world;
    this.run = run;
    this.atMax = Played.on(any -> world.max(), world.scenario(), run.seconds());
    this.harms = new Harms(world, run, atMax, world.scenario().latencySeconds());
  }

  /** Returns the way in which a property is violated; empty if it holds. */
  Optional<String> violation(Property property) {
    return switch (property) {
      case NO_LASTING_HARM -> lastingHarm();
      case NO_HIDDEN_HARM ->
          world
              .queue()
              .map(queue -> unknownWithoutACause(queue).or(() -> wrongLateShare(queue)))
              .orElseGet(() -> world.byCpu() ? hiddenWork() : hiddenHarm().or(this::unbookedLoss));
      case NO_HARM_OF_ITS_OWN ->
          lostWithoutACause()
              .or(() -> world.queue().isPresent() ? Optional.empty() : returnToHarm());
      case NO_LASTING_WASTE ->
          waste().filter(any -> world.queue().map(QueueWorlds.Workers::countsDone).orElse(true));
    };
  }

  long longestHarmSeconds() {
    return harms.all().stream().mapToLong(harms::clock).max().orElse(0);
  }

  /** Returns the longest time for which clients have lost requests, whatever the cause was. */
  long longestClientSeconds() {
    return run.harms().stream()
        .mapToLong(harm -> (long) harm.size() * harm.get(0).step().seconds())
        .max()
        .orElse(0);
  }

  private Optional<String> lastingHarm() {
    return harms.all().stream()
        .filter(harm -> harms.clock(harm) > allowed())
        .findFirst()
        .map(
            harm ->
                "harm for %d s from %s, where %d s are allowed"
                    .formatted(harms.clock(harm), Scenario.clock(harm.get(0).second()), allowed()));
  }

  Timeline timeline() {
    return run.timeline();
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

  /**
   * Compares the reported bad requests with those at the proxy, which has retries and a
   * dependency's errors too. The 429s and 499s that also come on the highest count are not bad.
   */
  private Optional<String> hiddenHarm() {
    SloStatus slo = run.timeline().slo();
    ToDoubleFunction<Traffic.Counted> unanswered =
        counted -> counted.clientErrors().refused() + counted.clientErrors().abandoned();
    double bad =
        scraped(run, Traffic.Counted::failed)
            + Math.max(0, scraped(run, unanswered) - scraped(atMax, unanswered));
    return isUnderstated(
        "bad",
        slo.windowRequests() * (1 - slo.served() / 100),
        Math.max(bad, visiblyLost(run.moments())));
  }

  private double scraped(Played played, ToDoubleFunction<Traffic.Counted> rate) {
    return played.moments().stream()
        .filter(each -> !world.isUnscraped(each.second()))
        .mapToDouble(
            each -> each.step().seconds() * rate.applyAsDouble(each.step().traffic().counted()))
        .sum();
  }

  /** A broker that counts all tells the late share, until items are held or a topic is left. */
  private Optional<String> unknownWithoutACause(QueueWorlds.Workers queue) {
    long seconds =
        run.moments().stream()
            .takeWhile(
                each ->
                    !world.has(each.second(), Fault.HELD_ITEMS)
                        && !world.has(each.second(), Fault.LEFT_TOPIC))
            .filter(each -> each.plan().unknown())
            .mapToLong(each -> each.step().seconds())
            .sum();
    return Optional.of("the late share is unknown for %d s".formatted(seconds))
        .filter(any -> queue.countsArrivals() && seconds > queue.maxWaitSeconds() + allowed());
  }

  private double visiblyLost(List<Moment> moments) {
    return Played.lost(moments.stream().filter(each -> !world.isUnscraped(each.second())).toList());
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
            .filter(each -> !each.plan().unknown())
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
            .filter(moment -> moment.plan().tries())
            .filter(moment -> !world.isHelpless(moment.second()))
            .filter(moment -> harms.isHarm(moment.second()))
            .toList());
  }

  private static Optional<String> isUnderstated(String what, double reported, double seen) {
    return Optional.of(
            "%.0f requests are reported as %s, and %.0f were".formatted(reported, what, seen))
        .filter(any -> reported < 0.9 * seen - UNCOUNTED_REQUESTS);
  }

  /**
   * Losses while nothing has happened for a while, such as those of probes, must fit into the error
   * budget. A harm that an event has begun is left out. Requests get at least a day's budget,
   * because the first hours have the most probes.
   */
  private Optional<String> lostWithoutACause() {
    int quiet = allowed() + world.queue().map(QueueWorlds.Workers::maxWaitSeconds).orElse(0);
    Set<Long> caused =
        run.harms().stream()
            .filter(harm -> !world.isQuiet(harm.get(0).second() - quiet, harm.get(0).second() + 60))
            .flatMap(List::stream)
            .map(Moment::second)
            .collect(Collectors.toSet());
    double lost =
        run.minutes()
            .filter(
                minute -> !caused.contains(minute) && world.isQuiet(minute - quiet, minute + 60))
            .filter(minute -> harms.isShown(minute) && !world.isInAnOutage(minute))
            .mapToDouble(harms::avoidable)
            .sum();
    double runs = world.queue().isPresent() ? 1 : Math.max(1, 86_400.0 / run.seconds());
    double budget = runs * world.allowedShare() * Played.sent(run.moments());
    return Optional.of(
            "%.0f were lost without a cause, of a budget of %.0f".formatted(lost, budget))
        .filter(any -> lost > budget);
  }

  private Optional<String> returnToHarm() {
    return LongStream.iterate(0, second -> second < run.seconds() - 60, second -> second + 15)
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
        && harms.isShown(second)
        && run.between(second - 15, second + 60).stream()
            .allMatch(each -> each.step().ready() == count)
        && run.between(settled, second).stream().allMatch(each -> each.step().ready() >= count)
        && !world.changes(second - BACKLOG_SECONDS, second + 60)
        && !Played.isHarm(atMax.between(second, second + 60));
  }

  /** Returns the last second in which the most workers of a queue were behind; else 0. */
  private long lastBacklogAtMax() {
    return atMax.moments().stream()
        .filter(moment -> world.queue().isPresent() && moment.lost() > 0)
        .mapToLong(Moment::second)
        .max()
        .orElse(0);
  }

  /** One return within an hour may find out whether the count was the cause. */
  private Optional<String> returnAfter(long second) {
    int count = run.between(second, second + 60).get(0).step().ready();
    double load = world.load().applyAsDouble(second);
    return run.between(second, second + HOUR_SECONDS).stream()
        .dropWhile(moment -> moment.step().ready() <= count)
        .dropWhile(moment -> moment.step().ready() > count || !harms.isHarm(moment.second()))
        .dropWhile(moment -> moment.step().ready() <= count)
        .filter(moment -> moment.step().desired() <= count)
        .filter(moment -> world.load().applyAsDouble(moment.second()) >= 0.99 * load)
        .findFirst()
        .filter(moment -> !world.changes(second, moment.second()))
        .map(
            moment ->
                "%d replicas lost requests at %s and once more, and the count is %d again at %s"
                    .formatted(
                        count,
                        Scenario.clock(second),
                        moment.step().desired(),
                        Scenario.clock(moment.second())));
  }

  /**
   * Compares all minutes that lie an hour after the start, any event and any unavoidable backlog.
   */
  private Optional<String> waste() {
    long caughtUp = lastBacklogAtMax() + HOUR_SECONDS;
    Predicate<Moment> settled =
        each -> each.second() >= caughtUp && world.isSettled(each.second(), HOUR_SECONDS);
    ToDoubleFunction<Played> count =
        played ->
            Played.mean(
                played.moments().stream().filter(settled).toList(), each -> each.step().desired());
    double own = count.applyAsDouble(run);
    double needed = count.applyAsDouble(TrueNeed.of(world, run.seconds()));
    return Optional.of("%.1f replicas in the mean, for a need of %.1f".formatted(own, needed))
        .filter(any -> own > 1.3 * needed + 1);
  }
}
