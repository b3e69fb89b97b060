package io.productify.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.client.OptimizerConnection.Call;
import io.productify.client.OptimizerConnection.Timeouts;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** The deadline and the retry, in virtual time. */
class OptimizerConnectionTest {

  private record Timer(long millis, CompletableFuture<Duration> future) {}

  private final Queue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::millis));
  private final List<Long> attempts = new ArrayList<>();
  private long millis;

  private CompletableFuture<Duration> after(Duration time) {
    Timer timer = new Timer(millis + time.toMillis(), new CompletableFuture<>());
    timers.add(timer);
    return timer.future();
  }

  /** Runs a call to its end. Its attempts fail at once if they are run, and else they hang. */
  private CompletableFuture<Json> call(Timeouts timeouts, Executor thread) {
    CompletableFuture<Json> answer =
        new OptimizerConnection(
                () -> {
                  throw new IllegalStateException("no connection");
                },
                timeouts,
                this::after)
            .post(
                new Call(URI.create("http://127.0.0.1"), "", Optional::empty, () -> ""),
                work -> {
                  attempts.add(millis);
                  thread.execute(work);
                });
    while (!answer.isDone()) {
      Timer next = timers.remove();
      if (!next.future().isDone()) {
        millis = next.millis();
        next.future().complete(Duration.ZERO);
      }
    }
    return answer;
  }

  @Test
  void aCallThatHangsEndsAtItsDeadline() {
    assertThatThrownBy(call(Timeouts.DEFAULT, work -> {})::join).hasMessageEndingWith("timed out");
    assertThat(attempts).containsExactly(0L);
    assertThat(millis).isEqualTo(5000);
  }

  @Test
  void aShorterAttemptIsRepeatedOnce() {
    Timeouts timeouts = Timeouts.DEFAULT.withAttempt(Duration.ofSeconds(2));

    assertThatThrownBy(call(timeouts, work -> {})::join).hasMessageEndingWith("timed out");
    assertThat(attempts).containsExactly(0L, 2200L);
    assertThat(millis).isEqualTo(4200);
  }

  @Test
  void theSecondAttemptEndsWithTheCall() {
    call(Timeouts.DEFAULT.withAttempt(Duration.ofSeconds(4)), work -> {}).cancel(false);

    assertThat(attempts).containsExactly(0L, 4200L);
    assertThat(millis).isEqualTo(5000);
  }

  @Test
  void aFailedConnectionIsTriedAgainAfterAPauseAndLeavesNoTimer() {
    assertThatThrownBy(call(Timeouts.DEFAULT, Runnable::run)::join)
        .hasMessageEndingWith("unreachable");
    assertThat(attempts).containsExactly(0L, 200L);
    assertThat(timers).allMatch(timer -> timer.future().isDone());
  }
}
