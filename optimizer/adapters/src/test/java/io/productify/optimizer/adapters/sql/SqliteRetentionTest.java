package io.productify.optimizer.adapters.sql;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;

/** The limits of an SQLite file. */
class SqliteRetentionTest extends RetentionContract {

  @TempDir private Path folder;

  @Override
  Database database() {
    return new Database("jdbc:sqlite:" + folder.resolve("log.db"), Optional.empty());
  }

  @Override
  long bytesOnDisk() {
    return database().file().toFile().length();
  }
}
