package io.productify.optimizer.simulation.search;

import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.search.Played.Moment;
import io.productify.optimizer.simulation.service.Traffic;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Compares the share of good requests that the optimizer reports with the true one. */
final class HiddenHarm {

  /** Rates are extrapolated from samples, which may miss so many requests. */
  private static final int UNCOUNTED_REQUESTS = 100;

  /** The items or the CPU of this time, two usual scrapes, may be lost between samples. */
  private static final int RESOLVED_SECONDS = 30;

  private final Harms harms;
  private final World world;
  private final Played run;
  private final Played atMax;

  /** The time for which a harm may last. */
  private final int allowedSeconds;

  HiddenHarm(Harms harms, int allowedSeconds) {
    this.harms = harms;
    this.world = harms.world();
    this.run = harms.run();
    this.atMax = harms.atMax();
    this.allowedSeconds = allowedSeconds;
  }

  /** Returns the way in which the report is wrong; empty if it is right. */
  Optional<String> violation() {
    return world
        .queue()
        .map(queue -> unknownWithoutACause(queue).or(() -> wrongLateShare(queue)))
        .orElseGet(() -> world.byCpu() ? hiddenWork() : hiddenHarm().or(this::unbookedLoss));
  }

  /** The estimate must have the work above the ceiling, in those minutes that lost requests. */
  private Optional<String> hiddenWork() {
    SloStatus slo = run.timeline().slo();
    double above =
        run.harms().stream()
            .flatMap(List::stream)
            .filter(moment -> moment.second() % 60 == 0 && !world.isUnscraped(moment.second()))
            .mapToDouble(first ->
                60
                    * Math.max(
                        0, Played.coresAbove(run.between(first.second(), first.second() + 60))))
            .sum();
    double reported = slo.windowRequests() * (1 - slo.served() / 100);
    double unresolved = RESOLVED_SECONDS * slo.windowRequests() / run.seconds();
    return Optional.of(
            "%.0f core-seconds are reported as above the ceiling, and %.0f were"
                .formatted(reported, above))
        .filter(any -> reported + unresolved < 0.9 * above);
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
            .takeWhile(each ->
                !world.has(each.second(), Fault.HELD_ITEMS)
                    && !world.has(each.second(), Fault.LEFT_TOPIC))
            .filter(each -> each.plan().unknown())
            .mapToLong(each -> each.step().seconds())
            .sum();
    return Optional.of("the late share is unknown for %d s".formatted(seconds))
        .filter(any -> queue.countsArrivals() && seconds > queue.maxWaitSeconds() + allowedSeconds);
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
        run.between(2L * queue.maxWaitSeconds(), run.seconds() - queue.maxWaitSeconds()).stream()
            .filter(each -> !world.wasUnscraped(each.second(), queue.maxWaitSeconds()))
            .filter(each -> !each.plan().unknown())
            .mapToDouble(each -> each.lost() - (queue.showsDrops() ? 0 : each.dropped()))
            .sum();
    double all = Played.lost(run.moments());
    double unresolved = RESOLVED_SECONDS * slo.windowRequests() / run.seconds();
    return isUnderstated("late", reported + unresolved, visible)
        .or(() ->
            Optional.of("%.0f items are reported as late, and %.0f were".formatted(reported, all))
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
}
