package io.productify.strategy.nomad;

import io.productify.client.Failure;
import io.productify.client.Http;
import io.productify.client.Json;
import io.productify.client.RetryPause;
import io.productify.control.Limits;
import io.productify.control.Moment;
import io.productify.strategy.plan.Evaluation;
import io.productify.strategy.policy.GroupName;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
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

  private static final int NOT_FOUND = 404;
  private static final int MAX_CHECKS = 10_000;
  private static final Pattern SHORT_QUERY =
      Pattern.compile("(sum|avg|min|max)_(cpu|memory)(-allocated)?");

  private final NomadApi nomad;
  private final String namespace;
  private final Consumer<String> warn;
  private final Map<String, Policy> byId = new HashMap<>();
  private final Map<String, List<JobPolicy>> lastFound = new ConcurrentHashMap<>();
  private final Map<String, RetryPause> unreadById = new HashMap<>();
  private final Set<String> warnedNamespaces = new HashSet<>();
  private Optional<Moment> listed = Optional.empty();
  private RetryPause listPause = RetryPause.NONE;
  private Optional<Failure> failure = Optional.empty();
  private volatile boolean unread = true;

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

  private record Policy(Stub stub, Limits limits, Set<String> checks) {}

  /** Returns a digest of all by which a check is found. */
  private static String key(String check, String query, Map<String, String> block) {
    Map<String, String> names = new TreeMap<>(block);
    names.keySet().retainAll(NAMES);
    byte[] all = Json.of(List.of(check, query, names)).toString().getBytes(StandardCharsets.UTF_8);
    return UUID.nameUUIDFromBytes(all).toString();
  }

  private static String key(Evaluation evaluation) {
    return key(evaluation.check().name(), evaluation.check().query(), evaluation.block());
  }

  /**
   * @param warn hears once of each namespace, for as long as it has policies that cannot be read
   */
  ScalingPolicies(NomadApi nomad, String namespace, Consumer<String> warn) {
    this.warn = warn;
    this.nomad = nomad;
    this.namespace = namespace;
  }

  /**
   * Returns all policies that have such a check. A check that is new may be newer than the list.
   */
  synchronized List<JobPolicy> targetsOf(Evaluation evaluation, Moment now) {
    String key = key(evaluation);
    listIfOlder(
        lastFound.containsKey(key) || !having(key).isEmpty() ? FRESH : Duration.ofNanos(1), now);
    List<JobPolicy> found = having(key);
    if (lastFound.size() > MAX_CHECKS) {
      lastFound.clear();
    }
    lastFound.merge(key, found, (before, _) -> found.isEmpty() ? before : found);
    return found;
  }

  private List<JobPolicy> having(String key) {
    return byId.values().stream()
        .filter(policy -> policy.checks.contains(key))
        .map(policy -> new JobPolicy(policy.stub.id, policy.stub.name, policy.limits, key))
        .sorted(Comparator.comparing(policy -> policy.name().text()))
        .toList();
  }

  /** The agent may still evaluate a check that has left its policy. Never blocks. */
  List<JobPolicy> lastFound(Evaluation evaluation) {
    return lastFound.getOrDefault(key(evaluation), List.of());
  }

  /**
   * A list also lacks the policies that the token may not see, so only an answer on this one
   * counts.
   */
  boolean isRemoved(JobPolicy policy, Moment now) {
    if (!policy.isInAFile() && isListed(policy, now)) {
      return false;
    }
    String path =
        policy.isInAFile()
            ? "/v1/job/%s/scale?namespace=%s"
                .formatted(
                    NomadApi.escaped(policy.name().job()),
                    NomadApi.escaped(policy.name().namespace()))
            : path(policy.id(), policy.name());
    Http.Answer answer = nomad.get(path);
    Json body = answer.body();
    return answer.status() == NOT_FOUND
        || body.is("JobStopped")
        || (body.has("Enabled")
            && !(body.is("Enabled") && checks(body, policy.name()).contains(policy.check())));
  }

  private synchronized boolean isListed(JobPolicy policy, Moment now) {
    listIfOlder(FRESH, now);
    Policy known = byId.get(policy.id());
    return failure.isPresent() || (known != null && known.checks.contains(policy.check()));
  }

  private void listIfOlder(Duration age, Moment now) {
    if (listed.filter(then -> now.since(then.nanos()).compareTo(age) < 0).isEmpty()
        && listPause.isOver(now)) {
      listed = Optional.of(now);
      try {
        refresh(list(), now);
        unread = false;
        failure = Optional.empty();
        listPause = RetryPause.NONE;
      } catch (Failure e) {
        failure = Optional.of(e);
        listPause = listPause.after(now);
      }
    }
  }

  boolean isUnread() {
    return unread;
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
    return known != null && known.stub.modifyIndex == stub.modifyIndex;
  }

  private RetryPause pauseOf(Stub stub) {
    return unreadById.getOrDefault(stub.id, RetryPause.NONE);
  }

  /** Reads one policy, and returns whether Nomad has answered at all. */
  private boolean read(Stub stub, Moment now) {
    String path = path(stub.id, stub.name);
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

  private static String path(String id, GroupName name) {
    return "/v1/scaling/policy/%s?namespace=%s"
        .formatted(NomadApi.escaped(id), NomadApi.escaped(name.namespace()));
  }

  private static Policy parse(Stub stub, Json policy) {
    int max = Math.clamp(policy.number("Max"), 0, Limits.MAX_COUNT);
    return new Policy(
        stub, Limits.of(Math.clamp(policy.number("Min"), 0, max), max), checks(policy, stub.name));
  }

  /** The agent expands a short query of its Nomad APM before the plugin sees it. */
  private static Set<String> checks(Json policy, GroupName name) {
    Set<String> checks = new HashSet<>();
    blocks(policy.at("Policy/check"))
        .forEach((label, check) -> {
          String query = check.text("query");
          String expanded =
              "taskgroup_%s/%s/%s@%s".formatted(query, name.group(), name.job(), name.namespace());
          for (Json strategy : blocks(check.at("strategy")).values()) {
            checks.add(
                key(
                    label,
                    SHORT_QUERY.matcher(query).matches() ? expanded : query,
                    strategy.texts()));
          }
        });
    return checks;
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
