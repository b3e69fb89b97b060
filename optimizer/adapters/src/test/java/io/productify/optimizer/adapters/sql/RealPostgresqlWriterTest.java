package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.view.decisions.Decisions;
import io.productify.optimizer.view.decisions.LogUnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Writing to a real PostgreSQL that stops, starts again, and refuses a row. */
@Tag("real-postgresql")
class RealPostgresqlWriterTest {

  @AutoClose private static final RealPostgresql postgresql = RealPostgresql.started();

  @BeforeEach
  void empty() throws SQLException {
    try (Connection connection = postgresql.database().openForWriting();
        Statement statement = connection.createStatement()) {
      statement.execute("drop schema public cascade");
      statement.execute("create schema public");
    }
  }

  @Test
  void whatIsDecidedWhileItIsKilledIsWrittenWhenItIsBack() throws Exception {
    try (LogWriter writer = Writers.writer(postgresql.database(), 1000)) {
      writer.start(facts -> {});
      writer.add(Writers.made(0));
      Await.until("the first row is written", () -> writer.status().written() == 1);
      postgresql.kill();
      for (int n = 1; n < 600; n++) {
        writer.add(Writers.made(n));
      }
      Await.until("the store is seen to be down", () -> !writer.status().isUp());
      postgresql.start();
      Await.until("all are written", () -> writer.status().written() == 600);
      assertThat(writer.status().isUp()).isTrue();
    }
    assertThat(Writers.written(postgresql.database())).isEqualTo(600);
  }

  @Test
  void oneThatIsDownAtTheStartIsUsedOnceItIsThere() throws Exception {
    postgresql.kill();
    try (LogWriter writer = Writers.writer(postgresql.database(), 10)) {
      writer.start(facts -> {});
      writer.add(Writers.made(0));
      assertThat(writer.awaitRestored(Duration.ofMillis(300))).isFalse();
      postgresql.start();
      Await.until("the row is written", () -> writer.status().written() == 1);
    }
  }

  @Test
  void severalInstancesBeginOnAnEmptyDataBaseAtOnce() throws InterruptedException {
    List<LogWriter> writers = new ArrayList<>();
    for (int instance = 0; instance < 4; instance++) {
      writers.add(Writers.writer(postgresql.database(), 100));
    }
    writers.forEach(writer -> writer.start(facts -> {}));
    for (int n = 0; n < 40; n++) {
      writers.get(n % 4).add(Writers.made(n));
    }
    writers.forEach(LogWriter::close);
    assertThat(Writers.written(postgresql.database())).isEqualTo(40);
  }

  /** PostgreSQL does not accept the character 0 in a text. */
  @Test
  void aRowThatItRefusesIsCountedAndHoldsUpNoOther() throws InterruptedException {
    try (LogWriter writer = Writers.writer(postgresql.database(), 10)) {
      writer.start(facts -> {});
      writer.add(Writers.made(0));
      writer.add(withReason("a \u0000 inside"));
      writer.add(Writers.made(2));
      Await.until("the other two are written", () -> writer.status().written() == 2);
      assertThat(writer.status().dropped(WriterStatus.Drop.REFUSED)).isEqualTo(1);
      assertThat(writer.status().isUp()).isTrue();
    }
  }

  private static DecisionSummary withReason(String reason) {
    return Decisions.withReason(reason, Decisions.planned(1, 5));
  }

  @Test
  void aPasswordThatIsChangedWhileItRunsIsUsedForTheNextConnection() throws Exception {
    AtomicReference<String> password = new AtomicReference<>("before");
    try (Connection owner = postgresql.database().openForWriting();
        Statement statement = owner.createStatement()) {
      statement.execute("create role writer login password 'before'");
      statement.execute("grant all on schema public to writer");
      Database asWriter =
          new Database(
              postgresql.database().url(),
              Optional.of(new Database.Credentials("writer", password::get)));
      try (LogWriter writer = Writers.writer(asWriter, 10)) {
        writer.start(facts -> {});
        writer.add(Writers.made(0));
        Await.until("the first row is written", () -> writer.status().written() == 1);

        statement.execute("alter role writer password 'after'");
        statement.execute(
            "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'writer'");
        writer.add(Writers.made(1));
        Await.until("the old password is refused", () -> !writer.status().isUp());
        password.set("after");
        Await.until("the second row is written", () -> writer.status().written() == 2);
      }
      statement.execute("drop owned by writer cascade");
      statement.execute("drop role writer");
    }
  }

  @Test
  void aWrongPasswordIsToldWithoutIt() {
    SqlDecisionLog log = new SqlDecisionLog(postgresql.database("hush-wrong"));
    assertThatThrownBy(() -> log.decision("any"))
        .isInstanceOf(LogUnavailableException.class)
        .hasMessageContaining("password authentication failed")
        .hasMessageNotContaining("hush");
  }
}
