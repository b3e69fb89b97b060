package io.productify.optimizer.wiring;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rows that a page divides into tiers. A comment such as {@code <!-- keys: a b.* -->} selects the
 * rows of the table below it. A row goes to the first comment that names it, so a last one with a
 * star alone takes the rest.
 *
 * @param kind the word that begins the comments
 * @param columns the headings of the table
 * @param rows the cells of each row, by the name of its setting
 */
record TieredTable(String kind, List<String> columns, Map<String, List<String>> rows) {

  /** Returns the page with a new table below each comment of this kind. */
  String writtenInto(String page) {
    Map<String, List<String>> left = new LinkedHashMap<>(rows);
    return Pattern.compile("(<!-- " + kind + ": (.+) -->\n)(?:\n(?:\\|.*\n)+)?")
        .matcher(page)
        .replaceAll(comment ->
            Matcher.quoteReplacement(comment.group(1) + "\n" + take(comment.group(2), left)));
  }

  private String take(String selection, Map<String, List<String>> left) {
    StringBuilder table = new StringBuilder(line(columns));
    table.append("|---".repeat(columns.size())).append("|\n");
    for (String wanted : selection.split(" ", -1)) {
      String pattern =
          Arrays.stream(wanted.split("\\*", -1))
              .map(Pattern::quote)
              .collect(Collectors.joining(".*"));
      List<String> names = left.keySet().stream().filter(name -> name.matches(pattern)).toList();
      if (names.isEmpty()) {
        throw new IllegalStateException(
            "%s selects none of the remaining %s: correct its comment".formatted(wanted, kind));
      }
      names.forEach(name -> table.append(line(left.getOrDefault(name, List.of()))));
      names.forEach(left::remove);
    }
    return table.toString();
  }

  private static String line(List<String> cells) {
    return cells.stream()
        .map(cell -> cell.isEmpty() ? " " : " " + cell.replace("|", "\\|") + " ")
        .collect(Collectors.joining("|", "|", "|\n"));
  }

  /** Returns a name or a value as code; nothing stays nothing. */
  static String code(String text) {
    return text.isEmpty() ? "" : "`" + text + "`";
  }
}
