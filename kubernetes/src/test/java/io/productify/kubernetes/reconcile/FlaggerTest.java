package io.productify.kubernetes.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Manifests;
import io.productify.kubernetes.cluster.Target;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A labelled autoscaler with a minimum of 3, whose workload Flagger releases, in virtual time. */
class FlaggerTest {

  private static final Target PRIMARY = FakeCluster.TARGET.primary();
  private static final String IN_THE_FIELD = "{spec:{minReplicas:3,minReplicaCount:3}}";
  private static final String IN_THE_ANNOTATION =
      "{metadata:{annotations:{'productify.io/min-replicas':'3'}},spec:{minReplicas:null,minReplicaCount:null}}";
  private static final String NO_LABEL = "{metadata:{labels:{'productify.io/mode':null}}}";

  private final FakeCluster cluster = new FakeCluster();
  private final Flagger flagger = new Flagger(cluster);
  private Instant now = Instant.parse("2030-01-01T10:00:00Z");
  private int planned;
  private final Controller.Setup setup = cluster.setup(this::optimizer, () -> now, false);
  private final Keeper keeper = new Keeper(setup);
  private Optional<Reconciler> reconciler = Optional.empty();

  private Json optimizer(String path, String application, Json body) {
    return Json.parse(
        "{load:'istio:shop',desired:[%d],step_seconds:15}"
            .formatted(Math.max(planned, body.number("min_replicas"))));
  }

  private void install(String kind, String minimum) {
    Json own = kind.equals("HPA") ? FakeCluster.HPA : FakeCluster.SCALED_OBJECT;
    flagger.initialize(
        Manifests.patched(
            Manifests.patched(own, Json.parse(minimum)),
            Json.parse("{metadata:{labels:{'productify.io/mode':assist}}}")));
  }

  /** Lets a minute pass with a plan, and returns the primary's minimum. */
  private int after(int plan) {
    planned = plan;
    for (int interval = 0; interval < 4; interval++) {
      now = now.plusSeconds(15);
      keeper.keep(PRIMARY);
      for (Autoscaler resource : cluster.autoscalers(PRIMARY)) {
        reconciler =
            reconciler.or(() -> Optional.of(new Reconciler(resource, setup, new Counters())));
        reconciler.orElseThrow().reconcile(resource);
      }
    }
    return cluster.minimum().current();
  }

  /** Promotes in steps while the canary has pods. After each the plan must be the minimum again. */
  private void release(int steps, int plan) {
    cluster.rollingOut = true;
    for (int step = 0; step < steps; step++) {
      flagger.promote();
      assertThat(after(plan)).as("the minimum after step %d", step).isEqualTo(plan);
    }
    cluster.rollingOut = false;
  }

  @ParameterizedTest
  @CsvSource({"HPA, false", "HPA, true", "ScaledObject, false", "ScaledObject, true"})
  void aPromotionLeavesTheUsersMinimumIntact(String kind, boolean annotated) {
    install(kind, IN_THE_FIELD);
    after(7);
    flagger.deploy(annotated ? IN_THE_ANNOTATION : "{}");

    release(1, 7);

    assertThat(after(0)).isEqualTo(3);
    after(7);
    flagger.deploy(NO_LABEL);
    assertThat(after(7)).isEqualTo(3);
    assertThat(cluster.minimum().hasWrites()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"HPA, 7", "HPA, 3", "ScaledObject, 7", "ScaledObject, 3"})
  void aPromotionInStepsIsNoFight(String kind, int plan) {
    install(kind, IN_THE_ANNOTATION);
    after(plan);

    release(10, plan);

    assertThat(after(8)).isEqualTo(8);
    assertThat(cluster.events).noneMatch(event -> event.startsWith(Assistant.CONTESTED));
  }

  @Test
  void resetsOutsideOfAReleaseAreStillAFight() {
    install("HPA", IN_THE_FIELD);
    for (int reset = 0; reset < 3; reset++) {
      after(7);
      cluster.apply("{spec:{minReplicas:3}}");
    }

    assertThat(after(7)).isEqualTo(3);
  }

  @Test
  void theWarningAdvisesWhatHelpsWithFlagger() {
    install("HPA", IN_THE_FIELD);
    after(7);

    release(3, 7);

    assertThat(cluster.events)
        .filteredOn(event -> event.startsWith("MinimumOverwritten"))
        .singleElement()
        .asString()
        .contains("keep minReplicas in your manifest", "behavior.scaleDown");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5, 7, 9})
  void aPromotedMinimumIsTheUsersAlsoIfTheControllerHasWrittenThatValue(int promoted) {
    install("HPA", IN_THE_FIELD);
    after(4);
    after(7);
    flagger.deploy("{spec:{minReplicas:%d}}".formatted(promoted));

    release(1, Math.max(7, promoted));

    assertThat(after(0)).isEqualTo(promoted);
  }

  @ParameterizedTest
  @ValueSource(strings = {"HPA", "ScaledObject"})
  void theAnnotationDoesNotLowerTheMinimumThatTheCanaryGivesItsPrimary(String kind) {
    flagger.primaryMinimum = OptionalInt.of(5);
    install(kind, IN_THE_ANNOTATION);
    assertThat(after(0)).isEqualTo(5);
    after(7);

    release(1, 7);

    assertThat(after(0)).isEqualTo(5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"HPA", "ScaledObject"})
  void theCopyOfTheLabelDoesNotOutliveTheUsers(String kind) {
    install(kind, IN_THE_FIELD);
    after(7);

    flagger.deploy(NO_LABEL);

    assertThat(after(7)).isEqualTo(3);
    assertThat(cluster.resources).isEmpty();
  }

  @Test
  void aLabelThatAPersonGivesThePrimaryCounts() {
    flagger.initialize(FakeCluster.HPA);
    cluster.apply(
        """
        {metadata: {labels: {'productify.io/mode': assist}, managedFields: [
          {manager: flagger, fieldsV1: {'f:metadata': {'f:ownerReferences': {}}}},
          {manager: kubectl-label, fieldsV1: {'f:metadata': {'f:labels': {'f:productify.io/mode': {}}}}}]}}
        """);

    assertThat(after(7)).isEqualTo(7);
  }
}
