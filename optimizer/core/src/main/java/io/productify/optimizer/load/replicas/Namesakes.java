package io.productify.optimizer.load.replicas;

import io.productify.optimizer.load.replicas.ReplicaSeries.Life;
import io.productify.optimizer.load.source.LabelMatcher;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells the replicas of a caller from others of the same name, as in a second cluster of the store.
 *
 * @param present the replicas that may get requests
 */
record Namesakes(List<Life> present, CallerCounts counts) {

  static Namesakes among(List<Life> all, CallerCounts counts) {
    boolean readiness = all.stream().anyMatch(one -> one.newest().ready());
    return new Namesakes(
        all.stream()
            .filter(one ->
                one.newest().stays() && (readiness ? one.newest().ready() : one.newest().use() > 0))
            .toList(),
        counts);
  }

  /**
   * Returns the condition that selects as many replicas as the caller runs; of several, that of the
   * busier ones. Empty if all are its own, or no label tells.
   *
   * @param before stays until another one fits and it does not
   */
  Optional<LabelMatcher> own(Optional<LabelMatcher> before) {
    Optional<LabelMatcher> kept =
        before.filter(known -> count(known) > 0 && count(known) < present.size());
    if (kept.filter(known -> counts.explains(count(known))).isPresent()) {
      return kept;
    }
    if (present.stream().filter(one -> one.newest().serves()).count() <= counts.most()) {
      return kept.filter(any -> present.size() > counts.most());
    }
    return label().stream()
        .flatMap(label -> values(label).stream().map(value -> new LabelMatcher(label, "=", value)))
        .filter(each -> counts.explains(count(each)))
        .max(
            Comparator.comparingDouble(
                each -> selected(each).mapToDouble(one -> one.newest().use()).sum()))
        .or(() -> kept);
  }

  /** Returns the label that divides them into the fewest groups. */
  Optional<String> label() {
    return present.stream()
        .flatMap(one -> one.series().labels().keySet().stream())
        .distinct()
        .sorted()
        .filter(label -> values(label).size() > 1 && !values(label).contains(""))
        .min(Comparator.comparingInt(label -> values(label).size()));
  }

  private List<String> values(String label) {
    return present.stream()
        .map(one -> one.series().labels().getOrDefault(label, ""))
        .distinct()
        .sorted()
        .toList();
  }

  long count(LabelMatcher condition) {
    return selected(condition).count();
  }

  private Stream<Life> selected(LabelMatcher condition) {
    return present.stream().filter(one -> meets(one, condition));
  }

  static boolean meets(Life replica, LabelMatcher condition) {
    return replica.series().labels().getOrDefault(condition.label(), "").equals(condition.value());
  }

  /** Returns the remark on more replicas than the caller runs. */
  String remark(Optional<LabelMatcher> own) {
    String found =
        "Prometheus has the CPU of %d replicas, and %d run"
            .formatted(present.size(), counts.running());
    return found
        + own.map(LabelMatcher::label)
            .or(this::label)
            .map(label ->
                ": they differ in the label %s, so add that to load_matchers".formatted(label))
            .orElse("")
        + own.map(guess -> " (%s is assumed)".formatted(LabelMatcher.text(List.of(guess))))
            .orElse("");
  }
}
