package io.productify.optimizer.api.serving;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.pipeline.MadeDecisions;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanRequest.Check;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.view.serving.ServingStates;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ServingBodyTest {

  private static final Instant AT = Instant.parse("2026-01-14T14:03:00Z");
  private static final ScalingTarget SHOP = ScalingTarget.of("web", "shop", "server");

  /** These fields are null if the event did not happen, so they need no reason. */
  private static final Set<String> NEVER_HAPPENED = Set.of("last_error", "drift.last_refit");

  private final ApplicationRegistry states = new ApplicationRegistry(10, StateStore.NONE);
  private final ServingStates book = new ServingStates(10, states);

  private JsonNode body() {
    return new ObjectMapper()
        .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
        .valueToTree(ServingBody.of(book.state("web", "shop").orElseThrow(), AT));
  }

  /** A reason for a horizon explains all its fields. */
  private static List<String> unexplained(JsonNode body) {
    List<String> fields = new ArrayList<>();
    body.properties().forEach(field -> collect(field.getKey(), field.getValue(), fields));
    Set<String> explained = Set.copyOf(list(body.get("unknown")));
    return fields.stream()
        .filter(field -> !NEVER_HAPPENED.contains(field))
        .filter(field -> !explained.contains(field))
        .filter(field -> !explained.contains(field.replaceAll("]\\..*", "]")))
        .toList();
  }

  private static List<String> list(JsonNode object) {
    List<String> names = new ArrayList<>();
    object.fieldNames().forEachRemaining(names::add);
    return names;
  }

  private static void collect(String path, JsonNode value, List<String> nulls) {
    if (value.isNull()) {
      nulls.add(path);
    }
    value
        .properties()
        .forEach(field -> collect(path + "." + field.getKey(), field.getValue(), nulls));
    for (JsonNode element : value.isArray() ? value : List.<JsonNode>of()) {
      String label = element.path("horizon").asText();
      collect("%s[%s]".formatted(path, label), element, nulls);
    }
  }

  private void step(int i, double rate, Forecast forecast) {
    double[] rates = new double[40];
    Arrays.fill(rates, rate);
    TimeGrid grid = new TimeGrid(AT.getEpochSecond() + 15L * i, 15, rates.length);
    MeasuredLoad load =
        new MeasuredLoad(grid, rates, rates, ForecastTask.Past.NONE, DataQuality.COMPLETE);
    states.accuracy(SHOP).observe(load, 0.5, () -> {});
    states.accuracy(SHOP).track(load, forecast, 0.9);
    book.failed(MadeDecisions.failed(request(), AT, new IllegalStateException("late")));
  }

  private static Forecast forecast(double rate) {
    double[][] scenarios = {{rate}, {rate}};
    return new Forecast(
        new double[] {rate, rate},
        new double[] {rate, rate},
        scenarios,
        new Forecast.Model("persistence", "a test"));
  }

  /** A request for the shop that promises no service level. */
  private static PlanRequest request() {
    return new PlanRequest(
        SHOP,
        new Check("check", "prometheus", new PluginSamples("", List.of())),
        new PlanRequest.Counts(1, 0, new Limits(1, 10)),
        new PlanRequest.Options(60, Optional.empty(), Map.of(Parameter.SERVICE_LEVEL, 0.0)));
  }

  @Test
  void showsThePromiseAndWhatIsLeftOfItsErrorBudget() {
    book.decided(MadeDecisions.promising(request(), new SloStatus(99.9, 7, 99.94, 0.4, true)));
    JsonNode shown = body().get("service_level");
    assertThat(shown.get("promised").asDouble()).isEqualTo(99.9);
    assertThat(shown.get("window_days").asInt()).isEqualTo(7);
    assertThat(shown.get("served").asDouble()).isEqualTo(99.94);
    assertThat(shown.get("error_budget_left").asDouble()).isEqualTo(0.4);
    assertThat(shown.get("learning").asBoolean()).isTrue();
    assertThat(list(body().get("unknown"))).doesNotContain("service_level");
    assertThat(inTheList().get("error_budget_left").asDouble()).isEqualTo(0.4);
  }

  @Test
  void wherePricesDecideThereIsNoServiceLevelAndItSaysWhy() {
    book.decided(MadeDecisions.ofSteadyLoad(request()));
    assertThat(body().get("service_level").isNull()).isTrue();
    assertThat(body().at("/unknown/service_level").asText()).contains("prices decide");
    assertThat(inTheList().get("error_budget_left").isNull()).isTrue();
  }

  /** Returns the entry of the shop in {@code GET /serving}. */
  private JsonNode inTheList() {
    return new ObjectMapper()
        .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
        .valueToTree(ServingsResponse.ServedBody.of(book.state("web", "shop").orElseThrow()));
  }

  @Test
  void ofAnApplicationThatNeverHadAnAnswerEveryNullIsExplained() {
    book.failed(
        MadeDecisions.failed(
            request(),
            AT,
            new MetricsUnavailableException("empty", List.of("pfy_total_requests"))));
    JsonNode body = body();
    assertThat(body.at("/last_error/at").asText()).isEqualTo("2026-01-14T14:03:00Z");
    assertThat(body.at("/last_error/error").asText()).isEqualTo("metrics_unavailable");
    assertThat(body.at("/last_error/message").asText()).contains("pfy_total_requests");
    assertThat(body.get("count_now").isNull()).isTrue();
    assertThat(unexplained(body)).isEmpty();
  }

  @Test
  void ofAConstantLoadThatIsHeldEveryNullIsExplained() {
    for (int i = 0; i < 30; i++) {
      step(i, 100, forecast(100));
    }
    assertThat(body().at("/accuracy/horizons/0/judged").asInt()).isEqualTo(29);
    assertThat(body().at("/accuracy/horizons/0/coverage").asDouble()).isEqualTo(1);
    assertThat(unexplained(body())).isEmpty();
  }

  @Test
  void ofAnIdleLoadThereIsNoCoverage() {
    for (int i = 0; i < 30; i++) {
      step(i, 0, forecast(0));
    }
    assertThat(body().at("/accuracy/horizons/0/coverage").isNull()).isTrue();
    assertThat(body().at("/regime").asText()).isEqualTo("idle");
    assertThat(unexplained(body())).isEmpty();
  }
}
