package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Stores have been made from them, and never run them again. Changes go into a new file. */
class ReleasedMigrationsTest {

  @ParameterizedTest
  @CsvFileSource(files = "../releases/migrations.txt", delimiter = ' ')
  void aReleasedMigrationIsNeverEdited(String name, String sha256)
      throws IOException, NoSuchAlgorithmException {
    byte[] sql = Files.readAllBytes(Path.of("src/main/resources/decisions", name));
    assertThat(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(sql)))
        .isEqualTo(sha256);
  }
}
