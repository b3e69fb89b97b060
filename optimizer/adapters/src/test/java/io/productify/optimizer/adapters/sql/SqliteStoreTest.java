package io.productify.optimizer.adapters.sql;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;

/** The store in an SQLite file. */
class SqliteStoreTest extends StoreContract {

  @TempDir private static Path folder;

  @Override
  Database database() {
    return new Database("jdbc:sqlite:" + folder.resolve("new/log.db"), Optional.empty());
  }
}
