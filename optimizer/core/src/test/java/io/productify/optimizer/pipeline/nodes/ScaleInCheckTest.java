package io.productify.optimizer.pipeline.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.productify.optimizer.load.NodeUsageSource.NodeUsage;
import io.productify.optimizer.load.NodeUsageSource.Use;
import io.productify.optimizer.pipeline.nodes.ScaleInCheck.Answer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The checks in their order, each for a node that may be removed and for one that may not. */
class ScaleInCheckTest {

  private static final ScaleInCheck.Rules RULES =
      new ScaleInCheck.Rules(Duration.ofMinutes(10), Duration.ofMinutes(5), 2, 65);

  /** Three nodes use 30 of 100 each: without one of them the others use 45. */
  private static final Map<String, NodeUsage> NODES =
      Map.of("a", NodeUsage.of(30, 100), "b", NodeUsage.of(30, 100), "c", NodeUsage.of(30, 100));

  private static Answer ask(String node, Map<String, NodeUsage> nodes) {
    return new ScaleInCheck(node, nodes, false, Optional.empty(), Optional.empty(), RULES).answer();
  }

  private static void assertDenied(Answer answer, String reason) {
    assertThat(answer).isEqualTo(new Answer(false, reason));
  }

  private static Answer after(int scaleOutSeconds, int scaleInSeconds) {
    return new ScaleInCheck(
            "a",
            NODES,
            false,
            Optional.of(Duration.ofSeconds(scaleOutSeconds)),
            Optional.of(Duration.ofSeconds(scaleInSeconds)),
            RULES)
        .answer();
  }

  @Test
  void aNodeIsRemovedIfTheOthersHaveRoom() {
    assertThat(ask("a", NODES)).isEqualTo(new Answer(true, "safe"));
  }

  @Test
  void noNodeIsRemovedDuringTheCooldownAfterAScaleOut() {
    assertDenied(after(599, 9999), "post-scale-out cooldown");
    assertThat(after(600, 9999).approved()).isTrue();
  }

  @Test
  void noNodeIsRemovedDuringTheCooldownAfterAScaleIn() {
    assertDenied(after(9999, 299), "scale-in cooldown");
    assertThat(after(9999, 300).approved()).isTrue();
  }

  @Test
  void anUnknownNodeIsNotApproved() {
    assertDenied(
        ask("z", NODES),
        "the node is not among the active nodes of the pool: they have names such as a, b, c");
    assertThat(ask("z", Map.of()).reason()).contains("publish_node_metrics");
  }

  @Test
  void theMinimumOfNodesIsKept() {
    assertDenied(
        ask("a", Map.of("a", NodeUsage.of(1, 100), "b", NodeUsage.of(1, 100))),
        "at minimum node count: 2 of at least 2");
    ScaleInCheck.Rules one = new ScaleInCheck.Rules(Duration.ZERO, Duration.ZERO, 1, 65);
    Map<String, NodeUsage> single = Map.of("a", NodeUsage.of(0, 100));
    assertThat(
            new ScaleInCheck("a", single, false, Optional.empty(), Optional.empty(), one)
                .answer()
                .approved())
        .isFalse();
  }

  @Test
  void noNodeIsRemovedWhileAllocationsWait() {
    ScaleInCheck waiting =
        new ScaleInCheck("a", NODES, true, Optional.empty(), Optional.empty(), RULES);
    assertDenied(waiting.answer(), "allocations of the pool wait for a node");
  }

  @Test
  void everyOtherNodeMustStayBelowTheThreshold() {
    // 30 spread over two nodes is 15 each: 49 becomes 64, 50 becomes 65.
    Map<String, NodeUsage> below =
        Map.of("a", NodeUsage.of(30, 100), "b", NodeUsage.of(49, 100), "c", NodeUsage.of(0, 100));
    assertThat(ask("a", below).approved()).isTrue();
    Map<String, NodeUsage> at =
        Map.of("a", NodeUsage.of(30, 100), "b", NodeUsage.of(50, 100), "c", NodeUsage.of(0, 100));
    assertDenied(ask("a", at), "memory of node b would be at 65.0 %, not below 65.0 %");
  }

  @Test
  void theThresholdIsAPercentageOfEachNode() {
    // 40 spread over two nodes is 20 each: 10 % of 200, and 66.7 % of 30.
    Map<String, NodeUsage> small =
        Map.of("a", NodeUsage.of(40, 100), "b", NodeUsage.of(10, 200), "c", NodeUsage.of(0, 30));
    assertDenied(ask("a", small), "memory of node c would be at 66.7 %, not below 65.0 %");
  }

  @Test
  void noNodeIsRemovedIfAMemoryIsUnknown() {
    Map<String, NodeUsage> unknown =
        Map.of(
            "a",
            NodeUsage.of(30, 100),
            "b",
            NodeUsage.of(30, 100),
            "c",
            new NodeUsage(
                new Use(OptionalDouble.empty(), OptionalDouble.of(100)), Optional.empty()));
    assertDenied(ask("a", unknown), "the memory of node c is not known");
  }

  private static Map<String, NodeUsage> cores(Use a, Use b) {
    NodeUsage empty = NodeUsage.of(1, 100);
    return Map.of("a", empty.withCpu(a), "b", empty.withCpu(b), "c", empty.withCpu(Use.of(0, 4)));
  }

  @Test
  void theOthersMustCarryTheCpuToo() {
    assertThat(ask("a", cores(Use.of(1, 4), Use.of(2, 4))).approved()).isTrue();
    assertDenied(
        ask("a", cores(Use.of(3.6, 4), Use.of(3.6, 4))),
        "CPU of node b would be at 135.0 %, not below 65.0 %");
    assertDenied(ask("a", cores(Use.of(1, 4), Use.UNKNOWN)), "the CPU of node b is not known");
  }

  @Test
  void theCapacityAloneKnowsNoCooldownAndNoMinimum() {
    Function<Map<String, NodeUsage>, Answer> capacity =
        nodes ->
            new ScaleInCheck(
                    "a", nodes, true, Optional.of(Duration.ZERO), Optional.of(Duration.ZERO), RULES)
                .capacity();
    NodeUsage third = NodeUsage.of(32, 100);

    assertThat(capacity.apply(Map.of("a", third, "b", third)).approved()).isTrue();
    assertThat(capacity.apply(Map.of("a", third, "b", NodeUsage.of(33, 100))).approved()).isFalse();
    assertDenied(capacity.apply(Map.of("a", third)), "there is no other node");
  }

  @Test
  void rulesOutOfRangeAreRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new ScaleInCheck.Rules(Duration.ZERO, Duration.ZERO, 0, 65))
        .withMessage("min nodes must be at least 1, was 0");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new ScaleInCheck.Rules(Duration.ZERO, Duration.ZERO, 1, 101));
  }
}
