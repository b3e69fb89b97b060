package io.productify.kubernetes.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "karpenter.sh/disrupted | NoSchedule | key: other, operator: Exists | false",
        "ToBeDeletedByClusterAutoscaler | NoSchedule | key: other | false",
        "node.kubernetes.io/out-of-service | NoExecute | key: other | false",
        "node.kubernetes.io/not-ready | NoSchedule | key: other | true",
        "node.kubernetes.io/unreachable | NoExecute | key: other | true",
        "node.kubernetes.io/disk-pressure | NoSchedule | key: other | true",
        "pool | PreferNoSchedule | key: other | true",
        "pool | NoSchedule | operator: Exists | true",
        "pool | NoSchedule | key: pool, value: a | true",
        "pool | NoSchedule | key: pool, operator: Equal, value: b | false",
        "pool | NoExecute | key: pool, operator: Exists, effect: NoSchedule | false"
      })
  void aTaintKeepsAPodAwayUnlessItIsToleratedOrACondition(
      String key, String effect, String toleration, boolean admitted) {
    Node node =
        Node.of(
            Json.parse(
                "{spec: {taints: [{key: '%s', value: a, effect: %s}]}}".formatted(key, effect)));

    assertThat(node.admits(List.of(Json.parse("{" + toleration + "}")))).isEqualTo(admitted);
    assertThat(new Workload.Pods(0, Optional.empty(), Optional.empty()).tolerate(node))
        .as("unknown tolerations")
        .isTrue();
  }
}
