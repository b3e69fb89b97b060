package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.load.fleet.LoadNames;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A load, and the series that tell its replicas.
 *
 * @param workloads those that fit it; with none, its own series are tried
 * @param how the rule that has found them, for people
 * @param typed whether an option has named the workload or the count
 * @param count the constant number of replicas that an option has given
 */
record Match(
    FoundLoad load, List<Workload> workloads, String how, boolean typed, OptionalInt count) {

  /** The target of an option that confirms the count by a load's own series. */
  static final String OWN_SERIES = "own";

  static Match of(FoundLoad load, Workload workload, String how) {
    return new Match(load, List.of(workload), how, false, OptionalInt.empty());
  }

  /**
   * Returns the match of the sum of two loads of one source, such as the routes of one workload.
   */
  Match plus(Match other) {
    return new Match(load.plus(other.load), workloads, how, typed || other.typed, count);
  }

  /** Returns the workload, if exactly one fits. */
  Optional<Workload> workload() {
    return workloads.stream().findAny().filter(any -> workloads.size() == 1);
  }

  /** Returns the id of the workload; empty unless exactly one fits. */
  String workloadId() {
    return workload().map(Workload::id).orElse("");
  }

  /** Returns a value that is equal for loads whose replicas are the same. */
  Object replicas() {
    return workload()
        .<Object>map(known -> known)
        .orElseGet(() -> load.isQueue() ? load.id() : List.of(load.matchers(), name()));
  }

  String namespace() {
    return workload().map(Workload::namespace).orElse(load.namespace());
  }

  /** Returns the name of the service, after its namespace. */
  String name() {
    String own =
        workload()
            .map(known ->
                known.group().isEmpty() || known.group().equals(known.name())
                    ? known.name()
                    : known.name() + "/" + known.group())
            .orElseGet(() -> LoadNames.withoutProvider(load));
    return namespace().isEmpty() ? own : namespace() + "/" + own;
  }

  /** Returns the option that matches this load, as a shell takes it. */
  String option(String target) {
    return "--match '%s'".formatted((load.id() + "=" + target).replace("'", "'\\''"));
  }

  /** Says why none of several workloads is taken, and what mends that. */
  String ambiguity() {
    List<String> ids = workloads.stream().map(Workload::id).distinct().toList();
    return ids.size() == 1
        ? "%s runs in several clusters: choose one, as with OPTIMIZER_LABEL_MATCHERS=cluster=%s"
            .formatted(ids.get(0), workloads.get(0).cluster())
        : "%d workloads fit its name, such as %s and %s: choose one, as with %s"
            .formatted(ids.size(), ids.get(0), ids.get(1), option(ids.get(0)));
  }
}
