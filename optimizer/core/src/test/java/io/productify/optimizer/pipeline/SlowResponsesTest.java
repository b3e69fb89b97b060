package io.productify.optimizer.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * No errors are counted. Answers take 0.1 s for an hour until {@link Pipelines#NOW}, and then
 * another time. By its size, a replica serves 100 requests a second. A step adds at most five
 * replicas, or half of them.
 */
class SlowResponsesTest {
  private static final int TEN_MINUTES = 40;

  private static final Limits UP_TO_20 = new Limits(1, 20);

  private double requestsPerSecond;
  private double seconds;

  /** Requests per second and response time at some moments; at others they are as now. */
  private final Map<Long, double[]> played = new HashMap<>();

  private final PlanningPipeline pipeline = pipeline();

  private PlanningPipeline pipeline() {
    SignalCollector clusterSignals =
        Pipelines.signals((_, _) -> CompletableFuture.completedStage(SignalReading.NONE));
    Proportional engine = new Proportional();
    return Pipelines.pipeline(
        Pipelines.sources(
            query -> CompletableFuture.completedStage(Pipelines.reading(window(query.now()))),
            Pipelines.NO_HISTORY,
            app -> LocalCalendar.UTC,
            clusterSignals),
        Pipelines.deciders(
            List.of(engine), engine, Pipelines.committer(Mode.SERVE, new RecordingListener())));
  }

  private MetricsWindow window(Instant now) {
    TimeGrid grid = TimeGrid.endingAt(now, Pipelines.STEP_SECONDS, 240);
    double[] before = {requestsPerSecond, 0.1};
    double[] after = {requestsPerSecond, seconds};
    double[] rates = new double[240];
    double[] times = new double[240];
    for (int i = 0; i < 240; i++) {
      long at = grid.epochSecondAt(i);
      boolean past = at <= Pipelines.NOW.getEpochSecond();
      double[] sample = played.getOrDefault(at, past ? before : after);
      rates[i] = sample[0];
      times[i] = sample[1];
    }
    return new MetricsWindow(grid, Map.of(Series.REQUEST_RATE, rates, Series.RESPONSE_TIME, times));
  }

  /** Answers so many requests a second, each in so many seconds. */
  private void answer(double rate, double responseSeconds) {
    requestsPerSecond = rate;
    seconds = responseSeconds;
  }

  private Decision ask(int running, int second, Map<Parameter, Object> overrides) {
    return Pipelines.plan(
        pipeline,
        Pipelines.request(
            running, UP_TO_20, new PlanRequest.Options(60, Optional.empty(), overrides)),
        Pipelines.NOW.plusSeconds(second));
  }

  private Decision ask(int running, int second) {
    return ask(running, second, Map.of());
  }

  private static List<Plan.Note.Kind> notes(Decision answer) {
    return answer.plan().notes().stream().map(Plan.Note::kind).toList();
  }

  private static boolean lowerBound(Decision answer) {
    return answer
        .load()
        .orElseThrow()
        .collected()
        .load()
        .quality()
        .has(DataQuality.Defect.SATURATED);
  }

  @Test
  void anApplicationThatFailsFastKeepsItsReplicas() {
    answer(1150, 0.002);
    Decision answer = ask(12, 60);
    assertThat(answer.desired()).containsOnly(12);
    assertThat(answer.reason())
        .contains("responses take 2 ms instead of 100 ms: planned with 100 ms");

    assertThat(lowerBound(answer)).isFalse();
  }

  @Test
  void aFewSlowRequestsAreNoOverload() {
    answer(1.9, 1);

    assertThat(ask(4, 60).desired()[0]).isLessThan(4);
  }

  @Test
  void overloadedReplicasGetMoreAndTheirLoadIsALowerBound() {
    answer(400, 1);

    Decision first = ask(4, 60);

    assertThat(first.desired()).containsOnly(8);
    assertThat(first.plan().raw()).as("the plan for what is answered").containsOnly(4);
    assertThat(notes(first)).containsExactly(Plan.Note.Kind.RESPONSE_TIME);
    assertThat(lowerBound(first)).isTrue();
    assertThat(ask(4, 75).desired()).as("until they run").containsOnly(8);
  }

  @Test
  void aDryRunStartsNothing() {
    answer(400, 1);
    PlanRequest preview = Pipelines.request(4, UP_TO_20).asDryRun();
    Instant now = Pipelines.NOW.plusSeconds(60);
    assertThat(Pipelines.plan(pipeline, preview, now).desired()).containsOnly(8);

    answer(400, 0.1);
    assertThat(ask(4, 75).desired()).containsOnly(4);
  }

  /**
   * Plays 40 minutes of an application, whose answers take a second when it is overloaded.
   *
   * @param capacity requests per second that a replica really serves
   * @param calmSeconds response time when it is not overloaded
   * @return the count after each evaluation
   */
  private List<Integer> play(int replicas, double offered, double capacity, double calmSeconds) {

    answer(Math.min(offered, replicas * capacity), 0.1);
    List<Integer> counts = new ArrayList<>(List.of(replicas));
    for (int second = 15; second <= 2400; second += 15) {
      int running = counts.get(counts.size() - 1);
      double most = running * capacity;
      double[] sample = {Math.min(offered, most), offered > most ? 1 : calmSeconds};
      played.put(Pipelines.NOW.getEpochSecond() + second, sample);

      counts.add(ask(running, second).desired()[0]);
    }
    return counts;
  }

  /** Returns how often a count changes its direction. */
  private static long turns(List<Integer> counts) {
    int[] directions =
        IntStream.range(1, counts.size())
            .map(i -> Integer.compare(counts.get(i), counts.get(i - 1)))
            .filter(direction -> direction != 0)
            .toArray();
    return IntStream.range(1, directions.length)
        .filter(i -> directions[i] != directions[i - 1])
        .count();
  }

  private void assertPlayed(List<Integer> counts, int highest, int last) {
    assertThat(turns(counts)).as("turns of %s", counts).isLessThanOrEqualTo(1);
    assertThat(counts).as("highest").contains(highest).allMatch(count -> count <= highest);
    assertThat(counts.get(counts.size() - 1)).as("last").isEqualTo(last);
  }

  /**
   * A replica serves 80 requests a second and not 100. Four fifths of that, 64, are left to each:
   * 400 need seven.
   */
  @Test
  void anOverloadedApplicationKeepsWhatHelped() {

    assertPlayed(play(4, 400, 80, 0.1).subList(0, TEN_MINUTES), 8, 7);
  }

  /** Five replicas are just enough, and the plan alone would run four. */
  @Test
  void whatHelpedGoesGraduallyAndStaysLongerIfTheOverloadReturns() {
    List<Integer> counts = play(4, 400, 80, 0.1);

    assertThat(counts.subList(TEN_MINUTES, 3 * TEN_MINUTES)).containsSubsequence(7, 6, 5, 4, 8);
    assertThat(counts.subList(3 * TEN_MINUTES, counts.size())).allMatch(count -> count >= 6);
  }

  @Test
  void aFarOverloadedApplicationGrowsUntilAnswersAreAsUsual() {
    assertPlayed(play(4, 1500, 100, 0.1).subList(0, TEN_MINUTES), 16, 15);
  }

  @Test
  void anApplicationWithASlowDependencyGivesBackWhatDidNotHelp() {

    assertPlayed(play(4, 400, 150, 0.25), 8, 4);
  }

  @Test
  void aSingleSlowReplicaIsTheOnlyOneAgain() {
    assertPlayed(play(1, 5, 100, 0.3), 2, 1);
  }

  @Test
  void anApplicationThatFailsFastIsNotScaled() {
    assertPlayed(play(12, 1150, 150, 0.002), 12, 12);
  }

  /** 250 requests a second need five replicas that serve 50 each. */
  @Test
  void theCapacityOfAReplicaCanBeSaidInRequests() {
    answer(250, 0.1);
    Decision answer = ask(5, 60, Map.of(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 50.0));
    assertThat(answer.desired()).containsOnly(5);
    assertThat(answer.reason()).contains("5 replicas, 50.0 requests/s each");
  }

  /** Two replicas have the capacity for 200 requests/s. */
  @ParameterizedTest
  @CsvSource({"50, false", "200, true"})
  void slowAnswersSpendTheErrorBudgetOnlyNearTheCapacity(double rate, boolean spent) {
    answer(rate, 1);
    ask(2, 0, Map.of(Parameter.SERVICE_LEVEL, 99.9));
    Decision slow = ask(2, 60, Map.of(Parameter.SERVICE_LEVEL, 99.9));
    assertThat(slow.slo().orElseThrow().unservedRequests() > 0).isEqualTo(spent);
  }

  @Test
  void anAbsurdRateLeavesTheErrorBudgetANumber() {
    answer(50, 0.1);
    ask(2, 0, Map.of(Parameter.SERVICE_LEVEL, 99.9));
    answer(1e38, 0.1);
    assertThat(ask(2, 60, Map.of(Parameter.SERVICE_LEVEL, 99.9)).slo().orElseThrow().served())
        .isBetween(0.0, 100.0);
  }
}
