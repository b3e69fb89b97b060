package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.adapters.prometheus.RealPrometheus;
import io.productify.optimizer.adapters.prometheus.Store;
import io.productify.optimizer.pipeline.SimulatedService.Damage;
import io.productify.optimizer.pipeline.SimulatedService.Sample;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.testing.RandomCases;
import io.vertx.mutiny.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replicas follow the plans while their metrics have the faults of production. With less than two
 * days of load, a promise plans for a ninth more than the load, or for its last rise again.
 */
@Tag("real-prometheus")
class RealFaultsTest {

  @TempDir private static Path directory;
  private static RealPrometheus store;
  private static Vertx vertx;
  private final List<SimulatedService> services = new ArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    store = RealPrometheus.receiving(Store.PROMETHEUS_2, directory);
    vertx = Vertx.vertx();
  }

  @AfterEach
  void end() {
    services.forEach(SimulatedService::close);
  }

  @AfterAll
  static void stop() {
    vertx.closeAndAwait();
    store.close();
  }

  private SimulatedService service(IntToDoubleFunction load, int replicas) {
    SimulatedService service = new SimulatedService(store, vertx, load, replicas);
    services.add(service);
    return service;
  }

  /** Returns a service of which 570 requests a second take ten replicas. */
  private SimulatedService ofSmallReplicas(IntToDoubleFunction load, int replicas) {
    SimulatedService service = service(load, replicas);
    service.parameters.put(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 60 / 0.9);
    return service;
  }

  private static Damage lost(IntPredicate replicas, int from, int until) {
    return (replica, sample) ->
        Optional.of(sample)
            .filter(s -> !replicas.test(replica) || s.second() < from || s.second() >= until);
  }

  private static Damage late(IntPredicate replicas, int seconds) {
    return (replica, s) ->
        Optional.of(
            replicas.test(replica)
                ? new Sample(s.second(), s.arrives() + seconds, s.requests(), s.busySeconds())
                : s);
  }

  /** The first scrape of the first replica from a time on has a wrong count of requests. */
  private static Damage miscounted(int second, double factor) {
    return (replica, s) ->
        Optional.of(
            replica == 0 && s.second() >= second && s.second() < second + 15
                ? new Sample(s.second(), s.arrives(), factor * s.requests(), s.busySeconds())
                : s);
  }

  private static double highestKnownRate(Decision decision) {
    return Arrays.stream(decision.load().orElseThrow().collected().load().requestsPerSecond())
        .max()
        .orElseThrow();
  }

  @Test
  void replicasThatAreNotScrapedKeepTheCountAndAreNamed() throws Exception {
    SimulatedService shop = ofSmallReplicas(second -> 570, 10);
    shop.damage = lost(replica -> replica < 4, 30, 9999);
    assertThat(shop.playUntil(750)).allMatch(count -> count == 10 || count == 11);
    assertThat(shop.newest().served().doubt().orElseThrow()).matches("[67] of 1[01] replicas.*");
    assertThat(shop.newest().reason()).contains("replicas are measured");
  }

  @Test
  void aSurgeDuringALossIsAnsweredInFull() throws Exception {
    SimulatedService shop = ofSmallReplicas(second -> second < 180 ? 570 : 1140, 10);
    shop.damage = lost(replica -> replica < 4, 30, 9999);
    assertThat(shop.playUntil(330)).last().matches(count -> count >= 19);
  }

  @Test
  void aLossLeavesNoDipInTheWindowAfterItWasReadAgain() throws Exception {
    SimulatedService shop = service(second -> 570, 10);
    shop.damage = lost(replica -> replica < 4, 30, 240);
    shop.playUntil(660);
    assertThat(shop.newest().served().doubt()).isEmpty();
    assertThat(
            Arrays.stream(
                shop.newest().load().orElseThrow().collected().load().requestsPerSecond()))
        .allMatch(rate -> rate > 510);
  }

  @Test
  void newReplicasThatAreNeverScrapedAreMissed() throws Exception {
    SimulatedService shop = ofSmallReplicas(second -> second < 30 ? 570 : 870, 10);
    shop.damage = lost(replica -> replica >= 10, 0, 9999);
    assertThat(shop.playUntil(900).subList(8, 61)).allMatch(count -> count >= 14 && count <= 19);
    assertThat(shop.newest().served().doubt().orElseThrow()).startsWith("10 of 1");
  }

  @Test
  void aFleetThatAlwaysLacksSomeScrapeShrinksAsFastAsAWholeOne() throws Exception {
    IntToDoubleFunction load = second -> second < 30 ? 1170 : 260;
    SimulatedService flaky = ofSmallReplicas(load, 20);
    flaky.damage =
        (replica, sample) -> Optional.of(sample).filter(s -> (s.second() / 15 + replica) % 7 != 0);
    List<Integer> whole = ofSmallReplicas(load, 20).playUntil(300);
    List<Integer> counts = flaky.playUntil(300);
    assertThat(whole).last().isEqualTo(5);
    // The gaps add to the errors of the forecast, and so to the headroom.
    assertThat(counts).last().isIn(5, 6);
    assertThat(counts.indexOf(counts.get(counts.size() - 1)))
        .isLessThanOrEqualTo(whole.indexOf(5) + 1);
    assertThat(flaky.decisions).allMatch(decision -> decision.served().doubt().isEmpty());
  }

  @Test
  void aFleetThatAlwaysLacksSomeScrapeIsReadWithItsWholeLoadAfterARise() throws Exception {
    SimulatedService flaky = ofSmallReplicas(second -> second < 30 ? 570 : 870, 10);
    flaky.damage =
        (replica, sample) -> Optional.of(sample).filter(s -> (s.second() / 15 + replica) % 7 != 0);

    assertThat(flaky.playUntil(450)).last().matches(count -> count >= 15 && count <= 17);
    assertThat(flaky.newest().load().orElseThrow().collected().load().latest())
        .isCloseTo(870, within(9.0));
    assertThat(flaky.newest().served().doubt()).isEmpty();
  }

  @ParameterizedTest(name = "{0} replicas are {1} s late")
  @CsvSource({"4, 10", "4, 45", "10, 30"})
  void lateSamplesNeitherLowerTheCountNorStopARealFall(int replicas, int seconds) throws Exception {
    SimulatedService shop = ofSmallReplicas(second -> second < 120 ? 570 : 270, 10);
    shop.damage = late(replica -> replica < replicas, seconds);
    List<Integer> counts = shop.playUntil(600);
    assertThat(counts.subList(0, 9)).allMatch(count -> count == 10 || count == 11);
    assertThat(counts).allMatch(count -> count >= 5).last().isEqualTo(5);
  }

  /** The first five minutes let the count settle, and its new replicas be measured. */
  @ParameterizedTest
  @ValueSource(ints = {5, 20, 60})
  void anyScrapeIntervalWorksWithoutASettingAndSurvivesALostScrape(int seconds) throws Exception {
    SimulatedService shop = ofSmallReplicas(second -> second < 540 ? 570 : 870, 10);
    shop.scrapeSeconds = seconds;
    shop.damage = lost(replica -> true, 360, 360 + seconds);
    List<Integer> counts = shop.playUntil(840);
    int settled = counts.get(20);
    assertThat(settled).isBetween(10, 13);
    assertThat(counts.subList(20, 37)).allMatch(n -> n >= 10 && Math.abs(n - settled) <= 1);
    assertThat(shop.decisions.subList(20, 37)).allMatch(each -> each.served().doubt().isEmpty());
    assertThat(counts.get(counts.size() - 1)).isBetween(15, 20);
  }

  @ParameterizedTest(name = "a counter is {0} times its value once, at {1} s")
  @CsvSource({"0.999, 30", "0, 30", "1.05, 30", "0.999, -1800", "0, -1800", "1.05, -1800"})
  void oneFalseSampleChangesNothingLasting(double factor, int second) throws Exception {
    SimulatedService shop = ofSmallReplicas(at -> 570, 10);
    shop.damage = miscounted(second, factor);
    List<Integer> counts = shop.playUntil(180);
    assertThat(counts).allMatch(count -> count >= 10).last().matches(count -> count <= 11);
    assertThat(factor > 1 || Collections.max(counts) <= 11).as("%s", counts).isTrue();
    assertThat(shop.newest().slo().orElseThrow().unservedRequests()).isZero();
    assertThat(highestKnownRate(shop.newest())).isLessThan(640);
    double[] history =
        shop.newest().load().orElseThrow().collected().load().past().history().requestsPerSecond();
    assertThat(Arrays.stream(history)).isNotEmpty().noneMatch(rate -> rate > 640);
  }

  @Test
  void aRealSurgeOfFiftyTimesIsAnsweredAtOnceAndSpendsTheBudget() throws Exception {
    SimulatedService shop = service(second -> second < 30 ? 50 : 2500, 1);
    assertThat(shop.playUntil(75).get(4)).isGreaterThanOrEqualTo(6);
    assertThat(shop.newest().slo().orElseThrow().unservedRequests()).isGreaterThan(10_000);
  }

  @ParameterizedTest(name = "a mean of {0} s for {1} s")
  @CsvSource({"120, 30", "120, 60", "1, 15"})
  void streamsThatCloseAddNoReplica(double meanSeconds, int seconds) throws Exception {
    SimulatedService shop = service(second -> 570, 10);
    shop.responseSeconds = second -> second >= 30 && second < 30 + seconds ? meanSeconds : 0.1;
    assertThat(shop.playUntil(210)).allMatch(count -> count <= 11);
    assertThat(shop.newest().slo().orElseThrow().unservedRequests()).isZero();
  }

  @ParameterizedTest(name = "service level {0}")
  @ValueSource(doubles = {0, 99.9})
  void theLastReplicaStopsAfterFifteenMinutesAndStaysStopped(double level) throws Exception {
    SimulatedService shop = service(second -> second < -600 ? 5 : 0, 1);
    shop.parameters.put(Parameter.SERVICE_LEVEL, level);
    shop.limits = new Limits(0, 10);
    shop.shared.put("pfy_activator_pending_requests", second -> second < 900 ? 0 : 1);
    List<Integer> counts = shop.playUntil(900);
    assertThat(counts.subList(0, 20)).containsOnly(1);
    assertThat(counts.subList(23, 60)).containsOnly(0);
    assertThat(counts).as("a request waits").last().matches(count -> count >= 1);
  }

  @ParameterizedTest(name = "service level {0}")
  @ValueSource(doubles = {0, 99.9})
  void aQueueThatWorksKeepsAReplicaAlthoughNothingWaits(double level) throws Exception {
    SimulatedService worker = service(second -> 0, 1);
    worker.parameters.put(Parameter.SERVICE_LEVEL, level);
    worker.limits = new Limits(0, 10);
    worker.shared.put("pfy_executor_queue_processed_total", second -> 3.0 * (second + 9999));
    assertThat(worker.playUntil(45)).containsOnly(1);
  }

  @Test
  void aQueueRaisesTheCountOfAnApplicationThatHasCountedNoRequest() throws Exception {
    SimulatedService worker = service(second -> 0, 1);
    worker.damage = lost(replica -> true, -9999, 9999);
    worker.shared.put("pfy_executor_queue_waiting", second -> second < 15 ? 20 : 1);
    assertThat(worker.playUntil(90)).containsOnly(4);
    assertThat(worker.newest().reason()).contains("no request rate is measured");
  }

  @Test
  void aLargeFleetMeetsItsNeedWithinTwoMinutes() throws Exception {
    SimulatedService shop = ofSmallReplicas(second -> second < 0 ? 5900 : 23_500, 100);
    shop.noise = 0;
    assertThat(shop.playUntil(120)).last().matches(count -> count >= 392);
    assertThat(shop.decisions.get(1).reason()).contains("max_scale_up allows 49 more a step");
  }

  /** The loads cover the range from one count to the next. Noise may add one replica, once. */
  @ParameterizedTest(name = "service level {0}, {1} days known, {2} requests/s, from {3} replicas")
  @CsvSource({
    "99.9, 0, 600, 4",
    "99.9, 0, 570, 16",
    "99.9, 0, 560, 16",
    "99.9, 3, 600, 3",
    "99.9, 3, 620, 12",
    "99.9, 3, 640, 7",
    "99.9, 3, 660, 7",
    "99.9, 3, 680, 7",
    "0, 0, 600, 3",
    "0, 0, 630, 12",
    "0, 3, 660, 12"
  })
  void atAConstantLoadTheCountRests(double level, int days, double load, int replicas)
      throws Exception {
    SimulatedService shop = service(second -> load, replicas);
    shop.knownFor(days);
    shop.parameters.put(Parameter.SERVICE_LEVEL, level);
    shop.noise = 0.03;
    List<Integer> counts = shop.playUntil(1800).subList(8, 121);
    assertThat(
            IntStream.range(1, counts.size()).filter(i -> !counts.get(i).equals(counts.get(i - 1))))
        .as("changes of %s", counts)
        .hasSizeLessThanOrEqualTo(1);
  }

  static IntStream seeds() {
    return IntStream.range(0, RandomCases.of(80));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noDamageLowersACountByMoreThanOneReplica(int seed) throws Exception {
    Random random = new Random(7919L * seed + 1);
    double phase = 2 * Math.PI * random.nextDouble();
    IntToDoubleFunction load = second -> 600 + 200 * Math.sin(phase + second / 600.0);
    int replicas = (int) Math.ceil(load.applyAsDouble(0) / 60);
    SimulatedService healthy = ofSmallReplicas(load, replicas);
    SimulatedService damaged = ofSmallReplicas(load, replicas);
    healthy.scrapeSeconds = List.of(5, 15, 15, 20).get(random.nextInt(4));
    damaged.scrapeSeconds = healthy.scrapeSeconds;
    for (int faults = 1 + random.nextInt(3); faults > 0; faults--) {
      damaged.damage = damaged.damage.and(randomDamage(random));
    }
    int burst = random.nextInt(1200);
    damaged.responseSeconds = second -> second >= burst && second < burst + 30 ? 120 : 0.1;

    List<Integer> expected = healthy.playUntil(600);
    List<Integer> counts = damaged.playUntil(600);

    assertThat(IntStream.range(0, counts.size()).filter(i -> counts.get(i) < expected.get(i) - 1))
        .as("steps at which %s is too far below %s", counts, expected)
        .isEmpty();
  }

  private static Damage randomDamage(Random random) {
    int from = random.nextInt(500) - 100;
    int rest = random.nextInt(3);
    IntPredicate some = replica -> replica % 3 == rest;
    return switch (random.nextInt(5)) {
      case 0 -> lost(some, from, from + 30 + random.nextInt(600));
      case 1 -> lost(replica -> true, from, from + 15);
      case 2 -> late(some, 5 + random.nextInt(40));
      case 3 -> miscounted(from, List.of(0.0, 0.999, 1.05).get(rest));
      default -> (replica, s) -> Optional.of(s).filter(kept -> random.nextInt(20) > 0);
    };
  }
}
