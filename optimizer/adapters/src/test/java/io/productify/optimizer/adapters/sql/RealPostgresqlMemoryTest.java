package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import io.productify.optimizer.plan.engine.reactive.Trigger;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.testing.PlayedTimers;
import io.productify.optimizer.view.decisions.Decisions;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Instances that share the state of an application through a real PostgreSQL. */
@Tag("real-postgresql")
class RealPostgresqlMemoryTest {

  @AutoClose private static final RealPostgresql postgresql = RealPostgresql.started();

  /** The parts of one optimizer that use the store. */
  private static final class Instance implements AutoCloseable {
    private final LogWriter writer = Writers.writer(postgresql.database(), 10);
    private final List<StateRecord> told = new CopyOnWriteArrayList<>();
    private final PlayedTimers timers = new PlayedTimers();
    private final SqlStateStore memory =
        new SqlStateStore(writer, Runnable::run, Duration.ofMinutes(90).toMillis(), timers);

    Instance() {
      writer.start(facts -> {});
      assertThat(writer.awaitRestored(Await.LIMIT)).isTrue();
    }

    boolean recall(ScalingTarget target) throws Exception {
      return ended(memory.load(target, told::add));
    }

    @Override
    public void close() {
      memory.close();
      writer.close();
    }
  }

  private static <T> T ended(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(Await.LIMIT_SECONDS, TimeUnit.SECONDS);
  }

  private static StateRecord.Acted acted(ScalingTarget target) {
    return new StateRecord.Acted(
        target, new ReactiveState.Acted(3, 4, Decisions.NOON), Set.of(Trigger.MAX_CPU));
  }

  @Test
  void aCooldownThatOneBeganIsKnownToTheNextWithItsFirstRequest() throws Exception {
    ScalingTarget shop = ScalingTarget.of("web", "shop", "server");
    try (Instance one = new Instance();
        Instance next = new Instance()) {
      one.writer.remember(acted(shop), Instant.now());
      Await.until("the change is kept", () -> one.writer.written(acted(shop).key()).isDone());

      assertThat(next.recall(shop)).isTrue();
      assertThat(next.told).containsOnly(acted(shop));
      assertThat(one.recall(shop)).isTrue();
      assertThat(one.told).as("its own change is no news to it").isEmpty();
    }
  }

  @Test
  void aStoreThatHangsHoldsNoRequestUp() throws Exception {
    ScalingTarget known = ScalingTarget.of("web", "known", "server");
    ScalingTarget unknown = ScalingTarget.of("web", "unknown", "server");
    try (Instance one = new Instance();
        Connection other = postgresql.database().openForWriting();
        Statement statement = other.createStatement()) {
      Await.until("the store is asked", () -> recalled(one, known));
      other.setAutoCommit(false);
      statement.execute("lock table last_known in access exclusive mode");

      assertThat(
              one.timers.expireUntil(
                  Duration.ofMinutes(10), one.memory.load(unknown, one.told::add)))
          .isFalse();

      one.writer.remember(acted(unknown), Instant.now());
      assertThat(one.timers.expireUntil(Duration.ofMinutes(5), one.memory.flush(unknown))).isNull();

      other.rollback();
      Await.until("the store is asked again", () -> recalled(one, unknown));
    }
  }

  private static boolean recalled(Instance instance, ScalingTarget target) {
    try {
      return instance.recall(target);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }
}
