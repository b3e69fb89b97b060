package io.productify.strategy.nomad;

import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.control.Limits;
import io.productify.control.Moment;
import io.productify.strategy.plan.Evaluation;
import io.productify.strategy.policy.GroupName;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the job of a check, which the agent does not tell, among the policies that Nomad keeps. */
final class ScalingPolicies {

  static final Duration FRESH = Duration.ofSeconds(10);

  /** The keys that name an application. Go and JSON spell the numbers of other keys differently. */
  private static final Set<String> NAMES =
      Set.of(
          "load", "load_matchers", "app", "metric_app_name", "namespace", "job", "group", "task");

  private final NomadApi nomad;
  private final String namespace;
  private Map<String, Policy> byId = Map.of();
  private Optional<Moment> listed = Optional.empty();
  private Optional<Failure> failure = Optional.empty();

  /** A task group, and the highest count that its policy allows. */
  record Target(GroupName name, int max) {}

  private record Policy(long modifyIndex, Target target, Set<Key> checks) {}

  private record Key(String check, String query, Map<String, String> names) {

    static Key of(String check, String query, Map<String, String> block) {
      Map<String, String> names = new HashMap<>(block);
      names.keySet().retainAll(NAMES);
      return new Key(check, query, names);
    }
  }

  ScalingPolicies(NomadApi nomad, String namespace) {
    this.nomad = nomad;
    this.namespace = namespace;
  }

  /** Returns the targets of all policies that have such a check. */
  synchronized List<Target> targetsOf(Evaluation evaluation, Moment now) {
    Key key = Key.of(evaluation.check().name(), evaluation.check().query(), evaluation.block());
    if (listed.filter(then -> now.since(then.nanos()).compareTo(FRESH) < 0).isEmpty()) {
      listed = Optional.of(now);
      try {
        list();
        failure = Optional.empty();
      } catch (Failure e) {
        failure = Optional.of(e);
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

  private void list() {
    Map<String, Policy> next = new HashMap<>();
    for (Json stub :
        nomad
            .read(
                "/v1/scaling/policies?type=horizontal&namespace=" + NomadApi.escaped(namespace),
                "list-scaling-policies")
            .list()) {
      Policy known = byId.get(stub.text("ID"));
      if (stub.is("Enabled")) {
        next.put(
            stub.text("ID"),
            known != null && known.modifyIndex == stub.number("ModifyIndex") ? known : read(stub));
      }
    }
    byId = next;
  }

  private Policy read(Json stub) {
    GroupName name =
        new GroupName(
            stub.text("Target/Namespace"), stub.text("Target/Job"), stub.text("Target/Group"));
    Json policy =
        nomad.read(
            "/v1/scaling/policy/%s?namespace=%s"
                .formatted(NomadApi.escaped(stub.text("ID")), NomadApi.escaped(name.namespace())),
            "read-scaling-policy");
    Set<Key> checks = new HashSet<>();
    blocks(policy.at("Policy/check"))
        .forEach(
            (label, check) ->
                blocks(check.at("strategy"))
                    .values()
                    .forEach(
                        strategy ->
                            checks.add(Key.of(label, check.text("query"), strategy.texts()))));
    return new Policy(
        stub.number("ModifyIndex"),
        new Target(name, (int) Math.min(Limits.NO_MAX, policy.number("Max"))),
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
