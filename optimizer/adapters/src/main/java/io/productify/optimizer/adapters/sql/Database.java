package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.view.decisions.LogUnavailableException;
import io.productify.timeout.FixedTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.sqlite.SQLiteConfig;

/**
 * The database of the decision log.
 *
 * @param url {@code jdbc:sqlite:FILE} or {@code jdbc:postgresql://HOST/DATABASE}, without
 *     credentials
 * @param credentials for PostgreSQL
 */
public record Database(String url, Optional<Credentials> credentials) {

  private static final String KEY = "optimizer.decisions.url";
  private static final String SQLITE = "jdbc:sqlite:";
  private static final Pattern CREDENTIAL =
      Pattern.compile("//.*@|\\b(user|password|pwd|sslpassword|sslkey)\\s*=");

  private static final String HOST = "(?:[\\w.-]+|\\[[\\w:.%]+])(?::\\d{1,5})?";

  /** The driver logs an address that it cannot parse, so it gets none of those. */
  private static final Pattern POSTGRESQL =
      Pattern.compile(
          "jdbc:postgresql:(?://%1$s(?:,%1$s)*/[^/?;:=\\s]*|[^/?;:=\\s]+)(?:\\?\\S*)?"
              .formatted(HOST));

  /** Time that one instance waits while another writes to the same SQLite file. */
  private static final int BUSY_MILLIS = (int) FixedTimeout.ofSeconds(5).toMillis();

  /** Timeouts of PostgreSQL. */
  private static final String CONNECT_SECONDS =
      Long.toString(FixedTimeout.ofSeconds(5).toSeconds());

  private static final String ANSWER_SECONDS =
      Long.toString(FixedTimeout.ofSeconds(20).toSeconds());

  /** Error codes of SQLite: value too large, constraint violated, wrong type. */
  private static final Set<Integer> SQLITE_DATA = Set.of(18, 19, 20);

  /** Error codes of SQLite: the file is damaged, or not a database. */
  private static final Set<Integer> SQLITE_DAMAGED = Set.of(11, 26);

  private static final int SQLITE_FULL = 13;

  private static final String POSTGRESQL_FULL = "53100";

  private static final int MOST_CHARACTERS = 300;

  private static final Set<PosixFilePermission> OWNER_ONLY =
      Set.copyOf(PosixFilePermissions.fromString("rw-------"));

  /**
   * The login to PostgreSQL.
   *
   * @param user never empty
   * @param password may be empty; read for each new connection
   */
  public record Credentials(String user, Supplier<String> password) {

    public Credentials {
      if (user.isBlank()) {
        throw new IllegalArgumentException("optimizer.decisions.user must not be blank");
      }
    }

    @Override
    public String toString() {
      return "Credentials[hidden]";
    }
  }

  /**
   * @throws IllegalArgumentException if the URL has another form or contains a credential. The
   *     message never repeats it.
   */
  public Database {
    url = url.strip();
    if (!url.startsWith(SQLITE) && CREDENTIAL.matcher(url.toLowerCase(Locale.ROOT)).find()) {
      throw new IllegalArgumentException(
          KEY
              + " must not contain credentials: use optimizer.decisions.user and"
              + " optimizer.decisions.password or password-file");
    }
    boolean inMemory = url.contains(":memory:") || url.contains("mode=memory");
    boolean sqlite = url.startsWith(SQLITE) && !fileOf(url).isBlank() && !inMemory;
    if (!sqlite && !POSTGRESQL.matcher(url).matches()) {
      throw new IllegalArgumentException(
          KEY + " must be none, jdbc:sqlite:FILE or jdbc:postgresql://HOST:PORT/DATABASE");
    }
    if (sqlite && credentials.isPresent()) {
      throw new IllegalArgumentException(
          "optimizer.decisions.user is for PostgreSQL, but " + KEY + " names an SQLite file");
    }
  }

  private static String fileOf(String url) {
    return url.substring(SQLITE.length()).replaceAll("\\?.*", "").replaceFirst("^file:", "");
  }

  boolean isSqlite() {
    return url.startsWith(SQLITE);
  }

  Path file() {
    return Path.of(fileOf(url)).toAbsolutePath();
  }

  /** Returns the location for messages: the file, or the address without parameters. */
  public String place() {
    return isSqlite() ? file().toString() : url.replaceFirst("^jdbc:", "").replaceAll("\\?.*", "");
  }

  /** Opens a connection for writing, and creates a missing SQLite file with its folder. */
  Connection openForWriting() throws SQLException {
    if (!isSqlite()) {
      // Of several hosts, the first may have become a standby.
      return openPostgresql("primary");
    }
    createForItsOwner();
    SQLiteConfig config = sqliteConfig();
    // Readers and the writer do not wait for each other. A crash of the machine can lose the last
    // rows, but does not damage the file.
    config.setJournalMode(SQLiteConfig.JournalMode.WAL);
    config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
    // The write-ahead log shrinks once it is written back, so its size shows whether that works.
    config.setJournalSizeLimit(0);
    return open(config.toProperties());
  }

  /** SQLite gives its other files the permissions of the first. */
  private void createForItsOwner() throws SQLException {
    Path folder = file().getParent();
    try {
      if (folder != null && !Files.isDirectory(folder)) {
        Files.createDirectories(
            folder,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      }
      if (Files.notExists(file(), LinkOption.NOFOLLOW_LINKS)) {
        Files.createFile(file(), PosixFilePermissions.asFileAttribute(OWNER_ONLY));
      }
    } catch (IOException e) {
      // Another instance may have been first.
      if (!Files.exists(file())) {
        throw new SQLException("it cannot be created in the folder " + folder, e);
      }
    }
    Stream.of("", "-wal", "-shm").forEach(suffix -> restrict(Path.of(file() + suffix)));
  }

  private static void restrict(Path file) {
    try {
      Files.setPosixFilePermissions(file, OWNER_ONLY);
    } catch (IOException e) {
      // It does not exist yet, or it has another owner, as on a volume that a group shares.
    }
  }

  /** Opens a connection that can only read; a missing SQLite file is an error. */
  Connection openForReading() throws SQLException {
    if (!isSqlite()) {
      Connection connection = openPostgresql("any");
      connection.setReadOnly(true);
      return connection;
    }
    if (!Files.exists(file())) {
      throw new SQLException("there is no such file");
    }
    Connection connection = open(sqliteConfig().toProperties());
    try (var statement = connection.createStatement()) {
      statement.execute("pragma query_only = on");
    }
    return connection;
  }

  private static SQLiteConfig sqliteConfig() {
    SQLiteConfig config = new SQLiteConfig();
    config.setBusyTimeout(BUSY_MILLIS);
    return config;
  }

  private Connection openPostgresql(String serverType) throws SQLException {
    Properties properties = new Properties();
    credentials.ifPresent(login -> {
      properties.setProperty("user", login.user());
      properties.setProperty("password", login.password().get());
    });
    properties.setProperty("ApplicationName", "productify-optimizer");
    properties.setProperty("connectTimeout", CONNECT_SECONDS);
    properties.setProperty("loginTimeout", CONNECT_SECONDS);
    properties.setProperty("socketTimeout", ANSWER_SECONDS);
    properties.setProperty("tcpKeepAlive", "true");
    properties.setProperty("targetServerType", serverType);
    return open(properties);
  }

  /** Returns the exception for an error, with a message of one line. */
  LogUnavailableException unavailable(SQLException cause) {
    // The message of a batch repeats its rows; the reason is in the next exception.
    SQLException next = cause.getNextException();
    boolean batch = cause instanceof BatchUpdateException && next != null;
    String text = String.valueOf(batch ? next.getMessage() : cause.getMessage());
    String line =
        text.substring(0, Math.min(MOST_CHARACTERS, text.length())).strip().replaceAll("\\s+", " ");
    return new LogUnavailableException(place() + ": " + line + remedy(cause), cause);
  }

  private String remedy(SQLException cause) {
    if (isSqlite() && SQLITE_DAMAGED.contains(cause.getErrorCode())) {
      return " (move the file away, and a new one is created)";
    }
    return isSqlite() && cause.getErrorCode() == SQLITE_FULL
        ? " (enlarge its volume or free 100 MB on it; nothing in the file is lost)"
        : "";
  }

  /** Tells whether an error is that of a full disk. */
  boolean isFull(LogUnavailableException error) {
    return error.getCause() instanceof SQLException cause
        && (isSqlite()
            ? cause.getErrorCode() == SQLITE_FULL
            : POSTGRESQL_FULL.equals(cause.getSQLState()));
  }

  /** Tells whether an error is the fault of a row, and not of the database. */
  boolean isAboutData(SQLException error) {
    if (isSqlite()) {
      return SQLITE_DATA.contains(error.getErrorCode());
    }
    String state = String.valueOf(error.getSQLState());
    return state.startsWith("22") || state.startsWith("23");
  }

  /** DriverManager finds only the drivers that the class loader of its first caller sees. */
  private Connection open(Properties properties) throws SQLException {
    for (Driver driver : ServiceLoader.load(Driver.class, Database.class.getClassLoader())) {
      Connection connection = driver.connect(url, properties);
      if (connection != null) {
        return connection;
      }
    }
    throw new SQLException("no driver supports this address");
  }
}
