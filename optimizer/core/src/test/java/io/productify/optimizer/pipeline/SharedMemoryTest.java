package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.safety.SafetyShell;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.state.StateStore;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** One application, served by several instances in turns. */
class SharedMemoryTest {

  private final CompletableFuture<Boolean> recalled = new CompletableFuture<>();
  private final CompletableFuture<Void> kept = new CompletableFuture<>();
  private final RecordingListener told = new RecordingListener();

  /** A load of 250 requests a second, of which a replica serves 100. */
  private CompletableFuture<Decision> answer(int current) {
    StateStore store =
        new StateStore() {
          @Override
          public void save(StateRecord record, Instant since) {}

          @Override
          public CompletionStage<Boolean> load(
              ScalingTarget target, Consumer<StateRecord> restore) {
            return recalled;
          }

          @Override
          public CompletionStage<Void> flush(ScalingTarget target) {
            return kept;
          }
        };
    Proportional engine = new Proportional();
    PlanningDispatcher dispatcher =
        Pipelines.dispatcher(
            new Pipelines.Deciders(
                new EngineRegistry(List.of(engine), EngineRegistry.Roles.only(engine.name())),
                new SafetyShell(engine),
                new Committer(Mode.SERVE, told, new ApplicationRegistry(1, store))));
    return dispatcher.answer(Pipelines.request(current, new Limits(1, 20))).toCompletableFuture();
  }

  @Test
  void nothingIsPlannedBeforeItIsKnownWhatOthersDecidedNorAnsweredBeforeItIsKept() {
    CompletableFuture<Decision> answer = answer(9);
    assertThat(told.answers).isEmpty();
    recalled.complete(true);
    assertThat(told.answers).hasSize(1);
    assertThat(answer).isNotDone();
    kept.complete(null);
    assertThat(answer.join().desired()[0]).isLessThan(9);
  }

  @Test
  void noReplicaGoesWhileItIsNotKnownWhatOthersDecided() {
    recalled.complete(false);
    kept.complete(null);
    Decision answer = answer(9).join();
    assertThat(answer.desired()).containsOnly(9);
    assertThat(answer.reason()).contains("other instances");
    assertThat(answer(1).join().desired()[0]).as("replicas come all the same").isGreaterThan(1);
  }
}
