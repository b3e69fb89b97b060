package io.productify.optimizer.adapters.sql;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;

/** The SQLite files of the releases. */
class ReleasedSqliteTest extends ReleasedStoreContract {

  @TempDir private Path folder;

  @Override
  Database writtenBy(String release) {
    return new Database("jdbc:sqlite:" + ReleasedStore.copy(release, folder), Optional.empty());
  }
}
