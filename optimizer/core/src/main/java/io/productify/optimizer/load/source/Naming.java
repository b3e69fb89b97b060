package io.productify.optimizer.load.source;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The labels by which the series of a convention name an application.
 *
 * @param labels those that may hold its name, at least 1; the first with data is read
 * @param pattern regular expression of their value, in which {@value #NAME} stands for the name
 * @param scopeLabels labels that tell applications of the same name apart, such as a namespace
 * @param namespaceLabel label with the namespace of the application, if the series have one
 * @param serviceIsName whether the label {@code service} names a whole application, and no part of
 *     one
 * @param further conditions under which these labels hold
 */
public record Naming(
    List<String> labels,
    String pattern,
    List<String> scopeLabels,
    Optional<String> namespaceLabel,
    boolean serviceIsName,
    List<LabelMatcher> further) {

  public static final String NAME = "NAME";

  /** Prometheus puts this before a label of a series that the scrape target has too. */
  public static final String EXPORTED = "exported_";

  /** The labels that a ServiceMonitor gives its targets. */
  private static final Set<String> TARGET_LABELS =
      Set.of("job", "instance", "namespace", "service", "pod", "container", "endpoint");

  public Naming {
    if (labels.isEmpty()) {
      throw new IllegalArgumentException("name_labels must list at least 1 label");
    }
    labels = List.copyOf(labels);
    scopeLabels = List.copyOf(scopeLabels);
  }

  /** Creates a naming without further conditions. */
  public Naming(
      List<String> labels,
      String pattern,
      List<String> scopeLabels,
      Optional<String> namespaceLabel) {
    this(labels, pattern, scopeLabels, namespaceLabel, labels.contains("service"), List.of());
  }

  /**
   * Returns labels with the names that a scrape may give them. Those come before the target's own.
   */
  public static List<String> withExported(List<String> labels) {
    return Stream.of(
            labels.stream().takeWhile(label -> !TARGET_LABELS.contains(label)),
            labels.stream().filter(TARGET_LABELS::contains).map(label -> EXPORTED + label),
            labels.stream())
        .flatMap(Function.identity())
        .distinct()
        .toList();
  }

  /** Returns one naming for each label. */
  public Stream<Naming> eachLabel() {
    return labels.stream()
        .map(label ->
            new Naming(
                List.of(label), pattern, scopeLabels, namespaceLabel, serviceIsName, further));
  }

  /** Returns the naming of series whose namespace a scrape has renamed, as behind a collector. */
  public Optional<Naming> withExportedNamespace() {
    return namespaceLabel
        .filter(TARGET_LABELS::contains)
        .map(label -> EXPORTED + label)
        .map(label ->
            new Naming(labels, pattern, scopeLabels, Optional.of(label), serviceIsName, further)
                .having(label));
  }

  /** Returns the naming of series that have a label. */
  public Naming having(String label) {
    List<LabelMatcher> present = List.of(new LabelMatcher(label, "!=", ""));
    return new Naming(labels, pattern, scopeLabels, namespaceLabel, serviceIsName, present);
  }

  /** Returns the naming by which a namespace selects too; empty if this one does, or has none. */
  public Optional<Naming> inItsNamespace() {
    return Optional.of("namespace")
        .filter(label -> namespaceLabel.isEmpty() && scopeLabels.contains(label))
        .map(label ->
            new Naming(labels, pattern, scopeLabels, Optional.of(label), serviceIsName, further));
  }

  /** Returns the regular expression of a label's value, given that of the name. */
  public String valueOf(String name) {
    return pattern.equals(NAME) ? name : pattern.replace(NAME, "(?:" + name + ")");
  }

  /** Returns the name in a label's value; empty if that does not follow the pattern. */
  public Optional<String> nameIn(String value) {
    Matcher found =
        Pattern.compile(pattern.replace(NAME, "(?<name>.+?)"), Pattern.DOTALL).matcher(value);
    return found.matches() ? Optional.ofNullable(found.group("name")) : Optional.empty();
  }
}
