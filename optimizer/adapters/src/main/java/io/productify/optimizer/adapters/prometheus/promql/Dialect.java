package io.productify.optimizer.adapters.prometheus.promql;

import io.productify.optimizer.load.source.Endings;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSource.Convention;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts of PromQL that a store understands, of those that only newer ones have.
 *
 * @param nativeHistograms {@code histogram_count} and {@code histogram_sum}: Prometheus 2.40
 * @param dottedLabels names of labels in quotes: Prometheus 3
 */
public record Dialect(boolean nativeHistograms, boolean dottedLabels) {

  /** Assumed until the store refuses a query. */
  public static final Dialect NEWEST = new Dialect(true, true);

  /** As Prometheus and VictoriaMetrics word it, within JSON. */
  private static final Pattern UNKNOWN_FUNCTION =
      Pattern.compile("(unknown|unsupported) func.{0,30}histogram_(count|sum)");

  private static final Pattern QUOTED_LABEL =
      Pattern.compile(
          "unexpected string.{0,300}in label matching, expected identifier"
              + "|labelFilterExpr: unexpected token");

  /** Tells whether a convention declares errors, in labels that the store can select. */
  public boolean selectsErrors(Convention convention) {
    Endings endings = convention.endings();
    return (!endings.errors().isEmpty() || convention.model().isPresent())
        && (dottedLabels
            || Stream.concat(
                    endings.statusLabels(convention.requests()).stream(),
                    endings.errors().stream()
                        .flatMap(each -> each.matchers().stream())
                        .map(LabelMatcher::label))
                .noneMatch(label -> label.contains(".")));
  }

  /** Returns this dialect without native histograms. */
  public Dialect classic() {
    return new Dialect(false, dottedLabels);
  }

  /** Returns this dialect without the part that a store has named in refusing a query. */
  public Dialect without(String refusal) {
    boolean function = UNKNOWN_FUNCTION.matcher(refusal).find();
    boolean quotes = QUOTED_LABEL.matcher(refusal).find();
    return new Dialect(nativeHistograms && !function, dottedLabels && !quotes);
  }
}
