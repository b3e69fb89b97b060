package io.productify.kubernetes.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MinimumTest {

  private static final Json HPA = Json.parse("{metadata:{annotations:{}},spec:{minReplicas:2}}");
  private static final String APPLIED =
      "{metadata:{annotations:{'kubectl.kubernetes.io/last-applied-configuration':'{spec:{minReplicas:%d}}'}}}";

  private static int own(Json object) {
    return Manifests.podAutoscaler(object).minimum().own();
  }

  private static Json patched(Json object, String patch) {
    return Manifests.patched(object, Json.parse(patch));
  }

  @Test
  void theUsersMinimumOutlivesEveryWriteAndComesBackWithoutATrace() {
    Json raised = Manifests.withMinimum(Manifests.withMinimum(HPA, 7), 9);

    assertThat(raised.number("spec/minReplicas")).isEqualTo(9);
    assertThat(own(raised)).isEqualTo(2);
    assertThat(Manifests.withMinimum(raised, 1)).isEqualTo(HPA);
  }

  @Test
  void aFieldThatWasLeftOutIsLeftOutAgain() {
    Json scaledObject = Json.parse("{kind:ScaledObject,metadata:{annotations:{}},spec:{}}");
    Json raised = Manifests.withMinimum(scaledObject, 3);

    assertThat(raised.number("spec/minReplicaCount")).isEqualTo(3);
    assertThat(Manifests.withMinimum(raised, 0)).isEqualTo(scaledObject);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "{spec:{minReplicas:3}} | 3",
        "{spec:{minReplicas:8}} | 8",
        "{metadata:{annotations:{'productify.io/own-minimum':'1'}}} | 1",
        "{metadata:{annotations:{'productify.io/own-minimum':'two'}}} | 7",
        "{metadata:{annotations:{'productify.io/last-write':'[['}}} | 7",
        "{metadata:{managedFields:[{manager:helm,operation:Apply,fieldsV1:{'f:spec':{'f:minReplicas':{}}}}]}} | 7",
        "{metadata:{managedFields:[{manager:helm,operation:Apply,fieldsV1:{'f:spec':{'f:maxReplicas':{}}}}]}} | 2"
      })
  void aMinimumThatTheUserSetsIsAdopted(String patch, int own) {
    assertThat(own(patched(Manifests.withMinimum(HPA, 7), patch))).isEqualTo(own);
  }

  @Test
  void applyingTheWrittenMinimumAdoptsItButAnOlderApplyOfItDoesNot() {
    assertThat(own(patched(Manifests.withMinimum(HPA, 7), APPLIED.formatted(7)))).isEqualTo(7);
    assertThat(own(Manifests.withMinimum(patched(HPA, APPLIED.formatted(7)), 7))).isEqualTo(2);
  }
}
