package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.BUSY_LOOP;
import static io.productify.optimizer.simulation.fault.Fault.COSTLY_REQUESTS;
import static io.productify.optimizer.simulation.fault.Fault.FAILING_DEPENDENCY;
import static io.productify.optimizer.simulation.fault.Fault.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.Collections;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** CPU beside counted requests. Each case is compared with the same policy without CPU. */
class CpuBesideRequestsTest {

  private static Scenario service(ServiceProfile profile, boolean withCpu) {
    return new Scenario()
        .service(profile)
        .onKubernetes()
        .loadTested()
        .policy(Parameter.CPU_WITNESS, withCpu);
  }

  private static ServiceProfile bound() {
    return new ServiceProfile().cpu(new CpuProfile());
  }

  @Test
  @Tag("slow")
  void aPoolThatIsFullAtLittleCpuIsScaledAsWithoutIt() {
    Function<Boolean, Timeline> played =
        withCpu ->
            service(new ServiceProfile().cpu(new CpuProfile().perWorker(0.02)), withCpu)
                .earlierCount(32)
                .start()
                .play("1h");
    Timeline with = played.apply(true);
    Timeline without = played.apply(false);

    assertThat(with.replicaHours()).isCloseTo(without.replicaHours(), withinPercentage(5));
    assertThat(with.good()).as("%s", with).isGreaterThanOrEqualTo(without.good() - 0.01);
  }

  @Test
  @Tag("slow")
  void withoutSeriesOfCpuTheCountsAreThoseWithoutTheSetting() {
    assertThat(service(new ServiceProfile(), true).start().play("1h").counts())
        .isEqualTo(service(bound(), false).start().play("1h").counts());
  }

  @Test
  @Tag("slow")
  void expensiveHoursThatRecurAreForecastAndLeaveNoTrace() {
    Function<Boolean, Run> nightly =
        withCpu ->
            service(bound().timeout(30), withCpu)
                .load(Scenario.shop(120))
                .history("3d")
                .with(
                    LongStream.rangeClosed(-3, 0)
                        .mapToObj(
                            day -> new Event(COSTLY_REQUESTS, 0.25, day * 86_400 + 7200, 3600))
                        .toArray(Event[]::new))
                .start();
    Run run = nightly.apply(true);
    double before = run.play("110m").capacity();

    Timeline export = run.play("65m");
    Timeline after = run.play("40m");

    assertThat(export.lost()).isLessThan(nightly.apply(false).play("175m").lost() / 5);
    assertThat(export.reasons())
        .anyMatch(reason -> reason.contains("requests took more CPU at this time on earlier days"));
    assertThat(export.lastDecision().reason()).contains("times its baseline CPU");
    assertThat(after.capacity()).isGreaterThanOrEqualTo(0.9 * before);
  }

  /** Most of the response time is a wait that holds no worker, so it hardly shows the release. */
  @Test
  @Tag("slow")
  @Tag("nightly")
  void aSlowerReleaseIsKnownAtNight() {
    Function<Boolean, Timeline> morning =
        withCpu -> {
          Run run =
              service(bound().awaits(2).timeout(10), withCpu)
                  .load(Scenario.shop(120))
                  .history("3d")
                  .start();
          run.play("31h", RELEASE.of(0.6).at("25h"));
          return run.play("2h");
        };

    assertThat(morning.apply(true).lost()).isLessThan(morning.apply(false).lost() / 5);
  }

  @Test
  @Tag("slow")
  void aHigherCostOfARequestEndsWithItsRelease() {
    Run run =
        service(new ServiceProfile().cpu(new CpuProfile().idle(0.3).size(2.3, 2.3)), true)
            .limits(8, 100)
            .history("25h")
            .start();
    run.play("30m");

    Timeline slower = run.play("20m", RELEASE.of(0.6).lasting("30m"));
    Timeline quiet = run.play("40m");

    assertThat(slower.lastDecision().reason()).contains("times its baseline CPU");
    assertThat(quiet.lastDecision().reason()).doesNotContain("times its baseline CPU");
  }

  /** Its own metrics show neither the queue nor the requests that fail in it. */
  @Test
  @Tag("slow")
  void replicasAtTheirLimitGetMoreDespiteAVerdict() {
    Function<Boolean, Timeline> overload =
        withCpu -> {
          Run run = service(bound().hidesWaiting().queue(4), withCpu).start();
          run.play("1h");
          run.play("15m", FAILING_DEPENDENCY.of(0.5).lasting("1h"));
          run.play("6m", RELEASE.of(0.6));
          return run.play("20m");
        };

    assertThat(overload.apply(true).good())
        .isGreaterThan(98)
        .isGreaterThan(overload.apply(false).good());
  }

  @Test
  @Tag("slow")
  void aBusyLoopGetsOneTrial() {
    Run run = service(bound(), true).start();
    int usual = run.play("1h").lastCount();

    Timeline spinning = run.play("45m", BUSY_LOOP.of(2));

    assertThat(Collections.max(spinning.counts())).isBetween(2 * usual - 2, 2 * usual + 2);
    assertThat(spinning.lastCount()).isLessThanOrEqualTo(usual + 1);
    assertThat(spinning.lastDecision().reason())
        .contains("a container is at its CPU limit, and more replicas did not help");
  }

  @Test
  void aRequestIsNoLimit() {
    ServiceProfile burstable =
        new ServiceProfile().cpu(new CpuProfile().size(0.5, Double.POSITIVE_INFINITY));

    Timeline played = service(burstable, true).start().play("1h");

    assertThat(played.lastCount()).isLessThanOrEqualTo(9);
    assertThat(played.reasons()).noneMatch(reason -> reason.contains("CPU limit"));
  }
}
