package io.productify.optimizer.learn.headroom;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A headroom rule: replicas must be able to serve a multiple of some earlier load, and at least a
 * quantile of the forecast.
 *
 * @param basis the earlier load
 * @param factor multiple of it; 0 for a rule that follows the forecast alone
 * @param quantile index of the forecast's quantile in {@link #QUANTILES}; below 0 for a rule that
 *     ignores the forecast, and covers at least the newest load
 */
record HeadroomRule(Basis basis, double factor, int quantile) {

  /** The quantiles of the forecast among which rules choose. */
  static final double[] QUANTILES = {
    0.6, 0.7, 0.8, 0.85, 0.9, 0.925, 0.95, 0.965, 0.975, 0.985, 0.99, 0.995, 0.998, 0.999, 0.9995,
    0.9999, 1
  };

  /** All rules that play along. */
  static final List<HeadroomRule> ALL = all();

  /** An earlier load, in the words of {@link #text}. */
  enum Basis {
    /** The newest load. */
    NEWEST("the newest load"),
    /** The highest load of the last five minutes. */
    FIVE_MINUTES("the highest load of the last 5 minutes"),
    /** The highest load of the last hour. */
    HOUR("the highest load of the last hour"),
    /** The highest load that was reached on at least three of the last 14 days. */
    RECURRING_PEAK("the recurring peak load"),
    /** The level of the last hour, raised as the same minutes of earlier hours were. */
    SAME_MINUTES("the load of the same minutes of earlier hours");

    private final String text;

    Basis(String text) {
      this.text = text;
    }

    /** Returns its row in an {@link ReferenceLoads}. */
    @SuppressWarnings("EnumOrdinal") // The rows are never stored.
    int row() {
      return ordinal();
    }
  }

  private static List<HeadroomRule> all() {
    List<HeadroomRule> rules = new ArrayList<>();
    for (int quantile = 0; quantile < QUANTILES.length; quantile++) {
      rules.add(new HeadroomRule(Basis.NEWEST, 0, quantile));
    }
    for (double target :
        new double[] {0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.75, 0.8, 0.85, 0.9, 0.95, 1}) {
      rules.add(new HeadroomRule(Basis.NEWEST, 1 / target, -1));
      rules.add(new HeadroomRule(Basis.FIVE_MINUTES, 1 / target, -1));
    }
    for (double factor : new double[] {0.7, 0.85, 1, 1.2, 1.5}) {
      rules.add(new HeadroomRule(Basis.HOUR, factor, -1));
    }
    for (double factor : new double[] {0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.1, 1.2}) {
      rules.add(new HeadroomRule(Basis.RECURRING_PEAK, factor, 4));
    }
    for (double factor : new double[] {0.5, 0.65}) {
      rules.add(new HeadroomRule(Basis.SAME_MINUTES, factor, 2));
    }
    for (int quantile : new int[] {2, 6, 10, 13}) {
      for (double factor : new double[] {0.8, 1, 1.2}) {
        rules.add(new HeadroomRule(Basis.SAME_MINUTES, factor, quantile));
      }
    }
    return List.copyOf(rules);
  }

  /** Returns the name of its saved record: basis, factor in percent, and quantile. */
  String key() {
    return basis.name().toLowerCase(Locale.ROOT)
        + "_"
        + Math.round(100 * factor)
        + (quantile < 0 ? "" : "_q" + QUANTILES[quantile]);
  }

  /** Describes the earlier load that the rule asks for. */
  String text() {
    return factor == 1 ? basis.text : Math.round(100 * factor) + " % of " + basis.text;
  }
}
