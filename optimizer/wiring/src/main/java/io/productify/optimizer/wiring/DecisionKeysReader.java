package io.productify.optimizer.wiring;

import io.productify.optimizer.adapters.sql.Database;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads the location of the decision log from the configuration. */
public final class DecisionKeysReader {

  public static final String DEFAULT_URL = "jdbc:sqlite:data/decisions.db";

  private static final String KEY = "optimizer.decisions.";
  private static final String OFF = "none";

  private DecisionKeysReader() {}

  /** Returns the source of the password of the database. */
  public static Secrets.Source password(Optional<String> value, Optional<Path> file) {
    return new Secrets.Source(KEY + "password", value, file);
  }

  /**
   * Returns the location of the log and its credentials; empty if the log is off.
   *
   * @throws IllegalArgumentException if a value is invalid; the message names the key and contains
   *     no credential
   */
  public static Optional<Database> store(
      String url, Optional<String> user, Secrets.Source password) {
    if (url.strip().equals(OFF)) {
      return Optional.empty();
    }
    if (user.isEmpty() && password.isSet()) {
      throw new IllegalArgumentException(KEY + "password needs " + KEY + "user, which is unset");
    }
    Supplier<String> secret = password.supply(Function.identity(), "");
    return Optional.of(new Database(url, user.map(name -> new Database.Credentials(name, secret))));
  }
}
