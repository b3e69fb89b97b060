package io.productify.optimizer.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.adapters.sql.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The configured location of the decision log. */
class DecisionKeysReaderTest {

  private static final String POSTGRESQL = "jdbc:postgresql://db/optimizer";

  @TempDir private Path folder;

  private static Optional<Database> store(
      Optional<String> user, Optional<String> password, Optional<Path> file) {
    return DecisionKeysReader.store(POSTGRESQL, user, DecisionKeysReader.password(password, file));
  }

  private static Optional<Database> store(String url) {
    return DecisionKeysReader.store(
        url, Optional.empty(), DecisionKeysReader.password(Optional.empty(), Optional.empty()));
  }

  @Test
  void noneIsNoLog() {
    assertThat(store("none")).isEmpty();
    assertThat(store(" none ")).isEmpty();
    assertThat(store("jdbc:sqlite:x.db")).isPresent();
  }

  @Test
  void thePasswordIsAKeyOrTheTextOfAFile() throws IOException {
    Path file = Files.writeString(folder.resolve("password"), "hush\n");
    assertThat(passwordOf(store(Optional.of("me"), Optional.of("hush"), Optional.empty())))
        .isEqualTo("hush");
    Optional<Database> fromFile = store(Optional.of("me"), Optional.empty(), Optional.of(file));
    assertThat(passwordOf(fromFile)).isEqualTo("hush");
    Files.writeString(file, "changed and longer");
    assertThat(passwordOf(fromFile)).isEqualTo("changed and longer");
    assertThat(store(Optional.empty(), Optional.empty(), Optional.empty()))
        .contains(new Database(POSTGRESQL, Optional.empty()));
  }

  private static String passwordOf(Optional<Database> store) {
    return store.orElseThrow().credentials().orElseThrow().password().get();
  }

  @Test
  void keysThatContradictEachOtherAreNamedWithoutAPassword() {
    Path missing = folder.resolve("missing");
    assertThatThrownBy(() -> store(Optional.empty(), Optional.of("hush"), Optional.empty()))
        .hasMessage("optimizer.decisions.password needs optimizer.decisions.user, which is unset");
    assertThatThrownBy(() -> store(Optional.of("me"), Optional.of("hush"), Optional.of(missing)))
        .hasMessage(
            "optimizer.decisions.password and optimizer.decisions.password-file must not both be"
                + " set");
    assertThatThrownBy(() -> store(Optional.of("me"), Optional.empty(), Optional.of(missing)))
        .hasMessage(
            "optimizer.decisions.password-file cannot be read: "
                + missing
                + " (NoSuchFileException)");
    assertThat(DecisionKeysReader.password(Optional.of("hush"), Optional.empty()).toString())
        .doesNotContain("hush");
  }
}
