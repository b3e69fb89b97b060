package io.productify.strategy.optimizer;

import io.productify.client.Json;
import io.productify.control.Durations;
import io.productify.control.Limits;
import io.productify.control.NearestName;
import io.productify.control.PolicyReader;
import io.productify.strategy.nomad.JobPolicy;
import io.productify.strategy.plan.Evaluation.Check;
import io.productify.strategy.policy.AgentConfig;
import io.productify.strategy.policy.GroupName;
import io.productify.strategy.policy.InvalidConfigException;
import io.productify.strategy.policy.StrategyConfig;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import io.productify.strategy.policy.StrategyConfigParser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Reads the checks of a Nomad job or of a policy file, as the agent and the plugin will. */
public final class JobReader implements PolicyReader {
  private static final String STRATEGY = "productify-scaler";
  private static final List<String> COOLDOWNS = List.of("cooldown", "cooldown_on_scale_up");

  /** The agent's keys. It ignores all others without a word. */
  private static final Set<String> OF_A_POLICY =
      Set.of(
          "check",
          "cooldown",
          "cooldown_on_scale_up",
          "evaluation_interval",
          "on_check_error",
          "schedule",
          "target");

  private static final Set<String> OF_A_CHECK =
      Set.of(
          "group",
          "on_error",
          "query",
          "query_window",
          "query_window_offset",
          "schedule",
          "source",
          "strategy");

  /**
   * A scaling block.
   *
   * @param job what Nomad tells the plugin of it; empty in a policy file
   */
  private record Scaling(String subject, Optional<JobPolicy> job, Json policy) {}

  @Override
  public List<Policy> read(String document) {
    List<Policy> policies = new ArrayList<>();
    for (Scaling scaling : scalings(Json.parse(document))) {
      int before = policies.size();
      eachBlock(
          scaling.policy.at("check"),
          (label, check) ->
              eachBlock(
                  check.at("strategy"),
                  (strategy, block) -> {
                    if (namesThePlugin(strategy, block)) {
                      policies.add(policy(scaling, label, check, block));
                    }
                  }));
      if (policies.size() == before) {
        hiddenByATypo(scaling).ifPresent(policies::add);
      }
    }
    return policies;
  }

  /** The policy of another strategy is not judged, unless a block's own name is mistyped. */
  private static Optional<Policy> hiddenByATypo(Scaling scaling) {
    List<String> mistakes = new ArrayList<>(unknown("policy", scaling.policy, OF_A_POLICY));
    eachBlock(
        scaling.policy.at("check"),
        (_, check) -> mistakes.addAll(unknown("check", check, OF_A_CHECK)));
    mistakes.removeIf(text -> !text.matches(".*did you mean (check|strategy)\\?.*"));
    return Optional.of(Policy.withoutRequest(scaling.subject, mistakes))
        .filter(_ -> !mistakes.isEmpty());
  }

  /** An agent may know the plugin under another name. */
  private static boolean namesThePlugin(String strategy, Json block) {
    return strategy.equals(STRATEGY) || block.has("load") || block.has("metric_app_name");
  }

  private static List<Scaling> scalings(Json document) {
    List<Scaling> scalings = new ArrayList<>();
    Json job = document.has("Job") ? document.at("Job") : document;
    String id = job.has("ID") ? job.text("ID") : job.text("Name");
    for (Json group : job.list("TaskGroups")) {
      scalings.add(
          new Scaling(
              "job %s, group %s".formatted(id, group.text("Name")),
              inAJob(id, group.text("Name")),
              group.at("Scaling/Policy")));
    }
    for (Json written : bodies(document.at("scaling"))) {
      // The block of a group, which has no label, can be checked before it is pasted.
      if (written.has("policy") && written.has("max")) {
        bodies(written.at("policy"))
            .forEach(
                policy -> scalings.add(new Scaling("scaling block", inAJob("any", "any"), policy)));
      } else {
        eachBlock(
            written,
            (label, body) ->
                bodies(body.at("policy"))
                    .forEach(policy ->
                        scalings.add(new Scaling("policy " + label, Optional.empty(), policy))));
      }
    }
    return scalings;
  }

  private static Optional<JobPolicy> inAJob(String job, String group) {
    return Optional.of(
        new JobPolicy("any", new GroupName("default", job, group), Limits.of(0, 0), ""));
  }

  private static boolean isDryRun(Json policy) {
    List<Json> targets = new ArrayList<>();
    eachBlock(policy.at("target"), (_, body) -> targets.add(body));
    return targets.stream().anyMatch(target -> target.is("dry-run"));
  }

  private static Policy policy(Scaling scaling, String label, Json check, Json block) {
    String subject = scaling.subject + ", check " + label;
    List<String> mistakes = new ArrayList<>(unknown("policy", scaling.policy, OF_A_POLICY));
    mistakes.addAll(unknown("check", check, OF_A_CHECK));
    if (check.text("query").isBlank()) {
      mistakes.add("the agent needs a query in each check: add query = \"vector(0)\"");
    }
    block
        .fields()
        .forEach((key, value) -> {
          if (value.tree().isJsonArray() || value.tree().isJsonObject()) {
            mistakes.add(key + " must be a text, a number, true or false");
          }
        });
    try {
      StrategyConfig config = parse(block.texts());
      List<String> warnings = new ArrayList<>();
      config.warnings().forEach(text -> (isOfAnUnknownKey(text) ? mistakes : warnings).add(text));
      // Inside a job, Nomad tells the limits.
      warnings.removeIf(text -> scaling.job.isPresent() && text.matches("(min|max).* not set: .*"));
      checkCooldowns(scaling.policy, config, mistakes, warnings);
      CheckIdentity identity =
          CheckIdentity.of(
              new Check(label, check.text("source"), check.text("query")), config.application());
      // A misspelled key is named above. In the request it would hide other mistakes.
      String request =
          Json.parse(
                  RequestJson.write(
                      new OptimizeRequest(
                          identity,
                          config,
                          List.of(),
                          new OptimizeRequest.Replicas(1, 0),
                          scaling.job,
                          false)))
              .with("mistake", "")
              .toString();
      return new Policy(
          subject, mistakes, warnings, Optional.of(request), field -> keyOf(field, block));
    } catch (InvalidConfigException e) {
      mistakes.addAll(unknownKeys(block));
      mistakes.addAll(e.mistakes());
      return Policy.withoutRequest(subject, mistakes);
    }
  }

  /** The optimizer's address and token depend on the agent, and so are not checked. */
  private static StrategyConfig parse(Map<String, String> written) throws InvalidConfigException {
    Map<String, String> values = new HashMap<>(written);
    values.remove("optimizer_token_file");
    values.putAll(Map.of("optimizer_url", "https://optimizer.invalid", "optimizer_token", "-"));
    return new StrategyConfigParser(AgentConfig.NONE).parse(values);
  }

  /** Parses each key alone, because a block that is refused has no warnings. */
  private static List<String> unknownKeys(Json block) {
    List<String> unknown = new ArrayList<>();
    block
        .texts()
        .forEach((key, value) -> {
          try {
            parse(key.equals("app") ? Map.of(key, value) : Map.of("app", "any", key, value))
                .warnings()
                .stream()
                .filter(JobReader::isOfAnUnknownKey)
                .forEach(unknown::add);
          } catch (InvalidConfigException _) {
            // The key is known, and the whole block has named its mistake.
          }
        });
    return unknown;
  }

  private static boolean isOfAnUnknownKey(String warning) {
    return warning.contains(" is not a known key");
  }

  private static String keyOf(String field, Json block) {
    String key = field.replaceFirst("^(overrides|check)\\.", "");
    return block.has("override_" + key) ? "override_" + key : key;
  }

  private static List<String> unknown(String name, Json block, Set<String> known) {
    return block.fields().keySet().stream()
        .filter(key -> !known.contains(key))
        .map(key -> {
          String hint = NearestName.hint(key, known);
          return "%s has no effect in a %s block%s"
              .formatted(
                  key,
                  name,
                  hint.isEmpty() ? ": move it into the strategy block, or remove it" : hint);
        })
        .toList();
  }

  /** A count covers the load of one order interval, so the next order must be possible by then. */
  private static void checkCooldowns(
      Json policy, StrategyConfig config, List<String> mistakes, List<String> warnings) {
    if (config.planning().engine().filter("node-share"::equals).isPresent() || isDryRun(policy)) {
      return;
    }
    if (!policy.has("cooldown")) {
      warnings.add(
          "cooldown is not set, so the agent drops scale-ups for five minutes after each change, unless it has a shorter default_cooldown: set cooldown = \"10s\"");
    }
    Duration interval = config.orderTiming().interval();
    for (String key : COOLDOWNS) {
      String text = policy.text(key);
      Optional<Duration> cooldown =
          Durations.parse(text).filter(_ -> text.matches("([\\d.]+(ms|s|m|h))+"));
      if (policy.has(key) && cooldown.isEmpty()) {
        mistakes.add("%s = \"%s\" must be a duration such as \"10s\"".formatted(key, text));
      } else if (cooldown.filter(length -> length.compareTo(interval) > 0).isPresent()) {
        mistakes.add(
            "%s = \"%s\" drops scale-ups for longer than the %d s that a count covers (order_interval): set it to \"10s\", and slow down scale-downs with scale_down_stabilization"
                .formatted(key, text, interval.toSeconds()));
      }
    }
  }

  /**
   * Visits the blocks of HCL, which JSON has as {@code [{"label": [{...}]}]}, or without the lists.
   */
  private static void eachBlock(Json written, BiConsumer<String, Json> visitor) {
    for (Json labelled : bodies(written)) {
      labelled
          .fields()
          .forEach((label, some) -> bodies(some).forEach(body -> visitor.accept(label, body)));
    }
  }

  private static List<Json> bodies(Json written) {
    return written.tree().isJsonObject() ? List.of(written) : written.list();
  }
}
