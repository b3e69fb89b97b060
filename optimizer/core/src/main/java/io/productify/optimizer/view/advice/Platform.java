package io.productify.optimizer.view.advice;

import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.view.Excerpt;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The orchestrator in whose words advice is given. Names from Prometheus stay text in it. */
public enum Platform {
  NOMAD("Paste this into the group that serves"),
  SWARM("Add this to the stack file, under the service that serves"),
  KUBERNETES("Apply this in the namespace of the workload that serves");

  private static final String RESOURCE =
      """
      apiVersion: productify.io/v1alpha1
      kind: ProductifyAutoscaler
      metadata:
        name: %1$s
      %2$sspec:
        # It changes no count. Set serve to let it scale.
        mode: observe
        # Check the kind and the name of your workload.
        scaleTargetRef: {apiVersion: apps/v1, kind: %4$s, name: %1$s}
        minReplicas: %5$s
        maxReplicas: %6$s
        load:
      %3$s\
      """;

  private static final String CAPACITY = "requests_per_second_per_replica";
  private static final Pattern OBJECT_NAME = Pattern.compile("[a-z0-9]([-a-z0-9.]*[a-z0-9])?");

  private final String instruction;

  Platform(String instruction) {
    this.instruction = instruction;
  }

  /**
   * Returns the platform of a name.
   *
   * @param key the setting that has it, for the message
   */
  public static Platform of(String key, String name) {
    return Arrays.stream(values())
        .filter(platform -> platform.name().equalsIgnoreCase(name.strip()))
        .findAny()
        .orElseThrow(() ->
            new IllegalArgumentException(
                key + " must be nomad, swarm or kubernetes, was " + Excerpt.line(name)));
  }

  /** Returns the beginning of a sentence, which the name of a load ends. */
  public String instruction() {
    return instruction;
  }

  public Orchestrator orchestrator() {
    return Orchestrator.valueOf(name());
  }

  /** Returns the spelling of a key of a policy. */
  public String key(String key) {
    return orchestrator().key(key);
  }

  /** Returns a key of a policy with its value. */
  public String setting(String key, String value) {
    return switch (this) {
      case NOMAD -> key + " = " + PolicyBlock.quoted(value);
      // A stack file expands variables.
      case SWARM -> key(key) + ": " + yaml(value.replace("$", "$$"));
      case KUBERNETES -> key(key) + ": " + yaml(value);
    };
  }

  /** Returns the minimum of a policy for a service of which only the load is known. */
  public int exampleMinimum() {
    return this == KUBERNETES ? 2 : 1;
  }

  /** Returns the policy, labels or resource that scale by a load. */
  public String configuration(FoundLoad found) {
    String name = Identity.nameFor(found.load(), "");
    return configuration(
        ScalingTarget.of(
            "", new Identity(name, "", "", Optional.of(found.load()), found.matchers()), ""),
        found.isQueue(),
        found.isOfAModel());
  }

  public String configuration(ScalingTarget target, boolean queue, boolean ofAModel) {
    return configuration(target, PolicyTerms.examples(exampleMinimum(), queue, ofAModel));
  }

  public String configuration(ScalingTarget target, PolicyTerms terms) {
    return switch (this) {
      case NOMAD -> PolicyBlock.of(target, terms);
      case SWARM -> labels(target.identity(), terms);
      case KUBERNETES -> resource(target.identity(), terms);
    };
  }

  private String labels(Identity identity, PolicyTerms terms) {
    NamedLoad load = identity.loadOrDefault();
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put("enable", "true");
    labels.put("load", load.text());
    labels.put("query", load.isQuery() ? load.name() : "");
    labels.put("load_matchers", LabelMatcher.text(identity.matchers()));
    labels.put("service_level", Double.toString(terms.serviceLevel()));
    labels.put("max_wait", terms.maxWait());
    labels.put("min_replicas", terms.min() == 1 ? "" : Integer.toString(terms.min()));
    labels.put("max_replicas", Integer.toString(terms.max()));
    labels.values().removeIf(String::isEmpty);
    StringBuilder lines = new StringBuilder();
    labels.forEach((key, value) -> lines.append(setting(key, value)).append('\n'));
    lines.append(
        terms.statesCapacity(load) ? setting(CAPACITY, terms.typedCapacity()) + remark(terms) : "");
    return "deploy:\n  labels:\n" + lines.toString().indent(4);
  }

  /** A proxy may have another name for a workload. The API server refuses the placeholder. */
  private static String resource(Identity identity, PolicyTerms terms) {
    String name = terms.workload().map(Workload::name).orElse(identity.name());
    boolean stateful =
        terms.workload().filter(known -> known.kind() == Workload.Kind.STATEFULSET).isPresent()
            || identity.job().equals("statefulset");
    NamedLoad load = identity.loadOrDefault();
    String lines =
        (load.isQuery() ? field("query", load.name()) : field("name", load.text()))
            + field("matchers", LabelMatcher.text(identity.matchers()))
            + "serviceLevel: %s\n".formatted(terms.serviceLevel())
            + field("maxWait", terms.maxWait())
            + (terms.statesCapacity(load)
                ? "parameters: {%s: %s}".formatted(CAPACITY, terms.typedCapacity()) + remark(terms)
                : "");
    return RESOURCE.formatted(
        OBJECT_NAME.matcher(name).matches() ? yaml(name) : "YOUR-WORKLOAD",
        field("namespace", identity.namespace()).indent(2),
        lines.indent(4),
        stateful ? "StatefulSet" : "Deployment",
        terms.min(),
        terms.max());
  }

  private static String remark(PolicyTerms terms) {
    return "  # " + terms.remark() + ".\n";
  }

  private static String field(String name, String value) {
    return value.isEmpty() ? "" : name + ": " + yaml(value) + "\n";
  }

  private static String yaml(String value) {
    return '"' + Excerpt.line(value.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
  }
}
