package io.productify.kubernetes.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.CallFailure;
import io.productify.client.Json;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Autoscaler.Author;
import io.productify.kubernetes.cluster.Minimum;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A resource that assists an HPA of 2 to 10 pods at 50 % of their CPU, in virtual time. */
class AssistTest {

  private static final Instant START = Instant.parse("2030-01-01T10:00:00Z");
  private static final String NO_METRICS = "{error:metrics_unavailable,message:'no series'}";
  private static final String LOAD = "load:{name:'istio:shop',serviceLevel:99.9},maxReplicas:12";

  private final FakeCluster cluster = new FakeCluster();
  private final List<Json> requests = new ArrayList<>();
  private Instant now = START;
  private String spec = LOAD + ",mode:assist";
  private Map<String, String> annotations = Map.of();
  private String answer = "";
  private boolean readyWithoutPlan;
  private Reconciler reconciler = newLeader();

  AssistTest() {
    cluster.scaler = Optional.of(FakeCluster.HPA);
  }

  private Autoscaler resource() {
    return FakeCluster.resource("shop", spec, annotations, Author.PERSON);
  }

  private Reconciler newLeader() {
    return new Reconciler(
        resource(), cluster.setup(this::optimizer, () -> now, readyWithoutPlan), new Counters());
  }

  private Json optimizer(String path, String application, Json body) {
    Json json = Json.parse(answer);
    if (path.equals("/optimize?dry_run=false")) {
      requests.add(body);
    }
    if (json.has("error")) {
      throw CallFailure.ofStatus(503, json);
    }
    return json;
  }

  private static String plan(int count) {
    return plan(count, count);
  }

  private static String plan(int count, int need) {
    return "{desired:[%d],step_seconds:15,reason:why,need:{replicas:%d},floors:{start:'%s',step_seconds:3600,counts:[2,9]}}"
        .formatted(count, need, START);
  }

  /** Reconciles at a second, and returns the minimum after it. */
  private int at(long second, String given) {
    now = START.plusSeconds(second);
    answer = given;
    reconciler.reconcile(resource());
    return cluster.minimum().current();
  }

  private Json condition(String type) {
    return cluster.status.list("conditions").stream()
        .filter(one -> one.text("type").equals(type))
        .findAny()
        .orElseThrow();
  }

  @Test
  void thePlanBecomesTheMinimumAndNeverTheCount() {
    assertThat(at(0, plan(7))).isEqualTo(7);
    assertThat(at(15, plan(4))).isEqualTo(4);
    assertThat(at(30, plan(2))).isEqualTo(2);

    assertThat(cluster.scales).isEmpty();
    assertThat(cluster.minimum().written()).isEmpty();
    assertThat(cluster.events).first().isEqualTo("Scaled minimum 2 -> 7: why");
    assertThat(condition("Ready").text("reason")).isEqualTo("Assisting");
  }

  @Test
  void theOptimizerHearsTheUsersLimitsAndTheCountThatRuns() {
    at(0, plan(7));
    cluster.replicas = 9;
    at(15, plan(7));

    assertThat(
            Stream.of("min_replicas", "max_replicas", "current_replicas", "assist/min_replicas")
                .map(requests.get(1)::number))
        .containsExactly(2L, 10L, 9L, 7L);
    assertThat(requests.get(1).is("order_refused")).isFalse();
  }

  @Test
  void withoutAPlanTheMinimumKeepsNoReplicaOfTheHpaAndRisesToTheFloors() {
    at(0, plan(4));
    cluster.replicas = 10;

    assertThat(at(15, NO_METRICS)).isEqualTo(4);
    assertThat(at(30, "{desired:[10],step_seconds:15,fallback:true,no_change:true}")).isEqualTo(4);
    assertThat(at(3600, NO_METRICS)).isEqualTo(9);
  }

  @Test
  void aRolloutLetsTheMinimumRiseButNotFall() {
    at(0, plan(5));
    cluster.rollingOut = true;

    assertThat(at(15, plan(3))).isEqualTo(5);
    assertThat(at(30, plan(6))).isEqualTo(6);
  }

  @Test
  void aNewLeaderUndoesAnApplyWithoutTheOptimizerAndAdoptsItsMinimum() {
    at(0, plan(7));
    reconciler = newLeader();
    cluster.apply("{spec:{minReplicas:3}}");

    assertThat(at(1, NO_METRICS)).isEqualTo(7);
    assertThat(cluster.minimum().own()).isEqualTo(3);
  }

  @Test
  void aLowerMinimumOfTheUserIsNotUndoneWhileThePlanNeedsNoMore() {
    cluster.apply("{spec:{minReplicas:5}}");
    at(0, plan(5, 1));
    cluster.apply("{spec:{minReplicas:2}}");

    assertThat(at(1, NO_METRICS)).isEqualTo(2);
  }

  @Test
  void aToolThatKeepsResettingTheMinimumIsNamedAndHasItsWayForHalfAnHour() {
    String reset =
        "{metadata:{managedFields:[{manager:argocd,fieldsV1:{'f:spec':{'f:minReplicas':{}}}}]},spec:{minReplicas:2}}";
    at(0, plan(7));
    List<Integer> minimums = new ArrayList<>();
    for (int second : List.of(600, 1200, 1800)) {
      cluster.apply(reset);
      minimums.add(at(second, plan(7)));
    }

    assertThat(minimums).containsExactly(7, 7, 2);
    assertThat(condition("ScalingLimited").text("message"))
        .startsWith("argocd keeps resetting minReplicas of HorizontalPodAutoscaler shop");
    assertThat(at(3599, plan(7))).isEqualTo(2);
    assertThat(at(3615, plan(7))).isEqualTo(7);
    cluster.apply(reset);
    assertThat(at(4200, plan(7))).isEqualTo(2);
  }

  @Test
  void aDeployEveryHourIsNoFight() {
    at(0, plan(7));
    for (int hour = 1; hour < 6; hour++) {
      cluster.apply("{spec:{minReplicas:2}}");
      assertThat(at(3600L * hour, plan(7))).isEqualTo(7);
    }
  }

  @Test
  void anOptimizerThatOnlyObservesKeepsNoMinimum() {
    at(0, plan(7));
    assertThat(at(15, "{desired:[3],step_seconds:15,no_change:true}")).isEqualTo(2);
  }

  @Test
  void aPauseAtACountStaysWithinTheUsersLimits() {
    annotations = Map.of("productify.io/paused-replicas", "30");
    assertThat(at(0, NO_METRICS)).isEqualTo(10);
    annotations = Map.of("productify.io/paused-replicas", "0");
    assertThat(at(15, NO_METRICS)).isEqualTo(2);
    assertThat(cluster.scales).isEmpty();
  }

  @Test
  void theTargetThatHoldsTheCountIsNamedWithItsCostAlsoByTheNextLeader() {
    cluster.replicas = 9;
    for (int second = 0; second <= 3600; second += 15) {
      at(second, plan(6));
    }
    reconciler = newLeader();
    at(3900, plan(6));

    assertThat(cluster.status.text("assist/message"))
        .matches(
            "the target of cpu holds 9 pods where the plan needs 6; the target of cpu \\(50\\) has cost 2\\.[789]\\d? replica-hours, and 83 would free them");
    assertThat(requests.get(requests.size() - 1).list("assist/surplus")).hasSize(1);
  }

  @Test
  void aMissingRightOrAutoscalerIsNamedWithItsRemedy() {
    cluster.mayPatch = false;
    at(0, plan(2));
    assertThat(condition("Ready").text("message")).endsWith("assist.enabled=true");

    cluster.scaler = Optional.empty();
    reconciler.reconcile(resource());
    assertThat(condition("Ready").text("reason")).isEqualTo("NoAutoscaler");
  }

  @Test
  void theOnePodThatCpuAlwaysPlansLeavesKedaItsZero() {
    cluster.scaler = Optional.of(FakeCluster.SCALED_OBJECT);
    spec = "load:{name:cpu},maxReplicas:12,mode:assist";

    assertThat(List.of(at(0, plan(1)), at(15, plan(3)), at(30, plan(1)))).containsExactly(0, 3, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"observe", "assist", "serve"})
  void aZeroOfKedaEndsAfterTheTakeoverEvenUnderANewLeader(String modeBefore) {
    cluster.scaler = Optional.of(FakeCluster.SCALED_OBJECT);
    cluster.rival = Optional.of("its HPA").filter(any -> modeBefore.equals("serve"));
    cluster.replicas = 0;
    spec = LOAD + ",minReplicas:0,mode:" + modeBefore;
    at(0, plan(0));

    cluster.scaler = Optional.empty();
    cluster.rival = Optional.empty();
    spec = LOAD;
    reconciler = newLeader();
    answer = plan(4);
    reconciler.reconcile(resource());

    assertThat(cluster.replicas).isEqualTo(4);
  }

  @ParameterizedTest
  @CsvSource({"false, False", "true, True"})
  void aMissingPlanHasItsOwnConditionAndTheOptionKeepsItOutOfReady(boolean option, String ready) {
    readyWithoutPlan = option;
    reconciler = newLeader();

    at(0, NO_METRICS);
    at(15, NO_METRICS);

    assertThat(condition("Ready").text("status")).isEqualTo(ready);
    assertThat(condition("Planned").text("status")).isEqualTo("False");
    assertThat(cluster.events).containsExactly("NoPlan no series");
    assertThat(reconciler.isReady()).isFalse();
  }

  @Test
  void theFirstResetIsReportedWithTheRecipeForADay() {
    at(0, plan(7));
    cluster.apply("{spec:{minReplicas:2}}");
    at(15, plan(7));
    at(30, plan(7));

    assertThat(cluster.events)
        .filteredOn(event -> event.startsWith("MinimumOverwritten"))
        .singleElement()
        .asString()
        .endsWith(Minimum.DECLARED);
    assertThat(cluster.status.text("assist/message"))
        .contains("leave minReplicas out of the manifest");
    at(90_000, plan(7));
    assertThat(cluster.status.text("assist/message")).doesNotContain("manifest");
  }

  @Test
  void anOlderWriteThatAToolAppliesIsUndoneAndNamed() {
    at(0, plan(5));
    at(15, plan(7));
    cluster.apply("{spec:{minReplicas:5}}");

    assertThat(at(30, NO_METRICS)).isEqualTo(7);
    assertThat(cluster.events)
        .anyMatch(event -> event.contains("to 5, and your own minimum stays 2"));
  }

  @ParameterizedTest
  @CsvSource({
    "4, 4, NoPlan",
    "NaN, 2, InvalidAnnotation",
    "0, 2, InvalidAnnotation",
    "1000000, 2, InvalidAnnotation"
  })
  void theAnnotatedMinimumNeedsNoPlan(String declared, int minimum, String reason) {
    cluster.apply("{metadata:{annotations:{'%s':'%s'}}}".formatted(Minimum.DECLARED, declared));
    at(0, NO_METRICS);

    assertThat(at(15, NO_METRICS)).isEqualTo(minimum);
    assertThat(condition("Ready").text("reason")).isEqualTo(reason);
  }

  @ParameterizedTest
  @CsvSource({
    "paused, true, Paused, 0",
    "paused-replicas, 0, Paused, 0",
    "paused, false, Assisting, 7"
  })
  void aPausedScaledObjectIsAPause(String key, String value, String reason, int minimum) {
    cluster.scaler = Optional.of(FakeCluster.SCALED_OBJECT);
    cluster.apply("{metadata:{annotations:{'autoscaling.keda.sh/%s':'%s'}}}".formatted(key, value));

    assertThat(at(0, plan(7))).isEqualTo(minimum);
    assertThat(condition("Ready").text("reason")).isEqualTo(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "triggers:[{type:cpu},{type:memory}] | KEDA refuses this ScaledObject without minReplicaCount",
        "triggers:[{type:kafka}],idleReplicaCount:0 | KEDA refuses this ScaledObject without minReplicaCount",
        "triggers:[{type:cpu},{type:kafka}] | leave minReplicaCount out of the manifest"
      })
  void theRecipeIsOneThatKedaAdmits(String fields, String advice) {
    cluster.scaler = Optional.of(FakeCluster.SCALED_OBJECT);
    String manifest = "{spec:{minReplicaCount:2,%s}}".formatted(fields);
    cluster.apply(manifest);
    at(0, plan(7));
    cluster.apply(manifest);
    at(15, plan(7));
    at(30, plan(7));

    assertThat(cluster.status.text("assist/message")).contains(advice);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"triggers:[{type:cpu}] | 0 | 1", "idleReplicaCount:1 | 1 | 2"})
  void anAnnotatedMinimumThatKedaWouldRefuseIsNamed(String fields, int declared, int lowest) {
    cluster.scaler = Optional.of(FakeCluster.SCALED_OBJECT);
    cluster.apply(
        "{metadata:{annotations:{'%s':'%d'}},spec:{minReplicaCount:2,%s}}"
            .formatted(Minimum.DECLARED, declared, fields));

    assertThat(at(0, plan(2))).isEqualTo(2);
    assertThat(condition("Ready").text("message")).contains("a count from " + lowest + " to");
  }

  /** The field is 1, as the API server sets it if the manifest has none. */
  @ParameterizedTest
  @CsvSource({"External, istio:shop, 0", "Object, istio:shop, 0", "External, cpu, 1"})
  void anHpaWithAMetricBeyondItsPodsMayHaveTheMinimumZero(String type, String load, int idle) {
    spec = "load:{name:'%s'},maxReplicas:12,mode:assist".formatted(load);
    cluster.apply(
        "{metadata:{annotations:{'%s':'0'}},spec:{minReplicas:1,metrics:[{type:%s}]}}"
            .formatted(Minimum.DECLARED, type));

    assertThat(at(0, plan(idle))).isZero();
    cluster.replicas = 0;
    assertThat(at(15, plan(3))).isEqualTo(3);
    assertThat(cluster.events)
        .containsExactly("Scaled minimum 1 -> 0: why", "Scaled minimum 0 -> 3: why");
  }

  @Test
  void theCostOfATargetGoesWithItsMetric() {
    cluster.replicas = 9;
    at(0, plan(6));
    at(15, plan(6));
    assertThat(cluster.status.list("assist/surplus")).hasSize(1);

    cluster.apply(
        "{spec:{metrics:[{type:Pods,pods:{metric:{name:sessions},target:{type:AverageValue,averageValue:'5'}}}]}}");
    at(30, plan(6));

    assertThat(cluster.status.list("assist/surplus")).isEmpty();
  }
}
