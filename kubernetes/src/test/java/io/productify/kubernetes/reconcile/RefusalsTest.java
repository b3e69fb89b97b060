package io.productify.kubernetes.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import io.productify.kubernetes.cluster.ApiFailure;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Autoscaler.Author;
import io.productify.kubernetes.cluster.Target;
import io.productify.kubernetes.cluster.Wishes;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes that do not succeed, in virtual time. The plan is always 7. */
class RefusalsTest {

  private static final Autoscaler.Name NAME = new Autoscaler.Name("prod", "hpa-shop");

  /** Ten minutes have 40 intervals, and the waits double from 200 ms to an interval in 8 steps. */
  private static final int FEW_RUNS = 50;

  private final FakeCluster cluster = new FakeCluster();
  private Instant now = Instant.parse("2030-01-01T10:00:00Z");
  private final Controller.Setup setup =
      cluster.setup(
          (path, application, body) -> Json.parse("{load:cpu,desired:[7],step_seconds:15}"),
          () -> now,
          false);
  private final Keeper keeper = new Keeper(setup);
  private final Controller controller = new Controller(setup);

  RefusalsTest() {
    cluster.scaler = Optional.of(FakeCluster.HPA);
  }

  private void create(String mode) {
    cluster.resources.add(
        FakeCluster.resource(
            NAME.name(),
            "load:{name:'istio:shop'},maxReplicas:12,mode:" + mode,
            Map.of(),
            Author.PERSON));
  }

  /** Runs a task as its queue does, and returns how often. */
  private int runsInTenMinutes(Supplier<Optional<Duration>> task) {
    int runs = 0;
    for (Instant end = now.plusSeconds(600); now.isBefore(end); runs++) {
      now = task.get().map(now::plus).orElse(end);
    }
    return runs;
  }

  private int reconcileForTenMinutes() {
    return runsInTenMinutes(() -> controller.reconcile(NAME));
  }

  private String ready() {
    Json condition = cluster.status.list("conditions").get(0);
    return condition.text("reason") + " " + condition.text("message");
  }

  @Test
  void aTakenNameIsReportedOnceAndUsedAsSoonAsItIsFree() {
    create("observe");
    cluster.ofNamespace = new Wishes("assist", "", "", "");
    cluster.apply("{spec:{scaleTargetRef:{kind:StatefulSet}}}");
    Target moved = new Target("prod", "apps", "StatefulSet", "shop");

    assertThat(runsInTenMinutes(() -> keeper.keep(moved))).isLessThan(FEW_RUNS);
    assertThat(cluster.events)
        .singleElement()
        .asString()
        .startsWith("NotApplied the name hpa-shop is taken by a resource for Deployment shop")
        .endsWith("or write one for StatefulSet shop");

    cluster.resources.clear();
    keeper.keep(moved);
    assertThat(cluster.autoscalers(moved)).hasSize(1);
  }

  @Test
  void aMinimumThatCannotBeGivenBackIsReported() {
    cluster.setMinimum(cluster.podAutoscalers(FakeCluster.TARGET).get(0), 7);
    cluster.conflicts = Integer.MAX_VALUE;

    assertThat(runsInTenMinutes(() -> keeper.keep(FakeCluster.TARGET))).isLessThan(FEW_RUNS);
    assertThat(cluster.events).singleElement().asString().contains("has been modified");
  }

  @ParameterizedTest
  @CsvSource({
    "serve, 409, the object has been modified",
    "serve, 400, admission webhook limits denied the request: too many",
    "serve, 403, admission webhook limits denied the request: too many",
    "assist, 409, the object has been modified",
    "assist, 403, admission webhook keda denied the request: too many",
    "assist, 422, policy limits denied request: too many"
  })
  void aRefusedWriteIsReportedOnceInTheServersWordsAndTriedInEachInterval(
      String mode, int code, String message) {
    create(mode);
    cluster.refusesScale = Optional.of(new ApiFailure(code, message));
    cluster.refusesMinimum = cluster.refusesScale;

    assertThat(reconcileForTenMinutes()).isLessThan(FEW_RUNS);
    assertThat(ready()).startsWith("WriteRefused " + message);
    assertThat(cluster.events).containsExactly(ready());

    cluster.refusesScale = Optional.empty();
    cluster.refusesMinimum = Optional.empty();
    controller.reconcile(NAME);
    assertThat(mode.equals("serve") ? cluster.replicas : cluster.minimum().current()).isEqualTo(7);
  }

  @Test
  void conflictsThatPassAreNoNewsHoweverOftenTheyCome() {
    create("assist");
    for (int hour = 0; hour < 3; hour++) {
      now = now.plusSeconds(3600);
      cluster.apply("{spec:{minReplicas:2}}");
      cluster.conflicts = 3;
      reconcileForTenMinutes();
    }

    assertThat(cluster.minimum().current()).isEqualTo(7);
    assertThat(cluster.events).noneMatch(event -> event.startsWith("WriteRefused"));
  }

  @Test
  void aClusterThatKnowsNoMinimumOfZeroIsNamed() {
    create("assist");
    cluster.apply(
        "{metadata:{annotations:{'productify.io/min-replicas':'0'}},spec:{metrics:[{type:External}]}}");
    cluster.refusesMinimum = Optional.of(new ApiFailure(422, "spec.minReplicas: Invalid value: 0"));

    controller.reconcile(NAME);

    assertThat(ready()).contains("Kubernetes 1.37", "productify.io/min-replicas");
  }

  @Test
  void aWriteThatChangesNothingIsNotAwaitedForEver() {
    create("assist");
    cluster.dropsMinimum = true;

    assertThat(reconcileForTenMinutes()).isLessThan(2 * FEW_RUNS);
    reconcileForTenMinutes();
    assertThat(ready()).startsWith(Assistant.CONTESTED);
  }

  @Test
  void aToolThatKeepsRaisingTheMinimumIsAFightToo() {
    create("assist");
    for (int sync = 0; sync < 10; sync++) {
      cluster.apply(
          "{metadata:{annotations:{'productify.io/min-replicas':'2'}},spec:{minReplicas:9}}");
      controller.reconcile(NAME);
      now = now.plusSeconds(5);
    }

    assertThat(ready()).startsWith(Assistant.CONTESTED);
    assertThat(cluster.events).filteredOn(event -> event.startsWith("Scaled")).hasSize(3);
  }

  @Test
  void aStatusThatCannotBeWrittenIsAnEventAndCountsAsNotReady() {
    create("serve");
    controller.reconcile(NAME);
    cluster.events.clear();
    cluster.refusesStatus = Optional.of(new ApiFailure(403, "may not patch the status"));

    assertThat(reconcileForTenMinutes()).isLessThan(FEW_RUNS);
    assertThat(cluster.events).singleElement().asString().contains("may not patch the status");
    assertThat(controller.metrics()).contains("{ready=\"true\"} 0", "{ready=\"false\"} 1");

    cluster.refusesStatus = Optional.empty();
    controller.reconcile(NAME);
    assertThat(controller.metrics()).contains("{ready=\"true\"} 1", "{ready=\"false\"} 0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDeletedResourceLeavesNoTimerAndNoMetric(boolean failing) {
    create("serve");
    cluster.refusesStatus = Optional.of(new ApiFailure(403, "forbidden")).filter(any -> failing);
    controller.reconcile(NAME);

    cluster.resources.clear();

    assertThat(controller.reconcile(NAME)).isEmpty();
    assertThat(controller.metrics()).contains("{ready=\"true\"} 0", "{ready=\"false\"} 0");
  }
}
