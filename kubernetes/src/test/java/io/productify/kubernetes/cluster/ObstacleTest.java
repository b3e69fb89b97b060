package io.productify.kubernetes.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObstacleTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "state: {waiting: {reason: ContainerCreating}} | none",
        "state: {running: {}}, restartCount: 7 | none",
        "state: {terminated: {exitCode: 0}}, restartCount: 1 | none",
        "state: {waiting: {reason: ErrImagePull}} | ImagePullBackOff",
        "state: {waiting: {reason: ImagePullBackOff}} | ImagePullBackOff",
        "state: {waiting: {reason: CrashLoopBackOff}} | CrashLoopBackOff",
        "state: {terminated: {exitCode: 137}}, restartCount: 1 | CrashLoopBackOff",
        "state: {waiting: {reason: CreateContainerConfigError}} | CreateContainerError"
      })
  void theStateOfAContainerNamesIt(String container, String reason) {
    for (String kind : List.of("containerStatuses", "initContainerStatuses")) {
      Json pod = Json.parse("{status: {%s: [{%s}]}}".formatted(kind, container));

      assertThat(Obstacle.ofPod(pod).map(Obstacle::reason).orElse("none")).isEqualTo(reason);
    }
  }
}
