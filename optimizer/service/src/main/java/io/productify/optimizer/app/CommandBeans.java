package io.productify.optimizer.app;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.productify.optimizer.adapters.sql.LogWriter;
import io.productify.optimizer.adapters.sql.SqlCommands;
import io.productify.optimizer.api.commands.CommandBook;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.plan.request.Command;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.view.decisions.DecisionLog;
import io.productify.optimizer.view.serving.ServingStates;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** Builds the book of commands, and keeps it up to date. */
@Singleton
class CommandBeans {
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("commands").factory());

  @Produces
  @Singleton
  Optional<CommandBook.Database> database(Optional<LogWriter> store, DecisionLog log) {
    return store.map(writer -> new CommandBook.Database(new SqlCommands(writer), log));
  }

  @Produces
  @Singleton
  CommandBook book(
      Optional<CommandBook.Database> database,
      Committer committer,
      ServingStates served,
      Supplier<DecisionStamp> stamps) {
    return new CommandBook(database, committer, served, stamps);
  }

  /**
   * Reads the commands after the saved state and before the first request, and then every second.
   */
  void begin(
      @Observes @Priority(DecisionBeans.LAST + 1) StartupEvent started,
      CommandBook book,
      MeterRegistry meters,
      Clock clock) {
    MultiGauge forgotten =
        MultiGauge.builder("pfy_optimizer_forgotten_info")
            .description(
                "1 for a day after the command forget, or until the application asks again")
            .register(meters);
    Runnable refresh = () -> refresh(book, forgotten, clock.instant());
    refresh.run();
    var _ = thread.scheduleWithFixedDelay(refresh, 1, 1, TimeUnit.SECONDS);
  }

  private static void refresh(CommandBook book, MultiGauge forgotten, Instant now) {
    try {
      book.refresh();
      forgotten.register(
          book.inForce()
              .at(now)
              .ofKind(Command.Kind.FORGET)
              .map(Command::scope)
              .map(scope ->
                  Tags.of("app", scope.app().orElseThrow(), "group", scope.group().orElseThrow()))
              .<MultiGauge.Row<?>>map(tags -> MultiGauge.Row.of(tags, 1))
              .toList());
    } catch (RuntimeException bug) {
      // The executor would never run it again.
      Logger.getLogger(CommandBeans.class).error("the commands were not refreshed", bug);
    }
  }

  void end(@Observes ShutdownEvent stopping, Optional<CommandBook.Database> database) {
    if (!thread.isShutdown()) {
      thread.execute(() -> database.ifPresent(stored -> stored.commands().close()));
      thread.shutdown();
    }
  }
}
