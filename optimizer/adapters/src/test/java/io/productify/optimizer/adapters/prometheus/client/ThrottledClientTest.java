package io.productify.optimizer.adapters.prometheus.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.time.VirtualScheduler;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThrottledClientTest {
  private final VirtualScheduler scheduler = new VirtualScheduler(Instant.EPOCH);
  private final List<Long> sentMillis = new ArrayList<>();

  /** Returns a client of four queries a second, whose store fails for some seconds. */
  private QueryApi client(int status, int seconds) {
    Uni<PrometheusAnswer> answer =
        Uni.createFrom()
            .item(() -> {
              sentMillis.add(scheduler.millis());
              if (scheduler.instant().getEpochSecond() < seconds) {
                throw QueryFailure.ofStatus(List.of("up"), status);
              }
              return PrometheusAnswer.NONE;
            });
    QueryApi store =
        new QueryApi() {
          @Override
          public Uni<PrometheusAnswer> range(List<String> asked, String promQl, TimeGrid grid) {
            return answer;
          }

          @Override
          public Uni<PrometheusAnswer> instant(List<String> asked, String promQl, Instant at) {
            return answer;
          }
        };
    return new ThrottledClient(
        new QueryApi.Connector(any -> store, scheduler), Endpoint.of("http://127.0.0.1"), 4);
  }

  private static CompletableFuture<PrometheusAnswer> ask(QueryApi client) {
    return client.instant(List.of("up"), "up", Instant.EPOCH).subscribeAsCompletionStage();
  }

  @Test
  void queriesAreSpacedEvenAfterAnIdleTime() {
    QueryApi client = client(200, 0);
    scheduler.advanceTo(Instant.ofEpochSecond(10));

    List.of(ask(client), ask(client), ask(client)).forEach(scheduler::await);

    assertThat(sentMillis).containsExactly(10_000L, 10_250L, 10_500L);
  }

  @ParameterizedTest
  @CsvSource({"429, 15, 3, false", "429, 60, 7, false", "429, 999, 8, true", "500, 999, 1, true"})
  void onlyABusyStoreIsAskedAgainAndNotForEver(
      int status, int seconds, int queries, boolean fails) {
    CompletableFuture<PrometheusAnswer> answer = ask(client(status, seconds));
    scheduler.advanceTo(Instant.ofEpochSecond(600));

    assertThat(sentMillis).hasSize(queries);
    assertThat(answer.isCompletedExceptionally()).isEqualTo(fails);
  }
}
