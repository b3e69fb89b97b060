package io.productify.kubernetes.reconcile;

import io.productify.client.Decision;
import io.productify.client.Json;
import io.productify.control.Follower;
import io.productify.control.Reasons;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The status of a resource.
 *
 * @param generation that of the spec which it describes
 * @param current ready pods; empty if the workload could not be read
 * @param desired the count that the controller stands for, and restores; empty if there is none
 * @param reason those of the optimizer
 * @param figures the fields of {@link Figures}, and those of the account of its mode
 * @param scaling empty for a static count
 */
record Status(
    long generation,
    OptionalInt current,
    OptionalInt desired,
    Why reason,
    Map<String, Object> figures,
    Optional<Scaling> scaling,
    List<Condition> conditions) {

  static final String READY = "Ready";
  static final String PLANNED = "Planned";
  static final String LIMITED = "ScalingLimited";

  private static final String HEARTBEAT = "lastHeartbeatTime";

  /**
   * An unchanged status is written as often as that of a node, so that an old one shows a dead
   * controller.
   */
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofMinutes(5);

  private static final Pattern NUMBER = Pattern.compile("\\d[\\d.,]*");

  /** The decision with its one cause, and the details. Both are empty without a plan. */
  record Why(String brief, String details) {

    static final Why NONE = new Why("", "");

    static Why of(Decision decision) {
      return new Why(decision.plan().origin().shortReason(), decision.plan().origin().reason());
    }

    /** {@code kubectl describe} prints each on a line of its own. */
    List<String> lines() {
      return Reasons.details(details).stream().map(Reasons.Detail::line).toList();
    }
  }

  /**
   * The state of the stabilization.
   *
   * @param target the count that is applied when nothing holds it any more; empty after an error
   * @param ends the end of the window that holds it
   */
  record Scaling(OptionalInt target, Optional<Instant> ends, String message) {

    static Scaling at(int target, String message) {
      return new Scaling(OptionalInt.of(target), Optional.empty(), message);
    }

    static Scaling after(int target, Instant ends) {
      return new Scaling(
          OptionalInt.of(target),
          Optional.of(ends),
          "the stabilization window holds the count: %s after %s"
              .formatted(target, Follower.roundedUp(ends)));
    }

    static Scaling failed(String message) {
      return new Scaling(OptionalInt.empty(), Optional.empty(), message);
    }

    private Map<String, Object> body() {
      Map<String, Object> body = new TreeMap<>(Map.of("message", message));
      target.ifPresent(count -> body.put("targetServers", count));
      ends.ifPresent(time -> body.put("stabilizationEnds", Follower.roundedUp(time).toString()));
      return body;
    }
  }

  /** A condition, without the time at which it began. */
  record Condition(String type, boolean holds, String reason, String message) {

    static Condition ready(String reason, String message) {
      return new Condition(READY, true, reason, message);
    }

    static Condition limited(String reason, String message) {
      return new Condition(LIMITED, true, reason, message);
    }

    /** Tells whether an operator should hear of it. */
    boolean isWarning() {
      return type.equals(LIMITED) == holds;
    }

    String status() {
      return holds ? "True" : "False";
    }
  }

  /** Returns this status with the account of observe mode or of assist mode. */
  Status with(Optional<Observation> observation, Optional<Assistance> assistance) {
    Map<String, Object> all = new TreeMap<>(figures);
    observation.ifPresent(account -> {
      all.put("observation", account.inStatus());
      account.recommended().ifPresent(count -> all.put("recommendedReplicas", count));
    });
    assistance.ifPresent(state -> {
      all.put("assist", state.inStatus());
      state.look().ifPresent(look -> all.put("recommendedReplicas", look.need().replicas()));
    });
    return new Status(generation, current, desired, reason, all, scaling, conditions);
  }

  /** Returns this status with {@code Ready} true, if nothing but a plan is missing. */
  Status readyWithoutPlan() {
    List<Condition> lenient =
        conditions.stream()
            .map(one ->
                one.type.equals(READY) && NotReady.Reason.isMissingPlan(one.reason)
                    ? Condition.ready(one.reason, one.message)
                    : one)
            .toList();
    return new Status(generation, current, desired, reason, figures, scaling, lenient);
  }

  static boolean needsHeartbeat(Json written, Instant now) {
    return !written.has(HEARTBEAT)
        || Duration.between(Instant.parse(written.text(HEARTBEAT)), now)
                .abs()
                .compareTo(HEARTBEAT_INTERVAL)
            >= 0;
  }

  /** Returns the fields of the resource's status. A condition that still holds keeps its time. */
  Json body(Json before, Instant now) {
    Map<String, Object> body = new TreeMap<>(Map.of("observedGeneration", generation));
    current.ifPresent(count -> body.put("currentReplicas", count));
    desired.ifPresent(count -> body.put("desiredReplicas", count));
    body.putAll(Map.of("shortReason", reason.brief(), "reason", reason.details()));
    body.values().removeIf(""::equals);
    if (!reason.details().isEmpty()) {
      body.put("details", reason.lines());
    }
    body.putAll(figures);
    scaling.ifPresent(state -> body.put("scaling", state.body()));
    body.put(HEARTBEAT, now.truncatedTo(ChronoUnit.SECONDS).toString());
    body.put("conditions", conditions.stream().map(one -> body(one, before, now)).toList());
    return Json.of(body);
  }

  private Map<String, Object> body(Condition condition, Json before, Instant now) {
    String since =
        like(condition, before)
            .map(old -> old.text("lastTransitionTime"))
            .orElseGet(() -> now.truncatedTo(ChronoUnit.SECONDS).toString());
    return Map.of(
        "type", condition.type(),
        "status", condition.status(),
        "reason", condition.reason(),
        "message", condition.message(),
        "observedGeneration", generation,
        "lastTransitionTime", since);
  }

  private static Optional<Json> like(Condition condition, Json written) {
    return written.list("conditions").stream()
        .filter(old ->
            old.text("type").equals(condition.type())
                && old.text("status").equals(condition.status()))
        .findAny();
  }

  /** Returns the warnings that a written status does not have yet, each reason once. */
  List<Condition> newWarnings(Json written) {
    Set<String> reasons = new HashSet<>();
    return conditions.stream()
        .filter(one -> one.isWarning() && reasons.add(one.reason()))
        .filter(one ->
            like(one, written).filter(old -> old.text("reason").equals(one.reason())).isEmpty())
        .toList();
  }

  /**
   * Tells whether a written status says the same. A measured load differs each time, so a small
   * change of it, of its description and of the numbers in sentences is none.
   */
  boolean agreesWith(Json written, boolean followsLoad) {
    Json own = body(written, Instant.EPOCH);
    return followsLoad
        ? Figures.areNear(own, written) && withoutLoad(own).equals(withoutLoad(written))
        : withoutTime(own).equals(withoutTime(written));
  }

  private static Json withoutTime(Json status) {
    return status.with(HEARTBEAT, "").with("observation", "");
  }

  private static List<Object> withoutLoad(Json status) {
    return List.of(
        Stream.of(
                "observedGeneration",
                "currentReplicas",
                "desiredReplicas",
                "recommendedReplicas",
                "assist/minReplicas",
                "assist/ownMinReplicas",
                "assist/heldBy",
                "scaling/targetServers",
                "scaling/stabilizationEnds")
            .map(status::at)
            .toList(),
        Stream.concat(
                // The first clause describes the load; the others name what bounds the count.
                Stream.of(
                    status.text("reason").replaceFirst("^(observe mode[^;]*;)?[^;]*", ""),
                    status.text("assist/message")),
                status.list("conditions").stream()
                    .map(one -> one.text("status") + one.text("reason") + one.text("message")))
            .map(text -> NUMBER.matcher(text).replaceAll("#"))
            .toList());
  }
}
