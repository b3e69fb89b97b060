package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.pipeline.ShortReason;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays the table of the scale-up test, and the cases in which more replicas do not end a harm. */
class ScaleUpCasesTest {

  enum Load {
    PROXY,
    INSIDE,
    POOL,
    CONFIGURED,
    CPU,
    QUEUE;

    Scenario scenario() {
      Scenario usual = new Scenario().onKubernetes().load(second -> 60).history("20m");
      return switch (this) {
        case PROXY -> usual.loadTested();
        case INSIDE -> usual.service(new ServiceProfile().countsInside());
        case POOL -> usual.service(new ServiceProfile().countsInside().exportsPoolSize(true));
        case CONFIGURED ->
            usual
                .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 12.0)
                .policy(Parameter.LEARN_CAPACITY, false);
        case CPU ->
            usual
                .service(new ServiceProfile().cpu(new CpuProfile()))
                .byCpu()
                .policy(Parameter.MAX_CPU_UTILIZATION, 70);
        case QUEUE -> usual.queue("2m");
      };
    }
  }

  enum Trouble {
    FAILING_DEPENDENCY(Fault.FAILING_DEPENDENCY.of(0.3)),
    DATABASE_AT_ITS_LIMIT(Fault.SHARED_LIMIT.of(45)),
    SLOWER_RELEASE(Fault.RELEASE.of(0.4)),
    /** The load rises, and half of the replicas stop serving. */
    UNREADY_REPLICAS(Fault.SURGE.of(2), Fault.REPLICA_CRASH.of(3).lasting("0s"));

    private final Event[] events;

    Trouble(Event... events) {
      this.events = events;
    }
  }

  enum Mode {
    SERVE,
    ASSIST,
    OBSERVE
  }

  @ParameterizedTest
  @CsvFileSource(resources = "/scale-up-cases.txt", delimiter = '|')
  @Tag("slow")
  void eachKindOfLoadFollowsTheSameRules(
      Load load, Trouble trouble, Mode mode, double least, double most) {
    Scenario scenario = load.scenario();
    Run run = (mode == Mode.ASSIST ? scenario.assisting(0.7) : scenario).start();
    int usual = run.play("15m").lastCount();

    Run asked = mode == Mode.OBSERVE ? Observed.beside(usual, scenario, run) : run;
    Timeline incident = asked.play("15s", trouble.events);
    int highest = 0;
    for (int step = 0; step < 36; step++) {
      Step next = asked.step();
      incident.add(next);
      highest = Math.max(highest, next.decision().map(plan -> plan.plan().desired()[0]).orElse(0));
    }

    assertThat(highest / (double) usual).as("%s", incident).isBetween(least, most);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theSpareReplicasOfATestGoInOneStepUnlessTheRampIsSet(boolean rampIsSet) {
    Scenario scenario = Load.POOL.scenario().load(second -> 120).earlierUtilization(0.8);
    Run run = (rampIsSet ? scenario.policy(Parameter.MAX_SCALE_DOWN, 2) : scenario).start();
    run.play("15m");

    Timeline surge = run.play("15m", Fault.SURGE.of(1.5));

    List<Integer> counts = surge.counts();
    int largestFall =
        IntStream.range(1, counts.size())
            .map(i -> counts.get(i - 1) - counts.get(i))
            .max()
            .orElse(0);
    assertThat(largestFall > 2).as("%s", surge).isEqualTo(!rampIsSet);
    assertThat(counts.get(counts.size() - 1)).isLessThan(Collections.max(counts));
  }

  @Test
  void workersThatContendEndAtACountInBetween() {
    Run run = new Scenario().queue("2m").limits(1, 40).with(Fault.CONTENTION.of(9)).start();
    run.play("15m");

    Timeline first = run.play("20m", Fault.BATCH.of(20_000).lasting("0s"));
    Timeline later = run.play("10m");

    assertThat(Collections.max(first.counts())).as("%s", first).isGreaterThan(30);
    assertThat(first.counts().stream().filter(count -> count > 20))
        .as("%s", first)
        .hasSizeLessThan(10);
    assertThat(first.reasons()).anyMatch(reason -> reason.contains("lowered the throughput"));
    assertThat(later.good()).as("%s", later).isGreaterThan(99);
  }

  @ParameterizedTest
  @EnumSource(names = {"PROXY", "INSIDE"})
  void replicasThatExhaustADatabaseGoAtOnce(Load load) {
    Run run = load.scenario().load(second -> 140).earlierUtilization(0.8).start();
    int usual = run.play("15m").lastCount();

    Timeline incident = run.play("12m", Fault.CONTENTION.of(usual - 2));

    assertThat(incident.reasons()).anyMatch(reason -> reason.contains("lowered the throughput"));
    int highest = Collections.max(incident.counts());
    assertThat(Collections.frequency(incident.counts(), highest))
        .as("steps of 15 s\n%s", incident)
        .isLessThanOrEqualTo(14);
    assertThat(incident.counts().subList(incident.counts().lastIndexOf(highest) + 1, 48))
        .startsWith(usual)
        .anyMatch(count -> count > usual && count < highest);
  }

  /** More replicas lengthen the queue at the database, until every request times out. */
  @ParameterizedTest
  @ValueSource(ints = {45, 50})
  @Tag("slow")
  void replicasThatTurnAPartialLossIntoAnOutageGoAgain(int databaseLimit) {
    Run run = new Scenario().onKubernetes().load(second -> 60).history("20m").start();
    run.play("15m");
    run.play("20m", Fault.SHARED_LIMIT.of(databaseLimit).lasting("1h"));

    Timeline later = run.play("20m");

    assertThat(later.good()).as("%s", later).isGreaterThan(0.9 * 100 * databaseLimit / 60);
  }

  @Test
  void whileMostRequestsFailNoSaturatedReplicaGoes() {
    Run run = Load.PROXY.scenario().start();
    int usual = run.play("15m").lastCount();

    Timeline outage = run.play("15m", Fault.SHARED_LIMIT.of(10).lasting("15m"));

    assertThat(outage.counts()).as("%s", outage).isSorted();
    assertThat(outage.lastCount()).isGreaterThan(usual);
    assertThat(run.play("30m").lastCount()).as("%s", outage).isLessThan(outage.lastCount());
  }

  @Test
  void retriesThatOverloadTheMaximumGetTheirOwnReason() {
    ServiceProfile fragile =
        new ServiceProfile().queue(ServiceProfile.UNBOUNDED).retries(2).worksForLeftClients(true);
    Run run = new Scenario().service(fragile).load(second -> 60).limits(2, 8).start();
    run.play("15m");

    Timeline down = run.play("12m", Fault.SLOW_DEPENDENCY.of(2).lasting("2m"));

    assertThat(ShortReason.of(down.lastDecision()))
        .contains("retries seem to overload even the maximum. Shed load");
  }

  @Test
  void aLoadAboveTheMaximumIsNoRetryStorm() {
    Run run = new Scenario().load(second -> 60).limits(2, 8).start();
    run.play("15m");

    Timeline surge = run.play("10m", Fault.SURGE.of(6));

    assertThat(surge.reasons()).noneMatch(reason -> reason.contains("retries"));
    assertThat(ShortReason.of(surge.lastDecision())).contains("that is the maximum");
  }
}
