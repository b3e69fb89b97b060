package io.productify.optimizer.demo;

import io.productify.optimizer.demo.Terminal.Style;
import io.productify.optimizer.view.serving.ServingStates;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.vertx.http.HttpServer;
import jakarta.enterprise.inject.Instance;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;

/** Plays the demo's day within the running service, whose console gets every decision. */
public class PlayedDay implements QuarkusApplication {

  private final OptimizerConfig config;
  private final HttpServer server;
  private final Instance<DemoShop> shop;
  private final ServingStates console;

  PlayedDay(
      OptimizerConfig config, HttpServer server, Instance<DemoShop> shop, ServingStates console) {
    this.console = console;
    this.config = config;
    this.server = server;
    this.shop = shop;
  }

  @Override
  public int run(String... arguments) {
    Terminal terminal = Terminal.ofSystem();
    terminal.line(
        "console: "
            + terminal.styled(
                Style.BOLD,
                "http://127.0.0.1:%s/#/web/shop?token=%s"
                    .formatted(server.getPort(), config.token().orElseThrow())));
    boolean stay = List.of(arguments).contains(Demo.STAY);
    if (!stay) {
      terminal.line("It ends with the demo; make demo DEMO_ARGS=--stay keeps it.");
    }
    shop.get().story().play(terminal, this::setClock, console);
    if (stay) {
      Quarkus.waitForExit();
    }
    return 0;
  }

  private void setClock(Instant now) {
    Path clock = Path.of(config.testClockFile().orElseThrow());
    try {
      Files.move(
          Files.writeString(clock.resolveSibling("clock.next"), now.toString()),
          clock,
          StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + clock, e);
    }
  }
}
