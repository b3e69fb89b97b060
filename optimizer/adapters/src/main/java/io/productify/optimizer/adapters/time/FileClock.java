package io.productify.optimizer.adapters.time;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;

/**
 * A clock that stands still at the time in a file. The demo writes the file to play a day in half a
 * minute.
 *
 * @param file holds a time such as {@code 2026-01-01T12:00:00Z}
 */
public record FileClock(Path file) implements InstantSource {

  @Override
  public Instant instant() {
    try {
      return Instant.parse(Files.readString(file).strip());
    } catch (IOException | DateTimeException e) {
      throw new IllegalArgumentException(
          "optimizer.test-clock-file must name a file with a time such as 2026-01-01T12:00:00Z, was "
              + file);
    }
  }
}
