package io.productify.strategy;

import static io.productify.strategy.testing.Checks.block;
import static io.productify.strategy.testing.Checks.check;
import static io.productify.strategy.testing.Checks.plan;
import static io.productify.strategy.testing.Checks.samples;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.client.CallFailure.Kind;
import io.productify.client.OptimizerConnection;
import io.productify.control.Floors;
import io.productify.control.Moment;
import io.productify.control.Plan;
import io.productify.strategy.StrategySetup.Settings;
import io.productify.strategy.nomad.GroupStatus;
import io.productify.strategy.nomad.TaskGroups;
import io.productify.strategy.optimizer.OptimizeRequest;
import io.productify.strategy.optimizer.OptimizeRequest.Replicas;
import io.productify.strategy.optimizer.PlanReply;
import io.productify.strategy.optimizer.PlanReply.Failed;
import io.productify.strategy.optimizer.PlanReply.Planned;
import io.productify.strategy.plan.Answer;
import io.productify.strategy.plan.Answer.Direction;
import io.productify.strategy.plan.Evaluation;
import io.productify.strategy.plan.Evaluation.Sample;
import io.productify.strategy.policy.AgentConfig;
import io.productify.strategy.policy.GroupName;
import io.productify.strategy.policy.InvalidConfigException;
import io.productify.strategy.telemetry.AgentLog;
import io.productify.strategy.telemetry.Meter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PredictiveStrategyTest {

  private static final Map<String, String> BLOCK =
      block("http://127.0.0.1", "run_deadline", Await.LIMIT_SECONDS + "s", "group", "web");

  private final AtomicLong now = new AtomicLong();
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();
  private final List<CompletableFuture<PlanReply>> sent = new ArrayList<>();
  private final List<OptimizeRequest> requests = new ArrayList<>();
  private volatile Settings settings =
      new Settings(AgentConfig.NONE, this::send, TaskGroups.UNKNOWN);
  private final List<CompletableFuture<Duration>> timers = new ArrayList<>();
  private final PredictiveStrategy strategy = strategy(OptimizerConnection::systemTimer);

  /** Its deadlines pass only when a test lets them. */
  private final PredictiveStrategy timed = strategy(this::timer);

  private PredictiveStrategy strategy(Function<Duration, CompletableFuture<Duration>> deadlines) {
    return new PredictiveStrategy(
        () -> settings,
        () -> new Moment(now.get(), Instant.EPOCH.plusNanos(now.get())),
        new EvaluationLog(
            new AgentLog(
                new PrintStream(written, true, StandardCharsets.UTF_8), () -> Instant.EPOCH),
            () -> Meter.NONE),
        deadlines);
  }

  private CompletableFuture<Duration> timer(Duration time) {
    timers.add(new CompletableFuture<>());
    return timers.get(timers.size() - 1);
  }

  private CompletableFuture<PlanReply> send(OptimizeRequest request) {
    requests.add(request);
    sent.add(new CompletableFuture<>());
    return sent.get(sent.size() - 1);
  }

  private CompletableFuture<Answer> evaluate(
      Map<String, String> block, int current, List<Sample> found) throws InvalidConfigException {
    return strategy.evaluate(new Evaluation(check("load"), block, found, current));
  }

  private CompletableFuture<Answer> evaluate(int current) throws InvalidConfigException {
    return evaluate(BLOCK, current, samples(42));
  }

  private List<String> log() {
    return written.toString(StandardCharsets.UTF_8).lines().toList();
  }

  @Test
  void anOptimizerThatNeverAnswersIsGivenUpAtTheRunDeadline() throws Exception {
    Answer answer =
        evaluate(block("http://127.0.0.1", "run_deadline", "100ms"), 3, samples(42))
            .get(Await.LIMIT_SECONDS, TimeUnit.SECONDS);

    assertThat(answer.reason()).isEqualTo("optimizer timed out (run_deadline), holding 3");
  }

  @ParameterizedTest
  @CsvSource({"'', 1, false", "4.5s, 1, true", "'', 2, true"})
  void aCheckWaitsInLineWhileItsOptimizerPlansForOthersUnlessItHasADeadline(
      String deadline, int answeringPort, boolean timesOut) throws Exception {
    Map<String, String> block =
        deadline.isEmpty()
            ? block("http://127.0.0.1:1")
            : block("http://127.0.0.1:1", "run_deadline", deadline);
    CompletableFuture<Answer> last =
        timed.evaluate(new Evaluation(check("last"), block, samples(42), 3));
    CompletableFuture<Answer> first =
        timed.evaluate(
            new Evaluation(
                check("first"), block("http://127.0.0.1:" + answeringPort), samples(42), 3));

    sent.get(1).complete(new Planned(plan(15, 4)));
    timers.get(0).complete(Duration.ZERO);
    sent.get(0).complete(new Planned(plan(15, 5)));

    assertThat(first.join().count()).isEqualTo(4);
    assertThat(last.join().count()).isEqualTo(timesOut ? 3 : 5);
  }

  @Test
  void theWaitInLineEndsWhenTheOptimizerStopsAnswering() throws Exception {
    Map<String, String> block = block("http://127.0.0.1");
    CompletableFuture<Answer> last =
        timed.evaluate(new Evaluation(check("last"), block, samples(42), 3));
    CompletableFuture<Answer> first =
        timed.evaluate(new Evaluation(check("first"), block, samples(42), 3));

    sent.get(1).complete(new Planned(plan(15, 4)));
    timers.get(0).complete(Duration.ZERO);
    assertThat(first).isDone();
    assertThat(last).isNotDone();
    timers.get(2).complete(Duration.ZERO);

    assertThat(last.join().reason()).isEqualTo("optimizer timed out (run_deadline), holding 3");
  }

  @Test
  void asksOnceAndServesThePlanUntilItRunsOut() throws Exception {
    CompletableFuture<Answer> fresh = evaluate(3);
    sent.get(0).complete(new Planned(plan(15, 4, 5)));
    now.addAndGet(TimeUnit.SECONDS.toNanos(15));
    CompletableFuture<Answer> cached = evaluate(4);
    now.addAndGet(TimeUnit.SECONDS.toNanos(15));
    CompletableFuture<Answer> next = evaluate(5);

    assertThat(fresh.join().count()).isEqualTo(4);
    assertThat(fresh.join().meta()).containsEntry("source", "fresh").containsEntry("step", 1);
    assertThat(cached.join().count()).isEqualTo(5);
    assertThat(cached.join().meta()).containsEntry("source", "cached").containsEntry("step", 2);
    assertThat(next).isNotDone();
    assertThat(sent).hasSize(2);
  }

  @Test
  void fallsBackOnceAPlanHasRunOutInsteadOfServingItsLastStep() throws Exception {
    CompletableFuture<Answer> fresh = evaluate(3);
    sent.get(0).complete(new Planned(plan(15, 2)));
    now.addAndGet(TimeUnit.SECONDS.toNanos(15));
    CompletableFuture<Answer> later = evaluate(3);
    sent.get(1).complete(new Failed(Kind.UNREACHABLE, "optimizer unreachable"));

    assertThat(fresh.join().count()).isEqualTo(2);
    assertThat(later.join().count()).isEqualTo(3);
    assertThat(later.join().reason()).isEqualTo("optimizer unreachable, holding 3");
    assertThat(log()).anyMatch(line -> line.contains("no fresh plan"));
  }

  @Test
  void theMaximumBoundsAPlanAndRemovesNothingWithoutOne() throws Exception {
    CompletableFuture<Answer> fresh = evaluate(3);
    sent.get(0).complete(new Planned(plan(15, 500)));
    CompletableFuture<Answer> cached = evaluate(3);
    now.addAndGet(TimeUnit.SECONDS.toNanos(15));
    CompletableFuture<Answer> fallback = evaluate(12);
    sent.get(1).complete(new Failed(Kind.UNREACHABLE, "optimizer unreachable"));

    assertThat(List.of(fresh.join(), cached.join()))
        .allMatch(answer -> answer.count() == 10)
        .allMatch(answer -> "max".equals(answer.meta().get("corrected_by")));
    assertThat(fallback.join().direction()).isEqualTo(Direction.NONE);
  }

  @ParameterizedTest
  @CsvSource({"max, 10, 9", "max, 6, 6", "enabled, false, 3"})
  void risesToTheFloorsOfItsLastPlanAsFarAsTheBlockAllows(String key, String value, int count)
      throws Exception {
    Floors floors = new Floors(Instant.EPOCH, 3600, List.of(3, 9));
    var _ = evaluate(3);
    sent.get(0)
        .complete(
            new Planned(
                new Plan(
                    List.of(3), 15, false, false, Optional.of(floors), new Plan.Origin("", ""))));
    now.addAndGet(TimeUnit.HOURS.toNanos(1));
    Map<String, String> changed = new TreeMap<>(BLOCK);
    changed.put(key, value);

    CompletableFuture<Answer> blind = evaluate(changed, 3, samples(42));
    sent.get(1).complete(new Failed(Kind.UNREACHABLE, "optimizer unreachable"));

    assertThat(blind.join().count()).isEqualTo(count);
    assertThat(blind.join().correctedBy().contains("floor")).isEqualTo(count > 3);
  }

  @ParameterizedTest
  @CsvSource({"restore_count,true,7", "restore_count,false,2", "startup_grace,0s,2", "max,5,5"})
  void theBlockLimitsWhatIsRestored(String key, String value, int restored) throws Exception {
    Map<String, String> block = new TreeMap<>(BLOCK);
    block.put(key, value);
    var _ = evaluate(block, 7, samples(42));
    sent.get(0).complete(new Failed(Kind.UNREACHABLE, "optimizer unreachable"));

    CompletableFuture<Answer> answer = evaluate(block, 2, samples(42));
    sent.get(1).complete(new Failed(Kind.UNREACHABLE, "optimizer unreachable"));

    assertThat(answer.join().count()).isEqualTo(restored);
    assertThat(answer.join().reason().contains("without a scaling request"))
        .isEqualTo(restored > 2);
  }

  @Test
  void saysThatNomadStartsNoReplicaForAnOrder() throws Exception {
    var _ = evaluate(3);
    sent.get(0).complete(new Planned(plan(60, 6)));
    now.addAndGet(TimeUnit.SECONDS.toNanos(30));

    CompletableFuture<Answer> answer = evaluate(3);
    sent.get(1).complete(new Planned(plan(60, 6)));

    assertThat(requests.get(1).replicas()).isEqualTo(new Replicas(3, 3, true, false));
    assertThat(answer.join().reason()).contains("Nomad starts no replica for this scale-up");
  }

  @Test
  void leavesTheCountAloneWithoutSamplesAndAsksNobody() throws Exception {
    Answer answer = evaluate(BLOCK, 12, samples()).join();

    assertThat(answer.count()).isEqualTo(12);
    assertThat(answer.direction()).isEqualTo(Direction.NONE);
    assertThat(sent).isEmpty();
  }

  @Test
  void namesTheApplicationInTheMeta() throws Exception {
    CompletableFuture<Answer> answer = evaluate(3);
    sent.get(0).complete(new Failed(Kind.UNREACHABLE, "optimizer unreachable"));

    assertThat(answer.join().meta())
        .containsEntry("app", "shop")
        .containsEntry("group", "web")
        .containsEntry("task", "")
        .containsEntry("check", "load");
  }

  @Test
  void warnsOfAnOddBlockOnce() throws Exception {
    Map<String, String> odd = block("http://127.0.0.1", "cachesize", "5");
    evaluate(odd, 3, samples()).join();
    evaluate(odd, 3, samples()).join();

    assertThat(log()).filteredOn(line -> line.contains("cachesize is not a known key")).hasSize(1);
  }

  @Test
  void onlyAConfigurationMistakeIsAnError() {
    assertThatThrownBy(() -> evaluate(Map.of(), 3, samples(1)))
        .isInstanceOf(InvalidConfigException.class);
  }

  @Test
  void aReloadTakesHoldWithTheNextRequestAndLeavesTheOneUnderWayAlone() throws Exception {
    CompletableFuture<Answer> before = evaluate(3);
    List<OptimizeRequest> sentAfterwards = new ArrayList<>();
    settings =
        new Settings(
            AgentConfig.NONE,
            request -> {
              sentAfterwards.add(request);
              return CompletableFuture.completedFuture(new Planned(plan(15, 7)));
            },
            TaskGroups.UNKNOWN);

    sent.get(0).complete(new Planned(plan(15, 4)));
    assertThat(before.join().count()).isEqualTo(4);
    assertThat(sentAfterwards).isEmpty();

    now.addAndGet(TimeUnit.SECONDS.toNanos(15));
    assertThat(evaluate(4).join().count()).isEqualTo(7);
    assertThat(sentAfterwards).hasSize(1);
    assertThat(sent).hasSize(1);
  }

  @Test
  void tellsTheOptimizerWhatIsOnItsWayAndKeepsToItWithoutAPlan() throws Exception {
    CompletableFuture<Answer> raised = evaluate(3);
    sent.get(0).complete(new Planned(plan(15, 500)));
    now.addAndGet(TimeUnit.SECONDS.toNanos(15));
    CompletableFuture<Answer> held = evaluate(4);
    sent.get(1).complete(new Failed(Kind.UNREACHABLE, "optimizer unreachable"));
    now.addAndGet(TimeUnit.SECONDS.toNanos(105));
    CompletableFuture<Answer> graceOver = evaluate(4);
    sent.get(2).complete(new Failed(Kind.UNREACHABLE, "optimizer unreachable"));

    assertThat(raised.join().count()).isEqualTo(10);
    assertThat(raised.join().meta()).containsEntry("pending", 7);
    assertThat(held.join().count()).isEqualTo(10);
    assertThat(held.join().reason())
        .isEqualTo("optimizer unreachable, holding the 10 asked for 15 s ago, of which 4 run");
    assertThat(graceOver.join().count()).isEqualTo(4);
    assertThat(requests)
        .extracting(OptimizeRequest::replicas)
        .containsExactly(new Replicas(3, 0), new Replicas(4, 6), new Replicas(4, 0));
  }

  @Test
  void tellsTheOptimizerOfAResetAtOnceAndKeepsItsPlanMeanwhile() throws Exception {
    var _ = evaluate(BLOCK, 7, samples(42));
    sent.get(0).complete(new Planned(plan(15, 8, 8)));

    CompletableFuture<Answer> answer = evaluate(BLOCK, 2, samples(42));
    sent.get(1).complete(new Failed(Kind.UNREACHABLE, "optimizer unreachable"));

    assertThat(requests.get(1).replicas()).isEqualTo(new Replicas(2, 0, false, true));
    assertThat(answer.join().count()).isEqualTo(8);
    assertThat(answer.join().meta()).containsEntry("source", "cached");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void asksAgainBeforeAKeptPlanRemovesReplicas(boolean responds) throws Exception {
    var _ = evaluate(BLOCK, 4, samples(42));
    sent.get(0).complete(new Planned(plan(15, 4, 3, 3)));
    now.addAndGet(TimeUnit.SECONDS.toNanos(10));
    assertThat(evaluate(BLOCK, 4, samples(42)).join().meta()).containsEntry("source", "cached");
    now.addAndGet(TimeUnit.SECONDS.toNanos(5));

    CompletableFuture<Answer> answer = evaluate(BLOCK, 4, samples(42));
    sent.get(1)
        .complete(
            responds
                ? new Planned(plan(15, 4))
                : new Failed(Kind.UNREACHABLE, "optimizer unreachable"));

    assertThat(answer.join().count()).isEqualTo(responds ? 4 : 3);
  }

  @Test
  void givesTheMetaThatTheReferenceListsAndNothingElse() throws Exception {
    Map<String, String> steady = new TreeMap<>(BLOCK);
    steady.put("scale_down_stabilization", "5m");
    steady.putAll(Map.of("load", "http:shop", "namespace", "default", "job", "shop"));
    List<CompletableFuture<Answer>> answers = new ArrayList<>();
    answers.add(evaluate(steady, 12, samples(42)));
    sent.get(0)
        .complete(
            new Planned(
                new Plan(
                    List.of(12),
                    15,
                    false,
                    true,
                    Optional.of(new Floors(Instant.EPOCH, 60, List.of(1))),
                    new Plan.Origin(
                        "milp", "demand is 4.2", "01J", "steady", OptionalDouble.of(0.5), ""))));
    answers.add(evaluate(steady, 20, samples(42)));
    sent.get(1).complete(sent.get(0).join());
    now.addAndGet(TimeUnit.SECONDS.toNanos(15));
    answers.add(evaluate(steady, 0, samples(42)));
    sent.get(2).complete(new Failed(Kind.UNREACHABLE, "optimizer unreachable"));
    answers.add(evaluate(steady, 3, samples()));
    nomadShows(3, 3, Optional.empty());
    answers.add(evaluate(steady, 3, samples(42)));
    sent.get(3).complete(new Planned(plan(15, 3)));

    Set<String> keys = new TreeSet<>();
    for (CompletableFuture<Answer> answer : answers) {
      assertThat(answer.join().meta())
          .containsKeys("source", "raw_count", "check", "app", "group", "task");
      keys.addAll(answer.join().meta().keySet());
    }
    assertThat(keys).isEqualTo(metaKeysOfTheReference());
  }

  private static Set<String> metaKeysOfTheReference() throws IOException {
    String page = Files.readString(Path.of("..", "docs", "reference", "plugin.md"));
    int table = page.indexOf("| meta key |");
    Set<String> keys = new TreeSet<>();
    for (String row : page.substring(table, page.indexOf("\n\n", table)).lines().skip(2).toList()) {
      Matcher key = Pattern.compile("`([a-z_]+)`").matcher(row.split("\\|", -1)[1]);
      while (key.find()) {
        keys.add(key.group(1));
      }
    }
    return keys;
  }

  private void nomadShows(int desired, int running, Optional<String> deployment) {
    GroupStatus status =
        new GroupStatus(
            new GroupName("prod", "shop", "web"),
            desired,
            running,
            10,
            false,
            deployment.isPresent(),
            deployment,
            true);
    settings =
        new Settings(
            AgentConfig.NONE,
            this::send,
            (identity, evaluation, at) -> CompletableFuture.completedFuture(Optional.of(status)));
  }

  @ParameterizedTest
  @CsvSource({"8, 5, 4, 3, false, NONE", "2, 2, 6, 0, true, UP"})
  void onlyAFallOfNomadsOwnCountIsAResetAndARolloutLowersNone(
      int desired, int running, int planned, int pending, boolean reset, Direction direction)
      throws Exception {
    nomadShows(8, 8, Optional.empty());
    var _ = evaluate(8);
    sent.get(0).complete(new Planned(plan(15, 8)));
    nomadShows(desired, running, Optional.of("a canary"));

    CompletableFuture<Answer> answer = evaluate(8);
    sent.get(1).complete(new Planned(plan(15, planned)));

    assertThat(requests.get(1).replicas())
        .isEqualTo(new Replicas(running, pending, false, reset, true, Optional.of("a canary")));
    assertThat(answer.join().direction()).isEqualTo(direction);
  }

  @Test
  void aNomadThatNeverAnswersLeavesTheCountOfTheAgent() throws Exception {
    settings =
        new Settings(
            AgentConfig.NONE, this::send, (identity, evaluation, at) -> new CompletableFuture<>());

    Answer answer =
        evaluate(block("http://127.0.0.1", "run_deadline", "100ms"), 3, samples(42))
            .get(Await.LIMIT_SECONDS, TimeUnit.SECONDS);

    assertThat(answer.count()).isEqualTo(3);
    assertThat(requests.get(0).replicas()).isEqualTo(new Replicas(3, 0));
  }
}
