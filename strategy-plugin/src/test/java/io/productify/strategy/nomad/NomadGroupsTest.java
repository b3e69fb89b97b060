package io.productify.strategy.nomad;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Failure;
import io.productify.client.Http;
import io.productify.client.Json;
import io.productify.control.Limits;
import io.productify.control.Moment;
import io.productify.strategy.plan.Evaluation;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity.Application;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The rules on Nomad's answers, in virtual time. {@code SecuredNomadTest} gets them from a real
 * one.
 */
class NomadGroupsTest {

  private static final String SCALE = "/v1/job/shop/scale";
  private static final String DEPLOYMENT = "/v1/job/shop/deployment";
  private static final String POLICIES = "/v1/scaling/policies";
  private static final String POLICY = "/v1/scaling/policy/";
  private static final String SILENCE = "no answer";
  private static final String STUB =
      "{ID: %s, Enabled: true, Target: {Namespace: prod, Job: shop, Group: web}}";
  private static final Evaluation.Check CHECK =
      new Evaluation.Check("load", "prometheus", "vector(0)");

  /** Any other path is forbidden. */
  private final Map<String, String> answers = new HashMap<>();

  private final List<String> asked = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final NomadGroups groups = new NomadGroups(this::get, "*", Runnable::run, warnings::add);
  private Application application = new Application("", "", "", "traefik:shop", "", "", "");
  private Instant now = Instant.parse("2026-01-05T12:00:00Z");

  private Http.Answer get(String path) {
    String route = path.substring(0, path.indexOf('?'));
    asked.add(route);
    String body = answers.get(route);
    if (SILENCE.equals(body)) {
      throw new Failure("it does not respond");
    }
    return new Http.Answer(
        body == null ? 403 : body.equals("gone") ? 404 : 200, Json.parse(String.valueOf(body)));
  }

  @BeforeEach
  void eightRun() {
    answers.put(POLICIES, "[" + STUB.formatted("a") + "]");
    for (String id : List.of("a", "b")) {
      answers.put(
          POLICY + id,
          "{Max: 8, Policy: {check: [{load: [{query: 'vector(0)', strategy: [{any: [{load: 'traefik:shop', max: 1000000}]}]}]}]}}");
    }
    scale(8, 8, 20, 10);
    assertThat(status().name().text()).isEqualTo("prod/shop/web");
  }

  private void scale(int desired, int running, int jobIndex, int orderIndex) {
    answers.put(
        SCALE,
        "{JobModifyIndex: %3$d, TaskGroups: {web: {Desired: %1$d, Placed: %2$d, Running: %2$d, Healthy: %2$d, Events: [{Count: 8, CreateIndex: %4$d}]}}}"
            .formatted(desired, running, jobIndex, orderIndex));
  }

  /** The agent always believes in eight replicas. */
  private Optional<GroupStatus> after(int seconds) {
    now = now.plusSeconds(seconds);
    return groups
        .statusOf(
            new CheckIdentity(CHECK, application),
            new Evaluation(CHECK, Map.of("load", "traefik:shop", "max", "1e+06"), List.of(), 8),
            Moment.of(now))
        .join();
  }

  private GroupStatus status() {
    return after(10).orElseThrow();
  }

  @Test
  void nomadsCountWinsUntilTheAgentCannotBeLaggingAnyMore() {
    scale(2, 2, 30, 10);

    assertThat(after(330)).map(GroupStatus::running).contains(2);
    assertThat(after(30)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "running, 20, 1, true, it is promoted or failed",
    "running, 20, 0, true, its replicas are healthy",
    "paused, 20, 0, true, it is resumed or failed",
    "running, 9, 0, false, its replicas are healthy",
    "failed, 20, 1, false,"
  })
  void everyDeploymentBlocksAndOnlyANewVersionRollsOut(
      String state, int index, int canaries, boolean rollingOut, @Nullable String end) {
    answers.put(
        DEPLOYMENT,
        "{ID: '1a2b3c4d-5e6f', Status: %s, JobSpecModifyIndex: %d, TaskGroups: {web: {DesiredCanaries: %d}}}"
            .formatted(state, index, canaries));

    GroupStatus status = status();

    assertThat(status.rollingOut()).isEqualTo(rollingOut);
    assertThat(status.blockedBy(false))
        .isEqualTo(Optional.ofNullable(end).map("deployment 1a2b3c4d, until "::concat));
    assertThat(status.changed()).isEqualTo(end != null);
  }

  private void event(String fields) {
    answers.computeIfPresent(
        SCALE,
        (_, body) ->
            body.replace(
                "{Count: 8,", "{Time: %d000000000, %s,".formatted(now.getEpochSecond(), fields)));
  }

  @Test
  void theDeploymentOfAnOrderBlocksOnlyAfterTwoMinutes() {
    answers.put(DEPLOYMENT, "{ID: '1a2b3c4d-5e6f', Status: running, JobSpecModifyIndex: 9}");
    event("Count: 8");

    GroupStatus step = status();
    assertThat(step.blockedBy(false)).isEmpty();
    assertThat(step.changed()).as("no order counts as refused").isTrue();
    assertThat(after(110).orElseThrow().blockedBy(false).orElseThrow()).contains("deployment");
  }

  @Test
  void aPreparedDeployRollsOutForItsHoldAndBlocksNothing() {
    event("Meta: {productify_hold_seconds: 300}");

    assertThat(status().blockedBy(false)).isEmpty();
    assertThat(Stream.of(280, 10).map(seconds -> after(seconds).orElseThrow().rollingOut()))
        .containsExactly(true, false);
  }

  @Test
  void anOrderThatNomadHasNotSeenIsLaidToTheAgent() {
    scale(7, 7, 30, 31);

    assertThat(status().blockedBy(true).orElseThrow()).contains("the agent", "cooldown");
  }

  @Test
  void withoutReadJobANewVersionRollsOutUntilTheJobChangesAgain() {
    scale(8, 8, 30, 10);
    assertThat(status().rollingOut()).isTrue();
    scale(8, 8, 40, 10);
    assertThat(status().rollingOut()).isFalse();
  }

  @Test
  void thatGuessEndsByTheClock() {
    scale(8, 8, 30, 10);

    assertThat(Stream.of(10, 590, 10).map(seconds -> after(seconds).orElseThrow().rollingOut()))
        .containsExactly(true, true, false);
  }

  @Test
  void anOrderAndTheEndOfItsDeploymentAreNoNewVersion() {
    scale(7, 7, 30, 31);
    assertThat(status().rollingOut()).isFalse();
    scale(7, 7, 40, 31);
    assertThat(status().rollingOut()).isFalse();
  }

  @Test
  void aDrainRollsOutForTwoMinutesAndACrashDoesNot() {
    answers.put(DEPLOYMENT, "null");
    answers.put("/v1/evaluations", "[{CreateTime: %d000000000}]".formatted(now.getEpochSecond()));
    scale(8, 5, 20, 10);
    assertThat(status().rollingOut()).isTrue();
    scale(8, 4, 20, 10);
    assertThat(after(110)).map(GroupStatus::rollingOut).contains(false);
  }

  @Test
  void theMaximumAndAFullClusterAreNamed() {
    assertThat(status().blockedBy(true).orElseThrow()).contains("max of 8");
    scale(8, 6, 20, 10);
    assertThat(status().blockedBy(false)).isEmpty();
    assertThat(status().blockedBy(false).orElseThrow()).contains("scheduler");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "<html>",
        "{TaskGroups: {web: {}}}",
        "{TaskGroups: {web: {Desired: -1}}}",
        "{TaskGroups: {web: {Desired: 1e30}}}"
      })
  void anOddAnswerIsNoCount(String body) {
    answers.put(SCALE, body);

    assertThat(after(10)).isEmpty();
  }

  @Test
  void aMissingCapabilityIsNamedOnce() {
    answers.remove(SCALE);

    assertThat(Stream.of(10, 10, 10, 10).map(this::after)).allMatch(Optional::isEmpty);
    assertThat(warnings).singleElement().asString().endsWith("read-job-scaling");
  }

  @Test
  void equalChecksOfTwoJobsGetNeither() {
    answers.put(POLICIES, "[" + STUB.formatted("a") + "," + STUB.formatted("b") + "]");

    assertThat(Stream.of(10, 20).map(this::after)).allMatch(Optional::isEmpty);
    assertThat(warnings).singleElement().asString().contains("found in 2 jobs");
  }

  @Test
  void aPolicyInAFileIsFoundByTheNamesInItsBlock() {
    answers.put(POLICIES, "[]");
    assertThat(after(10)).isEmpty();
    application = new Application("", "web", "", "traefik:shop", "", "prod", "shop");
    assertThat(status().desired()).isEqualTo(8);
  }

  private void list(Stream<String> ids) {
    answers.put(POLICIES, ids.map(STUB::formatted).collect(Collectors.joining(",", "[", "]")));
  }

  private void evaluateForMinutes(int minutes) {
    IntStream.range(0, 6 * minutes).forEach(any -> after(10));
  }

  private JobPolicy found(Evaluation.Check check, Map<String, String> block) {
    now = now.plusMillis(1);
    Evaluation evaluation = new Evaluation(check, block, List.of(), 8);
    groups.statusOf(new CheckIdentity(check, application), evaluation, Moment.of(now)).join();
    return groups.policiesOf(evaluation).getFirst();
  }

  @Test
  void anEditedCheckIsFoundAtOnceAndItsLastVersionStaysKnown() {
    list(Stream.of("a, ModifyIndex: 2"));
    answers.put(
        POLICY + "a",
        "{Min: 2, Max: 9, Policy: {check: [{cpu: [{query: avg_cpu, strategy: [{any: [{load: cpu}]}]}]}]}}");
    Evaluation.Check expanded =
        new Evaluation.Check("cpu", "nomad-apm", "taskgroup_avg_cpu/web/shop@prod");

    assertThat(found(expanded, Map.of("load", "cpu")).limits()).isEqualTo(new Limits(2, 9));
    assertThat(found(CHECK, Map.of("load", "traefik:shop")).id()).isEqualTo("a");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gone | true",
        "{Enabled: false} | true",
        "{Enabled: true} | true",
        " | false",
        "no answer | false"
      })
  void aCheckIsRemovedOnlyIfNomadSaysSoOfItsPolicy(@Nullable String answer, boolean removed) {
    JobPolicy policy = found(CHECK, Map.of("load", "traefik:shop"));
    assertThat(groups.isRemoved(policy, Moment.of(now))).isFalse();
    answers.put(POLICIES, "[]");
    answers.compute(POLICY + "a", (_, _) -> answer);

    assertThat(groups.isRemoved(policy, Moment.of(now.plusSeconds(20)))).isEqualTo(removed);
  }

  @Test
  void aForbiddenPolicyHidesNoOtherAndIsNamedOnce() {
    list(Stream.of("x1", "x2", "x3", "x4", "b"));
    answers.computeIfPresent(POLICY + "b", (path, body) -> body.replace("Max: 8", "Max: 9"));

    assertThat(status().max()).isEqualTo(9);
    evaluateForMinutes(120);

    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("policy of prod/shop/web", "read-scaling-policy");
  }

  @Test
  void anUnreadablePolicyIsAskedForEverMoreRarelyUntilItIsRead() {
    String policy = String.valueOf(answers.remove(POLICY + "b"));
    list(Stream.of("b"));

    evaluateForMinutes(10);
    // After 10, 20, 40, 80, 160, 280, 400 and 520 s.
    assertThat(Collections.frequency(asked, POLICY + "b")).isEqualTo(8);

    answers.put(POLICY + "b", policy);
    assertThat(after(120)).isPresent();
  }

  @Test
  void aPolicyThatIsDeletedBeforeItIsReadIsNoFailure() {
    list(Stream.of("a", "deleted"));
    after(10);
    list(Stream.of("a"));
    evaluateForMinutes(1);

    assertThat(warnings).isEmpty();
  }

  @Test
  void aChangedPolicyThatCannotBeReadKeepsItsLastVersion() {
    list(Stream.of("a, ModifyIndex: 2"));
    answers.put(POLICY + "a", SILENCE);

    assertThat(status().max()).isEqualTo(8);
  }

  @Test
  void policiesWithoutAnAnswerEndAPassWhichTheNextOneContinues() {
    List<String> silent = IntStream.range(0, 7).mapToObj(number -> "x" + number).toList();
    silent.forEach(id -> answers.put(POLICY + id, SILENCE));
    answers.put(POLICY + "first", "{}");
    list(Stream.of(List.of("first"), silent, List.of("b")).flatMap(List::stream));

    after(10);
    assertThat(asked).filteredOn(route -> route.startsWith(POLICY + "x")).hasSize(3);
    after(10);

    assertThat(after(10)).isPresent();
    assertThat(asked).containsOnlyOnce(POLICY + "first");
  }

  @Test
  void aListThatFailsIsAskedForEverMoreRarelyAndTheKnownPoliciesStay() {
    answers.remove(POLICIES);
    asked.clear();

    evaluateForMinutes(10);

    assertThat(Collections.frequency(asked, POLICIES)).isEqualTo(8);
    assertThat(after(10)).isPresent();
  }
}
