package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.OptionalInt;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The limits of the store in a real PostgreSQL. */
@Tag("real-postgresql")
class RealPostgresqlRetentionTest extends RetentionContract {

  @AutoClose private static final RealPostgresql postgresql = RealPostgresql.started();

  @Override
  Database database() {
    return postgresql.database();
  }

  @Test
  void aLargeTableIsMeasuredFromASample() throws SQLException {
    try (Connection connection = database().openForWriting();
        Statement statement = connection.createStatement()) {
      statement.execute(
          "insert into recorded_frames select n, 1, n, '', '', 0, repeat('x', 1500)::bytea from generate_series(1, 40000) n");
      connection.setAutoCommit(false);

      assertThat(StoreSize.of(connection, database(), OptionalInt.of(1)).bytes())
          .isBetween(60_000_000L, 95_000_000L);

      try (ResultSet read =
          statement.executeQuery(
              "select pg_stat_get_xact_tuples_returned('recorded_frames'::regclass)")) {
        read.next();
        assertThat(read.getLong(1)).isBetween(1L, 15_000L);
      }
    }
  }

  /** Autovacuum runs in real time, so the test does its work. */
  @Override
  long bytesOnDisk() throws SQLException {
    try (Connection connection = database().openForWriting();
        Statement statement = connection.createStatement()) {
      statement.execute("vacuum analyze decisions, last_known");
      return StoreSize.of(connection, database(), OptionalInt.empty()).bytes();
    }
  }
}
