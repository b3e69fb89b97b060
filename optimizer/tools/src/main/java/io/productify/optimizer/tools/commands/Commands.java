package io.productify.optimizer.tools.commands;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The options of {@code pause}, {@code resume}, {@code observe}, {@code forget} and {@code
 * commands}.
 */
public final class Commands {
  private static final String UNTIL =
      "Its end: a time with its offset, such as 2026-01-05T08:00:00Z, or a duration such as 2h. Default: none.";

  private Commands() {}

  abstract static class Given extends OperatorCommand {
    @Parameters(
        paramLabel = "APP",
        arity = "0..1",
        description = "Key, name or job of one application; web finds web@nomad.")
    private @Nullable String app;

    @Option(
        names = "--group",
        description = "The group of APP. For pause and resume without APP, a whole group.")
    private @Nullable String group;

    @Option(
        names = "--comment",
        paramLabel = "TEXT",
        description = "Who you are and why, for the decision log.")
    private @Nullable String comment;

    /** Adds the options that only this command has. */
    abstract ObjectNode withOptions(ObjectNode body);

    @Override
    final Optional<ObjectNode> body() {
      return Optional.of(
          withOptions(
              JsonNodeFactory.instance
                  .objectNode()
                  .put("command", command().getCommandName())
                  .put("app", app)
                  .put("group", group)
                  .put("comment", comment)));
    }
  }

  abstract static class AboutPauses extends Given {
    @Option(names = "--all", description = "All applications.")
    private boolean all;

    @Option(names = "--direction", description = "down for scale-downs, up for scale-ups, or both.")
    private String direction = "both";

    @Override
    ObjectNode withOptions(ObjectNode body) {
      return body.put("all", all).put("direction", direction);
    }
  }

  /** Command {@code pause}. */
  @Command(
      name = "pause",
      header = "Pauses scaling of one application, a group or all.",
      description =
          "It acts with the next plan on all instances, and survives a restart. While scale-ups are paused, no replica is added even if requests fail.")
  public static final class Pause extends AboutPauses {
    @Option(names = "--until", paramLabel = "END", description = UNTIL)
    private @Nullable String until;

    @Override
    ObjectNode withOptions(ObjectNode body) {
      return super.withOptions(body).put("until", until);
    }
  }

  /** Command {@code resume}. */
  @Command(
      name = "resume",
      header = "Ends the pauses that commands have begun.",
      description =
          "It also exempts an application or a group from a wider pause. A pause in a policy or in the configuration stays.")
  public static final class Resume extends AboutPauses {}

  /** Command {@code observe}. */
  @Command(
      name = "observe",
      header = "Turns observe mode on or off for one application.",
      description = "Its plans are made and recorded, but its count is left alone.")
  public static final class Observe extends Given {
    @Option(names = "--until", paramLabel = "END", description = UNTIL)
    private @Nullable String until;

    @Option(names = "--off", description = "End the observe mode that this command has begun.")
    private boolean off;

    @Override
    ObjectNode withOptions(ObjectNode body) {
      return body.put("command", off ? "observe-off" : "observe").put("until", until);
    }
  }

  /** Command {@code forget}. */
  @Command(
      name = "forget",
      header = "Forgets an application that is gone, and ends its alerts.",
      description =
          "Deletes all that was learned of it, and removes it from the console and the metrics. Its decisions stay in the log. If it asks for a plan again, it begins anew.")
  public static final class Forget extends Given {
    @Override
    ObjectNode withOptions(ObjectNode body) {
      return body;
    }
  }

  /** Command {@code commands}. */
  @Command(name = "commands", header = "Lists the commands in force.")
  public static final class InForce extends OperatorCommand {
    @Override
    Optional<ObjectNode> body() {
      return Optional.empty();
    }
  }
}
