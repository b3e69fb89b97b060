package io.productify.e2e.demo;

import io.productify.e2e.demo.Terminal.Style;
import io.productify.e2e.goplugin.PluginException;
import io.productify.e2e.goplugin.PluginProcess;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.NotInTimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Replays recorded days with the packaged optimizer and plugin. */
public final class Demo {
  private static final int USAGE_ERROR = 2;

  private final Terminal terminal;
  private final DemoOptions options;

  private Demo(Terminal terminal, DemoOptions options) {
    this.terminal = terminal;
    this.options = options;
  }

  public static void main(String[] arguments) {
    Terminal terminal = Terminal.ofSystem();
    try {
      DemoOptions options = DemoOptions.parse(List.of(arguments));
      if (options.help()) {
        System.out.print(DemoOptions.USAGE);
        return;
      }
      new Demo(terminal, options).run(Parts.fromSystemProperties());
    } catch (IllegalArgumentException e) {
      exit(USAGE_ERROR, e);
    } catch (NotInTimeException | PluginException | IOException | UncheckedIOException e) {
      exit(1, e);
    }
  }

  private static void exit(int code, Exception cause) {
    String message = String.valueOf(cause.getMessage());
    System.err.println("demo: " + message.lines().findFirst().orElse(message));
    System.exit(code);
  }

  private void run(Parts parts) throws IOException {
    requireBuilt(parts.optimizerJar());
    requireBuilt(parts.plugin());
    String token = randomToken();
    try (Scene scene = new Scene(parts, "demo")) {
      terminal.line("starting the optimizer on recorded load ...");
      OptimizerService optimizer =
          OptimizerService.start(
              scene,
              token,
              Map.of(
                  "OPTIMIZER_ONLY_TEST_DATA",
                  "true",
                  "OPTIMIZER_TEST_DATA_SPEED",
                  Integer.toString(Replay.SPEED),
                  "OPTIMIZER_DAY_SECONDS",
                  Integer.toString(Replay.DAY_SECONDS),
                  "OPTIMIZER_PLAN_PLAN_LOOKAHEAD_SECONDS",
                  "6",
                  // The eight days before the demo, from which the optimizer learns.
                  "OPTIMIZER_TRAINING_WINDOW_MINUTES",
                  "4"));
      PluginProcess plugin = scene.startPlugin(token, Map.of("optimizer_url", optimizer.address()));
      terminal.line("optimizer  " + terminal.styled(Style.BOLD, optimizer.address()));
      // The token is valid for this optimizer only.
      terminal.line(
          "console    %s/#/%s/%s  token: %s"
              .formatted(optimizer.address(), Replay.GROUP, options.app(), token));
      terminal.line("plugin     " + parts.plugin() + " (pid " + plugin.process().pid() + ")");
      terminal.line("logs       " + scene.directory());
      terminal.line("");
      show(new Replay(plugin, optimizer.address(), token, options.app()));
    }
  }

  private void show(Replay replay) throws IOException {
    DayTable table = new DayTable(terminal);
    table.head();
    List<Moment> moments = replay.play(options.evaluations(), table::row);

    terminal.line("");
    new DayChart(terminal).draw(moments);
    terminal.line("");
    table.summary(moments);
  }

  private static void requireBuilt(Path file) throws IOException {
    if (!Files.exists(file)) {
      throw new IOException(file + " is not there: build the project first");
    }
  }

  private static String randomToken() {
    byte[] bytes = new byte[16];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
