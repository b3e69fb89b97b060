package io.productify.kubernetes.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.CallFailure;
import io.productify.client.Json;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Autoscaler.Author;
import io.productify.kubernetes.cluster.Wishes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The objects around one workload, whose HPA has 2 to 10 pods at 50 % of their CPU. */
class KeeperTest {

  private final FakeCluster cluster = new FakeCluster();
  private Instant now = Instant.parse("2030-01-01T10:00:00Z");
  private String answer = "{load:cpu}";
  private final Keeper keeper = new Keeper(cluster.setup(this::optimizer, () -> now, false));

  KeeperTest() {
    cluster.scaler = Optional.of(FakeCluster.HPA);
    cluster.ofNamespace = new Wishes("assist", "", "", "");
  }

  private Json optimizer(String path, String application, Json body) {
    Json json = Json.parse(answer);
    if (json.has("error")) {
      throw CallFailure.ofStatus(503, json);
    }
    return json;
  }

  private List<Json> specs() {
    keeper.keep(FakeCluster.TARGET);
    return cluster.resources.stream().map(Autoscaler::spec).toList();
  }

  private void raiseTheMinimum() {
    cluster.setMinimum(cluster.podAutoscalers(FakeCluster.TARGET).get(0), 7);
  }

  @Test
  void aLabelGivesAResourceWithTheUsersLimitsAndTheTargetOfTheHpa() {
    specs();
    raiseTheMinimum();

    assertThat(specs())
        .containsExactly(
            Json.parse(
                "{mode:assist,minReplicas:2,maxReplicas:10,scaleTargetRef:{apiVersion:'apps/v1',kind:Deployment,name:shop},"
                    + "load:{name:cpu,serviceLevel:99.9,parameters:{target_cpu_utilization:50}}}"));
    assertThat(cluster.minimum().current()).isEqualTo(7);
  }

  @ParameterizedTest
  @CsvSource({
    "istio:shop, '', true",
    "micrometer:shop, '', true",
    "default:shop, '', false",
    "vllm:chat, '', false",
    "rabbitmq:orders, '', false",
    "own-queue:orders, 2m, false"
  })
  void theTargetOfTheHpaGoesWithEveryLoadBesideWhichCpuIsRead(
      String load, String maxWait, boolean passed) {
    cluster.ofWorkload = new Wishes("", "", load, maxWait);

    assertThat(specs().get(0).has("load/parameters/target_cpu_utilization")).isEqualTo(passed);
  }

  @ParameterizedTest
  @CsvSource({
    "assist, '', '', assist",
    "assist, observe, '', observe",
    "off, assist, '', assist",
    "assist, off, assist, ''",
    "assist, assist, off, ''",
    "'', '', '', ''"
  })
  void theNearestLabelDecidesAndAnyOptOutWins(
      String namespace, String hpa, String workload, String mode) {
    cluster.ofNamespace = new Wishes(namespace, "", "", "");
    cluster.ofWorkload = new Wishes(workload, "", "", "");
    cluster.apply("{metadata:{labels:{'productify.io/mode':'%s'}}}".formatted(hpa));

    assertThat(specs().stream().map(spec -> spec.text("mode")).findAny().orElse(""))
        .isEqualTo(mode);
  }

  @Test
  void aControllerThatIsSwitchedOffGivesTheMinimumBackAfterAnyNumberOfConflicts()
      throws InterruptedException {
    raiseTheMinimum();
    cluster.switchedOff = true;
    cluster.conflicts = 4;

    new Controller(cluster.setup(this::optimizer, () -> now, false)).reportStop();

    assertThat(cluster.minimum().current()).isEqualTo(2);
  }

  @Test
  void removingTheLabelUndoesEverything() {
    specs();
    raiseTheMinimum();
    cluster.ofNamespace = Wishes.NONE;

    assertThat(specs()).isEmpty();
    specs();
    assertThat(cluster.minimum().current()).isEqualTo(2);
    assertThat(cluster.minimum().written()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PERSON", "EDITOR"})
  void aResourceThatAPersonWroteOrChangedWinsAndOutlivesTheLabel(Author author) {
    specs();
    cluster.resources.add(FakeCluster.resource("mine", "mode:observe", Map.of(), author));

    assertThat(specs()).containsExactly(Json.parse("{mode:observe}"));
    cluster.ofNamespace = Wishes.NONE;
    assertThat(specs()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "asist, '', ''",
    "assist, NaN, ''",
    "assist, '99,9', ''",
    "assist, 100, ''",
    "assist, '', shop"
  })
  void aWishThatCannotBeReadIsNamedOnceAndChangesNothing(String mode, String level, String load) {
    List<Json> before = specs();
    cluster.ofNamespace = new Wishes(mode, level, load, "");

    specs();

    assertThat(specs()).isEqualTo(before);
    assertThat(cluster.events).singleElement().asString().contains("cannot be read", "set it to");
  }

  @Test
  void annotationsGiveTheServiceLevelAndTheLoad() {
    cluster.ofNamespace = new Wishes("observe", "99", "", "");
    cluster.ofWorkload = new Wishes("", "99.5", "nginx:store", "");

    assertThat(specs().get(0).at("load"))
        .isEqualTo(
            Json.parse(
                "{name:'nginx:store',serviceLevel:99.5,parameters:{target_cpu_utilization:50}}"));
  }

  @Test
  void modelServersGetTheUsualSloOfFirstTokens() {
    cluster.ofWorkload = new Wishes("", "", "vllm:chat", "");

    assertThat(specs().get(0).at("load"))
        .isEqualTo(Json.parse("{name:'vllm:chat',serviceLevel:99.0}"));
  }

  @Test
  void aPauseOfTheNamespaceOutlastsAnExpiredOneAndOnlyFalseExempts() {
    cluster.ofNamespace =
        new Wishes(
            "assist",
            "",
            "cpu",
            "",
            Map.of(Wishes.PAUSE_SCALE_DOWN, "2026-01-05T08:00:00Z", Wishes.PAUSE_SCALE_UP, "true"));
    cluster.ofWorkload =
        new Wishes(
            "",
            "",
            "",
            "",
            Map.of(
                Wishes.PAUSE_SCALE_UP,
                "false",
                Wishes.PAUSE_SCALE_DOWN,
                "2025-12-01T08:00:00+01:00"));

    assertThat(specs().get(0).at("load/parameters"))
        .isEqualTo(
            Json.parse(
                "{target_cpu_utilization:50,pause_scale_down:'2026-01-05T08:00:00Z',pause_scale_up:'false'}"));
  }

  @Test
  void aResourceWaitsForItsLoadKeepsItInAnOutageAndFollowsANewOne() {
    String outage = "{error:metrics_unavailable,message:'Prometheus is away'}";
    answer = outage;
    assertThat(specs()).isEmpty();
    assertThat(cluster.events).singleElement().asString().endsWith("Prometheus is away");

    List<String> loads = new ArrayList<>();
    for (String next : List.of("{load:cpu}", "{load:'istio:shop'}", outage)) {
      answer = next;
      now = now.plusSeconds(600);
      loads.add(specs().get(0).text("load/name"));
    }
    assertThat(loads).containsExactly("cpu", "istio:shop", "istio:shop");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "rabbitmq | queueName:orders,vhostName:eu | rabbitmq:orders vhost=\"eu\"",
        "kafka | consumerGroup:billing,topic:orders | kafka:billing",
        "nats-jetstream | consumer:mail,stream:events | nats:mail stream_name=\"events\"",
        "redis | listName:'queue:default' | sidekiq:default",
        "redis | listName:celery | celery:celery"
      })
  void theLongestWaitIsEnoughForTheQueueOfAScaledObject(
      String type, String metadata, String expected) {
    cluster.scaler = Optional.of(FakeCluster.SCALED_OBJECT);
    cluster.apply(
        "{spec:{triggers:[{type:cron},{type:'%s',metadata:{%s}}]}}".formatted(type, metadata));
    cluster.ofWorkload = new Wishes("", "", "", "2m");

    Json load = specs().get(0).at("load");

    assertThat((load.text("name") + " " + load.text("matchers")).strip()).isEqualTo(expected);
    assertThat(load.text("maxWait")).isEqualTo("2m");
    assertThat(keeper.loadReason(cluster.resources.get(0)))
        .contains("it is the queue in the trigger of ScaledObject shop");
  }

  @Test
  void aLongestWaitWithoutAQueueIsAMistakeUnlessItIsThatOfTheNamespace() {
    cluster.ofNamespace = new Wishes("assist", "", "", "2m");
    List<Json> before = specs();
    cluster.ofWorkload = cluster.ofNamespace;

    assertThat(specs()).isEqualTo(before).hasSize(1).noneMatch(spec -> spec.has("load/maxWait"));
    assertThat(cluster.events).singleElement().asString().endsWith("name it in productify.io/load");
  }

  @Test
  void aLabelThatCannotBeReadIsNotTakenForRemoved() {
    List<Json> before = specs();
    cluster.ofNamespace = Wishes.NONE;
    cluster.unread = Optional.of("v1/namespaces cannot be read");

    assertThat(specs()).isEqualTo(before);
    assertThat(cluster.events).singleElement().asString().contains("v1/namespaces");
  }

  @Test
  void aDeletedAutoscalerLeavesNoTimerAndNoReason() {
    answer = "{load:cpu,reason:why}";
    specs();
    Autoscaler made = cluster.resources.get(0);
    assertThat(keeper.loadReason(made)).contains("why");

    cluster.scaler = Optional.empty();

    assertThat(keeper.keep(FakeCluster.TARGET)).isEmpty();
    assertThat(keeper.loadReason(made)).isEmpty();
  }
}
