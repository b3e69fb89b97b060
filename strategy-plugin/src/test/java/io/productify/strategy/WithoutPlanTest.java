package io.productify.strategy;

import static io.productify.strategy.testing.Checks.block;
import static io.productify.strategy.testing.Checks.check;
import static io.productify.strategy.testing.Checks.samples;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.client.CallFailure.Kind;
import io.productify.control.Floors;
import io.productify.control.Limits;
import io.productify.control.LoadRule;
import io.productify.control.Moment;
import io.productify.control.Plan;
import io.productify.strategy.StrategySetup.Settings;
import io.productify.strategy.nomad.GroupStatus;
import io.productify.strategy.nomad.JobPolicy;
import io.productify.strategy.nomad.TaskGroups;
import io.productify.strategy.optimizer.OptimizeRequest;
import io.productify.strategy.optimizer.PlanReply;
import io.productify.strategy.plan.Answer;
import io.productify.strategy.plan.Evaluation;
import io.productify.strategy.policy.AgentConfig;
import io.productify.strategy.policy.GroupName;
import io.productify.strategy.policy.InvalidConfigException;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import io.productify.strategy.state.KeptChecks;
import io.productify.strategy.telemetry.AgentLog;
import io.productify.strategy.telemetry.Meter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the plugin takes from Nomad and from its last plan, in virtual time. */
class WithoutPlanTest {

  private static final Instant START = Instant.parse("2026-01-05T12:00:00Z");
  private static final PlanReply DOWN =
      new PlanReply.Failed(Kind.UNREACHABLE, "optimizer unreachable");
  private static final JobPolicy SHOP = policy("prod");

  private final Path directory;
  private final List<OptimizeRequest> requests = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<CompletableFuture<Duration>> timers = new ArrayList<>();
  private Instant now = START;
  private CompletableFuture<PlanReply> reply = CompletableFuture.completedFuture(DOWN);
  private OptionalDouble load = OptionalDouble.of(25);
  private List<JobPolicy> policies = List.of(SHOP);
  private boolean removed;
  private KeptChecks kept;
  private PredictiveStrategy strategy;

  private final TaskGroups nomad =
      new TaskGroups() {
        @Override
        public CompletableFuture<Optional<GroupStatus>> statusOf(
            CheckIdentity identity, Evaluation evaluation, Moment at) {
          return CompletableFuture.completedFuture(Optional.empty());
        }

        @Override
        public List<JobPolicy> policiesOf(Evaluation evaluation) {
          return policies;
        }

        @Override
        public boolean isUnread() {
          return policies.isEmpty();
        }

        @Override
        public boolean isRemoved(JobPolicy policy, Moment at) {
          return removed && policy.equals(SHOP);
        }
      };

  WithoutPlanTest(@TempDir Path directory) {
    this.directory = directory;
    restart();
  }

  private static JobPolicy policy(String namespace) {
    return new JobPolicy(
        "id-" + namespace, new GroupName(namespace, "shop", "web"), new Limits(2, 8), "check");
  }

  private void restart() {
    kept = new KeptChecks(Runnable::run, warnings::add);
    kept.keepIn(Optional.of(directory), Moment.of(now));
    Settings settings =
        new Settings(
            AgentConfig.NONE,
            request -> {
              requests.add(request);
              return reply;
            },
            nomad,
            new WithoutPlan(kept, _ -> CompletableFuture.completedFuture(load)));
    PrintStream nowhere =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    strategy =
        new PredictiveStrategy(
            () -> settings,
            () -> Moment.of(now),
            new EvaluationLog(new AgentLog(nowhere, () -> now), () -> Meter.NONE),
            _ -> {
              timers.add(new CompletableFuture<>());
              return timers.getLast();
            });
  }

  private CompletableFuture<Answer> begin(String... keys) throws InvalidConfigException {
    now = now.plusSeconds(20);
    return strategy.evaluate(
        new Evaluation(check("load"), block("http://127.0.0.1", keys), samples(0), 3));
  }

  private Answer evaluate(String... keys) throws InvalidConfigException {
    return begin(keys).join();
  }

  /** Three replicas get ten requests a second each, and the floor is 5. */
  private void lastPlan(boolean observes, long pausedUntil) throws InvalidConfigException {
    Optional<Floors> floors =
        Optional.of(new Floors(START, 1800, List.of(0, 5))).filter(_ -> !observes);
    Plan plan =
        new Plan(List.of(3), 10, observes, false, floors, new Plan.Origin("milp", "steady"));
    Optional<LoadRule> rule =
        Optional.of(new LoadRule("sum(load)", 10, 0, 100, pausedUntil)).filter(_ -> !observes);
    reply = CompletableFuture.completedFuture(new PlanReply.Planned(plan, rule, false));
    evaluate();
    reply = CompletableFuture.completedFuture(DOWN);
  }

  @ParameterizedTest
  @CsvSource({"0, 3", "30, 3", "31, 4", "60, 6", "1000, 8"})
  void theCountOnlyRisesWithTheLoadAndStaysWithinNomadsMaximum(double rate, int count)
      throws Exception {
    lastPlan(false, 0);
    load = OptionalDouble.of(rate);
    assertThat(evaluate().count()).isEqualTo(count);
  }

  @Test
  void aMissingLoadHoldsTheCountAndARiseSaysWhy() throws Exception {
    lastPlan(false, 0);
    load = OptionalDouble.empty();
    assertThat(evaluate().reason()).isEqualTo("optimizer unreachable, holding 3");
    load = OptionalDouble.of(60);
    assertThat(evaluate().reason())
        .endsWith(
            "raised for the load to 6; 60.0 requests/s, and by the last plan a replica gets 10.00");
  }

  @Test
  void anOptimizerThatHangsDelaysNoRiseBeyondTheDeadline() throws Exception {
    lastPlan(false, 0);
    load = OptionalDouble.of(60);
    reply = new CompletableFuture<>();
    CompletableFuture<Answer> answer = begin();
    List.copyOf(timers).forEach(timer -> timer.complete(Duration.ZERO));
    assertThat(answer.join().count()).isEqualTo(6);
  }

  @Test
  void aPauseHoldsUntilItsEndAlsoOverARestart() throws Exception {
    lastPlan(false, START.getEpochSecond() + 70);
    load = OptionalDouble.of(60);
    restart();
    assertThat(List.of(evaluate().count(), evaluate().count(), evaluate().count()))
        .containsExactly(3, 3, 6);
  }

  @Test
  void theAnswerToARefusedPolicyDuringAPauseEndsTheFloorsAndTheRule() throws Exception {
    lastPlan(false, 0);
    load = OptionalDouble.of(60);
    Optional<Floors> none = Optional.of(new Floors(now, 15, List.of(0)));
    Plan held = new Plan(List.of(3), 15, true, true, none, new Plan.Origin("hold", "refused"));
    reply = CompletableFuture.completedFuture(new PlanReply.Planned(held));
    assertThat(evaluate().count()).isEqualTo(3);

    reply = CompletableFuture.completedFuture(DOWN);
    now = now.plusSeconds(1800);
    assertThat(evaluate().count()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({
    "pause_scale_up, true, 3",
    "pause_scale_up, 2999-01-01T00:00:00Z, 3",
    "pause_scale_up, 2020-01-01T00:00:00Z, 6",
    "pause_scale_down, true, 6",
    "enabled, false, 3"
  })
  void aPauseThatIsWrittenMeanwhileHoldsToo(String key, String value, int count) throws Exception {
    lastPlan(false, 0);
    load = OptionalDouble.of(60);
    assertThat(evaluate(key, value).count()).isEqualTo(count);
  }

  @ParameterizedTest
  @CsvSource({"false, 5", "true, 3"})
  void aRestartKeepsTheFloorsAndObserveMode(boolean observes, int count) throws Exception {
    lastPlan(false, 0);
    lastPlan(observes, 0);
    restart();
    load = OptionalDouble.of(observes ? 60 : 0);
    evaluate();
    now = now.plusSeconds(1800);
    assertThat(evaluate().count()).isEqualTo(count);
  }

  @Test
  void aDamagedFileIsNamedAndHoldsNoToken() throws Exception {
    lastPlan(false, 0);
    assertThat(Files.readString(onlyFile())).contains("sum(load)").doesNotContain("s3cret");
    Files.writeString(onlyFile(), "{\"check\": [");
    restart();
    assertThat(evaluate().count()).isEqualTo(3);
    assertThat(warnings).singleElement().asString().contains("cannot be read");
  }

  private Path onlyFile() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.findAny().orElseThrow();
    }
  }

  @Test
  void aDirectoryThatCannotBeWrittenIsNamedOnceAndStopsNothing() throws Exception {
    kept.keepIn(Optional.of(Files.createFile(directory.resolve("file"))), Moment.of(now));
    lastPlan(false, 0);
    load = OptionalDouble.of(60);
    assertThat(evaluate().count()).isEqualTo(6);
    assertThat(warnings).singleElement().asString().startsWith("state_dir");
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 2, 8", "3, 5, 3, 5", "1, 20, 2, 8", "9, 0, 8, 8"})
  void theTighterLimitsApply(String min, String max, int lowest, int highest) throws Exception {
    evaluate("min", min, "max", max);
    assertThat(requests.getLast().config().limits()).isEqualTo(new Limits(lowest, highest));
    assertThat(requests.getLast().policy()).contains(SHOP);
  }

  @Test
  void theOptimizerHearsOfEachKindOfMistakeAndOfItsJob() throws Exception {
    evaluate("colour", "blue");
    evaluate("service_levl", "99");
    assertThatThrownBy(() -> evaluate("min", "few")).isInstanceOf(InvalidConfigException.class);
    policies = List.of(SHOP, policy("staging"));
    assertThat(evaluate().direction()).isEqualTo(Answer.Direction.NONE);

    assertThat(requests).allMatch(request -> request.policy().equals(Optional.of(SHOP)));
    assertThat(requests.stream().map(request -> String.join("", request.config().misspelled())))
        .satisfiesExactly(
            unrelated -> assertThat(unrelated).isEmpty(),
            typo -> assertThat(typo).contains("did you mean service_level?"),
            value -> assertThat(value).contains("min = \"few\""),
            twins -> assertThat(twins).contains("prod/shop/web and staging/shop/web"));
  }

  @Test
  void aCopyOfAJobGetsNoPlanButTheCountStillFollowsTheLoad() throws Exception {
    lastPlan(false, 0);
    policies = List.of(SHOP, policy("staging"));
    load = OptionalDouble.of(60);

    assertThat(evaluate().count()).isEqualTo(6);
    assertThat(requests.getLast().config().misspelled()).isNotEmpty();
  }

  @Test
  void theJobAndItsLimitsSurviveARestartWhileNomadCannotBeRead() throws Exception {
    lastPlan(false, 0);
    policies = List.of();
    restart();
    evaluate();

    assertThat(requests.getLast().policy()).contains(SHOP);
    assertThat(requests.getLast().config().limits()).isEqualTo(new Limits(2, 8));
  }

  @Test
  void theLastVersionOfAnEditedCheckIsNoRemovedJob() throws Exception {
    evaluate();
    evaluate("job", "shop");
    removed = true;
    List<KeptChecks.Entry> reported = new ArrayList<>();

    new RemovedJobs(kept, nomad, reported::add).look(Moment.of(now));

    assertThat(reported).isEmpty();
    assertThat(kept.idleFor(Duration.ZERO, Moment.of(now))).hasSize(1);
  }

  @Test
  void aRemovedJobIsReportedAfterARestartUntilTheOptimizerHasHeardIt() throws Exception {
    lastPlan(false, 0);
    restart();
    List<Boolean> heard = new ArrayList<>(List.of(false, true));
    RemovedJobs jobs = new RemovedJobs(kept, nomad, _ -> heard.removeFirst());
    Moment later = Moment.of(now.plusSeconds(600));

    jobs.look(later);
    assertThat(heard).as("silence alone is no removal").hasSize(2);
    removed = true;
    Stream.of(later, later, later).forEach(jobs::look);

    assertThat(heard).isEmpty();
    assertThat(directory).isEmptyDirectory();
  }
}
