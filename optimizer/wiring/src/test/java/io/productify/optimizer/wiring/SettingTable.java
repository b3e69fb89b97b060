package io.productify.optimizer.wiring;

import static io.productify.optimizer.wiring.TieredTable.code;

import io.productify.optimizer.plan.engine.policy.PolicyField;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The settings of an application, with their spellings in a policy, a label, a request and the
 * environment. Planning parameters and policy fields come from their enums.
 */
record SettingTable(List<Setting> settings) {

  static final Path PLUGIN_PARSER =
      Path.of(
          "../../strategy-plugin/src/main/java/io/productify/strategy/policy/StrategyConfigParser.java");

  /** The settings that are fields of a request, which no enum lists. */
  static final List<Setting> REQUEST_FIELDS =
      List.of(
          inCheck(
              "load",
              "load",
              "Where the requests are counted: [`SOURCE:NAME` or `query`](../loads.md#name-the-load)"),
          inCheck("load_matchers", "load_matchers", "Label matchers that narrow the load"),
          new Setting(
              "query",
              new Spelling("", "query", "check.query", ""),
              List.of("", "", "PromQL for `load = \"query\"`; in a policy, the check's own query")),
          inCheck("namespace", "", "Its Nomad namespace"),
          inCheck("job", "", "The Nomad job of the application"),
          inCheck("group", "", "Its Nomad task group"),
          inCheck("task", "", "Its Nomad task"),
          new Setting(
              "app",
              new Spelling("app", "app", "check.app", ""),
              List.of("", "", "Its name; without `load`, its label `app`. Also `metric_app_name`")),
          new Setting(
              "min",
              new Spelling("min", "min_replicas", "min_replicas", ""),
              List.of("", "", "Lowest count")),
          new Setting(
              "max",
              new Spelling("max", "max_replicas", "max_replicas", ""),
              List.of("", "", "Highest count")),
          new Setting(
              "engine",
              new Spelling("engine", "engine", "engine", "OPTIMIZER_ENGINE"),
              List.of("", "", "The [engine](advanced.md#engines) that plans")),
          new Setting(
              "template",
              new Spelling("template", "policy", "overrides.template", ""),
              List.of("", "", "A template of the policy file")));

  /**
   * One setting.
   *
   * @param description its default, its legal values and its meaning
   */
  record Setting(String name, Spelling spelling, List<String> description) {}

  /** The names of a setting, empty where it has none. The label lacks its prefix. */
  record Spelling(String policy, String label, String request, String environment) {}

  static SettingTable read() throws IOException {
    List<Setting> settings = new ArrayList<>(REQUEST_FIELDS);

    SourceFile parameters = SourceFile.of(Parameter.class);
    for (Parameter parameter : Parameter.values()) {
      String key = parameter.key();
      String prefix =
          OptimizerConfig.PlanKeys.PARAMETERS.contains(parameter)
              ? "OPTIMIZER_PLAN_"
              : "OPTIMIZER_";
      settings.add(
          new Setting(
              key,
              override(key, prefix + key.toUpperCase(Locale.ROOT)),
              List.of(
                  code(parameter.standard().map(String::valueOf).orElse("")),
                  shortened(parameter.legal()),
                  parameters.meaning(key, parameters.constant(parameter.name())))));
    }
    SourceFile fields = SourceFile.of(PolicyField.class);
    for (PolicyField field : PolicyField.values()) {
      settings.add(
          new Setting(
              field.key(),
              override(field.key(), ""),
              List.of(
                  code(field.standard().map(String::valueOf).orElse("")),
                  shortened(field.legal()),
                  fields.meaning(field.key(), fields.constant(field.name())))));
    }
    return new SettingTable(settings);
  }

  private static Setting inCheck(String name, String label, String meaning) {
    return new Setting(
        name, new Spelling(name, label, "check." + name, ""), List.of("", "", meaning));
  }

  /** Returns the names of a key of a request's overrides. */
  private static Spelling override(String key, String environment) {
    return new Spelling(key, key, "overrides." + key, environment);
  }

  private static String shortened(String legal) {
    return legal
        .replaceAll(
            "^one of |a (whole )?number (from )?| and below 1000000000|, or a duration such as \\w+$",
            "")
        .replaceFirst("^of ", "");
  }

  TieredTable meanings() {
    return new TieredTable(
        "settings",
        List.of("setting", "default", "values", "meaning"),
        rows(setting ->
            Stream.concat(Stream.of(code(setting.name())), setting.description().stream())
                .toList()));
  }

  private Map<String, List<String>> rows(Function<Setting, List<String>> cells) {
    Map<String, List<String>> rows = new LinkedHashMap<>();
    settings.forEach(setting -> rows.put(setting.name(), cells.apply(setting)));
    return rows;
  }
}
