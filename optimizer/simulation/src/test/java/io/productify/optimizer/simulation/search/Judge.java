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
      case NO_HIDDEN_HARM -> hiddenHarm().or(this::unbookedLoss);
      case NO_HARM_OF_ITS_OWN -> returnToHarm().or(this::costlyProbes);
      case NO_LASTING_WASTE -> waste();
    };
  }

  long longestHarmSeconds() {
    return run.harms().stream().mapToLong(this::clock).max().orElse(0);
  }

  /** Returns the seconds of a harm in which the optimizer could do something about it. */
  private long clock(List<Moment> harm) {
    return harm.stream()
        .filter(moment -> !moment.refused() && !world.isHelpless(moment.second()))
        .filter(moment -> moment.step().ready() < world.max())
        .filter(moment -> isAvoidable(moment.second() / 60 * 60))
        .mapToLong(moment -> moment.step().seconds())
        .sum();
  }

  private boolean isAvoidable(long minute) {
    return !Played.isHarm(atMax.between(minute, minute + 60)) && !world.isInAnOutage(minute);
  }

  private Optional<String> lastingHarm() {
    int allowed = world.startupSeconds() + world.settlingSeconds() + REACTION_SECONDS;
    return run.harms().stream()
        .filter(harm -> clock(harm) > allowed)
        .findFirst()
        .map(
            harm ->
                "harm for %d s from %s, where %d s are allowed"
                    .formatted(clock(harm), Scenario.clock(harm.get(0).second()), allowed));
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

  private Optional<String> waste() {
    long second = world.lastEventSecond() + HOUR_SECONDS;
    double count = run.countFrom(second);
    double without = Played.of(world.with(List.of()).scenario(), second + 600).countFrom(second);
    return Optional.of(
            "%.0f replicas at %s, and %.0f without events"
                .formatted(count, Scenario.clock(second), without))
        .filter(any -> count > 1.3 * without + 1);
  }
}
