package io.productify.optimizer.tools;

import io.productify.optimizer.tools.backtest.Backtest;
import io.productify.optimizer.tools.decisions.Decisions;
import io.productify.optimizer.tools.decisions.RecordDecisions;
import io.productify.optimizer.tools.deploy.PrepareDeploy;
import io.productify.optimizer.tools.doctor.Doctor;
import io.productify.optimizer.tools.exporter.DemoExporter;
import io.productify.optimizer.tools.report.Calibrate;
import io.productify.optimizer.tools.report.Report;
import io.productify.optimizer.tools.selectorder.SelectOrder;
import io.productify.optimizer.wiring.EngineWiring;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Clock;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Result of a command that was run like from the command line.
 *
 * @param code exit code
 * @param out standard output
 * @param err standard error
 */
public record Outcome(int code, String out, String err) {

  /** Returns standard error without the remarks on how a trace was read. */
  public String problems() {
    return err.replaceAll(
        "(?m)^optimizer \\S+: (\\S+: read |warning: \\S+: \\d+ of the \\d+ played).*\\n", "");
  }

  /** Returns the commands below a root with the name that the launcher has. */
  public static CommandLine commandLine() {
    Clock clock = Clock.systemUTC();
    return new CommandLine(CommandSpec.create().name("optimizer"))
        .addSubcommand(new Report(clock))
        .addSubcommand(new Doctor(clock))
        .addSubcommand(new PrepareDeploy(clock))
        .addSubcommand(new DemoExporter())
        .addSubcommand(new SelectOrder())
        .addSubcommand(new Backtest(EngineWiring::freshForBacktest, clock))
        .addSubcommand(new Calibrate(clock))
        .addSubcommand(Decisions.commandLine(clock))
        .addSubcommand(new RecordDecisions(clock))
        .setParameterExceptionHandler(Tool::explain);
  }

  /** Runs a command in a process of its own. */
  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  public static Outcome of(List<String> arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        commandLine()
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err, true))
            .execute(arguments.toArray(String[]::new));
    return new Outcome(code, out.toString(), err.toString());
  }
}
