package io.productify.optimizer.adapters.sql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** The stores that releases have written; {@code optimizer/releases/README.md} says how. */
public final class ReleasedStore {

  private ReleasedStore() {}

  /** Returns a file of a release, unpacked. */
  public static byte[] bytes(String release, String name) {
    Path file = Path.of("../releases", release, name + ".gz");
    try (InputStream packed = new GZIPInputStream(Files.newInputStream(file))) {
      return packed.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a copy of the SQLite file. */
  public static Path copy(String release, Path directory) {
    try {
      return Files.write(directory.resolve(release + ".db"), bytes(release, "decisions.db"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns what the release itself answered to {@code GET /decisions}. */
  public static JsonNode listed(String release, String database) {
    try {
      return new ObjectMapper().readTree(bytes(release, database + ".json"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Changes a copy. */
  public static void execute(String url, String sql) throws SQLException {
    execute(new Database(url, Optional.empty()), sql);
  }

  static void execute(Database database, String sql) throws SQLException {
    try (Connection connection = database.openForWriting();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Returns the document for the headroom that a release has saved. */
  public static String migratedHeadroom(String saved) throws SQLException {
    return DocumentMigration.ofHeadroom().named(saved).orElseThrow();
  }
}
