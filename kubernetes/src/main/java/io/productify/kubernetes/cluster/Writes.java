package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * The record of the controller's writes to a minimum, which two annotations keep.
 *
 * @param saved the user's own minimum, or {@code unset}
 * @param last the raised minimum that was written last; empty if that was the user's own
 * @param lowest with the highest, the range of all raised minimums; both are 0 before the first
 * @param applied the minimum of the last {@code kubectl apply} before the last write
 */
record Writes(String saved, OptionalInt last, int lowest, int highest, String applied) {
  static final String OWN = "productify.io/own-minimum";
  static final String LAST_WRITE = "productify.io/last-write";
  static final String LEFT_OUT = "unset";

  /** Version 0.3.0 has recorded no range. */
  static Optional<Writes> of(Map<String, String> annotations) {
    Json record = Json.parse(annotations.getOrDefault(LAST_WRITE, ""));
    OptionalInt last = Minimum.count(record.text("minimum"));
    return Optional.of(
            new Writes(
                annotations.getOrDefault(OWN, ""),
                last,
                Minimum.count(record.text("lowest")).orElse(last.orElse(0)),
                Minimum.count(record.text("highest")).orElse(last.orElse(0)),
                record.text("applied")))
        .filter(any -> last.isPresent() || record.has("highest"));
  }

  /** Tells whether a value may be one of the controller's, and the user's own is known. */
  boolean include(int count) {
    OptionalInt own = Minimum.count(saved);
    return (own.isPresent() || saved.equals(LEFT_OUT))
        && (last.equals(OptionalInt.of(count))
            || (count > own.orElse(0) && lowest <= count && count <= highest));
  }

  /** Returns it without the earlier writes. */
  Writes onlyTheLast() {
    return new Writes(saved, last, last.orElse(0), last.orElse(0), applied);
  }

  /** Returns it with a range that also has a count. */
  Writes reaching(int count) {
    return count == 0
        ? this
        : new Writes(
            saved,
            last,
            lowest == 0 ? count : Math.min(lowest, count),
            Math.max(highest, count),
            applied);
  }

  /** They name the command that undoes a write, since they may outlive the controller. */
  Map<String, String> annotations() {
    Map<String, Object> record =
        new TreeMap<>(Map.of("lowest", lowest, "highest", highest, "applied", applied));
    last.ifPresent(count -> record.putAll(Map.of("minimum", count, "undo", Restore.COMMAND)));
    return Map.of(OWN, saved, LAST_WRITE, Json.of(record).toString());
  }
}
