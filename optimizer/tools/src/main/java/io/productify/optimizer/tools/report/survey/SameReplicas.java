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
import java.util.stream.IntStream;

/** The loads of the same replicas, and the choice among them. */
record SameReplicas(List<Match> matches, LoadChoice choice) {

  /**
   * Compares a proxy with the replicas over the last day, since a report may end in a quiet minute.
   */
  static SameReplicas of(List<Match> matches, FleetSource source, TimeGrid period) {
    List<Match> counted = ofRequests(matches);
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
      return byNewestRates(matches);
    }
  }

  static SameReplicas byNewestRates(List<Match> matches) {
    return new SameReplicas(
        matches, new LoadChoice(ofRequests(matches).stream().map(Match::load).toList()));
  }

  private static List<Match> ofRequests(List<Match> matches) {
    return matches.stream()
        .filter(each -> !each.load().isQueue() && !each.load().load().isCpu())
        .toList();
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
   * Returns a row with its other loads, its way to see an overload, and the doubts about its load.
   *
   * @param withoutALoad the workloads that have only their CPU
   */
  ServiceReport completed(ServiceReport row, ReportOptions options, List<Workload> withoutALoad) {
    Match own =
        matches.stream()
            .filter(each -> !each.load().load().isCpu() && each.load().id().equals(row.load()))
            .findFirst()
            .orElse(null);
    CountedInside inside =
        own != null && own.load().isCountedInside()
            ? CountedInside.of(own.load().load(), choice, options.platformOf(own.workloads()))
            : null;
    List<String> others = otherLoads(ranked(), row.load());

    return row.among(
        others,
        inside,
        own != null && row.planned() != null ? doubts(own, others, withoutALoad) : List.of());
  }

  /** Returns the ids of the loads beside one, without CPU. */
  static List<String> otherLoads(List<Match> all, String own) {
    return all.stream()
        .filter(match -> !match.load().load().isCpu())
        .map(match -> match.load().id())
        .filter(id -> !id.equals(own))
        .toList();
  }

  /** Returns why a load may not be the whole work of its replicas, or not theirs alone. */
  private List<String> doubts(Match own, List<String> others, List<Workload> withoutALoad) {
    List<String> doubts = new ArrayList<>();

    if (own.how().equals(CpuMatcher.HOW)) {
      doubts.add(
          "only its CPU ties it to this load: confirm that with " + own.option(own.workloadId()));
    }
    if (!others.isEmpty()
        && (matches.stream().anyMatch(each -> each.load().isQueue())
            || matches.stream().filter(each -> each.load().isCountedInside()).count() > 1)) {
      doubts.add(
          "it also serves %s, which may be other work and is not replayed"
              .formatted(String.join(" and ", others)));
    }
    if (own.load().isCountedByProxy() && !own.load().load().isOfAMesh() && !own.typed()) {
      withoutALoad.stream()
          .map(Workload::id)
          .filter(id -> id.startsWith(own.workloadId() + "-"))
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
