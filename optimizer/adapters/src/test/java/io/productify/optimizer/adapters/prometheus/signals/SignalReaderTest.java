package io.productify.optimizer.adapters.prometheus.signals;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.QueryFailure;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.TimeGrid;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class SignalReaderTest {

  /** A store without native histograms. Queries are written again if the dialect has changed. */
  private static final class ClassicStore implements QueryApi {
    final List<String> answered = new ArrayList<>();
    Dialect known = Dialect.NEWEST;

    @Override
    public Dialect dialect() {
      return known;
    }

    @Override
    public <T> Uni<T> inDialect(Function<Dialect, Uni<T>> queries) {
      return queries.apply(known).onFailure().recoverWithUni(() -> queries.apply(known));
    }

    @Override
    public Uni<PrometheusAnswer> range(List<String> asked, String promQl, TimeGrid grid) {
      return instant(asked, promQl, Instant.EPOCH);
    }

    @Override
    public Uni<PrometheusAnswer> instant(List<String> asked, String promQl, Instant at) {
      if (promQl.contains("histogram_count")) {
        return Uni.createFrom()
            .failure(
                QueryFailure.unusable(
                    asked, "status 422, the query is invalid there or too large"));
      }
      answered.add(promQl);
      return Uni.createFrom().item(PrometheusAnswer.NONE);
    }
  }

  @Test
  void noQueryIsLostIfAnotherAnswerChangesTheDialectWhileItIsWritten() {
    ClassicStore store = new ClassicStore();
    PrometheusSettings settings =
        new PrometheusSettings(
            new Endpoint("http://127.0.0.1", 30_000, Optional.empty(), Access.open()),
            new WindowSettings(15, 10, 600),
            SeriesSettings.defaults());

    new SignalReader(settings, SignalSettings.defaults())
        .ask(
            store,
            List.of("requests"),
            dialect -> {
              store.known = Dialect.NEWEST.classic();
              return Map.of(
                  "requests", dialect.nativeHistograms() ? "histogram_count(a)" : "a_count");
            },
            Instant.EPOCH)
        .await()
        .indefinitely();

    assertThat(store.answered).singleElement().asString().contains("a_count");
  }
}
