package io.productify.strategy.nomad;

import io.productify.client.Failure;
import io.productify.client.Http;
import io.productify.client.Json;
import io.productify.control.Limits;
import io.productify.control.Moment;
import io.productify.strategy.policy.GroupName;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads one task group at each evaluation of its check.
 *
 * <p>The agent waits for a higher index of the job's scale status. Stopped allocations and canaries
 * do not raise that index, so the agent's count can be as old as its longest wait.
 */
final class GroupWatch {

  /**
   * The agent waits for five minutes by default. A count that differs for longer is of another
   * group.
   */
  private static final Duration AGENTS_LAG = Duration.ofMinutes(6);

  /** Nomad's default progress_deadline. */
  private static final Duration UNSEEN_ROLLOUT = Duration.ofMinutes(10);

  /** The deployment of an order is an ordinary step of scaling for so long, and blocks nothing. */
  private static final Duration STEP = Duration.ofMinutes(2);

  /** A drain counts for so long after it has moved an allocation. */
  private static final Duration MIGRATION = Duration.ofMinutes(2);

  /** {@code optimizer prepare-deploy} writes this into its scaling event. */
  private static final String HOLD = "Meta/productify_hold_seconds";

  private static final int LONGEST_HOLD_SECONDS = 7200;

  private static final Set<String> ENDED = Set.of("", "successful", "failed", "cancelled");

  private final NomadApi nomad;
  private final GroupName name;
  private Optional<Scale> last = Optional.empty();
  private Optional<GroupStatus> told = Optional.empty();
  private Optional<Moment> agreed = Optional.empty();
  private Optional<Moment> registered = Optional.empty();
  private Instant drained = Instant.EPOCH;
  private boolean wasStepping;

  /**
   * The scale status.
   *
   * @param jobIndex rises when the job is registered or scaled, and when its deployment succeeds
   * @param orderIndex that of the newest order for any group of the job
   * @param ordered the time of that order
   * @param heldUntil the end of the room that {@code prepare-deploy} has made for a rollout
   */
  private record Scale(
      int desired,
      int placed,
      int running,
      int healthy,
      long jobIndex,
      long orderIndex,
      Instant ordered,
      Instant heldUntil) {

    boolean isDeploying() {
      return orderIndex > jobIndex || healthy < desired;
    }
  }

  GroupWatch(NomadApi nomad, GroupName name) {
    this.nomad = nomad;
    this.name = name;
  }

  GroupName name() {
    return name;
  }

  /** Returns the status; empty unless the agent's count shows that it scales this group. */
  Optional<GroupStatus> look(int agentsCount, int max, Moment now) {
    Scale scale = scale();
    Http.Answer deployment = nomad.get(path("deployment"));
    boolean hidden = deployment.status() == NomadApi.FORBIDDEN;
    if (deployment.succeeded() && !last.equals(Optional.of(scale))) {
      drained = newestDrain();
    }
    noteNewVersion(scale, now);
    Optional<Json> active =
        Optional.of(deployment.body()).filter(one -> !ENDED.contains(one.text("Status")));
    boolean guessed = hidden && isWithin(UNSEEN_ROLLOUT, registered, now);
    // Each order starts a deployment too, which replaces nothing.
    boolean newVersion =
        guessed
            || active
                .filter(one -> one.number("JobSpecModifyIndex") > scale.orderIndex)
                .isPresent();
    boolean stepping =
        !newVersion
            && (hidden ? scale.isDeploying() : active.isPresent())
            && now.time().isBefore(scale.ordered.plus(STEP));
    boolean rollingOut =
        newVersion
            || now.time().isBefore(scale.heldUntil)
            || Duration.between(drained, now.time()).abs().compareTo(MIGRATION) < 0;
    Optional<String> blocker =
        guessed
            ? Optional.of("the job's deployment, until it is healthy, promoted or failed")
            : active.filter(_ -> !stepping).map(GroupWatch::words);
    boolean unplaced =
        last.filter(before ->
                scale.placed < Math.min(before.desired, scale.desired)
                    && before.placed < before.desired)
            .isPresent();
    boolean changed =
        stepping
            || wasStepping
            || told.filter(before ->
                    before.rollingOut() != rollingOut || !before.deployment().equals(blocker))
                .isPresent();
    last = Optional.of(scale);
    wasStepping = stepping;
    agreed = scale.running == agentsCount ? Optional.of(now) : agreed;
    told =
        Optional.of(
            new GroupStatus(
                name, scale.desired, scale.running, max, unplaced, rollingOut, blocker, changed));
    return told.filter(any -> isWithin(AGENTS_LAG, agreed, now));
  }

  /**
   * Without read-job, a change of the job that is no order and ends no deployment is a new version.
   */
  private void noteNewVersion(Scale scale, Moment now) {
    last.filter(
            before -> before.jobIndex != scale.jobIndex || before.orderIndex != scale.orderIndex)
        .ifPresent(before -> {
          boolean ends = before.isDeploying() || isWithin(UNSEEN_ROLLOUT, registered, now);
          boolean begins =
              before.orderIndex == scale.orderIndex && (!ends || before.desired != scale.desired);
          registered = Optional.of(now).filter(any -> begins);
        });
  }

  private static boolean isWithin(Duration time, Optional<Moment> event, Moment now) {
    return event.filter(then -> now.since(then.nanos()).compareTo(time) < 0).isPresent();
  }

  private Scale scale() {
    Json job = nomad.read(path("scale"), "read-job-scaling");
    Map<String, Json> groups = job.at("TaskGroups").fields();
    Json group = groups.get(name.group());
    if (group == null) {
      throw new Failure("it has no task group " + name.text());
    }
    Optional<Json> ordered =
        groups.values().stream()
            .flatMap(each -> each.list("Events").stream())
            .filter(event -> event.has("Count"))
            .max(Comparator.comparingLong(event -> event.number("CreateIndex")));
    return new Scale(
        count(group, "Desired"),
        count(group, "Placed"),
        count(group, "Running"),
        count(group, "Healthy"),
        job.number("JobModifyIndex"),
        ordered.map(event -> event.number("CreateIndex")).orElse(0L),
        ordered.map(GroupWatch::timeOf).orElse(Instant.EPOCH),
        heldUntil(group));
  }

  private static Instant heldUntil(Json group) {
    return group.list("Events").stream()
        .filter(event -> event.has(HOLD))
        .max(Comparator.comparing(GroupWatch::timeOf))
        .map(event ->
            timeOf(event).plusSeconds(Math.clamp(event.number(HOLD), 0, LONGEST_HOLD_SECONDS)))
        .orElse(Instant.EPOCH);
  }

  private static Instant timeOf(Json event) {
    return Instant.EPOCH.plusNanos(event.number("Time"));
  }

  private int count(Json group, String field) {
    double count = group.decimal(field).orElse(-1);
    if (count < 0 || count > Limits.MAX_COUNT) {
      throw new Failure("it tells no count %s of %s".formatted(field, name.text()));
    }
    return (int) count;
  }

  private Instant newestDrain() {
    String filter = "JobID == %s and TriggeredBy == \"node-drain\"".formatted(Json.of(name.job()));
    return nomad
        .get(
            "/v1/evaluations?namespace=%s&reverse=true&per_page=1&filter=%s"
                .formatted(NomadApi.escaped(name.namespace()), NomadApi.escaped(filter)))
        .body()
        .list()
        .stream()
        .map(one -> Instant.EPOCH.plusNanos(one.number("CreateTime")))
        .findFirst()
        .orElse(drained);
  }

  private static String words(Json deployment) {
    boolean awaitsPromotion =
        deployment.at("TaskGroups").fields().values().stream()
            .anyMatch(group ->
                group.number("DesiredCanaries") > 0
                    && !group.is("Promoted")
                    && !group.is("AutoPromote"));
    String end =
        switch (deployment.text("Status")) {
          case "paused" -> "it is resumed or failed";
          case "blocked" -> "it is unblocked or failed";
          default -> awaitsPromotion ? "it is promoted or failed" : "its replicas are healthy";
        };
    return "deployment %.8s, until %s".formatted(deployment.text("ID"), end);
  }

  private String path(String part) {
    return "/v1/job/%s/%s?namespace=%s"
        .formatted(NomadApi.escaped(name.job()), part, NomadApi.escaped(name.namespace()));
  }
}
