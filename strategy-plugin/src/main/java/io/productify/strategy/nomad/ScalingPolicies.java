package io.productify.strategy.nomad;

import io.productify.client.Failure;
import io.productify.client.Http;
import io.productify.client.Json;
import io.productify.client.RetryPause;
import io.productify.control.Limits;
import io.productify.control.Moment;
import io.productify.strategy.plan.Evaluation;
import io.productify.strategy.policy.GroupName;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds the job of a check, which the agent does not tell, among the policies that Nomad keeps. A
 * policy that cannot be read keeps its last version, and hides no other.
 */
final class ScalingPolicies {

  static final Duration FRESH = Duration.ofSeconds(10);

  /** The keys that name an application. Go and JSON spell the numbers of other keys differently. */
  private static final Set<String> NAMES =
      Set.of(
          "load", "load_matchers", "app", "metric_app_name", "namespace", "job", "group", "task");

  /** Checks wait for a pass, so it ends after so many requests without an answer. */
  private static final int MOST_UNANSWERED = 3;

  private final NomadApi nomad;
  private final String namespace;
  private final Consumer<String> warn;
  private final Map<String, Policy> byId = new HashMap<>();
  private final Map<String, RetryPause> unreadById = new HashMap<>();
  private final Set<String> warnedNamespaces = new HashSet<>();
  private Optional<Moment> listed = Optional.empty();
  private RetryPause listPause = RetryPause.NONE;
  private Optional<Failure> failure = Optional.empty();

  /** A task group, and the highest count that its policy allows. */
  record Target(GroupName name, int max) {}

  /** An entry of the list. */
  private record Stub(String id, long modifyIndex, GroupName name) {

    static Stub of(Json json) {
      return new Stub(
          json.text("ID"),
          json.number("ModifyIndex"),
          new GroupName(
              json.text("Target/Namespace"), json.text("Target/Job"), json.text("Target/Group")));
    }
  }

  private record Policy(long modifyIndex, Target target, Set<Key> checks) {}

  private record Key(String check, String query, Map<String, String> names) {

    static Key of(String check, String query, Map<String, String> block) {
      Map<String, String> names = new HashMap<>(block);
      names.keySet().retainAll(NAMES);
      return new Key(check, query, names);
    }
  }

  /**
   * @param warn hears once of each namespace, for as long as it has policies that cannot be read
   */
  ScalingPolicies(NomadApi nomad, String namespace, Consumer<String> warn) {
    this.warn = warn;
    this.nomad = nomad;
    this.namespace = namespace;
  }

  /** Returns the targets of all policies that have such a check. */
  synchronized List<Target> targetsOf(Evaluation evaluation, Moment now) {
    Key key = Key.of(evaluation.check().name(), evaluation.check().query(), evaluation.block());
    if (listed.filter(then -> now.since(then.nanos()).compareTo(FRESH) < 0).isEmpty()
        && listPause.isOver(now)) {
      listed = Optional.of(now);
      try {
        refresh(list(), now);
        failure = Optional.empty();
        listPause = RetryPause.NONE;
      } catch (Failure e) {
        failure = Optional.of(e);
        listPause = listPause.after(now);
      }
    }
    return byId.values().stream()
        .filter(policy -> policy.checks.contains(key))
        .map(Policy::target)
        .toList();
  }

  /** Returns why the last list is missing. */
  synchronized Optional<Failure> failure() {
    return failure;
  }

  private List<Stub> list() {
    String path = "/v1/scaling/policies?type=horizontal&namespace=" + NomadApi.escaped(namespace);
    return nomad.read(path, "list-scaling-policies").list().stream()
        .filter(stub -> stub.is("Enabled"))
        .map(Stub::of)
        .toList();
  }

  private void refresh(List<Stub> stubs, Moment now) {
    Set<String> ids = stubs.stream().map(Stub::id).collect(Collectors.toSet());
    byId.keySet().retainAll(ids);
    unreadById.keySet().retainAll(ids);
    Iterator<Stub> due =
        stubs.stream()
            .filter(stub -> !isCurrent(stub) && pauseOf(stub).isOver(now))
            .sorted(Comparator.comparingInt(stub -> pauseOf(stub).failures()))
            .toList()
            .iterator();
    int unanswered = 0;
    while (due.hasNext() && unanswered < MOST_UNANSWERED) {
      unanswered += read(due.next(), now) ? 0 : 1;
    }
    warnedNamespaces.retainAll(
        stubs.stream()
            .filter(stub -> pauseOf(stub).lasts())
            .map(stub -> stub.name.namespace())
            .collect(Collectors.toSet()));
  }

  private boolean isCurrent(Stub stub) {
    Policy known = byId.get(stub.id);
    return known != null && known.modifyIndex == stub.modifyIndex;
  }

  private RetryPause pauseOf(Stub stub) {
    return unreadById.getOrDefault(stub.id, RetryPause.NONE);
  }

  /** Reads one policy, and returns whether Nomad has answered at all. */
  private boolean read(Stub stub, Moment now) {
    String path =
        "/v1/scaling/policy/%s?namespace=%s"
            .formatted(NomadApi.escaped(stub.id), NomadApi.escaped(stub.name.namespace()));
    boolean answered = false;
    try {
      Http.Answer answer = nomad.get(path);
      answered = true;
      byId.put(stub.id, parse(stub, NomadApi.bodyOf(answer, path, "read-scaling-policy")));
      unreadById.remove(stub.id);
    } catch (Failure e) {
      unreadById.put(stub.id, pauseOf(stub).after(now));
      if (pauseOf(stub).lasts() && warnedNamespaces.add(stub.name.namespace())) {
        warn.accept(
            "for the policy of %s, and perhaps others in its namespace, %s"
                .formatted(stub.name.text(), Failure.explain(e)));
      }
    }
    return answered;
  }

  private static Policy parse(Stub stub, Json policy) {
    Set<Key> checks = new HashSet<>();
    blocks(policy.at("Policy/check"))
        .forEach((label, check) ->
            blocks(check.at("strategy"))
                .values()
                .forEach(
                    strategy -> checks.add(Key.of(label, check.text("query"), strategy.texts()))));
    return new Policy(
        stub.modifyIndex,
        new Target(stub.name, (int) Math.min(Limits.NO_MAX, policy.number("Max"))),
        checks);
  }

  /** Nomad writes blocks of HCL as {@code [{"label": [{...}]}]}. */
  private static Map<String, Json> blocks(Json written) {
    Map<String, Json> blocks = new HashMap<>();
    for (Json labelled : written.list()) {
      labelled
          .fields()
          .forEach((label, bodies) -> bodies.list().forEach(body -> blocks.put(label, body)));
    }
    return blocks;
  }
}
