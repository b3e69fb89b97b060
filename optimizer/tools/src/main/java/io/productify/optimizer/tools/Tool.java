package io.productify.optimizer.tools;

import io.productify.optimizer.view.Excerpt;
import io.productify.optimizer.view.decisions.LogUnavailableException;
import io.productify.optimizer.wiring.config.Configuration;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.productify.optimizer.wiring.config.UsedKeys;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** A command that starts no service. It prints its result, or on one line why it failed. */
@Command(mixinStandardHelpOptions = true, sortOptions = false, showDefaultValues = true)
public abstract class Tool implements Callable<Integer> {

  @Spec private @Nullable CommandSpec spec;

  /**
   * Does the work, and returns the exit code.
   *
   * @throws IllegalArgumentException if its data cannot be used
   */
  protected abstract int run();

  /** Runs the command. Unusable data and an unreadable log end it with exit code 1. */
  @Override
  public final Integer call() {
    try {
      return run();
    } catch (IllegalArgumentException | LogUnavailableException e) {
      return failed(String.valueOf(e.getMessage()));
    }
  }

  /** Returns this command as it was called. */
  protected final CommandLine command() {
    return Objects.requireNonNull(spec, "runs through picocli").commandLine();
  }

  /** Prints the result. */
  protected final void print(String text) {
    command().getOut().print(text);
    command().getOut().flush();
  }

  /** Prints why the command failed, and returns its exit code 1. */
  protected final int failed(String reason) {
    tell(reason);
    return CommandLine.ExitCode.SOFTWARE;
  }

  /** Prints one line on standard error, beside the result. */
  protected final void tell(String remark) {
    CommandLine command = command();
    command
        .getErr()
        .printf("%s: %s%n", command.getCommandSpec().qualifiedName(" "), Excerpt.line(remark));
    command.getErr().flush();
  }

  protected final void warn(String warning) {
    tell("warning: " + warning);
  }

  /** Reads the configuration of the service, and warns of its settings that have no effect. */
  protected final OptimizerConfig configuration() {
    checked(() -> Configuration.warnings(Configuration.keys())).forEach(this::warn);
    return checked(Configuration::read);
  }

  /**
   * Names the optimizer's variables of an environment that a command, which has run, has not used.
   */
  public static void nameUnusedVariables(ParseResult parsed, Set<String> environment) {
    List<CommandLine> commands = parsed.asCommandLineList();
    CommandLine last = commands.getLast();
    List<String> unused = UsedKeys.unused(environment);
    if (last.getCommand() instanceof Tool tool
        && !tool.takesTheServicesEnvironment()
        && !unused.isEmpty()
        && !last.isUsageHelpRequested()
        && !last.isVersionHelpRequested()) {
      tool.warn("this command has not used " + String.join(", ", unused));
    }
  }

  /** Returns whether the command is meant to run with all variables of the service. */
  protected boolean takesTheServicesEnvironment() {
    return false;
  }

  /** Reads options; an exception means that one is wrong, and ends the command with exit code 2. */
  protected final <T> T checked(Supplier<T> options) {
    try {
      return options.get();
    } catch (RuntimeException e) {
      throw new ParameterException(command(), String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Checks an option.
   *
   * @throws IllegalArgumentException if the condition is false
   */
  public static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  /** Checks that an option, if it is given, lies between two numbers. */
  public static void requireWithin(
      String option, @Nullable Number value, Number least, Number most) {
    require(
        value == null
            || (value.doubleValue() >= least.doubleValue()
                && value.doubleValue() <= most.doubleValue()),
        "%s must be %s to %s, was %s".formatted(option, least, most, value));
  }

  /** Checks that an option, if it is given, is above 0 and not too high. */
  public static void requirePositive(String option, @Nullable Double value, int most) {
    require(
        value == null || (value > 0 && value <= most),
        "%s must be above 0 and at most %d, was %s".formatted(option, most, value));
  }

  /** Returns a value; the message of a mistake in it gets a beginning, such as its option. */
  public static <T> T named(String beginning, Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(beginning + e.getMessage(), e);
    }
  }

  /**
   * Refuses options that would do nothing.
   *
   * @param when as in {@code on a recording}
   */
  public static void refuse(CommandLine command, List<String> options, String when) {
    for (String option : options) {
      if (command.getParseResult().hasMatchedOption(option)) {
        throw new ParameterException(
            command, "%s has no effect %s, so leave it out".formatted(option, when));
      }
    }
  }

  /** Prints which option is wrong, and returns exit code 2. */
  public static int explain(ParameterException mistake, String[] arguments) {
    CommandLine command = mistake.getCommandLine();
    command
        .getErr()
        .printf(
            "%s: %s (see --help)%n", command.getCommandSpec().qualifiedName(" "), oneLine(mistake));
    return CommandLine.ExitCode.USAGE;
  }

  /** Returns the message of an exception on one line; libraries break theirs. */
  public static String oneLine(Throwable failure) {
    return Excerpt.line(String.valueOf(failure.getMessage()).replaceAll("\\s+", " "));
  }
}
