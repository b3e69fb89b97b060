package io.productify.e2e.demo;

import io.productify.e2e.demo.Terminal.Style;
import io.productify.e2e.goplugin.Action;
import io.productify.e2e.goplugin.Evaluation;
import io.productify.e2e.goplugin.PluginException;
import io.productify.e2e.goplugin.PluginProcess;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PlayedClock;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.NotInTimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Plays a recorded day through the packaged optimizer and plugin. It asks the plugin as an agent
 * does.
 */
public final class Demo {

  private static final String USAGE =
      """
      usage: demo [--stay] [--help]

      Plays one day of a shop in half a minute: the real optimizer plans, the real strategy plugin
      answers, and the count follows. Beside it stands the best reactive rule for the same day.

        --stay   keep the console running after the day, until Ctrl-C
      """;

  /** Real time of a step, so that a fast machine does not outrun the reader. */
  private static final Duration PACE = Duration.ofMillis(35);

  private static final Duration PLAN_LIMIT = Duration.ofMinutes(1);

  private Demo() {}

  public static void main(String[] arguments) throws InterruptedException {
    String options = String.join(" ", arguments);
    try {
      switch (options) {
        case "", "--stay" -> run(Parts.fromSystemProperties(), !options.isEmpty());
        case "--help", "-h" -> System.out.print(USAGE);
        default -> exit(2, "unknown option " + options + " (see --help)");
      }
    } catch (NotInTimeException | PluginException | IOException | UncheckedIOException e) {
      exit(1, String.valueOf(e.getMessage()));
    }
  }

  private static void exit(int code, String message) {
    System.err.println("demo: " + message.lines().findFirst().orElse(message));
    System.exit(code);
  }

  private static void run(Parts parts, boolean stay) throws IOException, InterruptedException {
    requireBuilt(parts.optimizerJar());
    requireBuilt(parts.plugin());
    Terminal terminal = Terminal.ofSystem();
    // The token is valid for this optimizer only.
    String token = HexFormat.of().toHexDigits(new SecureRandom().nextLong());
    try (Scene scene = new Scene(parts, "demo")) {
      // In whole steps, and in the user's time zone, so that the console shows the same times.
      LocalDateTime start = LocalDate.of(2026, 1, 14).atTime(Day.START);
      int local = ZoneId.systemDefault().getRules().getOffset(start).getTotalSeconds();
      ZoneOffset zone = ZoneOffset.ofTotalSeconds(local - local % (int) Day.STEP.toSeconds());
      PlayedClock clock = new PlayedClock(scene, start.toInstant(zone));
      Map<String, String> settings = new HashMap<>(clock.settings(Day.STEP));
      settings.put("OPTIMIZER_TIMEZONE", zone.getId());
      settings.put("OPTIMIZER_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms256m");
      OptimizerService optimizer = OptimizerService.start(scene, token, settings);
      terminal.line(
          "console: "
              + terminal.styled(
                  Style.BOLD,
                  "%s/#/web/%s?token=%s".formatted(optimizer.address(), Day.APP, token)));
      if (!stay) {
        terminal.line("It ends with the demo; make demo DEMO_ARGS=--stay keeps it.");
      }
      play(scene.startPlugin(token, Map.of("optimizer_url", optimizer.address())), clock, terminal);
      if (stay) {
        Thread.currentThread().join();
      }
    }
  }

  private static void play(PluginProcess plugin, PlayedClock clock, Terminal terminal)
      throws IOException {
    Day day = Day.read();
    DayTable table = new DayTable(terminal, day);
    table.head();
    double[] replicas = new double[Day.STEPS];
    long running = Day.FIRST_REPLICAS;
    for (int step = 0; step < Day.STEPS; step++) {
      long due = System.nanoTime() + PACE.toNanos();
      Action action = awaitPlan(plugin, day.evaluation(step), running);
      long asked = action.direction() == Action.Direction.NONE ? running : action.count();
      // Removed replicas stop at once, and added ones serve from the next step on.
      replicas[step] = (double) Math.min(running, asked);
      running = asked;
      table.row(step, replicas);
      LockSupport.parkNanos(due - System.nanoTime());
      clock.advance(Day.STEP);
    }
    // This shows the last step in the console.
    awaitPlan(plugin, day.evaluation(Day.STEPS), running);
    table.summary(replicas);
  }

  /**
   * The plugin waits for four seconds, and a slow machine may fit the trees for longer. The day's
   * clock stands until the plan is there, so every machine plays the same day.
   */
  private static Action awaitPlan(PluginProcess plugin, Evaluation evaluation, long running) {
    long deadline = System.nanoTime() + PLAN_LIMIT.toNanos();
    Action action = plugin.run(evaluation, running);
    while (action.meta().path("source").asText().equals("fallback")) {
      if (System.nanoTime() - deadline > 0) {
        throw new NotInTimeException("no plan for a minute: " + action.reason());
      }
      LockSupport.parkNanos(PACE.toNanos());
      action = plugin.run(evaluation, running);
    }
    return action;
  }

  private static void requireBuilt(Path file) throws IOException {
    if (!Files.exists(file)) {
      throw new IOException(file + " is not there: build the project first");
    }
  }
}
