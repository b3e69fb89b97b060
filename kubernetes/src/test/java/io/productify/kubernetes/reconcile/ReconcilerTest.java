package io.productify.kubernetes.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.CallFailure;
import io.productify.client.Json;
import io.productify.kubernetes.cluster.ApiFailure;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Obstacle;
import io.productify.kubernetes.cluster.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A workload of three pods, in virtual time. The follower's own cases are in its module. */
class ReconcilerTest {

  private static final Instant START = Instant.parse("2030-01-01T10:00:00Z");

  private static final String LOAD = "load:{name:'istio:shop',serviceLevel:99.9},maxReplicas:12";
  private static final String SHARE = "nodeShare:{percentageOfNodesToUse:100}";
  private static final String NO_METRICS = "{error:metrics_unavailable,message:'no series'}";

  private final FakeCluster cluster = new FakeCluster();
  private final List<String> calls = new ArrayList<>();
  private Instant now = START;
  private String spec = LOAD;
  private long generation = 1;
  private Map<String, String> annotations = Map.of();
  private String answer = "";
  private String answerOfHold = "{desired:[3],step_seconds:15,no_change:true}";
  private Reconciler reconciler = newLeader();

  private Autoscaler resource() {
    return new Autoscaler(
        new Autoscaler.Name("prod", "shop"),
        "",
        generation,
        "",
        new Target("prod", "apps", "Deployment", "shop"),
        Json.parse("{" + spec + "}"),
        annotations,
        Autoscaler.Author.PERSON);
  }

  private Reconciler newLeader() {
    return new Reconciler(
        resource(), cluster.setup(this::optimizer, () -> now, false), new Counters());
  }

  private Json optimizer(String path, String application, Json body) {
    calls.add(path + " " + application + " " + body);
    Json json = Json.parse(body.text("engine").equals("hold") ? answerOfHold : answer);
    if (json.has("error") && path.startsWith("/optimize")) {
      throw CallFailure.ofStatus(503, json);
    }
    return json;
  }

  /** Returns a plan whose floors are 2 in the first hour, and 9 in the second. */
  private static String plan(int count) {
    return "{desired:[%d],step_seconds:15,reason:why,decision_id:d,floors:{start:'%s',step_seconds:3600,counts:[2,9]}}"
        .formatted(count, START);
  }

  private void change(String other) {
    spec = other;
    generation++;
  }

  /** Reconciles at a second, and returns the count after it. */
  private int at(long second, String given) {
    now = START.plusSeconds(second);
    answer = given;
    reconciler.reconcile(resource());
    return cluster.replicas;
  }

  private String condition(int index) {
    return cluster.status.list("conditions").get(index).text("reason");
  }

  private long plans() {
    return calls.stream().filter(call -> call.startsWith("/optimize")).count();
  }

  @Test
  void aPlanIsWrittenAndItsOutcomeReported() {
    assertThat(at(0, plan(5))).isEqualTo(5);
    assertThat(cluster.events).containsExactly("Scaled 3 -> 5: why");
    assertThat(cluster.status.number("desiredReplicas")).isEqualTo(5);

    at(1, plan(5));
    assertThat(calls.get(1)).startsWith("/decisions/d/outcome prod/shop").contains("\"after\":5");
  }

  @Test
  void anEventStatesTheChangeOnceAndTheStatusHasTheDetailsAsLines() {
    String reasons =
        "short_reason:'Scaling 3 → 5: busy',reason:'9.00 requests/s now: 5 replicas; 1 is starting'";

    at(0, plan(5).replace("reason:why", reasons));

    assertThat(cluster.events).containsExactly("Scaled 3 -> 5: busy");
    assertThat(cluster.status.at("details").toString())
        .containsSubsequence(
            "Load: 9.00 requests/s now", "Capacity: 5 replicas", "Note: 1 is starting");
  }

  @Test
  void aPlanLastsForTheIntervalUnlessTheCountOrTheSpecChanges() {
    at(0, plan(5));
    assertThat(at(14, plan(8))).isEqualTo(5);
    assertThat(at(15, plan(8))).isEqualTo(8);
    cluster.replicas = 10;
    assertThat(at(16, plan(9))).isEqualTo(9);
    change(LOAD);
    assertThat(at(17, plan(7))).isEqualTo(7);
    assertThat(plans()).isEqualTo(4);
  }

  @Test
  void aClockThatIsSetBackKeepsNoPlan() {
    at(0, plan(5));
    assertThat(at(-3600, plan(8))).isEqualTo(8);
  }

  @Test
  void anUnchangedResourceGetsNoWrite() {
    at(0, plan(3));
    at(15, plan(3));

    assertThat(cluster.statusWrites).isOne();
    assertThat(cluster.scales).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        NO_METRICS,
        "<html>",
        "{desired:[3],step_seconds:15,fallback:true,no_change:true}"
      })
  void withoutAPlanTheCountRisesToTheFloorsAndToANewMinimum(String failure) {
    at(0, plan(3));
    assertThat(at(15, failure)).isEqualTo(3);
    assertThat(at(3600, failure)).isEqualTo(9);
    change(LOAD + ",minReplicas:11");

    assertThat(at(3601, failure)).isEqualTo(11);
    assertThat(reconciler.isReady()).isFalse();
    assertThat(cluster.status.number("desiredReplicas")).isEqualTo(11);
    assertThat(cluster.events).anyMatch(event -> event.matches("Scaled 3 -> 9: .*floor of 9"));
  }

  @Test
  void aPausedDeploymentIsNotRaisedWithoutAPlan() {
    at(0, plan(3));
    cluster.paused = true;

    assertThat(at(3600, NO_METRICS)).isEqualTo(3);
  }

  @Test
  void inObserveModeNotEvenANewLeaderRaisesOrRestores() {
    change(LOAD + ",minReplicas:5");
    at(0, "{desired:[3],step_seconds:15,no_change:true}");
    reconciler = newLeader();
    cluster.replicas = 1;

    assertThat(at(15, NO_METRICS)).isOne();
  }

  @Test
  void aNewLeaderRestoresTheCountWithoutTheOptimizer() {
    at(0, plan(7));
    reconciler = newLeader();
    cluster.replicas = 1;

    assertThat(at(1, NO_METRICS)).isEqualTo(7);
    assertThat(plans()).isOne();
    assertThat(cluster.events).last().asString().startsWith("Restored 1 -> 7");
  }

  @Test
  void aFightOverTheCountIsNamedAndSlowedToTheInterval() {
    at(0, plan(7));
    cluster.replicas = 1;
    at(1, plan(7));
    cluster.replicas = 1;

    assertThat(at(2, plan(7))).isOne();
    assertThat(condition(0)).isEqualTo("CountContested");
    assertThat(at(16, plan(7))).isEqualTo(7);
  }

  @Test
  void aScaleDownIsInTheStatusBeforeItIsWritten() {
    at(0, plan(7));
    cluster.refusesScale = Optional.of(new ApiFailure(409, "conflict"));
    at(15, plan(4));

    assertThat(cluster.status.number("desiredReplicas")).isEqualTo(4);
    assertThat(reconciler.reconcile(resource())).isLessThan(Duration.ofSeconds(1));
  }

  @Test
  void aScaleUpThatIsRefusedIsNotOneToRestore() {
    at(0, plan(3));
    cluster.refusesScale = Optional.of(new ApiFailure(403, "forbidden"));
    at(15, plan(8));

    assertThat(condition(0)).isEqualTo("Forbidden");
    assertThat(cluster.status.number("desiredReplicas")).isEqualTo(3);
  }

  @Test
  void aZeroOfAnotherStaysAndNothingIsRestoredAfterIt() {
    at(0, plan(7));
    cluster.replicas = 0;
    assertThat(at(3600, plan(7))).isZero();
    assertThat(condition(0)).isEqualTo("ScaledToZero");

    cluster.replicas = 1;
    assertThat(at(3601, plan(2))).isEqualTo(2);
  }

  @Test
  void aRivalEndsAllScaling() {
    at(0, plan(7));
    cluster.rival = Optional.of("HorizontalPodAutoscaler shop");
    cluster.replicas = 2;

    assertThat(at(3600, plan(7))).isEqualTo(2);
    assertThat(condition(0)).isEqualTo("ConflictingAutoscaler");
    assertThat(cluster.status.has("desiredReplicas")).isFalse();
  }

  @Test
  void aRolloutHoldsAScaleDown() {
    cluster.rollingOut = true;

    assertThat(at(0, plan(1))).isEqualTo(3);
    assertThat(condition(1)).isEqualTo("Rollout");
    assertThat(calls.get(0)).contains("\"rolling_out\":true");
    assertThat(cluster.status.number("scaling/targetServers")).isOne();
  }

  @Test
  void aCountOutsideTheLimitsIsNoPlan() {
    assertThat(at(0, plan(13))).isEqualTo(3);
    assertThat(condition(0)).isEqualTo("NoPlan");
  }

  @Test
  void aShareOfTheNodesHasItsToleranceAndWindowAndWakesAtItsEnd() {
    change(SHARE);
    assertThat(at(0, plan(10))).isEqualTo(10);
    at(60, plan(9));
    assertThat(cluster.status.at("scaling"))
        .isEqualTo(Json.parse("{message:'9 is within the tolerance',targetServers:10}"));

    assertThat(at(896, plan(7))).isEqualTo(10);
    assertThat(cluster.status.text("scaling/stabilizationEnds")).isEqualTo("2030-01-01T10:15:00Z");
    assertThat(reconciler.reconcile(resource())).isEqualTo(Duration.ofSeconds(4));
    assertThat(at(900, plan(7))).isEqualTo(7);
  }

  @Test
  void aChangedSpecIsFollowedAtOnceAndHasItsOwnWindow() {
    change(SHARE);
    at(0, plan(10));
    change(SHARE + ",behavior:{scaleUp:{stabilizationWindowSeconds:300}}");

    assertThat(List.of(at(1, plan(5)), at(300, plan(9)), at(301, plan(9))))
        .containsExactly(5, 5, 9);
  }

  @Test
  void aNewLeaderWaitsAWholeWindowForAScaleDown() {
    change(SHARE);
    at(0, plan(10));
    at(800, plan(5));
    reconciler = newLeader();

    assertThat(List.of(at(1699, plan(5)), at(1700, plan(5)))).containsExactly(10, 5);
  }

  private static String observed(int recommended) {
    return "{desired:[3],step_seconds:15,no_change:true,recommended:%d}".formatted(recommended);
  }

  private void repeat(long from, long to, String given) {
    for (long second = from; second <= to; second += Duration.ofSeconds(15).toSeconds()) {
      at(second, given);
    }
  }

  @Test
  void aWorkloadThatHasNeverHadAPlanIsRaisedToItsMinimum() {
    change(LOAD + ",minReplicas:5");
    answerOfHold = plan(5);

    assertThat(at(0, NO_METRICS)).isEqualTo(5);
    assertThat(condition(0)).isEqualTo("NoPlan");
  }

  @Test
  void aResourceThatObservesNeverWritesWhateverTheOptimizerOrAnAnnotationSays() {
    at(0, plan(3));
    change(LOAD + ",minReplicas:5,mode:observe");
    annotations = Map.of("productify.io/paused-replicas", "7");
    answerOfHold = plan(5);
    cluster.replicas = 1;

    at(1, plan(8));
    assertThat(condition(0)).isEqualTo("Observing");
    at(16, observed(8));
    assertThat(cluster.status.number("recommendedReplicas")).isEqualTo(8);
    at(3600, NO_METRICS);

    assertThat(cluster.scales).isEmpty();
    assertThat(cluster.status.fields())
        .doesNotContainKeys("desiredReplicas", "recommendedReplicas");
  }

  @Test
  void bothReplicaHoursCoverTheTimeWithAPlanAndOutliveALeader() {
    change(LOAD + ",mode:observe");
    repeat(0, 3585, observed(2));
    repeat(3600, 7200, NO_METRICS);
    reconciler = newLeader();
    cluster.replicas = 6;
    repeat(9000, 10_800, observed(4));

    assertThat(cluster.status.at("observation"))
        .isEqualTo(
            Json.parse("{since:'%s',replicaHours:6,recommendedReplicaHours:4}".formatted(START)));
    assertThat(calls).last().asString().contains("\"observe\":true", "recommended_replica_hours");
    assertThat(cluster.statusWrites).as("one in five minutes").isEqualTo(32);
  }

  @Test
  void theRecommendedCountHasTheBehaviorOfTheResource() {
    change(LOAD + ",mode:observe,behavior:{scaleDown:{stabilizationWindowSeconds:300}}");
    at(0, observed(8));

    repeat(15, 285, observed(2));
    assertThat(cluster.status.number("recommendedReplicas")).isEqualTo(8);
    at(300, observed(2));
    assertThat(cluster.status.number("recommendedReplicas")).isEqualTo(2);
  }

  @Test
  void aTakeoverScalesAtOnceAndEndsTheAccount() {
    change(LOAD + ",mode:observe");
    at(0, observed(5));
    at(1, observed(5));
    assertThat(plans()).isOne();

    change(LOAD + ",mode:serve");

    assertThat(at(2, plan(5))).isEqualTo(5);
    assertThat(cluster.status.has("observation")).isFalse();
  }

  @Test
  void aPauseLeavesTheCountToOthersUntilItEnds() {
    at(0, plan(7));
    annotations = Map.of("productify.io/paused", "true");
    cluster.replicas = 2;

    assertThat(List.of(at(1, plan(7)), at(3600, NO_METRICS))).containsOnly(2);
    assertThat(condition(0)).isEqualTo("Paused");

    annotations = Map.of("productify.io/paused", "false");
    assertThat(at(3601, plan(4))).isEqualTo(4);
  }

  @Test
  void aPauseAtACountNeedsNoPlanAndItsZeroEnds() {
    annotations = Map.of("productify.io/paused-replicas", "20");
    assertThat(at(0, "<html>")).isEqualTo(20);
    cluster.replicas = 25;
    assertThat(List.of(at(1, "<html>"), at(15, "<html>"))).containsExactly(25, 20);
    annotations = Map.of("productify.io/paused-replicas", "0");
    assertThat(at(16, NO_METRICS)).isZero();

    reconciler = newLeader();
    annotations = Map.of();
    answerOfHold = plan(1);

    assertThat(at(17, NO_METRICS)).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    "paused, yes",
    "pause, true",
    "paused-replicas, -1",
    "paused-replicas, NaN",
    "paused-replicas, 1000000",
    "paused-replicas, ''"
  })
  void aPauseThatCannotBeReadIsNamedAndTheCountStays(String key, String value) {
    annotations = Map.of("productify.io/" + key, value);

    assertThat(at(0, plan(7))).isEqualTo(3);
    assertThat(cluster.events)
        .singleElement()
        .asString()
        .startsWith("InvalidAnnotation productify.io/" + key + "=" + value);
  }

  @ParameterizedTest
  @CsvSource({"899, false", "900, true"})
  void theWaitForANewNodeIsNoRefusedOrder(int second, boolean refused) {
    cluster.obstacle = Optional.of(new Obstacle("Unschedulable", "", Optional.of(START)));

    at(second, plan(3));

    assertThat(calls.get(0)).contains("\"order_refused\":" + refused);
  }

  @Test
  void anObstacleIsNamedAlsoWithoutAPlan() {
    cluster.obstacle = Optional.of(new Obstacle("CrashLoopBackOff", "", Optional.empty()));

    at(0, NO_METRICS);

    assertThat(condition(1)).isEqualTo("CrashLoopBackOff");
  }

  @ParameterizedTest
  @ValueSource(strings = {LOAD, SHARE})
  void aStatusShowsWhetherAControllerRuns(String kind) {
    change(kind);
    repeat(0, 315, plan(3));
    assertThat(cluster.statusWrites).isEqualTo(2);
    assertThat(cluster.status.text("lastHeartbeatTime")).isEqualTo("2030-01-01T10:05:00Z");

    reconciler.reportStop(resource());
    assertThat(condition(0)).isEqualTo("ControllerStopped");

    reconciler = newLeader();
    at(316, plan(3));
    assertThat(condition(0)).isEqualTo("Planned");
  }

  @Test
  void aQueueSendsItsPromiseAndShowsItsBacklog() {
    change("load:{name:'rabbitmq:orders',serviceLevel:99,maxWait:'2m'},maxReplicas:12");

    assertThat(at(0, "{desired:[5],step_seconds:15,queue:{backlog:1200,wait_seconds:45}}"))
        .isEqualTo(5);
    assertThat(calls.get(0)).contains("\"max_wait\":\"2m\"");
    assertThat(cluster.status.number("backlog")).isEqualTo(1200);
    assertThat(cluster.status.number("waitSeconds")).isEqualTo(45);
  }

  @Test
  void aLoadOfCpuSendsItsCeilingAndShowsCoresAndPercent() {
    change("load:{name:'cpu',maxCpuUtilization:80},maxReplicas:12");

    assertThat(at(0, "{desired:[5],step_seconds:15,cpu:{used:3.25,percent:64.6}}")).isEqualTo(5);
    assertThat(calls.get(0)).contains("\"max_cpu_utilization\":80", "\"load\":\"cpu\"");
    assertThat(cluster.status.decimal("cpuCores")).hasValue(3.25);
    assertThat(cluster.status.number("cpuPercent")).isEqualTo(65);
    assertThat(cluster.status.has("requestsPerSecond")).isFalse();
  }
}
