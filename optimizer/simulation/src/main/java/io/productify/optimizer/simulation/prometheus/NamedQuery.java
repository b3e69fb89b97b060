package io.productify.optimizer.simulation.prometheus;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One of the queries that the optimizer joins into a request. Its name says what it means; of its
 * text only ranges, offsets and thresholds are read.
 *
 * @param labelled whether its answer carries the name
 */
record NamedQuery(String name, String text, boolean labelled) {

  private static final Pattern LABELLED =
      Pattern.compile("label_replace\\((.*),\"series\",\"([^\"]+)\",\"\",\"\"\\)");
  private static final String OR = " or ";

  /**
   * Splits a request.
   *
   * @param asked the name of a query that has none
   */
  static List<NamedQuery> split(String asked, String promQl) {
    Map<String, NamedQuery> queries = new LinkedHashMap<>();
    int depth = 0;
    int from = 0;
    for (int i = 0; i <= promQl.length(); i++) {
      if (i == promQl.length() || (depth == 0 && promQl.startsWith(OR, i))) {
        String part = promQl.substring(from, i).replaceFirst("^on \\(\\) ", "");
        Matcher named = LABELLED.matcher(part);
        NamedQuery query =
            named.matches()
                ? new NamedQuery(named.group(2), named.group(1), true)
                : new NamedQuery(asked, part, false);
        queries.putIfAbsent(query.name(), query);
        from = i + OR.length();
      } else if (promQl.charAt(i) == '(') {
        depth++;
      } else if (promQl.charAt(i) == ')') {
        depth--;
      }
    }
    return List.copyOf(queries.values());
  }

  /**
   * Returns the number in the first group of a regular expression; 0 if the text does not have it.
   */
  double number(String regex) {
    Matcher found = Pattern.compile(regex).matcher(text);
    return found.find() ? Double.parseDouble(found.group(1)) : 0;
  }

  /** Returns the first range, seconds. */
  int span() {
    return (int) number("\\[(\\d+)s]");
  }

  /** Returns the seconds by which the whole query is moved into the past. */
  int offset() {
    return (int) number(":1s] offset (\\d+)s\\)$");
  }
}
