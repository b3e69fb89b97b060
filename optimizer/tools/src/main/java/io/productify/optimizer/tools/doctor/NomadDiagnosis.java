package io.productify.optimizer.tools.doctor;

import io.productify.optimizer.adapters.nomad.NomadPolicies;
import io.productify.optimizer.adapters.nomad.NomadPolicies.Check;
import io.productify.optimizer.adapters.prometheus.ScrapedSetup;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.view.advice.PolicyBlock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToIntBiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks the rights of a token on Nomad, and each policy inside a job that names the plugin. A
 * missing right is only a note, because the token may not be the agent's.
 *
 * @param loadOf checks the load of an application
 */
record NomadDiagnosis(
    NomadPolicies nomad, ScrapedSetup scraped, Function<ScalingTarget, Finding> loadOf) {

  private static final String STRATEGY = "productify-scaler";
  private static final String READ_JOB = "read-job";
  private static final Pattern NOMAD_QUERY =
      Pattern.compile("(taskgroup_)?(sum|avg|min|max)_(cpu|memory)(-allocated)?(/.*)?");

  /** Checks one namespace, or else all that Nomad or Prometheus shows. */
  List<Finding> findings(Optional<String> only) {
    List<Finding> findings = new ArrayList<>();
    try {
      Set<String> all = new TreeSet<>(nomad.namespaces());
      all.addAll(scraped.namespaces());
      for (String namespace : only.map(Set::of).orElse(all)) {
        try {
          addNamespace(namespace, findings);
        } catch (IllegalArgumentException e) {
          findings.add(notChecked("namespace " + namespace, e));
        }
      }
      only.ifPresent(all::remove);
      if (only.isPresent() && !all.isEmpty()) {
        findings.add(
            Finding.note(
                "namespaces",
                "NOMAD_NAMESPACE leaves out %s, also for an agent: set it to *"
                    .formatted(String.join(", ", all))));
      }
    } catch (IllegalArgumentException e) {
      findings.add(notChecked("Nomad", e));
    }
    return findings.isEmpty()
        ? List.of(
            Finding.note("Nomad", "shows no namespace: set NOMAD_TOKEN to the token of the agent"))
        : findings;
  }

  private static Finding notChecked(String subject, IllegalArgumentException cause) {
    return Finding.note(subject, "is not checked; " + cause.getMessage());
  }

  private void addNamespace(String namespace, List<Finding> findings) {
    String subject = "namespace " + namespace;
    List<String> missing = nomad.missingCapabilities(namespace);
    List<String> required = missing.stream().filter(name -> !name.equals(READ_JOB)).toList();
    if (!required.isEmpty()) {
      findings.add(
          Finding.note(
              subject,
              "the token lacks %s, so an agent with it scales nothing here: add namespace %s { policy = \"scale\" }"
                  .formatted(String.join(", ", required), PolicyBlock.quoted(namespace))));
    } else if (!missing.isEmpty()) {
      findings.add(
          Finding.note(
              subject,
              "the token lacks read-job, so the plugin infers deployments, and sees no drain"));
    }
    if (!missing.contains("list-scaling-policies") && !missing.contains("read-scaling-policy")) {
      addChecks(subject, nomad.checks(namespace), findings);
    }
  }

  private void addChecks(String subject, NomadPolicies.Checks checks, List<Finding> findings) {
    List<Check> ours = checks.read().stream().filter(NomadDiagnosis::namesThePlugin).toList();
    findings.add(Finding.ok(subject, "checks that name %s: %d".formatted(STRATEGY, ours.size())));
    if (!checks.unread().isEmpty()) {
      findings.add(
          Finding.note(
              subject,
              "policies that are not checked: %d, such as that of %s; %s"
                  .formatted(checks.unread().size(), checks.unread().get(0), checks.cause())));
    }
    ours.forEach(check -> findings.add(ofCheck(check)));
  }

  /** An agent may know the plugin under another name. */
  private static boolean namesThePlugin(Check check) {
    return check.strategy().equals(STRATEGY)
        || check.block().containsKey("load")
        || check.block().containsKey("metric_app_name");
  }

  private Finding ofCheck(Check check) {
    String subject = String.join("/", check.namespace(), check.job(), check.group());
    if (!check.enabled()) {
      return Finding.note(subject, "the policy is not enabled, or its job is stopped");
    }
    // One of two jobs with the same check has the mistake of both.
    Optional<String> refusal =
        scraped.errors().values().stream()
            .filter(error -> error.contains(" " + subject + " "))
            .findAny();
    if (refusal.isPresent()) {
      return Finding.fault(subject, refusal.get() + "; " + limits(check));
    }
    try {
      ScalingTarget target = targetOf(check);
      Finding load =
          Set.of("node-share", "reactive", "hold")
                  .contains(check.block().getOrDefault("engine", ""))
              ? Finding.ok("", "its engine needs no load")
              : loadOf.apply(target);
      Finding asked = asked(target, load);
      return new Finding(
          Collections.max(List.of(load.state(), asked.state())),
          subject,
          "%s: %s; %s; %s"
              .formatted(
                  target.identity().loadOrDefault().text(),
                  load.text(),
                  asked.text(),
                  limits(check)));
    } catch (IllegalArgumentException e) {
      return Finding.fault(subject, "its load cannot be read: " + e.getMessage());
    }
  }

  /** The plugin takes those of the scaling block, unless its own block has tighter ones. */
  private static String limits(Check check) {
    ToIntBiFunction<String, Integer> tighter =
        (key, outer) ->
            Optional.ofNullable(check.block().get(key))
                .map(String::strip)
                .filter(text -> text.matches("[1-9]\\d{0,5}"))
                .map(text -> Math.max(check.min(), Math.min(check.max(), Integer.parseInt(text))))
                .orElse(outer);
    return "%d to %d replicas"
        .formatted(tighter.applyAsInt("min", check.min()), tighter.applyAsInt("max", check.max()));
  }

  private Finding asked(ScalingTarget target, Finding load) {
    if (!scraped.hasOptimizer()) {
      return Finding.note("", "let Prometheus scrape the optimizer, to see whether that is asked");
    }
    String error = scraped.errors().get(target.place());
    if (error != null && !error.isEmpty()) {
      return Finding.fault("", "the optimizer has no plan for it: " + error);
    }
    if (error != null || scraped.plans(target)) {
      return Finding.ok("", "the optimizer is asked for it");
    }
    return Finding.fault(
        "",
        load.isFault()
            ? "the optimizer has no plan for it"
            : "the optimizer is not asked for it: check that an agent runs, and its namespace, token and log");
  }

  /** Names the application as the plugin does, to which a query of Nomad's APM tells the group. */
  private static ScalingTarget targetOf(Check check) {
    Map<String, String> block = new HashMap<>(check.block());
    block.values().removeIf(String::isBlank);
    Optional<NamedLoad> load =
        Optional.ofNullable(block.get("load")).map(text -> NamedLoad.parse(text, check.query()));
    if (NOMAD_QUERY.matcher(check.query()).matches() || load.filter(NamedLoad::isCpu).isPresent()) {
      block.putIfAbsent("group", check.group());
      if (load.filter(NamedLoad::isCpu).isPresent()) {
        block.putIfAbsent("job", check.job());
        block.putIfAbsent("namespace", check.namespace());
      }
    }
    UnaryOperator<String> value = key -> block.getOrDefault(key, "").strip();
    String name =
        Stream.of("app", "metric_app_name")
            .map(value)
            .filter(text -> !text.isEmpty())
            .findFirst()
            .or(() -> load.map(named -> Identity.nameFor(named, value.apply("job"))))
            .orElseThrow(() -> new IllegalArgumentException("set load in the strategy block"));
    ScalingTarget stated =
        ScalingTarget.of(
            value.apply("group"),
            new Identity(
                name,
                value.apply("namespace"),
                value.apply("job"),
                load,
                LabelMatcher.parseAll(value.apply("load_matchers"))),
            value.apply("task"));
    String task = load.isPresent() ? value.apply("task") : stated.task();
    return stated.at(
        new ScalingTarget.Placement("", check.namespace(), check.job(), check.group(), task));
  }
}
