package io.productify.optimizer.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.capacity.StartupTime;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.ScalingTarget.Placement;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.plan.learning.Learned;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class ApplicationNamesTest {

  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final ScalingTarget BARE = stated("", "", "", "");
  private static final ScalingTarget FULL = stated("prod", "shop", "web", "");
  private static final Placement SHOP = place("id-1", "prod", "shop");

  private static final String OLD = "replica.first 1000\nreplica.until 2000\nreplica.recalled 1";

  private final List<StateRecord> saved = new ArrayList<>();
  private boolean storeAnswers = true;
  private ApplicationRegistry states = instance();

  /** An instance reads the names of others only when it asks for them. */
  private ApplicationRegistry instance() {
    return new ApplicationRegistry(
        10,
        new StateStore() {
          @Override
          public void save(StateRecord record, Instant since) {
            saved.removeIf(old -> old.key().equals(record.key()));
            saved.add(record);
          }

          @Override
          public CompletionStage<Boolean> loadNames(
              String load, Consumer<StateRecord.Name> restore) {
            List.copyOf(saved).stream()
                .filter(record -> storeAnswers && record instanceof StateRecord.Name)
                .map(StateRecord.Name.class::cast)
                .forEach(restore);
            return CompletableFuture.completedStage(storeAnswers);
          }
        });
  }

  private static ScalingTarget stated(String namespace, String job, String group, String matchers) {
    Optional<NamedLoad> load = Optional.of(new NamedLoad("http", "shop"));
    return ScalingTarget.of(
        group, new Identity("shop", namespace, job, load, LabelMatcher.parseAll(matchers)), "");
  }

  private static Placement place(String policy, String namespace, String job) {
    return new Placement(policy, namespace, job, "web", "");
  }

  private ScalingTarget ask(ScalingTarget stated) {
    return states.names().assign(stated, "load", NOW).toCompletableFuture().join();
  }

  @Test
  void theKeyOfAnEarlierReleaseStaysAndNomadSelectsTheSeries() {
    ScalingTarget named = ask(BARE.at(SHOP));

    assertThat(named).isEqualTo(BARE);
    assertThat(named.cpuOn(Orchestrator.NOMAD)).isEqualTo(FULL.cpuOn(Orchestrator.NOMAD));
    assertThat(named.identity().namespace()).as("the load is read as before").isEmpty();
  }

  @Test
  void anEditKeepsTheKeyAlsoOnAnotherInstance() {
    ask(BARE.at(SHOP));
    states = instance();

    assertThat(ask(FULL.at(SHOP))).isEqualTo(BARE);
    plan(FULL.at(SHOP), learned -> learned);
    ScalingTarget narrowed = ask(stated("", "", "", "env=prod").at(SHOP));
    assertThat(narrowed).isEqualTo(BARE);
    assertThat(narrowed.loadKey()).isNotEqualTo(ask(BARE.at(SHOP)).loadKey());
    assertThat(narrowed.identity().namespace()).as("it was stated once").isEqualTo("prod");
  }

  @Test
  void theKeyStaysWhileNomadCannotBeReadEvenThroughAnEdit() {
    ask(BARE.at(SHOP));
    assertThat(ask(FULL)).isEqualTo(BARE);

    ask(FULL.at(SHOP));
    assertThat(ask(FULL).placement()).contains(SHOP);
    assertThat(ask(FULL)).isEqualTo(BARE);
    assertThat(ask(stated("prod", "other", "web", ""))).isNotEqualTo(BARE);
  }

  @Test
  void aPurgedJobThatComesBackIsTheSameApplication() {
    ask(BARE.at(SHOP));
    assertThat(ask(FULL.at(place("id-2", "prod", "shop")))).isEqualTo(BARE);
  }

  @Test
  void twoJobsWithOneLoadStayApartAndEachReadsItsNamespace() {
    ask(BARE.at(SHOP));
    ScalingTarget staging = ask(BARE.at(place("id-2", "staging", "shop")));

    assertThat(staging).isNotEqualTo(BARE);
    assertThat(staging.identity().namespace()).isEqualTo("staging");
    assertThat(ask(BARE.at(SHOP)).identity().namespace()).as("the label may be another").isEmpty();

    plan(BARE.at(place("id-2", "staging", "shop")), learned -> learned);
    assertThat(ask(BARE.at(SHOP)).identity().namespace()).isEqualTo("prod");
  }

  @Test
  void aNamespaceInWhichNoPlanHasFoundTheLoadCanBeRemovedAgain() {
    plan(BARE.at(SHOP), learned -> learned);
    ask(FULL.at(SHOP));

    assertThat(ask(BARE.at(SHOP)).identity().namespace()).isEmpty();
  }

  @Test
  void aQueryKeepsItsKeyIfAJobOfTheSameNameIsStated() {
    Optional<NamedLoad> query = Optional.of(NamedLoad.parse("query", "sum(rate(a[1m]))"));
    ScalingTarget before = ScalingTarget.of("", new Identity("shop", "", "", query, List.of()), "");
    ScalingTarget after =
        ScalingTarget.of("", new Identity("shop", "", "shop", query, List.of()), "");
    ask(before.at(SHOP));

    assertThat(ask(after.at(SHOP))).isEqualTo(before);
  }

  @Test
  void twoChecksOfOnePolicyForTwoTasksStayApart() {
    List<ScalingTarget> named = new ArrayList<>();
    for (String task : List.of("app", "sidecar")) {
      ScalingTarget stated =
          ScalingTarget.of("", BARE.identity(), task)
              .at(new Placement("id-1", "prod", "shop", "web", task));
      named.add(states.names().assign(stated, task, NOW).toCompletableFuture().join());
    }

    assertThat(named).extracting(ScalingTarget::task).containsExactly("app", "sidecar");
  }

  @Test
  void anotherInstanceFindsTheTaskGroupOfAKey() {
    ask(BARE.at(SHOP));
    states = instance();

    assertThat(states.names().loadAll()).isCompletedWithValue(true);
    assertThat(states.names().placed(BARE).placement()).contains(SHOP);
  }

  @Test
  void twoClustersStayApartWithMatchersAndWithout() {
    Placement other = place("id-2", "prod", "shop");
    ScalingTarget west = stated("", "", "", "cluster=west");
    ScalingTarget east = stated("", "", "", "cluster=east");
    assertThat(ask(west.at(place("id-3", "prod", "shop")))).isEqualTo(west);
    assertThat(ask(east.at(place("id-4", "prod", "shop")))).isEqualTo(east);

    ask(BARE.at(SHOP));
    ask(BARE.at(other));
    assertThat(ask(BARE.at(SHOP))).isEqualTo(BARE);
    ScalingTarget second = ask(BARE.at(other));
    assertThat(second).isNotEqualTo(BARE);
    assertThat(List.of(ask(BARE.at(SHOP)), ask(BARE.at(other)))).containsExactly(BARE, second);
  }

  @Test
  void aNameThatWasGivenWithoutTheStoreGivesWayToTheStoredOne() {
    ask(BARE.at(SHOP));
    states = instance();
    storeAnswers = false;
    assertThat(ask(FULL.at(SHOP))).isEqualTo(FULL);

    storeAnswers = true;
    assertThat(ask(FULL.at(SHOP))).isEqualTo(BARE);
    assertThat(saved).hasSize(1);
  }

  @Test
  void aRefusalFindsItsApplicationWithoutTheLoadAndOnlyItsNewestCheckRemovesIt() {
    ask(BARE.at(SHOP));
    ask(FULL.at(SHOP));

    ScalingTarget unnamed = ScalingTarget.of("", "unnamed", "").at(SHOP);
    assertThat(states.names().findRefused(unnamed, "load")).isEqualTo(BARE);
    assertThat(states.names().findRemoved(BARE.at(SHOP), "load")).isEmpty();
    assertThat(states.names().findRemoved(FULL.at(SHOP), "load")).contains(BARE);
  }

  private Learned read(ScalingTarget stated) {
    return states
        .load(ask(stated), NOW, Duration.ZERO, false)
        .toCompletableFuture()
        .join()
        .learned();
  }

  private Learned plan(ScalingTarget stated, UnaryOperator<Learned> lesson) {
    ApplicationState state =
        states.load(ask(stated), NOW, Duration.ZERO, false).toCompletableFuture().join();
    Learned next = lesson.apply(state.learned());
    states.commit(
        ask(stated),
        new StateChanges(
            Optional.empty(),
            Optional.of(state.measurements()),
            timers -> timers,
            OptionalInt.empty(),
            Optional.of(new StateChanges.Learning(state.learned(), next, Optional.empty()))),
        NOW);
    return next;
  }

  @Test
  void otherMatchersKeepTheStartupTimeAndBeginTheCapacityAnewOnceTheyHaveAPlan() {
    StartupTime startup =
        new StartupTime(List.of(42), Optional.empty(), StartupTime.UNKNOWN.slow());
    Learned before =
        plan(
            BARE.at(SHOP),
            learned -> learned.load(Checkpoint.read(OLD)).with(startup, learned.capacity().copy()));
    ScalingTarget narrowed = stated("", "", "", "env=prod").at(SHOP);

    assertThat(read(narrowed).capacity()).isNotSameAs(before.capacity());
    assertThat(read(FULL.at(SHOP))).as("a mistyped matcher loses nothing").isSameAs(before);

    Learned after = plan(narrowed, learned -> learned);
    assertThat(read(narrowed)).isSameAs(after);
    assertThat(after.startup()).isEqualTo(startup);
    assertThat(after.intervals().untilEpochSecond())
        .as("no request is booked twice")
        .isEqualTo(2000);
    assertThat(after.intervals().firstEpochSecond())
        .as("the history is asked again")
        .isEqualTo(NOW.getEpochSecond());
    assertThat(after.recalled()).isFalse();
    assertThat(states.document(BARE)).contains("matchers ");
  }
}
