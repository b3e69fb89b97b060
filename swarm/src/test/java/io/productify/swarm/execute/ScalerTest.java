package io.productify.swarm.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.client.Decision;
import io.productify.client.Json;
import io.productify.swarm.Made;
import io.productify.swarm.ScriptedOptimizer;
import io.productify.swarm.SimulatedSwarm;
import io.productify.swarm.docker.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A service of a stack whose file has two replicas. */
class ScalerTest {

  @AutoClose private final ScriptedOptimizer optimizer = new ScriptedOptimizer();
  private final SimulatedSwarm swarm =
      new SimulatedSwarm(
          Made.service(0).with("Spec/Labels", Map.of("com.docker.stack.namespace", "shop")), "ab");
  private final Scaler scaler =
      new Scaler(swarm.service(), swarm, optimizer.client(), optimizer.log);

  private void apply(int count, Service read) {
    Decision decision = Made.decision(Json.of(Map.of("decision_id", "id")));
    scaler.apply(
        new Scaler.Order(count, "why", Optional.of(decision)),
        read,
        swarm.state().running(read),
        swarm.now());
  }

  private List<Json> outcomesAfter(long seconds) {
    swarm.sleep(Duration.ofSeconds(seconds));
    scaler.verify(swarm.service(), swarm.state(), swarm.now());
    return optimizer.sent("/decisions/id/outcome");
  }

  @Test
  void theOutcomeIsReportedOnceWhenTheReplicasRun() {
    apply(5, swarm.service());

    assertThat(outcomesAfter(1)).isEmpty();
    assertThat(outcomesAfter(5)).containsExactly(Json.parse("{before:2,asked:5,after:5,error:''}"));
    assertThat(outcomesAfter(5)).hasSize(1);
  }

  @Test
  void replicasThatDoNotStartAreReportedAfterTwoMinutes() {
    swarm.startsOn = node -> false;
    apply(5, swarm.service());

    assertThat(outcomesAfter(120)).isEmpty();
    assertThat(outcomesAfter(1)).singleElement().asString().contains("\"after\":2", "two minutes");
  }

  @Test
  void aDeployThatCameFirstIsNotOverwritten() {
    Service read = swarm.service();
    swarm.deploy(read.spec().with("TaskTemplate/ForceUpdate", 1), "updating");

    assertThatThrownBy(() -> apply(5, read)).hasMessageContaining("out of sequence");
    assertThat(swarm.service().replicas()).isEqualTo(2);
    assertThat(outcomesAfter(0)).singleElement().asString().contains("\"asked\":2");
  }

  @Test
  void onlyAFallToTheCountOfTheFileOrWithAChangeIsAReset() {
    apply(6, swarm.service());
    Service scaled = swarm.service();

    assertThat(scaler.wasReset(scaled.withReplicas(2))).isTrue();
    assertThat(scaler.wasReset(scaled.withReplicas(4))).isFalse();
    swarm.deploy(scaled.withReplicas(4).spec().with("TaskTemplate/ForceUpdate", 1), "completed");
    assertThat(scaler.wasReset(swarm.service())).isTrue();
  }
}
