package io.productify.client;

import picocli.CommandLine;

/** Runs the command line of swarmctl or the controller. A failure is one line on stderr. */
public final class Program {

  private Program() {}

  /** Returns the exit code: 1 for a failure, and 2 for a wrong option. */
  public static int execute(Object command, String... arguments) {
    CommandLine line = new CommandLine(command);
    String name = line.getCommandName();
    line.getCommandSpec()
        .version(name + " " + command.getClass().getPackage().getImplementationVersion());
    return line.setParameterExceptionHandler(
            (wrong, _) -> fail(name, 2, wrong.getMessage() + " (see --help)"))
        .setExecutionExceptionHandler((thrown, _, _) -> fail(name, 1, Failure.explain(thrown)))
        .execute(arguments);
  }

  /** Prints the message, and returns the exit code. */
  public static int fail(String program, int code, String message) {
    System.err.println(program + ": " + Log.plain(message));
    return code;
  }

  /** Returns the value of an option, or fails if it is out of range. */
  public static int within(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw new Failure("%s must be %s to %s, was %s".formatted(option, least, most, value));
    }
    return value;
  }
}
