package io.productify.optimizer.simulation.search;

import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Timeline;
import io.productify.optimizer.simulation.search.Played.Moment;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.LongToIntFunction;
import java.util.function.Supplier;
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

  static final int HOUR_SECONDS = 3600;
  private static final int REACTION_SECONDS = 240;

  /** Added replicas work off a backlog within this time. */
  private static final int BACKLOG_SECONDS = 180;

  private final World world;
  private final Played run;

  /** The same events on the highest count, which tells whether any count serves well. */
  private final Played atMax;

  private final Harms harms;

  private final References references;

  /**
   * The counts that waste is judged against. They take further runs, so they are only asked for
   * then.
   *
   * @param earlierReplicas the settled mean of the HPA that ran before
   */
  record References(Supplier<TrueNeed> need, DoubleSupplier earlierReplicas) {}

  Judge(World world) {
    this(world, Played.of(world.scenario(), world.seconds()));
  }

  Judge(World world, Played run) {
    this(world, run, Played.atMax(world, run.seconds()));
  }

  private Judge(World world, Played run, Played atMax) {
    this(
        world,
        run,
        atMax,
        new References(
            () -> TrueNeed.of(world),
            () ->
                settledReplicas(
                    world, Baselines.underAnHpa(world, Baselines.EARLIER_TARGET), atMax)));
  }

  Judge(World world, Played run, Played atMax, References references) {
    this.world = world;
    this.run = run;
    this.atMax = atMax;
    this.harms = new Harms(world, run, atMax, world.scenario().latencySeconds());
    this.references = references;
  }

  /** Returns the way in which a property is violated; empty if it holds. */
  Optional<String> violation(Property property) {
    return switch (property) {
      case NO_LASTING_HARM -> lastingHarm();
      case NO_HIDDEN_HARM -> new HiddenHarm(harms, allowed()).violation();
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

  long harmfulMinutes() {
    return run.minutes().filter(harms::isHarm).count();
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
        .map(harm ->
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
            .filter(moment ->
                !Played.isHarm(
                    kept.between(moment.second() / 60 * 60, moment.second() / 60 * 60 + 60)))
            .toList();
    int step = harm.get(0).step().seconds();
    return new OwnHarm(
        first,
        step * own.stream().filter(moment -> !world.isHelpless(moment.second())).count(),
        (long) step * own.size());
  }

  int allowed() {
    return world.startupSeconds() + world.settlingSeconds() + REACTION_SECONDS;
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
  private static long lastBacklogAtMax(World world, Played atMax) {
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
        .map(moment ->
            "%d replicas lost requests at %s and once more, and the count is %d again at %s"
                .formatted(
                    count,
                    Scenario.clock(second),
                    moment.step().desired(),
                    Scenario.clock(moment.second())));
  }

  /**
   * The minutes that lie an hour after the start, any event and any unavoidable backlog.
   *
   * @param replicas the mean count in them
   * @param needed that of the true need
   */
  record Settled(double hours, double replicas, double needed) {}

  private static List<Moment> settledMoments(World world, Played run, Played atMax) {
    long caughtUp = lastBacklogAtMax(world, atMax) + HOUR_SECONDS;
    return run.moments().stream()
        .filter(each -> each.second() >= caughtUp && world.isSettled(each.second(), HOUR_SECONDS))
        .toList();
  }

  static double settledReplicas(World world, Played run, Played atMax) {
    return Played.mean(settledMoments(world, run, atMax), each -> each.step().desired());
  }

  Settled settled() {
    List<Moment> settled = settledMoments(world, run, atMax);
    LongToIntFunction needed = references.need.get().counts();
    return new Settled(
        settled.stream().mapToDouble(each -> each.step().seconds()).sum() / HOUR_SECONDS,
        Played.mean(settled, each -> each.step().desired()),
        Played.mean(settled, each -> needed.applyAsInt(each.second())));
  }

  /**
   * Without a limit, a replica is only known to bear what it got before. Such a service may
   * therefore also run about as many as the earlier HPA.
   */
  private Optional<String> waste() {
    Settled settled = settled();
    if (settled.replicas <= 1.3 * settled.needed + 1) {
      return Optional.empty();
    }
    String waste =
        "%.1f replicas in the mean, for a need of %.1f".formatted(settled.replicas, settled.needed);
    if (world.queue().isPresent() || world.scenario().statesALimit()) {
      return Optional.of(waste);
    }
    double earlier = references.earlierReplicas.getAsDouble();
    return Optional.of("%s, where the earlier HPA runs %.1f".formatted(waste, earlier))
        .filter(any -> settled.replicas > 1.1 * earlier + 1);
  }
}
