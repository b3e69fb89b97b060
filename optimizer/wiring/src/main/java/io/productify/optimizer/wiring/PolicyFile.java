package io.productify.optimizer.wiring;

import io.productify.optimizer.adapters.file.TextFile;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.view.Excerpt;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.YAMLException;

/** Reads the policy file, which has layers of policies in YAML. */
public final class PolicyFile {

  private static final Set<String> SECTIONS = Set.of("defaults", "templates", "applications");

  /** YAML's mark for the end of a document. */
  private static final String END = "...";

  private final Path file;
  private String acceptedText = "";
  private List<String> acceptedMistakes = List.of();

  private PolicyFile(Path file) {
    this.file = file;
  }

  /**
   * Returns the policies, which are read again when the file changes.
   *
   * @throws IllegalArgumentException if the file is invalid
   */
  public static Supplier<PolicyCatalog> at(Path file) {
    return new ReloadedFiles<>(List.of(file), new PolicyFile(file)::read);
  }

  private PolicyCatalog read() {
    try {
      String text = TextFile.read(file);
      requireWhole(text);
      Object root = PolicyYaml.parse(text);
      PolicyCatalog policies = root == null ? PolicyCatalog.EMPTY : book(entries("the file", root));
      requireNoNewMistake(policies);
      acceptedText = text;
      acceptedMistakes = policies.mistakes();
      return policies;
    } catch (CharacterCodingException e) {
      throw invalid(TextFile.NOT_UNICODE);
    } catch (IOException e) {
      throw invalid("it cannot be read: " + file);
    } catch (YAMLException e) {
      throw invalid("it is not YAML: " + PolicyYaml.explain(e));
    }
  }

  /** A failed export or a full disk leaves a part of a file, which may still be valid YAML. */
  private void requireWhole(String text) {
    if (text.isBlank()) {
      throw invalid("it is empty; for no policies, write defaults: {}");
    }
    boolean shortened =
        acceptedText.strip().startsWith(text.strip()) && !acceptedText.strip().equals(text.strip());
    boolean inALine =
        acceptedText.endsWith("\n")
            && !text.endsWith("\n")
            && !acceptedText.strip().equals(text.strip());
    if ((shortened || inALine) && !text.strip().endsWith(END)) {
      throw invalid("it seems to be cut off; if it is whole, end it with the line " + END);
    }
  }

  /** A mistyped key or value would drop the limit that it had set. */
  private void requireNoNewMistake(PolicyCatalog policies) {
    if (acceptedText.isEmpty()) {
      return;
    }
    for (String mistake : policies.mistakes()) {
      if (!acceptedMistakes.contains(mistake)) {
        throw invalid(Excerpt.line(mistake));
      }
    }
  }

  private static IllegalArgumentException invalid(String reason) {
    return new IllegalArgumentException("optimizer.policy-file: " + reason);
  }

  private static PolicyCatalog book(Map<String, @Nullable Object> root) {
    for (String key : root.keySet()) {
      if (!SECTIONS.contains(key)) {
        throw invalid(
            "there is no section %s; there are applications, defaults and templates"
                .formatted(key));
      }
    }
    Map<String, Map<String, Object>> templates = new LinkedHashMap<>();
    entries("templates", root.get("templates"))
        .forEach((name, values) -> templates.put(name, section("template " + name, values)));
    Map<String, String> applications = new LinkedHashMap<>();
    section("applications", root.get("applications"))
        .forEach((app, given) -> {
          if (given instanceof Map) {
            String own = "of " + app;
            templates.put(own, ownFields(section("application " + app, given), templates));
            applications.put(app, own);
          } else {
            applications.put(app, String.valueOf(given));
          }
        });
    return new PolicyCatalog(section("defaults", root.get("defaults")), templates, applications);
  }

  /** Returns the fields that stand under an application, over those of the template it names. */
  private static Map<String, Object> ownFields(
      Map<String, Object> given, Map<String, Map<String, Object>> templates) {
    Object template = given.remove(PolicyCatalog.TEMPLATE);
    Map<String, Object> base = template == null ? Map.of() : templates.get(template.toString());
    if (base == null) {
      throw invalid("there is no template " + template);
    }
    Map<String, Object> fields = new LinkedHashMap<>(base);
    fields.putAll(given);
    return fields;
  }

  private static Map<String, Object> section(String name, @Nullable Object given) {
    Map<String, Object> section = new LinkedHashMap<>();
    entries(name, given)
        .forEach((key, value) -> {
          if (value == null) {
            throw invalid("%s has no value".formatted(key));
          }
          section.put(key, value);
        });
    return section;
  }

  /** A section whose lines are all commented out has no entries. */
  private static Map<String, @Nullable Object> entries(String name, @Nullable Object given) {
    Map<String, @Nullable Object> entries = new LinkedHashMap<>();
    if (given instanceof Map<?, ?> keys) {
      keys.forEach((key, value) -> entries.put(String.valueOf(key), value));
    } else if (given != null) {
      throw invalid(name + " must hold keys with values");
    }
    return entries;
  }
}
