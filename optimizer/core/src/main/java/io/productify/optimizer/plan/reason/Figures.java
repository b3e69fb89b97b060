package io.productify.optimizer.plan.reason;

import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.load.source.Sight;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Locale;

/** Formats the numbers of a reason, and the account of its promise. */
public final class Figures {

  private static final int SERVED_DECIMALS = 3;
  private static final double LONGEST_PLAIN = 1e9;
  private static final double SMALLEST_PLAIN = 0.001;

  private Figures() {}

  /**
   * Says how much of the promise was kept so far, with the words for its counted shares and for an
   * estimated one.
   */
  static String kept(Headroom headroom, String good, String lost, String estimated) {
    SloStatus slo = headroom.slo();
    String learning =
        slo.learning() ? "; still learning: less than two days of load are known" : "";
    if (slo.looksFull() && !slo.isKnown()) {
      return "; the good share is unknown: it is " + Sight.INSIDE + ", which look full" + learning;
    }
    if (slo.loadRequests() == 0) {
      return learning;
    }

    String left =
        slo.budgetLeft() > 0
            ? Math.round(100 * slo.budgetLeft()) + " % of the error budget left"
            : "the error budget is spent";
    String remark = headroom.budgetRemark().isEmpty() ? "" : " (" + headroom.budgetRemark() + ")";
    String figures =
        slo.measured()
            .map(measured ->
                "%s in %s, %s %% %s%s"
                    .formatted(
                        good,
                        length(slo.coveredSeconds())
                            + (measured.inside() ? " (" + Sight.INSIDE + ")" : ""),
                        percent(measured.lost(), RoundingMode.HALF_UP),
                        lost + afterTests(measured.lostAfterTests()),
                        measured.latency().isEmpty()
                            ? ""
                            : ", %s %% within latency_ms"
                                .formatted(percent(measured.withinLatency(), RoundingMode.FLOOR))))
            .orElse("%s in %s (estimated)".formatted(estimated, length(slo.coveredSeconds())));
    // Rounded down, so that a missed promise never looks kept.
    return "; %s %% %s, %s".formatted(percent(slo.served(), RoundingMode.FLOOR), figures, left)
        + remark
        + learning;
  }

  private static String afterTests(double percent) {
    String share = percent(percent, RoundingMode.HALF_UP);
    return percent > 0
        ? " (%s %% after the optimizer's own scale-down tests)"
            .formatted(share.equals("0") ? "under 0.001" : share)
        : "";
  }

  /** Formats a time, rounded down: {@code 5 min}, {@code 30 h} or {@code 7 days}. */
  private static String length(double seconds) {
    Duration time = Duration.ofSeconds((long) seconds);
    if (time.toDays() >= 2) {
      return time.toDays() + " days";
    }
    if (time.toHours() >= 2) {
      return time.toHours() + " h";
    }
    return time.toMinutes() >= 1 ? time.toMinutes() + " min" : "under a minute";
  }

  private static String percent(double value, RoundingMode rounding) {
    return BigDecimal.valueOf(value)
        .setScale(SERVED_DECIMALS, rounding)
        .stripTrailingZeros()
        .toPlainString();
  }

  /** Formats a capacity, which is never 0 and must not look like it. */
  static String significant(double value) {
    return value < SMALLEST_PLAIN ? byPowerOfTen(value) : plain(value);
  }

  /** Formats a number with about three significant digits. */
  public static String plain(double value) {
    double magnitude = Math.abs(value);
    if (magnitude >= LONGEST_PLAIN) {
      return byPowerOfTen(value);
    }
    int decimals = magnitude >= 99.95 ? 0 : magnitude >= 9.995 ? 1 : magnitude >= 0.9995 ? 2 : 3;
    return String.format(Locale.ROOT, "%." + decimals + "f", value);
  }

  private static String byPowerOfTen(double value) {
    return String.format(Locale.ROOT, "%.2e", value);
  }
}
