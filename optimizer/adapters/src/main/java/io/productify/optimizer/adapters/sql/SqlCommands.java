package io.productify.optimizer.adapters.sql;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.plan.request.Command;
import io.productify.optimizer.plan.request.Commands;
import io.productify.optimizer.view.decisions.LogUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The commands in force, as one row of {@code last_known} that never expires. Each method waits for
 * the database, and throws a {@link LogUnavailableException} if that fails. Not thread-safe.
 */
public final class SqlCommands implements AutoCloseable {
  static final String KIND = "commands";

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Writing the row first makes other instances wait for the transaction. */
  private static final String LOCK =
      """
      insert into last_known (kind, task_group, app, task, at_millis, document) values (?, '', '', '', 0, '[]')
      on conflict (kind, task_group, app, task) do update set at_millis = 0
      """;

  private final LogWriter writer;
  private final Store store;

  /** The stored form of a command. */
  record Stored(
      Command.Kind kind,
      @Nullable String group,
      @Nullable String app,
      @Nullable String taskGroup,
      Command.Direction direction,
      String givenAt,
      String until,
      String comment) {
    static Stored of(Command command) {
      return new Stored(
          command.kind(),
          command.scope().group().orElse(null),
          command.scope().app().orElse(null),
          command.scope().taskGroup().orElse(null),
          command.direction(),
          command.givenAt().toString(),
          command.until().toString(),
          command.comment());
    }

    Command toCommand() {
      return new Command(
          kind,
          new Command.Scope(
              Optional.ofNullable(group), Optional.ofNullable(app), Optional.ofNullable(taskGroup)),
          direction,
          Instant.parse(givenAt),
          Instant.parse(until),
          comment);
    }
  }

  public SqlCommands(LogWriter writer) {
    this.writer = writer;
    this.store = writer.another();
  }

  /** Tells whether other instances may change the commands. An SQLite file belongs to one. */
  public boolean isShared() {
    return !writer.database().isSqlite();
  }

  /**
   * Tells whether the writer has opened the database, which two connections should not do at once.
   */
  public boolean isReady() {
    return writer.isRestored();
  }

  public Commands read() {
    try {
      return transaction(SqlCommands::read);
    } catch (LogUnavailableException e) {
      return FullVolume.read(writer.database(), SqlCommands::read).orElseThrow(() -> e);
    }
  }

  /** Changes the commands, and returns them. */
  public Commands change(UnaryOperator<Commands> change) {
    return transaction(connection -> change(connection, change));
  }

  /**
   * Stores a command together with its rows of the decision log. A forgotten application loses its
   * state.
   *
   * @throws IllegalArgumentException if there would be too many commands
   */
  public Commands add(Command given, List<DecisionSummary> rows) {
    // Inside the transaction, this would count as a fault of the driver.
    var _ = read().with(given);
    return transaction(connection -> {
      Commands next = change(connection, before -> before.with(given));
      DecisionTable.write(connection, rows.stream().map(DecisionTable.Row::of).toList());
      if (given.kind() == Command.Kind.FORGET) {
        String group = given.scope().group().orElseThrow();
        String app = given.scope().app().orElseThrow();
        writer.dropFacts(group, app);
        Statements.update(
            connection, "delete from last_known where task_group = ? and app = ?", group, app);
      }
      return next;
    });
  }

  private <T> T transaction(Store.Work<T> work) {
    T result = store.transaction(work);
    if (!isShared()) {
      store.close();
    }
    return result;
  }

  private static Commands change(Connection connection, UnaryOperator<Commands> change)
      throws SQLException {
    Statements.update(connection, LOCK, KIND);
    Commands next = change.apply(read(connection));
    String text = JSON.valueToTree(next.all().stream().map(Stored::of).toList()).toString();
    Statements.update(connection, "update last_known set document = ? where kind = ?", text, KIND);
    return next;
  }

  private static Commands read(Connection connection) throws SQLException {
    List<String> texts =
        Statements.select(
            connection,
            "select document from last_known where kind = ?",
            row -> row.getString(1),
            KIND);
    try {
      return texts.isEmpty()
          ? Commands.NONE
          : new Commands(
              Stream.of(JSON.readValue(texts.getFirst(), Stored[].class))
                  .map(Stored::toCommand)
                  .toList());
    } catch (JsonProcessingException e) {
      throw new SQLException(
          "the commands cannot be read: delete the row of the kind 'commands' from last_known, and give them again",
          e);
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
