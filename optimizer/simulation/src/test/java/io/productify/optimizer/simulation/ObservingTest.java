package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.view.baseline.Autoscaler;
import io.productify.optimizer.view.baseline.NamedSettings;
import io.productify.optimizer.view.baseline.PodAutoscaler;
import io.productify.optimizer.view.serving.PlanProjection;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** On Kubernetes with scrapes every 30 s: another autoscaler scales, and the optimizer observes. */
class ObservingTest {

  private static final Limits LIMITS = new Limits(2, 100);

  private final Scenario scenario = new Scenario().onKubernetes().scrapes(30, 0);
  private final Map<Parameter, Object> policy =
      new EnumMap<>(Map.of(Parameter.SERVICE_LEVEL, 99.9));
  private final List<Integer> recommended = new ArrayList<>();

  private static Autoscaler hpa() {
    return new PodAutoscaler(NamedSettings.parse("hpa:target=0.5"));
  }

  /** The request has the size of a small pod, from which no capacity must be guessed. */
  private Run beside(Autoscaler other, Run run) {
    Autoscaler both =
        snapshot -> {
          OptionalInt count = other.decide(snapshot);
          int pending = Math.max(0, count.orElse(snapshot.asked()) - snapshot.running());
          PlanRequest request =
              new PlanRequest(
                  run.installation().target(),
                  new PlanRequest.Check(
                      "controller", "kubernetes", new PluginSamples("", List.of())),
                  new PlanRequest.Counts(snapshot.running(), pending, LIMITS),
                  new PlanRequest.Options(15, Optional.empty(), policy),
                  new PlanRequest.Reported(
                      Optional.empty(), Optional.of(new Allocation(20, 1 << 25)), false));
          Decision answer = run.installation().answer(request.asObserved()).orElseThrow();
          assertThat(answer.noChange()).isTrue();
          recommended.add(PlanProjection.of(answer).recommended());
          return count;
        };
    return new Run(
        run.simulation(),
        new Agent(both, new Agent.Policy(LIMITS, 15, 0, 0, true)),
        run.installation());
  }

  private double recommendedHours() {
    return recommended.stream().mapToInt(count -> count).sum() * 15 / 3600.0;
  }

  @Test
  void theFirstPlansDoNotGuessACapacityFromTheSizeOfAPod() {
    Run shop = scenario.load(second -> 20).earlierCount(2).start();

    Timeline first = beside(snapshot -> OptionalInt.of(2), shop).play("5m");

    assertThat(first.reasons()).noneMatch(reason -> reason.contains("could not be read"));
    assertThat(recommended).allMatch(count -> count <= 3);
  }

  @Test
  @Tag("slow")
  void itLearnsFromTheHpaWithoutAProbeAndKeepsThePromiseInTheTakeover() {
    policy.put(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 14.4);
    Run shop =
        scenario
            .startup(120)
            .load(second -> 60 + Math.max(0, Math.min(60, second / 60.0)))
            .loadTested()
            .start();

    Timeline observed = beside(hpa(), shop).play("2h");
    Timeline served = shop.play("1h");

    assertThat(observed.reasons()).noneMatch(reason -> reason.contains("to test whether"));
    assertThat(observed.lastDecision().parameters().startupDelaySteps() * 15).isBetween(120, 150);
    assertThat(served.good()).as("%s", served).isGreaterThan(99.9);
    assertThat(served.lastCount()).isLessThan(observed.lastCount());
  }

  @Test
  @Tag("slow")
  void withAKnownCapacityTheRecommendedHoursAreThoseThatItWouldHaveRun() {
    policy.putAll(
        Map.of(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 14.0, Parameter.LEARN_CAPACITY, false));
    policy.forEach(scenario::policy);
    scenario.load(second -> 100 + 40 * StrictMath.sin(second / 2000.0));

    beside(snapshot -> OptionalInt.of(40), scenario.start()).play("3h");

    assertThat(recommendedHours() / scenario.start().play("3h").replicaHours()).isBetween(0.9, 1.1);
  }

  @Test
  void theWaitForANodeIsPartOfTheStartupTime() {
    Run shop =
        scenario.earlierCount(8).with(Fault.FULL_CLUSTER.of(1).at("0s").lasting("4m")).start();

    Timeline all = beside(snapshot -> OptionalInt.of(12), shop).play("10m");

    assertThat(all.lastDecision().parameters().startupDelaySteps() * 15).isBetween(300, 330);
  }
}
