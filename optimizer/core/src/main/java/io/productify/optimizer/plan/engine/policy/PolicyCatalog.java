package io.productify.optimizer.plan.engine.policy;

import io.productify.control.NearestName;
import io.productify.optimizer.load.ScalingTarget;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The content of the policy file: values by key, not yet checked.
 *
 * @param defaults values for every application
 * @param templates named sets of values
 * @param applications the template of each application, by {@code app} or {@code group/app}
 */
public record PolicyCatalog(
    Map<String, Object> defaults,
    Map<String, Map<String, Object>> templates,
    Map<String, String> applications) {

  /** The key in a request that names a template. */
  public static final String TEMPLATE = "template";

  /** In the warning for a template that is missing. */
  public static final String NO_SUCH_TEMPLATE = "names a template that is not in the policy file";

  /** An empty policy file. */
  public static final PolicyCatalog EMPTY = new PolicyCatalog(Map.of(), Map.of(), Map.of());

  public PolicyCatalog {
    defaults = Map.copyOf(defaults);
    templates = Map.copyOf(templates);
    applications = Map.copyOf(applications);
  }

  /**
   * Returns the policy of an application. Each field takes the first legal value of the request,
   * the template, and the defaults of the file, or else its built-in default. The policy can narrow
   * the limits of the request, not widen them.
   *
   * @param requested the policy values of the request by key; may name a template
   * @param limits lowest and highest count of the request
   * @param warnings takes one sentence for each value that is ignored
   * @return the value of each field that is set, in the field's Java type; the limits are always
   *     set
   */
  public Map<PolicyField, Object> resolve(
      ScalingTarget target,
      Map<String, Object> requested,
      Limits limits,
      Consumer<String> warnings) {
    Map<PolicyField, Object> policy = new EnumMap<>(PolicyField.class);
    for (PolicyField field : PolicyField.values()) {
      field.standard().ifPresent(value -> policy.put(field, value));
    }
    Map<String, Object> overrides = new HashMap<>(requested);
    overrides.remove(TEMPLATE);
    putLegal("defaults", defaults, policy, warnings);
    templateOf(target, requested)
        .ifPresent(name -> {
          if (templates.containsKey(name)) {
            putLegal("template " + name, templates.get(name), policy, warnings);
          } else {
            warnings.accept("%s %s; the defaults apply".formatted(target.app(), NO_SUCH_TEMPLATE));
          }
        });
    putLegal("request of " + target.app(), overrides, policy, warnings);
    narrow(policy, limits);
    return policy;
  }

  /** Returns a file that gives one application the same policy, and names nothing else. */
  public PolicyCatalog narrowedTo(ScalingTarget target, Map<String, Object> requested) {
    Map<String, Object> template =
        templateOf(target, requested).map(templates::get).orElse(Map.of());
    Map<String, Object> legal = new HashMap<>();
    Stream.concat(defaults.entrySet().stream(), template.entrySet().stream())
        .filter(each ->
            PolicyField.of(each.getKey())
                .flatMap(field -> field.parse(each.getValue()))
                .isPresent())
        .forEach(each -> legal.put(each.getKey(), each.getValue()));
    return new PolicyCatalog(legal, Map.of(), Map.of());
  }

  /** Returns one sentence for each mistake in the file. */
  public List<String> mistakes() {
    List<String> mistakes = new ArrayList<>();
    putLegal("defaults", defaults, new HashMap<>(), mistakes::add);
    templates.forEach(
        (name, values) -> putLegal("template " + name, values, new HashMap<>(), mistakes::add));
    applications.forEach((app, template) -> {
      if (!templates.containsKey(template)) {
        mistakes.add(
            "application %s: there is no template %s%s"
                .formatted(app, template, NearestName.hint(template, templates.keySet())));
      }
    });
    return mistakes.stream().sorted().toList();
  }

  /** Returns the template that a request names, or else the file. */
  private Optional<String> templateOf(ScalingTarget target, Map<String, Object> requested) {
    String group = target.group().isEmpty() ? "-" : target.group();
    return Optional.ofNullable(requested.get(TEMPLATE))
        .map(String::valueOf)
        .or(() -> Optional.ofNullable(applications.get(group + "/" + target.name())))
        .or(() -> Optional.ofNullable(applications.get(target.name())));
  }

  /** Puts the legal values of one source into a policy, and warns of each other one. */
  private static void putLegal(
      String source,
      Map<String, Object> values,
      Map<PolicyField, Object> policy,
      Consumer<String> warnings) {
    values.forEach((key, value) -> {
      Optional<PolicyField> field = PolicyField.of(key);
      Optional<Object> legal = field.flatMap(known -> known.parse(value));
      if (field.isEmpty()) {
        warnings.accept(
            "%s: there is no field %s%s"
                .formatted(source, key, NearestName.hint(key, PolicyField.keys())));
      } else if (legal.isEmpty()) {
        // The value may be of any length, so the message does not repeat it.
        warnings.accept(
            "%s: %s must be %s; the value is ignored".formatted(source, key, field.get().legal()));
      } else {
        policy.put(field.get(), legal.get());
        if (field.get().looksLikeFraction(legal.get())) {
          warnings.accept(
              "%s: %s is in percent, so %s is less than 1 %%; for 70 %% write 70"
                  .formatted(source, key, legal.get()));
        }
      }
    });
  }

  private static void narrow(Map<PolicyField, Object> policy, Limits limits) {
    int lowest = (Integer) policy.getOrDefault(PolicyField.MIN_REPLICAS, limits.min());
    // A lowest count below 1 is kept, so that the check of the whole policy reports it.
    policy.put(PolicyField.MIN_REPLICAS, lowest < 1 ? lowest : Math.max(lowest, limits.min()));
    int highest = (Integer) policy.getOrDefault(PolicyField.MAX_REPLICAS, limits.ceiling());
    policy.put(PolicyField.MAX_REPLICAS, Math.min(highest, limits.ceiling()));
  }
}
