package io.productify.optimizer.validate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.productify.optimizer.adapters.file.TextFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Turns a file of HCL, YAML or JSON into its documents. */
record Documents(NomadParser hcl) {
  private static final JsonMapper JSON = new JsonMapper();
  private static final int MOST_BYTES = 64 << 20;

  /** A large Compose file merges the same defaults into each of its services. */
  private static final int MOST_ALIASES = 10_000;

  private static final Pattern HCL_BLOCK =
      Pattern.compile("(?m)^[ \\t]*(job|scaling)([ \\t]+[\"\\w]|[ \\t]*\\{)");

  /**
   * Returns the documents, with the items of a Kubernetes list in its place.
   *
   * @param file a path, or {@code -} for standard input
   * @throws IllegalArgumentException if it cannot be read or parsed
   */
  List<JsonNode> of(String file) {
    Optional<Path> path = Optional.of(file).filter(name -> !name.equals("-")).map(Path::of);
    try {
      String text =
          path.isPresent() ? read(path.get()) : new UnicodeReader(System.in).readAllAsString();
      boolean isHcl =
          file.matches("(?i).*\\.(hcl|nomad)")
              || (!file.matches("(?i).*\\.(ya?ml|json)") && HCL_BLOCK.matcher(text).find());
      List<JsonNode> documents =
          isHcl
              ? List.of(hcl.parse(text, path))
              : text.stripLeading().matches("(?s)\\{\\s*\".*") ? json(text) : yaml(text);
      return documents.stream()
          .flatMap(
              one -> one.path("items").isArray() ? one.get("items").valueStream() : Stream.of(one))
          .toList();
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException(TextFile.NOT_UNICODE, e);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(
          "it is not valid JSON%s: %s"
              .formatted(
                  e.getLocation() == null ? "" : " in line " + e.getLocation().getLineNr(),
                  e.getOriginalMessage()),
          e);
    } catch (IOException e) {
      throw new IllegalArgumentException("it cannot be read: " + e, e);
    }
  }

  private static String read(Path file) throws IOException {
    if (!Files.exists(file) || Files.isDirectory(file)) {
      throw new IllegalArgumentException("there is no such file; for a folder, name its files");
    }
    if (Files.size(file) > MOST_BYTES) {
      throw new IllegalArgumentException("it has more than 64 MiB: split it");
    }
    return TextFile.read(file);
  }

  private static List<JsonNode> json(String text) throws IOException {
    try (MappingIterator<JsonNode> values = JSON.readerFor(JsonNode.class).readValues(text)) {
      return values.readAll();
    }
  }

  static List<JsonNode> yaml(String text) {
    LoaderOptions options = new LoaderOptions();
    options.setAllowDuplicateKeys(false);
    options.setCodePointLimit(MOST_BYTES);
    options.setMaxAliasesForCollections(MOST_ALIASES);
    List<JsonNode> documents = new ArrayList<>();
    try {
      new Yaml(new DatesAsText(options))
          .loadAll(text)
          .forEach(document -> documents.add(JSON.valueToTree(document)));
      return documents;
    } catch (YAMLException e) {
      String cause =
          e instanceof MarkedYAMLException marked && marked.getProblemMark() != null
              ? " in line %d: %s"
                  .formatted(marked.getProblemMark().getLine() + 1, marked.getProblem())
              : ": " + e.getMessage();
      throw new IllegalArgumentException(
          "it is not valid YAML"
              + cause
              + (text.contains("{{") ? "; if it is a template, check what it renders" : ""),
          e);
    }
  }

  /** Docker and Kubernetes pass a date on as it is written. */
  private static final class DatesAsText extends SafeConstructor {
    DatesAsText(LoaderOptions options) {
      super(options);
      yamlConstructors.put(Tag.TIMESTAMP, new ConstructYamlStr());
    }
  }
}
