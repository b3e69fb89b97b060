package io.productify.strategy.state;

import io.productify.client.Json;
import io.productify.client.PlanJson;
import io.productify.control.Floors;
import io.productify.control.Limits;
import io.productify.control.LoadRule;
import io.productify.control.Moment;
import io.productify.control.State;
import io.productify.strategy.nomad.JobPolicy;
import io.productify.strategy.plan.Evaluation.Check;
import io.productify.strategy.policy.GroupName;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity.Application;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * All that a check needs while it gets no plan. It holds no token.
 *
 * @param policy empty until Nomad was read
 * @param ownZero whether the plugin itself has removed the last replica, and so may start one
 */
public record KeptCheck(
    CheckIdentity identity,
    Optional<JobPolicy> policy,
    Optional<LoadRule> rule,
    Optional<Floors> floors,
    State.Role role,
    boolean ownZero) {

  static KeptCheck unknown(CheckIdentity identity) {
    return new KeptCheck(
        identity, Optional.empty(), Optional.empty(), Optional.empty(), State.Role.UNKNOWN, false);
  }

  KeptCheck with(Optional<LoadRule> other) {
    return new KeptCheck(identity, policy, other, floors, role, ownZero);
  }

  KeptCheck with(Optional<JobPolicy> found, State state) {
    return new KeptCheck(
        identity,
        found.or(() -> policy),
        rule,
        state.floors().map(State.KeptFloors::floors),
        state.role(),
        state.desired().equals(OptionalInt.of(0)));
  }

  /** Returns the state of a follower that has had no plan since this moment. */
  State state(Moment now) {
    return new State(
        Optional.empty(),
        floors.map(known -> new State.KeptFloors(known, now.nanos())),
        role,
        ownZero ? OptionalInt.of(0) : OptionalInt.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Tells whether a file with another one need not be written again. */
  boolean resembles(KeptCheck other) {
    return with(other.rule).equals(other)
        && rule.map(own -> other.rule.filter(own::resembles).isPresent())
            .orElse(other.rule.isEmpty());
  }

  /** Tells whether both are versions of one check inside a job, with the same load. */
  boolean continues(KeptCheck other) {
    Application own = identity.application();
    return policy.filter(known -> !known.isInAFile()).isPresent()
        && policy.map(JobPolicy::id).equals(other.policy.map(JobPolicy::id))
        && identity.check().name().equals(other.identity.check().name())
        && own.load().equals(other.identity.application().load())
        && own.metricAppName().equals(other.identity.application().metricAppName())
        && (!own.load().equals("query")
            || identity.check().query().equals(other.identity.check().query()));
  }

  static List<String> names(CheckIdentity identity) {
    Check check = identity.check();
    Application app = identity.application();
    return List.of(
        check.name(),
        check.source(),
        check.query(),
        app.metricAppName(),
        app.group(),
        app.task(),
        app.load(),
        app.loadMatchers(),
        app.namespace(),
        app.job());
  }

  String json() {
    Map<String, Object> all =
        new TreeMap<>(Map.of("check", names(identity), "role", role.name(), "own_zero", ownZero));
    policy.ifPresent(known ->
        all.put(
            "policy",
            Map.of(
                "id", known.id(),
                "check", known.check(),
                "namespace", known.name().namespace(),
                "job", known.name().job(),
                "group", known.name().group(),
                "min", known.limits().min(),
                "max", known.limits().max())));
    rule.ifPresent(known ->
        all.put(
            "load_rule",
            Map.of(
                "query", known.query(),
                "requests_per_second_per_replica", known.perReplica(),
                "spare_replicas", known.spare(),
                "max_replicas", known.max(),
                "from_epoch_second", known.fromEpochSecond())));
    floors.ifPresent(known ->
        all.put(
            "floors",
            Map.of(
                "start", known.start().toString(),
                "step_seconds", known.stepSeconds(),
                "counts", known.counts())));
    return Json.of(all).toString();
  }

  /** Throws an unchecked exception for a text that {@link #json} has not written. */
  static KeptCheck read(String text) {
    Json json = Json.parse(text);
    List<String> name = json.list("check").stream().map(Json::text).toList();
    return new KeptCheck(
        new CheckIdentity(
            new Check(name.get(0), name.get(1), name.get(2)),
            new Application(
                name.get(3),
                name.get(4),
                name.get(5),
                name.get(6),
                name.get(7),
                name.get(8),
                name.get(9))),
        Optional.of(json.at("policy")).filter(any -> json.has("policy")).map(KeptCheck::policy),
        PlanJson.loadRule(json.at("load_rule")),
        PlanJson.floors(json.at("floors")),
        State.Role.valueOf(json.text("role")),
        json.is("own_zero"));
  }

  private static JobPolicy policy(Json json) {
    return new JobPolicy(
        json.text("id"),
        new GroupName(json.text("namespace"), json.text("job"), json.text("group")),
        new Limits((int) json.number("min"), (int) json.number("max")),
        json.text("check"));
  }
}
