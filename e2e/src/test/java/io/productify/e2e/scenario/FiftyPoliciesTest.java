package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.control.Limits;
import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.nomad.ScaleCall;
import io.productify.e2e.parts.AutoscalerAgent;
import io.productify.e2e.parts.HclText;
import io.productify.e2e.process.ProcessStatus;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Fifty policies, each evaluated every second, one of them with an optimizer that hangs. The test
 * waits for 10 evaluations of each, or for {@code productify.evaluations}: 120 are two minutes.
 */
@Tag("nightly")
class FiftyPoliciesTest {

  private static final int EVALUATIONS = Integer.getInteger("productify.evaluations", 10);
  private static final Limits LIMITS = new Limits(1, 3);
  private static final int MAX_THREADS = 64;
  private static final int MAX_RESIDENT_KIB = 256 * 1024;

  @Test
  void areAllEvaluatedAndScaledWhileOneOfThemHasAnOptimizerThatHangs() {
    try (Stage stage = Stage.shared("fifty-policies")) {
      OptimizerDouble hanging = stage.scene.own(new OptimizerDouble());
      List<GroupId> well =
          IntStream.rangeClosed(1, 49)
              .mapToObj(i -> stage.group("app%02d".formatted(i), LIMITS, 1))
              .toList();
      GroupId stuck = stage.group("stuck", LIMITS, 2);
      // Three times what the largest count serves: no plan has a reason to lower one.
      well.forEach(group -> stage.exporter.load(group, 950));
      stage.exporter.load(stuck, 50);
      HclText ofStuck =
          hanging.askedBy(stage.policy(stuck).set("max", "3")).setText("run_deadline", "500ms");
      AutoscalerAgent agent =
          stage.agent(
              Stream.concat(
                      well.stream().map(group -> stage.policy(group).set("max", "3")),
                      Stream.of(ofStuck))
                  .toArray(HclText[]::new));
      // The agent is healthy before its plugin is: the first answer tells that there is a JVM.
      agent.awaitLine(0, "meta=.*source:");
      long jvm = agent.pluginJvm().pid();

      Stream.concat(well.stream(), Stream.of(stuck))
          .forEach(group -> awaitEvaluations(agent, group));
      for (GroupId group : well) {
        stage.awaitCount(group, count -> count == 3);
        assertThat(stage.cluster.calls(group)).as(group.job()).noneMatch(FiftyPoliciesTest::lowers);
      }

      assertThat(stage.cluster.calls(stuck)).isEmpty();
      assertThat(agent.log().lines()).noneMatch(line -> line.contains("failed to run check"));
      assertThat(agent.pluginJvm().pid()).isEqualTo(jvm);
      assertThat(ProcessStatus.of(jvm, "Threads").orElseThrow())
          .as("threads")
          .isLessThan(MAX_THREADS);
      assertThat(ProcessStatus.of(jvm, "VmHWM").orElseThrow())
          .as("KiB resident, at most")
          .isLessThan(MAX_RESIDENT_KIB);
    }
  }

  /** Waits for one evaluation after the other, because each wait has a time limit. */
  private static void awaitEvaluations(AutoscalerAgent agent, GroupId group) {
    while (agent.evaluations(group, 0).size() < EVALUATIONS) {
      agent.awaitEvaluation(group, agent.log().mark(), line -> true);
    }
  }

  private static boolean lowers(ScaleCall call) {
    return call.count().orElse(call.before()) < call.before();
  }
}
