package io.productify.kubernetes.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.client.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreTest {

  private static final String HPAS = "horizontalpodautoscalers";

  @AutoClose private final StubApi api = new StubApi();
  private final List<String> lines = new ArrayList<>();
  private final Restore restore = new Restore(api.client, lines::add);

  RestoreTest() throws IOException {
    api.answer("shop", 200, "{}");
  }

  private static Json hpa(String name) {
    return Json.parse(
        "{metadata:{name:'%1$s',namespace:prod},spec:{scaleTargetRef:{name:'%1$s'},minReplicas:2,maxReplicas:9}}"
            .formatted(name));
  }

  private static Json raised(String name) {
    return Manifests.withMinimum(hpa(name), 7);
  }

  private void list(Json... hpas) {
    api.answer(HPAS, 200, "{items:" + List.of(hpas) + "}");
  }

  private long restored(String name) {
    return api.patches.getOrDefault(name, Json.parse("")).number("spec/minReplicas");
  }

  @Test
  void aKindThatMayNotBeListedHidesNoOther() {
    list(raised("shop"));
    api.answer("scaledobjects", 403, "{message:'no right'}");

    assertThatThrownBy(() -> restore.run(false))
        .hasMessageContainingAll("scaledobjects", "no right");

    assertThat(restored("shop")).isEqualTo(2);
  }

  @Test
  void aForbiddenObjectHidesNoOtherAndADeletedOneIsNoFailure() {
    list(raised("locked"), raised("deleted"), raised("shop"));
    api.answer("locked", 403, "{message:'no right'}");

    assertThatThrownBy(() -> restore.run(false)).hasMessageStartingWith("1 of the minimums");

    assertThat(restored("shop")).isEqualTo(2);
    assertThat(lines.get(0)).contains("locked", "no right");
  }

  @Test
  void aConflictNeedsNoRightsButToListAndToPatch() {
    list(raised("shop"));
    api.conflictOnce("shop");

    restore.run(false);

    assertThat(restored("shop")).isEqualTo(2);
    assertThat(api.requests)
        .containsExactly(
            "GET " + HPAS, "GET scaledobjects", "PATCH shop", "GET " + HPAS, "PATCH shop");
  }

  @Test
  void aPromotedPrimaryGetsTheMinimumOfItsOriginal() {
    String promoted =
        "{metadata:{ownerReferences:[{apiVersion:'flagger.app/v1beta1',kind:Canary}]},spec:{minReplicas:1}}";
    list(
        hpa("shop").with("metadata/annotations", Map.of(Minimum.DECLARED, "3")),
        Manifests.patched(raised("shop-primary"), Json.parse(promoted)));
    api.answer("shop-primary", 200, "{}");

    restore.run(false);

    assertThat(restored("shop-primary")).isEqualTo(3);
  }

  /** A client without credentials gets one or the other, as the cluster admits anonymous users. */
  @ParameterizedTest
  @CsvSource({"401, Unauthorized", "403, User system:anonymous cannot list"})
  void aFailedLoginIsNamedWithItsUsualCause(int code, String message) {
    api.answer(HPAS, code, "{message:'%s'}".formatted(message));

    assertThatThrownBy(() -> restore.run(false))
        .hasMessageContainingAll(message, "gke-gcloud-auth-plugin", "archive");
  }
}
