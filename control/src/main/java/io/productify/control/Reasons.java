package io.productify.control;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The form of a decision's reasons. The short reason is an action and its cause, such as {@code
 * Scaling 8 → 12: threads are 93 % busy, and the target is 85 %}. The long reason is one line of
 * clauses, as the API and the decision log have it, and is divided here for people to read.
 */
public final class Reasons {

  /** Stands between the short and the long reason, where one line has both. */
  static final String BETWEEN = " | ";

  private static final String ACTION = "(Scaling \\d+ → \\d+|Keeping (at least )?\\d+ \\w+): ";

  /** The first clause of a plan's reason has the load before this, and the capacity after it. */
  private static final String BEFORE_THE_COUNT = ": (?=\\d+ (replica|worker))";

  private Reasons() {}

  /** A clause of a long reason, and what it is about. */
  public record Detail(String label, String text) {

    public String line() {
      return label + ": " + text;
    }
  }

  /**
   * Returns the action that begins a short reason.
   *
   * @param replica what the platform calls one
   */
  public static String action(int from, int to, String replica) {
    return from == to ? "Keeping " + counted(to, replica) : "Scaling " + from + " → " + to;
  }

  /** Returns the action of a plan that is the minimum of another autoscaler. */
  public static String minimum(int count, String replica) {
    return "Keeping at least " + counted(count, replica);
  }

  /** Returns the action of a plan that is not followed. */
  public static String recommendation(int from, int to, String replica) {
    return from == to ? "Would keep " + counted(to, replica) : "Would scale " + from + " → " + to;
  }

  private static String counted(int count, String replica) {
    return count + " " + replica + (count == 1 ? "" : "s");
  }

  /**
   * Returns a reason for a message that states the change itself. A recommendation stays, because
   * it is not that change.
   */
  public static String withoutAction(String reason) {
    return reason.replaceFirst("^" + ACTION, "");
  }

  /** Returns the short reason of a line that may have both. */
  public static String brief(String both) {
    int between = both.indexOf(BETWEEN);
    return between < 0 ? both : both.substring(0, between);
  }

  /** Returns the details of a line that may have both reasons; none if it has only one. */
  public static List<Detail> detailsAfterBrief(String both) {
    int between = both.indexOf(BETWEEN);
    return between < 0 ? List.of() : details(both.substring(between + BETWEEN.length()));
  }

  /** Divides a long reason into its clauses, in their order. */
  public static List<Detail> details(String reason) {
    return clauses(reason).stream().flatMap(Reasons::labelled).toList();
  }

  private static Stream<Detail> labelled(String clause) {
    String[] plan = clause.split(BEFORE_THE_COUNT, 2);
    if (clause.matches("(no forecast|\\d\\S* \\S+( of work)? (now|arrive)).*")
        && plan.length == 2) {
      return Stream.of(new Detail("Load", plan[0]), new Detail("Capacity", plan[1]));
    }
    if (clause.matches("(serving [\\d.]+ % needs|still learning).*")) {
      return Stream.of(new Detail("Headroom", clause));
    }
    boolean ofTheSlo = clause.contains("error budget") || clause.contains("share is unknown");
    return Stream.of(new Detail(ofTheSlo ? "SLO" : "Note", clause));
  }

  /** A semicolon within parentheses ends no clause. */
  private static List<String> clauses(String reason) {
    List<String> clauses = new ArrayList<>();
    int start = 0;
    int depth = 0;
    for (int at = 0; at < reason.length(); at++) {
      char sign = reason.charAt(at);
      if (sign == '(') {
        depth++;
      } else if (sign == ')' && depth > 0) {
        depth--;
      } else if (depth == 0 && reason.startsWith("; ", at)) {
        clauses.add(reason.substring(start, at));
        start = at + 2;
      }
    }
    clauses.add(reason.substring(start));
    clauses.removeIf(String::isBlank);
    return clauses;
  }
}
