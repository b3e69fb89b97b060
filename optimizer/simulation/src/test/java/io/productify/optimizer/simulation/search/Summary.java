package io.productify.optimizer.simulation.search;

import io.productify.optimizer.simulation.search.HarmSearch.Finding;
import io.productify.optimizer.simulation.search.Judge.Property;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Prints the optimizer beside the HPAs. Seeds that no count can rescue are only listed.
 *
 * @param statesTooMuch tells whether the limit of a seed is too high
 */
record Summary(List<Finding> findings, LongPredicate statesTooMuch) {

  String text() {
    List<Finding> judged = findings.stream().filter(each -> !each.baselines().hopeless()).toList();
    List<List<Score>> columns =
        Stream.concat(
                Stream.of(judged.stream().map(Finding::score).toList()),
                IntStream.range(0, Baselines.HPA_TARGETS.size())
                    .mapToObj(
                        i -> judged.stream().map(each -> each.baselines().hpas().get(i)).toList()))
            .toList();
    Stream<String> names =
        Stream.concat(
            Stream.of("optimizer"),
            Baselines.HPA_TARGETS.stream()
                .map(target -> "HPA at " + Math.round(100 * target) + " %"));
    List<Long> ownHarms = seeds(this::isTheOptimizersFault);
    return Stream.of(
            Stream.of(line("of " + judged.size() + " seeds", names)),
            rows().map(row -> line(row.label, columns.stream().map(row.cell))),
            Stream.of(
                "no count can rescue: " + seeds(each -> each.baselines().hopeless()),
                "failing seeds: " + seeds(Finding::fails),
                "a limit that is too high: "
                    + seeds(each -> statesTooMuch.test(each.world().seed())),
                "harm of its own without such a limit: %d %s".formatted(ownHarms.size(), ownHarms)))
        .flatMap(Function.identity())
        .collect(Collectors.joining(System.lineSeparator()));
  }

  private boolean isTheOptimizersFault(Finding finding) {
    return finding.fails()
        && finding.score().violations().containsKey(Property.NO_HARM_OF_ITS_OWN)
        && !statesTooMuch.test(finding.world().seed());
  }

  private record Row(String label, Function<List<Score>, String> cell) {}

  private static Stream<Row> rows() {
    return Stream.of(
        sum("failing", score -> score.holds() ? 0 : 1),
        violating("  lasting harm", Property.NO_LASTING_HARM),
        violating("  hidden harm", Property.NO_HIDDEN_HARM),
        violating("  harm of its own", Property.NO_HARM_OF_ITS_OWN),
        violating("  lasting waste", Property.NO_LASTING_WASTE),
        sum("harmful minutes", Score::harmfulMinutes),
        highest("longest harm, s", Score::longestHarmSeconds),
        highest("  for clients, s", Score::longestClientSeconds),
        sum("lost attempts", Score::lost),
        sum("replica-hours", Score::replicaHours),
        new Row("settled, over the need", scores -> ratio(overTheNeed(scores))),
        new Row("  in the median seed", scores -> ratio(medianOverTheNeed(scores))));
  }

  private static double overTheNeed(List<Score> scores) {
    return total(scores, each -> each.settled().hours() * each.settled().replicas())
        / total(scores, each -> each.settled().hours() * each.settled().needed());
  }

  /** A few seeds have a very high need, and too few replicas there hide waste in the sum. */
  private static double medianOverTheNeed(List<Score> scores) {
    return StatUtils.percentile(
        scores.stream()
            .mapToDouble(each -> overTheNeed(List.of(each)))
            .filter(Double::isFinite)
            .toArray(),
        50);
  }

  private static String ratio(double value) {
    return String.format(Locale.ROOT, "%.2f", value);
  }

  private static Row violating(String label, Property property) {
    return sum(label, score -> score.violations().containsKey(property) ? 1 : 0);
  }

  private static Row sum(String label, ToDoubleFunction<Score> figure) {
    return new Row(label, scores -> Long.toString(Math.round(total(scores, figure))));
  }

  private static Row highest(String label, ToDoubleFunction<Score> figure) {
    return new Row(
        label,
        scores -> Long.toString(Math.round(scores.stream().mapToDouble(figure).max().orElse(0))));
  }

  private static double total(List<Score> scores, ToDoubleFunction<Score> figure) {
    return scores.stream().mapToDouble(figure).sum();
  }

  private static String line(String label, Stream<String> cells) {
    return "%-24s".formatted(label) + cells.map("%14s"::formatted).collect(Collectors.joining());
  }

  private List<Long> seeds(Predicate<Finding> kind) {
    return findings.stream().filter(kind).map(each -> each.world().seed()).toList();
  }
}
