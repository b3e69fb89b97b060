package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Addresses of the decision log, and that no message repeats a credential. */
class DatabaseTest {

  private static final Optional<Database.Credentials> NOBODY = Optional.empty();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:sqlite:data/decisions.db",
        "jdbc:sqlite:/data/decisions.db?cache_size=100",
        "jdbc:sqlite:file:/data/decisions.db",
        "jdbc:postgresql://db/optimizer",
        "jdbc:postgresql://db1:5432,db2:5432/optimizer?sslmode=verify-full"
      })
  void aFileOrADataBaseIsTaken(String url) {
    assertThat(new Database(url, NOBODY).url()).isEqualTo(url);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "data/decisions.db",
        "jdbc:sqlite:",
        "jdbc:sqlite::memory:",
        "jdbc:mysql://db/optimizer",
        "jdbc:postgresql://me:hush/optimizer",
        "jdbc:postgresql://db/optimizer;secret=hush",
        "db:5432:optimizer:me:hush"
      })
  void anythingElseIsRefusedWithTheKey(String url) {
    assertThatThrownBy(() -> new Database(url, NOBODY))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("optimizer.decisions.url must be none, jdbc:sqlite:FILE")
        .hasMessageNotContaining("hush");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:postgresql://me:hush@db/optimizer",
        "jdbc:postgresql://db/optimizer?user=me&password=hush",
        "jdbc:postgresql://db/optimizer?PASSWORD=hush",
        "postgresql://me:hush@db/optimizer",
        "postgresql://me:ab/hush@db/optimizer",
        "host=db user=me password=hush",
        "jdbc:postgresql://db/optimizer;user=me;password=hush"
      })
  void credentialsInTheAddressAreRefusedAndNotRepeated(String url) {
    assertThatThrownBy(() -> new Database(url, NOBODY))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("optimizer.decisions.password")
        .hasMessageNotContaining("hush");
  }

  @Test
  void credentialsAreForPostgresqlAlone() {
    assertThatThrownBy(() ->
            new Database(
                "jdbc:sqlite:x.db", Optional.of(new Database.Credentials("me", () -> "hush"))))
        .hasMessageContaining("optimizer.decisions.user is for PostgreSQL")
        .hasMessageNotContaining("hush");
  }

  @Test
  void neitherSettingsNorPlaceShowAPassword() {
    Database database =
        new Database(
            "jdbc:postgresql://db/optimizer?sslmode=require",
            Optional.of(new Database.Credentials("me", () -> "hush")));
    assertThat(database.toString()).doesNotContain("hush");
    assertThat(database.place()).isEqualTo("postgresql://db/optimizer");
  }
}
