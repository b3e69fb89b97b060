package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.load.fleet.LoadChoice;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The loads of the same replicas, and the choice among them. */
record SameReplicas(List<Match> matches, LoadChoice choice) {

  /**
   * Compares a proxy with the replicas over the last day, since a report may end in a quiet minute.
   */
  static SameReplicas of(List<Match> matches, FleetSource source, TimeGrid period) {
    List<Match> counted =
        matches.stream()
            .filter(each -> !each.load().isQueue() && !each.load().load().isCpu())
            .toList();
    List<FoundLoad> newest = counted.stream().map(Match::load).toList();
    boolean rivals =
        newest.stream().anyMatch(FoundLoad::isCountedByProxy)
            && newest.stream().anyMatch(FoundLoad::isCountedInside);
    TimeGrid day = period.part(Math.max(0, period.length() - ServiceHistory.DAY), period.length());
    try {
      return new SameReplicas(
          matches, new LoadChoice(rivals ? means(counted, source, day) : newest));
    } catch (MetricsUnavailableException e) {
      // The replay reads the same series, and its row has the cause.
      return new SameReplicas(matches, new LoadChoice(newest));
    }
  }

  /** Returns the loads with their mean rates in the steps that all of them have. */
  private static List<FoundLoad> means(List<Match> counted, FleetSource source, TimeGrid day) {
    List<double[]> rates =
        counted.stream()
            .map(each ->
                source.history(each.load(), each.workload(), day).points(Usage.REQUEST_RATE))
            .toList();
    int[] steps =
        IntStream.range(0, day.length())
            .filter(step -> rates.stream().allMatch(rate -> rate[step] >= 0))
            .toArray();
    return IntStream.range(0, counted.size())
        .mapToObj(i -> {
          FoundLoad load = counted.get(i).load();
          return load.withRate(
              Arrays.stream(steps)
                  .mapToDouble(step -> rates.get(i)[step])
                  .average()
                  .orElse(load.requestsPerSecond()));
        })
        .toList();
  }

  /**
   * Returns why the load of a row may not be the whole work of its replicas, or not theirs alone.
   *
   * @param withoutALoad the workloads that have only their CPU
   */
  List<String> doubts(ServiceReport row, List<Workload> withoutALoad) {
    List<String> doubts = new ArrayList<>();
    Optional<Match> own =
        matches.stream()
            .filter(each -> !each.load().load().isCpu() && each.load().id().equals(row.load()))
            .findFirst();
    own.filter(each -> each.how().equals(CpuMatcher.HOW))
        .ifPresent(each ->
            doubts.add(
                "only its CPU ties it to this load: confirm that with "
                    + each.option(row.workload())));
    if (own.isPresent()
        && !row.otherLoads().isEmpty()
        && (matches.stream().anyMatch(each -> each.load().isQueue())
            || matches.stream().filter(each -> each.load().isCountedInside()).count() > 1)) {
      doubts.add(
          "it also serves %s, which may be other work and is not replayed"
              .formatted(String.join(" and ", row.otherLoads())));
    }
    if (own.filter(
            each ->
                each.load().isCountedByProxy() && !each.load().load().isOfAMesh() && !each.typed())
        .isPresent()) {
      withoutALoad.stream()
          .map(Workload::id)
          .filter(id -> id.startsWith(row.workload() + "-"))
          .findFirst()
          .ifPresent(
              id -> doubts.add(id + " has no load of its own, and may serve a part of this one"));
    }
    return doubts;
  }

  /**
   * Returns the loads of options first, then the best one, then requests, queues and CPU by their
   * rates.
   */
  List<Match> ranked() {
    String best = choice.best().map(FoundLoad::id).orElse("");
    return matches.stream()
        .sorted(
            Comparator.comparing((Match each) -> !each.typed())
                .thenComparing(each -> !each.load().id().equals(best))
                .thenComparing(each -> LoadUnit.of(each.load()))
                .thenComparingDouble(each -> -each.load().requestsPerSecond()))
        .toList();
  }
}
