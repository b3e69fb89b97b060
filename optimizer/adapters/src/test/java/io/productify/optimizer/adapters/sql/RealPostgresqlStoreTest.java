package io.productify.optimizer.adapters.sql;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

/** The store in a real PostgreSQL. */
@Tag("real-postgresql")
class RealPostgresqlStoreTest extends StoreContract {

  @AutoClose private static final RealPostgresql postgresql = RealPostgresql.started();

  @Override
  Database database() {
    return postgresql.database();
  }
}
