package io.productify.optimizer.adapters.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.OptionalInt;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

/** The limits of the store in a real PostgreSQL. */
@Tag("real-postgresql")
class RealPostgresqlRetentionTest extends RetentionContract {

  @AutoClose private static final RealPostgresql postgresql = RealPostgresql.started();

  @Override
  Database database() {
    return postgresql.database();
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
