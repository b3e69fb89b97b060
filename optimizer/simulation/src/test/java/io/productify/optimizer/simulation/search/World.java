package io.productify.optimizer.simulation.search;

import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.QueueService;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.LongToDoubleFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A service, its platform and its events, all drawn from a seed. Every event ends or becomes the
 * normal state, and leaves over an hour of the run.
 *
 * @param service makes the scenario without events
 * @param load requests per second without events, by the second of the run
 * @param sessionSeconds mean time for which clients stay with a replica; 0 if they do not
 * @param queue empty for a service of requests
 * @param byCpu whether the policy knows only the CPU
 * @param seconds the length of the run
 */
record World(
    long seed,
    Supplier<Scenario> service,
    LongToDoubleFunction load,
    int max,
    int proxies,
    int startupSeconds,
    int warmUpSeconds,
    int sessionSeconds,
    List<Event> events,
    Optional<QueueWorlds.Workers> queue,
    boolean byCpu,
    int seconds) {

  static final int SECONDS = 6 * 3600;
  static final int TWO_DAYS_SECONDS = 2 * 86_400;

  static final int FIRST_EVENT_SECOND = 600;
  static final int LATEST_BEGIN_SECOND = 15_000;

  /** These change the load or the service, and come twice as often as the others. */
  static final Set<Fault> OF_THE_SERVICE = EnumSet.range(Fault.SURGE, Fault.REPLICA_CRASH);

  /** Changes a service once it is drawn. */
  interface Variant {

    void apply(Scenario scenario, ServiceProfile profile, int workers, boolean knowsADay);
  }

  static World of(long seed) {
    return of(seed, (scenario, profile, workers, knowsADay) -> {}, false);
  }

  static World of(long seed, Variant variant, boolean byCpu) {
    Draw draw = new Draw(new SplittableRandom(seed));
    double peak = draw.of(20, 60, 120, 200);
    int workers = draw.of(1, 4, 10);
    double work = Math.min(1, workers * 0.8 * draw.of(4, 8, 25) / peak);
    int needed = (int) Math.ceil(peak * work / workers / 0.8);
    int startup = draw.of(15, 60, 120);
    int warmUp = draw.of(0, 0, 60, 90);
    int session = draw.of(0, 0, 0, 60);
    ServiceProfile profile = profile(draw, workers, work).warmUp(warmUp).sticky(session);
    LongToDoubleFunction shop = Scenario.shop(peak);
    int firstSecond = draw.random.nextInt(86_400);
    LongToDoubleFunction load =
        draw.of(true, false) ? second -> peak : second -> shop.applyAsDouble(firstSecond + second);
    int min = draw.of(1, 2, 4);
    int max = Math.max(min, needed * draw.of(2, 4, 12));
    int proxies = draw.of(1, 2);
    UnaryOperator<Scenario> surroundings =
        surroundings(
            draw,
            (int) (load.applyAsDouble(0) / profile.throughput() / 2),
            (scenario, knowsADay) -> variant.apply(scenario, profile, workers, knowsADay));
    return new World(
        seed,
        () ->
            surroundings.apply(
                new Scenario()
                    .seed(seed)
                    .service(profile)
                    .load(load)
                    .startup(startup)
                    .limits(min, max)
                    .proxies(proxies)),
        load,
        max,
        proxies,
        startup,
        warmUp,
        session,
        events(draw, kinds(), new Sizes(peak, work, startup)),
        Optional.empty(),
        byCpu,
        SECONDS);
  }

  private static ServiceProfile profile(Draw draw, int workers, double work) {
    return new ServiceProfile()
        .workers(workers, work)
        .workVaries(draw.of(0.3, 0.6, 0.9))
        .queue(draw.of(4, 10, 20, ServiceProfile.UNBOUNDED))
        .sheds(draw.of(true, false, false))
        .timeout(Math.max(3, 20 * work))
        .retries(draw.of(0, 0, 2))
        .alwaysFails(draw.of(0.0, 1e-4, 3e-3))
        .dropsAtStop(draw.of(0, 0, 3))
        .worksForLeftClients(draw.of(true, false, false, false))
        .speedVaries(draw.of(0.0, 0.0, 0.2))
        .uneven(draw.of(0.0, 0.0, 0.2));
  }

  /**
   * Draws the platform, the engine, the scrapes and the past.
   *
   * @param tooFew the count of a start in an overload
   */
  private static UnaryOperator<Scenario> surroundings(
      Draw draw, int tooFew, BiConsumer<Scenario, Boolean> variant) {
    UnaryOperator<Scenario> platform =
        draw.of(same -> same, Scenario::withDeployments, Scenario::onKubernetes);
    boolean hybrid = draw.of(true, false, false, false, false);
    int scrapeSeconds = draw.of(5, 15, 15, 30);
    int offsetSeconds = draw.random.nextInt(15);
    String history = draw.of("2m", "10m", "2h", "2h", "25h", "25h");
    return scenario -> {
      platform.apply(scenario).scrapes(scrapeSeconds, offsetSeconds).history(history);
      if (history.equals("2m")) {
        scenario.earlierCount(Math.max(1, tooFew));
      }
      variant.accept(scenario, history.equals("25h"));
      return hybrid ? scenario.hybrid() : scenario;
    };
  }

  record Sizes(double peak, double workSeconds, int startupSeconds) {}

  private static Fault[] kinds() {
    return Stream.concat(Fault.ofAnyLoad().stream(), OF_THE_SERVICE.stream()).toArray(Fault[]::new);
  }

  /** Half of the events begin within five minutes of the one before. */
  static List<Event> events(Draw draw, Fault[] kinds, Sizes sizes) {
    List<Event> events = new ArrayList<>();
    long second = 0;
    for (int left = draw.random.nextInt(4, 9); left > 0; left--) {
      second =
          second > 0 && draw.of(true, false)
              ? Math.min(LATEST_BEGIN_SECOND, second + draw.random.nextInt(300))
              : draw.random.nextInt(FIRST_EVENT_SECOND, LATEST_BEGIN_SECOND);
      Fault fault = draw.of(kinds);
      int length = draw.random.nextInt(15, draw.of(180, 900, 2400));
      events.add(
          new Event(
              fault,
              amount(draw, fault, sizes),
              second,
              switch (fault) {
                case ROLLOUT -> 4L * sizes.startupSeconds + 15;
                case REPLICA_CRASH -> sizes.startupSeconds;
                case BATCH, PURGE -> 0;
                default -> length;
              }));
    }
    events.sort(Comparator.comparingLong(Event::second));
    return events;
  }

  private static double amount(Draw draw, Fault fault, Sizes sizes) {
    return switch (fault) {
      case SURGE -> draw.of(0.001, 0.3, 1.8, 3.0);
      case RELEASE -> draw.of(0.5, 0.7, 1.4);
      case SMALLER_POOL -> draw.of(0.5, 0.7);
      case RESIZE, LONGER_PROMPTS -> draw.of(0.5, 2.0);
      case BUSY_LOOP -> draw.of(0.1, 100.0);
      case ROLLOUT -> sizes.startupSeconds;
      case COSTLY_REQUESTS -> draw.of(0.02, 0.05);
      case FAILING_DEPENDENCY -> draw.of(0.02, 0.5, 1.0);
      case SLOW_DEPENDENCY -> sizes.workSeconds * draw.of(0.5, 1.0, 3.0, 100.0);
      case SHARED_LIMIT -> sizes.peak * draw.of(0.3, 0.7);
      case FREE_REQUESTS, RATE_LIMITED, SCAN -> sizes.peak * draw.of(0.5, 1.0, 6.0);
      case REPLICA_CRASH, LOST_SCRAPES -> draw.of(1, 2);
      case LATE_SCRAPES -> draw.of(8, 40, 200);
      case SLOW_PROMETHEUS, SLOW_SOLVER -> draw.of(0.3, 3.0);
      case BATCH -> sizes.peak * draw.of(60, 300, 1200);
      case LONG_ITEMS -> draw.of(1, 3);
      case HELD_ITEMS, LEFT_TOPIC -> sizes.peak * draw.of(0.1, 0.5);
      case HOT_PARTITION -> draw.of(0.05, 0.1, 0.3);
      case CONTENTION -> draw.of(4, 14);
      case PURGE,
          FULL_CLUSTER,
          REFUSED_ORDERS,
          PROMETHEUS_AWAY,
          STORE_AWAY,
          RESTART,
          OPTIMIZER_CRASH,
          FAILOVER ->
          1;
    };
  }

  record Draw(SplittableRandom random) {

    @SafeVarargs
    final <T> T of(T... choices) {
      return choices[random.nextInt(choices.length)];
    }
  }

  Scenario scenario() {
    return service.get().with(events.toArray(Event[]::new));
  }

  World with(List<Event> others) {
    return new World(
        seed,
        service,
        load,
        max,
        proxies,
        startupSeconds,
        warmUpSeconds,
        sessionSeconds,
        others,
        queue,
        byCpu,
        seconds);
  }

  World forTwoDays() {
    return new World(
        seed,
        service,
        load,
        max,
        proxies,
        startupSeconds,
        warmUpSeconds,
        sessionSeconds,
        events,
        queue,
        byCpu,
        TWO_DAYS_SECONDS);
  }

  World changed(UnaryOperator<Scenario> change) {
    return new World(
        seed,
        () -> change.apply(service.get()),
        load,
        max,
        proxies,
        startupSeconds,
        warmUpSeconds,
        sessionSeconds,
        events,
        queue,
        byCpu,
        seconds);
  }

  /** Returns this world with a multiple of its load and of its highest count. */
  World larger(int factor) {
    LongToDoubleFunction more = second -> factor * load.applyAsDouble(second);
    return factor == 1
        ? this
        : new World(
            seed,
            () -> service.get().load(more).limits(2, factor * max),
            more,
            factor * max,
            proxies,
            startupSeconds,
            warmUpSeconds,
            sessionSeconds,
            events,
            queue,
            byCpu,
            seconds);
  }

  /** Tells whether neither the start nor any event lies in some time up to a second. */
  boolean isSettled(long second, int length) {
    return second >= length
        && events.stream()
            .noneMatch(
                event -> event.second() <= second + 60 && second - length < lastChange(event));
  }

  private static long lastChange(Event event) {
    return event.lasts() ? event.second() : event.endSecond();
  }

  long lastEventSecond() {
    return events.stream().mapToLong(World::lastChange).max().orElse(0);
  }

  /** Returns the time until a new replica is warm, and has 95 % of its share of the sessions. */
  int settlingSeconds() {
    return warmUpSeconds + 3 * sessionSeconds;
  }

  /**
   * Tells whether load or service change within a span. A rollout or a crash does so throughout.
   */
  boolean changes(long from, long until) {
    return events.stream()
        .filter(event -> OF_THE_SERVICE.contains(event.fault()) || event.fault() == Fault.RESIZE)
        .anyMatch(event ->
            (event.fault() == Fault.ROLLOUT || event.fault() == Fault.REPLICA_CRASH)
                ? (event.second() <= until && event.endSecond() + settlingSeconds() >= from)
                : LongStream.of(event.second(), event.endSecond())
                    .anyMatch(second -> from <= second && second <= until));
  }

  /** Tells whether a dependency fails so many requests that no count serves the clients well. */
  boolean isInAnOutage(long second) {
    return has(second, event -> event.fault() == Fault.FAILING_DEPENDENCY && event.amount() >= 0.5);
  }

  /** Tells whether Prometheus lacks the requests of a second. */
  boolean isUnscraped(long second) {
    return has(second, event -> event.fault() == Fault.LOST_SCRAPES);
  }

  /** Tells whether it lacks any of the seconds up to one. */
  boolean wasUnscraped(long second, int length) {
    return events.stream()
        .anyMatch(event ->
            event.fault() == Fault.LOST_SCRAPES
                && event.second() <= second
                && second - length < event.endSecond());
  }

  /**
   * Tells whether a span has no start, no end of an event, no helpless time, and no load that rises
   * by a tenth.
   */
  boolean isQuiet(long from, long until) {
    return from > 0
        && load.applyAsDouble(until) < 1.1 * load.applyAsDouble(from)
        && !isHelpless(until)
        && events.stream()
            .flatMapToLong(World::changes)
            .noneMatch(second -> from <= second && second <= until);
  }

  /** Held items change the work when they are due. */
  private static LongStream changes(Event event) {
    long later = event.fault() == Fault.HELD_ITEMS ? QueueService.HELD_SECONDS : 0;
    return LongStream.of(
        event.second(), event.endSecond(), event.second() + later, event.endSecond() + later);
  }

  /** Tells whether metrics cannot be read, or no plan leads to a replica. */
  boolean isHelpless(long second) {
    return has(
        second,
        event ->
            switch (event.fault()) {
              case FULL_CLUSTER, REFUSED_ORDERS, PROMETHEUS_AWAY, RESTART, OPTIMIZER_CRASH -> true;
              case LOST_SCRAPES -> event.amount() >= proxies;
              case LATE_SCRAPES -> event.amount() > 30;
              case SLOW_PROMETHEUS -> event.amount() > 1;
              default -> false;
            });
  }

  boolean has(long second, Fault fault) {
    return has(second, event -> event.fault() == fault);
  }

  private boolean has(long second, Predicate<Event> kind) {
    return events.stream()
        .anyMatch(
            event -> event.second() <= second && second < event.endSecond() && kind.test(event));
  }

  /** Returns the share of the requests or items that its promise allows to be lost. */
  double allowedShare() {
    return queue.isPresent() ? 0.01 : 0.001;
  }
}
