package io.productify.strategy.state;

import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/** The state directory, with one file for each check. Other files in it are left alone. */
record CheckFiles(Path directory) {

  /** Creates the directory if it is missing. A damaged file is named and deleted. */
  List<KeptCheck> read(Consumer<String> warn) throws IOException {
    List<KeptCheck> all = new ArrayList<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(Files.createDirectories(directory), "check-*-*-*-*-*.json")) {
      for (Path file : files) {
        try {
          all.add(KeptCheck.read(Files.readString(file)));
        } catch (IOException | RuntimeException e) {
          warn.accept(file + " cannot be read, so its check holds its count until the next plan");
          Files.deleteIfExists(file);
        }
      }
    }
    return all;
  }

  /** A crash leaves the old file or the new one. */
  void write(KeptCheck check) throws IOException {
    Path whole =
        Files.writeString(Files.createDirectories(directory).resolve("check.tmp"), check.json());
    Files.move(whole, file(check.identity()), StandardCopyOption.ATOMIC_MOVE);
  }

  void delete(CheckIdentity identity) throws IOException {
    Files.deleteIfExists(file(identity));
  }

  private Path file(CheckIdentity identity) {
    byte[] names = String.join("\0", KeptCheck.names(identity)).getBytes(StandardCharsets.UTF_8);
    return directory.resolve("check-" + UUID.nameUUIDFromBytes(names) + ".json");
  }
}
