package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.plan.learning.RequestNeed;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.NoiseProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import io.productify.optimizer.simulation.service.Variation;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Services that give no warning before they fail. A full replica serves 16 requests/s, and 60
 * requests/s have run on eight.
 */
class FragileServicesTest {

  enum Kind {
    /** An unbounded queue, and clients that time out and retry. */
    RETRYING,
    WITHOUT_A_QUEUE,
    /** Its CPU and its 200 threads are far from full when its four connections are. */
    WITH_ROOMY_LIMITS;

    ServiceProfile profile() {
      ServiceProfile retrying =
          new ServiceProfile()
              .awaits(0.3)
              .queue(ServiceProfile.UNBOUNDED)
              .worksForLeftClients(true)
              .timeout(3)
              .retries(2)
              .noise(
                  new NoiseProfile()
                      .with(NoiseProfile.Of.LOAD, Variation.drifting(0.04, 900))
                      .with(NoiseProfile.Of.AWAITING, Variation.drifting(0.25, 600)));
      return switch (this) {
        case RETRYING -> retrying;
        case WITHOUT_A_QUEUE -> retrying.workers(16, 1).timeout(20).queue(0).retries(0);
        case WITH_ROOMY_LIMITS -> retrying.exportsThreads(200).cpu(new CpuProfile().size(4, 4));
      };
    }

    Scenario scenario() {
      return new Scenario()
          .service(profile())
          .onKubernetes()
          .load(second -> 60)
          .startup(90)
          .history("3h")
          .earlierCount(8);
    }
  }

  private static double lostAfterTests(Timeline timeline) {
    return timeline.slo().measured().orElseThrow().lostAfterTests();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void withoutALimitNoReplicaGetsMoreThanItHasServed(Kind kind) {
    Run run = kind.scenario().earlierCount(10).start();
    double first = run.play("10m").capacity();

    Timeline hours = run.play("6h");

    assertThat(hours.good()).as("%s", hours).isGreaterThan(99.99);
    assertThat(hours.reasons()).noneMatch(reason -> reason.contains(RequestNeed.PROBING));
    assertThat(hours.capacity()).isLessThanOrEqualTo(1.03 * first);
  }

  @Test
  void theRateOfALoadTestIsReachedWithoutALoss() {
    Timeline hour =
        Kind.RETRYING
            .scenario()
            .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 12)
            .start()
            .play("1h");

    assertThat(hour.lost()).as("%s", hour).isZero();
    assertThat(hour.lastCount()).isLessThanOrEqualTo(6);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Tag("slow")
  void aLimitThatIsTooHighCostsRequestsAtMostOnceAlsoOverARestart(long seed) {
    Run run =
        Kind.RETRYING
            .scenario()
            .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 30)
            .seed(seed)
            .start();

    Timeline first = run.play("2h");
    Timeline later = run.play("6h", Fault.RESTART.lasting("30s"));

    assertThat(later.lost()).as("%s%n%s", first, later).isZero();
    assertThat(later.capacity()).isLessThan(14);
  }

  @Test
  void theLossesOfAFailedStepAreItsOwn() {
    Timeline hour =
        Kind.RETRYING
            .scenario()
            .load(second -> 36)
            .earlierCount(3)
            .service(
                Kind.RETRYING
                    .profile()
                    .awaits(0)
                    .noise(new NoiseProfile())
                    .workers(40, 2.5)
                    .timeout(12))
            .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 30)
            .start()
            .play("40m");

    assertThat(hour.lost()).as("%s", hour).isPositive();
    assertThat(lostAfterTests(hour))
        .as("%s", hour)
        .isGreaterThan(0.8 * (100 - hour.slo().served()));
    assertThat(hour.reasons()).noneMatch(reason -> reason.contains("higher than any known"));
  }

  @Test
  void noStepStartsWhileScaleUpsArePaused() {
    Timeline paused =
        Kind.RETRYING
            .scenario()
            .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 12)
            .policy(Parameter.PAUSE_SCALE_UP, true)
            .start()
            .play("20m");

    assertThat(paused.reasons()).noneMatch(reason -> reason.contains(RequestNeed.PROBING));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNearlyIdleServiceShrinksOnlyWhereItsCpuIsRead(boolean withCpu) {
    ServiceProfile quick = new ServiceProfile().workers(1, 0.02);

    Timeline run =
        Kind.RETRYING
            .scenario()
            .service(withCpu ? quick.cpu(new CpuProfile().size(1, 1)) : quick)
            .history("10m")
            .earlierCount(20)
            .start()
            .play("20m");

    assertThat(run.lost()).isZero();
    assertThat(run.lastCount()).as("%s", run).isBetween(withCpu ? 4 : 19, withCpu ? 6 : 21);
  }

  /** After four hours and a restart, nothing tells that a second proxy has ever been scraped. */
  @Test
  @Tag("slow")
  void aLostScrapeTargetRemovesNoReplicaWhoseCpuIsRead() {
    Run run =
        new Scenario()
            .service(new ServiceProfile().cpu(new CpuProfile()))
            .onKubernetes()
            .proxies(2)
            .loadTested()
            .start();
    int usual = run.play("30m").lastCount();

    Timeline halved =
        run.play("5h", Fault.LOST_SCRAPES.of(1), Fault.RESTART.lasting("30s").at("260m"));

    assertThat(Collections.min(halved.counts())).as("%s", halved).isGreaterThanOrEqualTo(usual - 1);
    assertThat(halved.good()).isGreaterThan(99.9);
  }

  /** Half of the requests take a way that no counter sees. */
  @Test
  void aLoadThatReadsTooLowRemovesNoReplicaWhoseCpuIsRead() {
    Run run =
        new Scenario()
            .service(new ServiceProfile().cpu(new CpuProfile()))
            .onKubernetes()
            .load(second -> second < 1200 ? 100 : 50)
            .earlierCount(8)
            .start();
    int usual = run.play("20m").lastCount();

    Timeline moved = run.play("20m", Fault.RELEASE.of(0.5));

    assertThat(Collections.min(moved.counts())).as("%s", moved).isGreaterThanOrEqualTo(usual - 1);
    assertThat(moved.good()).isGreaterThan(99.9);
  }
}
