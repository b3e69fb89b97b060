package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.load.source.LabelMatcher;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the query of one application into that of many. Each selector takes the names of all, and
 * each aggregation and join keeps the labels of these names, so the store computes for each
 * application what its own query would.
 *
 * @param members the matchers that select each application, on the same labels
 */
record BatchQuery(List<List<LabelMatcher>> members) {

  private static final String STRING = "\"(?:[^\"\\\\]++|\\\\.)*+\"";

  /**
   * Its groups are a selector; a clause and its labels; an aggregation without one. It skips
   * strings.
   */
  private static final Pattern PART =
      Pattern.compile(
          "(\\{(?:[^\"}]++|"
              + STRING
              + ")*+})|"
              + STRING
              + "|\\b(by|on) \\(([^)]*+)\\)|\\b(sum|avg|min|max|count)\\(");

  /**
   * @param ofFirst the query of the first member, without {@code scalar}; all its selectors have
   *     its matchers
   */
  String of(String ofFirst) {
    Map<String, String> widened = new LinkedHashMap<>();
    for (int i = 0; i < members.get(0).size(); i++) {
      widened.put(PromQl.matcher(members.get(0).get(i)), PromQl.matcher(union(i)));
    }
    return PART.matcher(ofFirst)
        .replaceAll(part -> Matcher.quoteReplacement(rewritten(part, widened)));
  }

  private String rewritten(MatchResult part, Map<String, String> widened) {
    if (part.group(1) != null) {
      return selector(part.group(), widened);
    }
    if (part.group(2) != null) {
      return "%s (%s)".formatted(part.group(2), withOwnLabels(part.group(3)));
    }
    return part.group(4) == null
        ? part.group()
        : "%s by (%s) (".formatted(part.group(4), withOwnLabels(""));
  }

  private static String selector(String ofFirst, Map<String, String> widened) {
    StringBuilder list = new StringBuilder(ofFirst).replace(0, 1, ",");
    widened.forEach(
        (own, all) -> {
          int at = 1 + list.indexOf("," + own);
          if (at == 0) {
            throw new IllegalArgumentException(
                "each selector must have " + own + ", one was " + ofFirst);
          }
          list.replace(at, at + own.length(), all);
        });
    return list.replace(0, 1, "{").toString();
  }

  private LabelMatcher union(int index) {
    return new LabelMatcher(
        members.get(0).get(index).label(),
        "=~",
        members.stream()
            .map(matchers -> matchers.get(index))
            .map(one -> one.operator().equals("=") ? PromQl.literal(one.value()) : one.value())
            .distinct()
            .collect(Collectors.joining("|")));
  }

  private String withOwnLabels(String list) {
    return Stream.concat(
            Stream.of(list.split(",", -1)).map(String::strip).filter(label -> !label.isEmpty()),
            members.get(0).stream()
                .map(one -> one.hasDottedLabel() ? PromQl.quoted(one.label()) : one.label()))
        .distinct()
        .collect(Collectors.joining(","));
  }

  /**
   * Returns the answer of each member. One whose series have several names, as aliases have, gets
   * none: only its own query can combine them.
   */
  List<Optional<PrometheusAnswer>> split(PrometheusAnswer answer) {
    List<String> labels = members.get(0).stream().map(LabelMatcher::label).toList();
    List<List<SampleSeries>> byName =
        List.copyOf(
            answer.requireWhole().stream()
                .collect(
                    Collectors.groupingBy(series -> labels.stream().map(series::label).toList()))
                .values());
    return members.stream()
        .map(SampleSeries::meeting)
        .map(selects -> byName.stream().filter(series -> selects.test(series.get(0))).toList())
        .map(
            own ->
                Optional.of(
                        new PrometheusAnswer(
                            answer.asked(), own.isEmpty() ? List.of() : own.get(0), List.of()))
                    .filter(any -> own.size() <= 1))
        .toList();
  }
}
