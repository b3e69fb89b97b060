package io.productify.optimizer.tools.command;

import io.productify.optimizer.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

/**
 * Result of a command that was run like from the command line.
 *
 * @param code exit code
 * @param out standard output
 * @param err standard error
 */
record Outcome(int code, String out, String err) {

  /** Returns standard error without the remarks on how a trace was read. */
  String problems() {
    return err.replaceAll(
        "(?m)^optimizer \\S+: (\\S+: read |warning: \\S+: \\d+ of the \\d+ played).*\\n", "");
  }

  static Outcome of(List<String> arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        Main.commandLine()
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err, true))
            .execute(arguments.toArray(String[]::new));
    return new Outcome(code, out.toString(), err.toString());
  }
}
