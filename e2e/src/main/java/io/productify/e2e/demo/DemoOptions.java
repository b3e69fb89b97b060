package io.productify.e2e.demo;

import java.util.List;

/**
 * The options of the command line.
 *
 * @param evaluations how many times the plugin is asked, one a second
 * @param app the application; one with the name of a recording hears it, any other the diurnal one
 * @param help whether only the usage is wanted
 */
record DemoOptions(int evaluations, String app, boolean help) {
  private static final int TWO_DAYS = 2 * Replay.DAY_SECONDS;

  static final String USAGE =
      """
      usage: demo [--evaluations N] [--app NAME] [--help]

      Replays two recorded days of load in a minute: the real optimizer plans, the real strategy
      plugin answers, and the count follows. One evaluation a second; a day takes 30 seconds.

        --evaluations N  how many evaluations, 1 to 1000 (60: two days)
        --app NAME       opening-hours (the default), diurnal, bursty, queue-heavy, idle or cold-start
      """;

  private static final int MOST = 1000;

  DemoOptions {
    if (evaluations < 1 || evaluations > MOST) {
      throw new IllegalArgumentException(
          "--evaluations must be 1 to " + MOST + ", was " + evaluations);
    }
    if (!app.matches("[A-Za-z0-9_.:-]{1,256}")) {
      throw new IllegalArgumentException("--app must be a name, was '" + app + "'");
    }
  }

  static DemoOptions parse(List<String> arguments) {
    int evaluations = TWO_DAYS;
    String app = "opening-hours";
    boolean help = false;
    for (int i = 0; i < arguments.size(); i++) {
      switch (arguments.get(i)) {
        case "--evaluations" -> evaluations = number(value(arguments, ++i));
        case "--app" -> app = value(arguments, ++i);
        case "--help", "-h" -> help = true;
        default ->
            throw new IllegalArgumentException(
                "unknown option " + arguments.get(i) + " (see --help)");
      }
    }
    return new DemoOptions(evaluations, app, help);
  }

  private static String value(List<String> arguments, int index) {
    if (index >= arguments.size()) {
      throw new IllegalArgumentException(arguments.get(index - 1) + " needs a value");
    }
    return arguments.get(index);
  }

  private static int number(String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "--evaluations must be a whole number, was '" + text + "'", e);
    }
  }
}
