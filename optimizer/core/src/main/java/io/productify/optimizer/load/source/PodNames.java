package io.productify.optimizer.load.source;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The names that Kubernetes gives the pods of a workload, as regular expressions.
 *
 * @param kind that of the workload, in lower case
 */
public record PodNames(String kind, String workload) {

  /** The letters of the names that Kubernetes generates. Without vowels they spell no word. */
  private static final String LETTER = "[bcdfghjklmnpqrstvwxz2456789]";

  private static final String RANDOM = "-" + LETTER + "{5}";

  /**
   * The hash of a template. That of a CronJob's pod is its minute, of eight digits that begin with
   * 2 or 3.
   */
  private static final String HASHED =
      "-(?:[4-9bcdf]{1,7}|[4-9b-z]%1$s{7}|%1$s{9,10})%2$s".formatted(LETTER, RANDOM);

  private static final String ORDINAL = "-[0-9]+";

  /**
   * The minute of a run, of which a long name leaves five digits, and the index of a pod. No date
   * fits it.
   */
  private static final String SCHEDULED =
      "-(?:2[89]|3[0-9])[0-9]{3,6}(?:-[0-9]+)?-?" + LETTER + "{5}";

  /** Kubernetes cuts the name of a pod to so many letters before its random end. */
  private static final int LONGEST_PREFIX = 58;

  private static final int LONGEST_HASH = "-0123456789-".length();

  /** Returns what follows the name of the workload, unless that is cut. */
  public String ending() {
    return switch (kind) {
      case "deployment", "rollout" -> HASHED;
      case "statefulset" -> ORDINAL;
      case "cronjob" -> SCHEDULED;
      case "replicaset", "replicationcontroller", "cloneset" -> RANDOM;
      default -> "(?:%s|%s|%s)".formatted(HASHED, RANDOM, ORDINAL);
    };
  }

  public boolean isCut() {
    return !List.of(ORDINAL, SCHEDULED).contains(ending())
        && workload.length() + LONGEST_HASH > LONGEST_PREFIX;
  }

  /**
   * Returns the expression of the pods that serve as its replicas, also those of a group; empty for
   * a kind whose pods may have other names.
   */
  public Optional<String> ofReplicas(UnaryOperator<String> literal) {
    return switch (kind) {
      case "deployment", "rollout" -> Optional.of(regex(literal));
      case "statefulset", "leaderworkerset" ->
          Optional.of(literal.apply(workload) + "(?:" + ORDINAL + "){1,2}");
      default -> Optional.empty();
    };
  }

  /**
   * Returns the expression of a whole name.
   *
   * @param literal makes a text an expression that matches only itself
   */
  public String regex(UnaryOperator<String> literal) {
    String prefix = workload + "-";
    return isCut()
        ? "%1$s%2$s{0,10}-?%2$s{5}"
            .formatted(
                literal.apply(prefix.substring(0, Math.min(LONGEST_PREFIX, prefix.length()))),
                LETTER)
        : literal.apply(workload) + ending();
  }
}
