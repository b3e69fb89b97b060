package io.productify.optimizer;

import io.productify.optimizer.demo.Demo;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.tools.backtest.Backtest;
import io.productify.optimizer.tools.commands.Commands;
import io.productify.optimizer.tools.decisions.Decisions;
import io.productify.optimizer.tools.decisions.RecordDecisions;
import io.productify.optimizer.tools.deploy.PrepareDeploy;
import io.productify.optimizer.tools.doctor.Doctor;
import io.productify.optimizer.tools.exporter.DemoExporter;
import io.productify.optimizer.tools.report.Calibrate;
import io.productify.optimizer.tools.report.Report;
import io.productify.optimizer.tools.selectorder.SelectOrder;
import io.productify.optimizer.validate.Validate;
import io.productify.optimizer.view.Version;
import io.productify.optimizer.wiring.EngineWiring;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.annotations.QuarkusMain;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command line. {@code serve} is the default; other commands start no service. */
@QuarkusMain
public final class Main {

  private static final int START_FAILED = 1;

  private Main() {}

  public static void main(String[] arguments) {
    // Reading the options of all commands would take longer than most of them do.
    String named = arguments.length == 0 ? "serve" : arguments[0];
    boolean needsAll = named.equals("demo") || !subcommands().containsKey(named);
    CommandLine commands = commandLine(name -> needsAll || name.equals(named));
    int exitCode = commands.execute(arguments);
    if (exitCode == 0) {
      Tool.nameUnusedVariables(commands.getParseResult(), System.getenv().keySet());
    }
    if (exitCode != 0) {
      System.exit(exitCode);
    }
  }

  /** Returns the command with all others below it. */
  public static CommandLine commandLine() {
    return commandLine(_ -> true);
  }

  private static CommandLine commandLine(Predicate<String> wanted) {
    CommandLine all = new CommandLine(new Optimizer());
    subcommands()
        .forEach((name, command) -> {
          if (wanted.test(name)) {
            all.addSubcommand(command.get());
          }
        });
    return all.setParameterExceptionHandler(Tool::explain);
  }

  private static Map<String, Supplier<Object>> subcommands() {
    Clock clock = Clock.systemUTC();
    Map<String, Supplier<Object>> all = new LinkedHashMap<>();
    all.put("report", () -> new Report(clock));
    all.put("doctor", () -> new Doctor(clock));
    all.put("prepare-deploy", () -> new PrepareDeploy(clock));
    all.put("validate", Validate::new);
    all.put("demo", Demo::new);
    all.put("serve", Serve::new);
    all.put("pause", Commands.Pause::new);
    all.put("resume", Commands.Resume::new);
    all.put("observe", Commands.Observe::new);
    all.put("forget", Commands.Forget::new);
    all.put("commands", Commands.InForce::new);
    all.put("decisions", () -> Decisions.commandLine(clock));
    all.put("record", () -> new RecordDecisions(clock));
    all.put("backtest", () -> new Backtest(EngineWiring::freshForBacktest, clock));
    all.put("calibrate", () -> new Calibrate(clock));
    all.put("demo-exporter", DemoExporter::new);
    all.put("select-order", SelectOrder::new);
    return all;
  }

  @Command(
      name = "optimizer",
      mixinStandardHelpOptions = true,
      version = "productify-optimizer " + Version.NUMBER,
      description = "Plans replicas ahead of the load. Without a command it serves.",
      footer = "optimizer COMMAND --help lists the options of a command.")
  private static final class Optimizer implements Callable<Integer> {
    @Override
    public Integer call() {
      return new Serve().call();
    }
  }

  @Command(
      name = "serve",
      header = "Runs the optimizer, with its API and its console.",
      mixinStandardHelpOptions = true,
      description = {
        "Serves the HTTP API and the console until stopped. Configured by the environment, or by a file"
            + " config/application.properties; all keys are in docs/reference/configuration.md.",
        "  OPTIMIZER_TOKEN           bearer token of callers; without it all are refused",
        "  OPTIMIZER_PROMETHEUS_URL  address of Prometheus (http://127.0.0.1:9090)",
        "  OPTIMIZER_ONLY_TEST_DATA  true: use recorded loads instead of Prometheus",
        "  QUARKUS_HTTP_PORT         port to listen on (8080)"
      })
  private static final class Serve implements Callable<Integer> {
    @Override
    public Integer call() {
      Quarkus.run(null, Serve::ended);
      return 0;
    }

    private static void ended(Integer exitCode, @Nullable Throwable failure) {
      if (failure != null) {
        System.err.println("optimizer: cannot start: " + reason(failure));
        System.exit(START_FAILED);
      }
      System.exit(exitCode);
    }

    /** Returns the message of the innermost cause; frameworks wrap the others around it. */
    private static String reason(Throwable failure) {
      Throwable innermost = failure;
      while (innermost.getCause() != null) {
        innermost = innermost.getCause();
      }
      return Tool.oneLine(innermost);
    }
  }
}
