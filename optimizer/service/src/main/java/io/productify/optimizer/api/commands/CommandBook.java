package io.productify.optimizer.api.commands;

import io.productify.optimizer.adapters.sql.SqlCommands;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Command;
import io.productify.optimizer.plan.request.Command.Kind;
import io.productify.optimizer.plan.request.Command.Scope;
import io.productify.optimizer.plan.request.Commands;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.view.decisions.DecisionLog;
import io.productify.optimizer.view.decisions.LogUnavailableException;
import io.productify.optimizer.view.serving.ServingState;
import io.productify.optimizer.view.serving.ServingStates;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * The commands in force on this instance. A command is stored before it acts, and {@link #refresh}
 * takes over those of other instances. Thread-safe; a plan never waits for it.
 */
public final class CommandBook {
  private static final Logger LOG = Logger.getLogger(CommandBook.class);

  private final Optional<Database> database;
  private final Committer committer;
  private final ServingStates served;
  private final Supplier<DecisionStamp> stamps;
  private volatile Commands inForce;
  private boolean wasRead;

  /** The two parts of the database that commands need. */
  public record Database(SqlCommands commands, DecisionLog log) {}

  /** Without a database, commands last until the process ends. */
  public CommandBook(
      Optional<Database> database,
      Committer committer,
      ServingStates served,
      Supplier<DecisionStamp> stamps) {
    this.database = database;
    this.committer = committer;
    this.served = served;
    this.stamps = stamps;
    this.inForce = database.isPresent() ? whileUnread(stamps.get().now()) : Commands.NONE;
  }

  /** A stored command may forbid a scale-down, so none happens until they are read. */
  private static Commands whileUnread(Instant now) {
    String cause = "the optimizer has not been able to read its database since its start";
    return Commands.NONE.with(
        new Command(Kind.PAUSE, Scope.ALL, Command.Direction.DOWN, now, Instant.MAX, cause));
  }

  /** Returns the commands; some may have reached their end. */
  public Commands inForce() {
    return inForce;
  }

  /** Adds the task group to the scope of an application. */
  Scope placed(Scope scope) {
    return scope
        .app()
        .map(app -> Scope.of(placed(new ScalingTarget(scope.group().orElseThrow(), app, ""))))
        .orElse(scope);
  }

  /** A row of the log does not tell the task group. */
  ScalingTarget placed(ScalingTarget target) {
    return committer.states().names().placed(target);
  }

  boolean isStored() {
    return database.isPresent();
  }

  /** Returns the newest row of each application that any instance has served. */
  List<DecisionSummary> applications() {
    committer.states().names().loadAll().toCompletableFuture().join();
    Map<String, DecisionSummary> newest = new LinkedHashMap<>();
    database.ifPresent(stored ->
        stored.log().newestOfEach().forEach(row -> newest.put(Scope.of(row.target()).text(), row)));
    served.states().stream()
        .map(ServingState::newest)
        .forEach(row -> newest.put(Scope.of(row.target()).text(), row));
    return List.copyOf(newest.values());
  }

  /**
   * Carries out a command, and adds it to the decision log of each application that it concerns.
   *
   * @param concerned the newest rows of these
   * @throws LogUnavailableException if it cannot be stored; nothing has changed then
   * @throws IllegalArgumentException if there would be too many commands
   */
  public synchronized void give(Command command, List<DecisionSummary> concerned) {
    String reason = command.text() + (command.comment().isEmpty() ? "" : ": " + command.comment());
    PlanRequest.Check check =
        new PlanRequest.Check(
            Command.label(command.kind()), Command.SOURCE, new PluginSamples("", List.of()));
    List<DecisionSummary> rows =
        concerned.isEmpty()
            ? List.of(
                DecisionSummary.ofEvent(
                    stamps.get(),
                    new ScalingTarget(
                        command.scope().group().orElse(""), command.scope().app().orElse(""), ""),
                    check,
                    new PlanRequest.Counts(0, 0, Limits.NONE),
                    reason))
            : concerned.stream()
                .map(row ->
                    DecisionSummary.ofEvent(
                        stamps.get(), row.target(), check, row.counts(), reason))
                .toList();
    takeOver(
        database
            .map(stored -> stored.commands().add(command, rows))
            .orElseGet(() -> inForce.with(command)));
    LOG.info(reason);
  }

  /**
   * Reads the stored commands if they may have changed, and ends the mark of each forgotten
   * application that has asked again. While the database fails, the known commands stay in force.
   */
  public synchronized void refresh() {
    Optional<SqlCommands> store = database.map(Database::commands);
    try {
      store
          .filter(one -> one.isReady() && (one.isShared() || !wasRead))
          .map(SqlCommands::read)
          .ifPresent(this::takeOver);
      List<Command> back = inForce.ofKind(Kind.FORGET).filter(this::isServed).toList();
      if (!back.isEmpty()) {
        takeOver(
            store
                .map(one -> one.change(all -> all.without(back)))
                .orElseGet(() -> inForce.without(back)));
      }
    } catch (LogUnavailableException e) {
      // The writer of the log reports a database that is down.
      LOG.debugf("the commands cannot be read: %s", e.getMessage());
    }
  }

  private boolean isServed(Command about) {
    return served
        .state(about.scope().group().orElseThrow(), about.scope().app().orElseThrow())
        .isPresent();
  }

  private void takeOver(Commands next) {
    if (!next.equals(inForce)) {
      next.without(inForce.all()).ofKind(Kind.FORGET).map(Command::scope).forEach(this::forget);
    }
    inForce = next;
    wasRead = true;
  }

  private void forget(Scope scope) {
    String group = scope.group().orElseThrow();
    String app = scope.app().orElseThrow();
    committer.states().forget(group, app);
    committer.listener().forgotten(group, app);
  }
}
