package io.productify.optimizer.api.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.productify.optimizer.api.guard.ApiException;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.MadeDecisions;
import io.productify.optimizer.pipeline.Recorder;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.view.serving.ServingStates;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.MultivaluedHashMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The data of the console after real decisions. A replica serves 100 requests/s, and a request
 * comes every minute.
 */
class ApplicationsResourceTest {

  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final ObjectMapper JSON =
      new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);

  private final ServingStates book =
      new ServingStates(5000, new ApplicationRegistry(5000, StateStore.NONE));
  private Instant now = NOON;

  private static PlanRequest request(String app, int running) {
    return new PlanRequest(
        ScalingTarget.of("web", app, "server"),
        new PlanRequest.Check("load", "prometheus", new PluginSamples("", List.of())),
        new PlanRequest.Counts(running, 0, new Limits(0, 10)),
        new PlanRequest.Options(
            60, Optional.empty(), Map.of(Parameter.PLAN_LOOKAHEAD_SECONDS, 60)));
  }

  private void ask(String app, int running, double rate) {
    book.decided(MadeDecisions.ofLoad(request(app, running), now, rate));
  }

  private void run(int minutes, int running, double rate) {
    for (int minute = 0; minute < minutes; minute++) {
      now = now.plusSeconds(60);
      ask("shop", running, rate);
    }
  }

  private ApplicationsResource resource() {
    return new ApplicationsResource(
        book, Clock.fixed(now, ZoneOffset.UTC), Optional::empty, Recorder.NONE);
  }

  private JsonNode shop() {
    return JSON.valueToTree(resource().one("web", "shop"));
  }

  private ApplicationsResponse list(Map<String, String> query) {
    return resource().page(new MultivaluedHashMap<>(query));
  }

  @ParameterizedTest(name = "{0} replicas at {1} requests/s: {2}")
  @CsvSource({
    "3, 250, steady,",
    "3, 314, growing,",
    "3, 316, short, overloaded",
    "9, 250, shrinking,",
    "10, 999, steady,",
    "10, 1001, short, at_max",
    "0, 0, off,"
  })
  void theStatusFollowsLoadAndPlan(int running, double rate, String status, String trouble) {
    run(1, running, rate);

    assertThat(shop().at("/summary/status").asText()).isEqualTo(status);
    assertThat(shop().at("/summary/trouble").textValue()).isEqualTo(trouble);
  }

  @Test
  void aResetAndARefusalAreOneEventEachWhileTheyLast() {
    run(2, 7, 650);
    for (int running : new int[] {2, 2, 3}) {
      now = now.plusSeconds(10);
      PlanRequest plain = request("shop", running);
      PlanRequest.Reported facts =
          new PlanRequest.Reported(Optional.empty(), Optional.empty(), true, 40, true);
      PlanRequest reporting =
          new PlanRequest(plain.target(), plain.check(), plain.counts(), plain.options(), facts);
      book.decided(MadeDecisions.ofLoad(reporting, now, 650));
    }

    assertThat(shop().path("events").findValuesAsText("text"))
        .containsExactlyInAnyOrder(
            "Deploy or failure reset the count to 2",
            "Scale-up refused or delayed: still 2 replicas");
  }

  @ParameterizedTest(name = "asked every {0} s: {1} s after the end of its last plan")
  @CsvSource({"10, 120", "60, 180", "600, 900"})
  void anApplicationNeedsAnOperatorWhenItsRequestIsOverdue(int pause, int wait) {
    ask("shop", 3, 250);
    now = now.plusSeconds(pause);
    ask("shop", 3, 250);
    now = now.plusSeconds(60 + wait);
    assertThat(shop().at("/summary/trouble").isNull()).isTrue();

    now = now.plusSeconds(1);
    assertThat(shop().at("/summary/trouble").asText()).isEqualTo("not_asked");
    assertThat(shop().at("/summary/ahead").isNull()).isTrue();
  }

  @Test
  void timeWithoutRequestsIsUnknownAndNotZero() {
    run(3, 3, 250);
    now = now.plusSeconds(3600);
    run(2, 3, 250);

    assertThat(shop().at("/summary/past/replicas"))
        .hasSize(1440)
        .filteredOn(JsonNode::isNumber)
        .extracting(JsonNode::asInt)
        .containsExactly(3, 3, 3);
  }

  @Test
  void yesterdaysMinutesDoNotComeBack() {
    run(30, 9, 850);
    now = now.plusSeconds(86_400);
    run(1, 3, 250);

    assertThat(shop().at("/summary/past/load"))
        .filteredOn(JsonNode::isNumber)
        .extracting(JsonNode::asInt)
        .containsOnly(250);
  }

  @Test
  void afterAnHourTheReplicasAreComparedAlsoIfTheyLose() {
    run(60, 6, 250);
    assertThat(shop().path("compared").isNull()).isTrue();

    run(1, 6, 250);
    assertThat(shop().at("/compared/actual/replica_hours").asDouble()).isEqualTo(6);
    assertThat(shop().at("/compared/reactive/replica_hours").asDouble()).isEqualTo(3);
    assertThat(shop().at("/compared/fixed/replica_hours").asDouble()).isEqualTo(3);
    assertThat(list(Map.of()).totals().saved()).isEqualTo(-1);
  }

  @Test
  void smallerReplicasDoNotMakeThePastUnserved() {
    for (int minute = 0; minute < 80; minute++) {
      boolean small = minute >= 40;
      PlanRequest plain = request("shop", small ? 6 : 3);
      Allocation size = small ? new Allocation(250, 128 << 20) : new Allocation(500, 256 << 20);
      PlanRequest.Reported sized =
          new PlanRequest.Reported(Optional.empty(), Optional.of(size), false, 0, false);
      now = now.plusSeconds(60);
      book.decided(
          MadeDecisions.ofLoad(
              new PlanRequest(
                  plain.target(), plain.check(), plain.counts(), plain.options(), sized),
              now,
              250));
    }

    JsonNode each = shop().at("/summary/past/requests_per_second_per_replica");
    assertThat(each.get(1439 - 60).asDouble()).isEqualTo(100);
    assertThat(each.get(1439).asDouble()).isEqualTo(50);
    assertThat(shop().at("/compared/actual/served").asDouble()).isEqualTo(100);
  }

  @Test
  void aLoadFarAboveItsForecastAndACountThatWasResetAreEvents() {
    run(2, 3, 250);
    assertThat(shop().path("events")).isEmpty();

    run(1, 3, 500);
    run(1, 1, 900);
    assertThat(shop().path("events").findValuesAsText("kind"))
        .containsExactly("surprise", "deploy");
  }

  @Test
  void aFailureKeepsThePastAndHasNoPlan() {
    run(2, 3, 250);
    book.failed(
        MadeDecisions.failed(request("shop", 3), now.plusSeconds(1), new IllegalStateException()));

    assertThat(shop().at("/summary/trouble").asText()).isEqualTo("no_plan");
    assertThat(shop().at("/summary/ahead").isNull()).isTrue();
    assertThat(shop().at("/summary/past/load/1439").asInt()).isEqualTo(250);
  }

  @Test
  void anUnknownApplicationIsNotFound() {
    assertThat(list(Map.of()).applications()).isEmpty();
    assertThatThrownBy(this::shop).isInstanceOf(NotFoundException.class);
  }

  @Test
  void theListIsWorstFirstAndCanBeSearchedFilteredAndPaged() {
    ask("a-steady", 3, 250);
    ask("b-shrinking", 9, 250);
    ask("c-short", 10, 2000);

    ApplicationsResponse first = list(Map.of("limit", "2"));
    assertThat(first.applications())
        .extracting(ApplicationSummary::app)
        .containsExactly("c-short", "b-shrinking");
    ApplicationsResponse last = list(Map.of("limit", "1", "after", String.valueOf(first.next())));
    assertThat(last.applications()).extracting(ApplicationSummary::app).containsExactly("a-steady");
    assertThat(last.next()).isNull();
    assertThat(last.totals().replicasNow()).isEqualTo(22);
    assertThat(list(Map.of("q", "WEB sh")).matching()).isEqualTo(2);
    assertThat(list(Map.of("status", "trouble")).matching()).isEqualTo(1);
    assertThatThrownBy(() -> list(Map.of("status", "sad"))).isInstanceOf(ApiException.class);
  }

  /** The examples have three entries in each array. {@code make docs} writes them. */
  @ParameterizedTest
  @ValueSource(strings = {"application", "applications"})
  void theAnswersAreThoseOfTheContract(String name) throws IOException {
    run(60, 3, 250);
    run(1, 3, 400);
    JsonNode answer = name.equals("application") ? shop() : JSON.valueToTree(list(Map.of()));
    shorten(answer);
    Path example = Path.of("../../docs/contract", name + ".json");
    if (Boolean.getBoolean("docs.write")) {
      Files.writeString(example, answer.toPrettyString() + "\n");
    }

    assertThat(JSON.readTree(answer.toString())).isEqualTo(JSON.readTree(example.toFile()));
  }

  private static void shorten(JsonNode node) {
    while (node instanceof ArrayNode array && array.size() > 3) {
      array.remove(0);
    }
    node.forEach(ApplicationsResourceTest::shorten);
  }
}
