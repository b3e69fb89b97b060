package io.productify.optimizer.adapters.sql;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

/** The dumps of the releases, restored in a real PostgreSQL. */
@Tag("real-postgresql")
class RealPostgresqlReleasedTest extends ReleasedStoreContract {

  @AutoClose private static final RealPostgresql postgresql = RealPostgresql.started();

  @Override
  Database writtenBy(String release) throws SQLException {
    Database database = postgresql.database();
    ReleasedStore.execute(database, "drop schema public cascade; create schema public");
    ReleasedStore.execute(
        database,
        new String(ReleasedStore.bytes(release, "decisions.sql"), StandardCharsets.UTF_8));
    return database;
  }
}
