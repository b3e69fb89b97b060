package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.control.Limits;
import io.productify.e2e.nomad.ClusterNode;
import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.parts.AutoscalerAgent;
import io.productify.e2e.parts.HclText;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeShareTest {
  private static final GroupId CACHE = new GroupId("cache", "cache");

  @Test
  void aNodeThatIsCordonedChangesTheCount() {
    try (Stage stage = Stage.shared("node-share")) {
      stage.cluster.add(CACHE, new Limits(0, 20), 4);
      stage.cluster.addNodes(nodes(8, "cache"));
      stage.cluster.addNodes(nodes(6, "web"));
      AutoscalerAgent agent = stage.agent(policy(stage));
      // Half of the eight of the class.
      agent.awaitEvaluation(
          CACHE, 0, line -> line.to() == 4 && line.reason().contains("node share"));
      assertThat(stage.cluster.calls(CACHE)).isEmpty();

      int cordoned = agent.log().mark();
      stage.cluster.eligible("cache-1", false);
      agent.awaitEvaluation(CACHE, cordoned, line -> line.to() == 3);

      stage.awaitCount(CACHE, count -> count == 3);

      stage.cluster.eligible("cache-2", false);
      stage.cluster.eligible("cache-3", false);
      // Half of five is two, below the policy's three: then none at all.
      stage.awaitCount(CACHE, count -> count == 0);

      stage.cluster.eligible("cache-2", true);
      stage.awaitCall(CACHE, call -> call.before() == 0 && call.count().orElse(-1) == 3);
    }
  }

  private static List<ClusterNode> nodes(int count, String nodeClass) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> ClusterNode.of(nodeClass + "-" + i, nodeClass))
        .toList();
  }

  /** The shipped policy at the pace of a test, without what holds a change back on purpose. */
  private static HclText policy(Stage stage) {
    return Stage.patient(
            HclText.read(stage.scene.parts().policies().resolve("files/node-share.hcl")))
        .setText("evaluation_interval", "1s")
        .setText("cooldown", "1s")
        .set("cache_size", "1")
        .set("scale_up_tolerance_percent", "0")
        .set("scale_down_tolerance_percent", "0")
        .setText("scale_up_stabilization", "0s")
        .setText("scale_down_stabilization", "0s");
  }
}
