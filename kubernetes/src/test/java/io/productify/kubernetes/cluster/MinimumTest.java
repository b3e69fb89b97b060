package io.productify.kubernetes.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    assertThat(Manifests.restored(raised)).isEqualTo(HPA);
  }

  @Test
  void aFieldThatWasLeftOutIsLeftOutAgain() {
    Json scaledObject = Json.parse("{kind:ScaledObject,metadata:{annotations:{}},spec:{}}");
    Json raised = Manifests.withMinimum(scaledObject, 3);

    assertThat(raised.number("spec/minReplicaCount")).isEqualTo(3);
    assertThat(Manifests.restored(raised)).isEqualTo(scaledObject);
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
        "{metadata:{managedFields:[{manager:helm,operation:Apply,fieldsV1:{'f:spec':{'f:minReplicas':{}}}}]}} | 2",
        "{metadata:{managedFields:[{manager:helm,operation:Apply,fieldsV1:{'f:spec':{'f:maxReplicas':{}}}}]}} | 2"
      })
  void aMinimumThatTheUserSetsIsAdopted(String patch, int own) {
    assertThat(own(patched(Manifests.withMinimum(HPA, 7), patch))).isEqualTo(own);
  }

  @ParameterizedTest
  @CsvSource({"7, 7", "7, 9", "9, 7", "7, 2"})
  void aWrittenMinimumIsNotAdoptedWhateverWasWrittenSince(int copied, int since) {
    Json written = Manifests.withMinimum(Manifests.withMinimum(HPA, copied), since);

    Json synced = patched(written.with("spec/minReplicas", copied), APPLIED.formatted(copied));

    assertThat(own(synced)).isEqualTo(2);
    assertThat(Manifests.podAutoscaler(synced).minimum().isRaisedByAnother()).isTrue();
  }

  @Test
  void norIsItIfTheObjectIsReplacedWithoutTheAnnotations() {
    PodAutoscaler before = Manifests.podAutoscaler(Manifests.withMinimum(HPA, 7));

    Minimum replaced =
        Manifests.podAutoscaler(HPA.with("spec/minReplicas", 7)).after(before).minimum();

    assertThat(replaced.own()).isEqualTo(2);
    assertThat(replaced.needsRecord()).isTrue();
    assertThat(Manifests.podAutoscaler(HPA).after(before).minimum().hasWrites()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 30})
  void theUsersAnnotationWinsOverAnyFieldAndStays(int field) {
    Json declared =
        patched(
            HPA,
            "{metadata:{annotations:{'productify.io/min-replicas':'4'}},spec:{maxReplicas:30}}");

    assertThat(
            Manifests.restored(Manifests.withMinimum(declared, 7).with("spec/minReplicas", field)))
        .isEqualTo(declared.with("spec/minReplicas", 4));
  }

  @Test
  void theAnnotationsOf382c7073StillProtectItsWrite() {
    Json released =
        patched(
            HPA,
            """
            {spec: {minReplicas: 7}, metadata: {annotations: {'productify.io/own-minimum': '2', 'productify.io/last-write': '{"applied":"2","minimum":7}'}}}
            """);

    assertThat(Manifests.restored(released)).isEqualTo(HPA);
    assertThat(own(Manifests.withMinimum(released, 9).with("spec/minReplicas", 7))).isEqualTo(2);
  }
}
